import { Context } from 'liquidjs'
import { expect, test } from 'vitest'

import { checkPartials, createEngine } from '../../../../../src/web/http/themes/liquid-engine.ts'

const partials = {
  'partials/logo.liquid': 'logo',
  'partials/brand.liquid': `{% render './logo.liquid' %} {% include '../name' %}`,
  'partials/frame.liquid': '[{% block %}{% endblock %}]',
  'name.liquid': 'name',
}

/** Checks `header.liquid`, and returns a function that renders it. */
function load(source: string, files: Readonly<Record<string, string>> = {}): () => string {
  const liquid = createEngine({ ...partials, ...files, 'header.liquid': source })
  const template = liquid.parse(source, 'header.liquid')
  checkPartials(template)
  const context = new Context({}, liquid.options, { sync: true, globals: {} }, { liquid })
  return () => String(liquid.renderSync(template, context))
}

test.each(['partials/logo', 'partials/logo.liquid', './partials/logo', './partials/logo.liquid'])(
  'render and include find %s',
  (name) => {
    expect(load(`{% render '${name}' %} {% include '${name}' %}`)()).toBe('logo logo')
  },
)

test.each(['partials/frame', './partials/frame.liquid'])('layout finds %s', (name) => {
  expect(load(`{% layout '${name}' %}text`)()).toBe('[text]')
})

test('a relative name starts at the file that contains it', () => {
  expect(load(`{% render 'partials/brand' %}`)()).toBe('logo name')
})

test.each(['render', 'include', 'layout'])('%s of a missing file fails the check', (tag) => {
  expect(() => load(`\n{% ${tag} 'absent' %}`)).toThrow(
    `header.liquid, line 2: {% ${tag} 'absent' %} names a file that is not in the folder.`,
  )
})

test('the check names the partial that needs the missing file, even in a branch that never runs', () => {
  const files = { 'menu.liquid': `{% if false %}\n\n{% render 'absent' %}{% endif %}` }
  const source = `{% capture menu %}{% render 'menu' %}{% endcapture %}`
  expect(() => load(source, files)).toThrow('menu.liquid, line 3')
  expect(load('unused', files)()).toBe('unused')
})

test('the check reports a syntax error in a partial as such', () => {
  const files = { 'menu.liquid': '\n{% if true %}' }
  expect(() => load(`{% render 'menu' %}`, files)).toThrow(/not closed, file:menu.liquid, line:2/)
})

test('recursion and computed names pass the check', () => {
  const files = {
    'count.liquid': `{{ n }}{% assign n = n | minus: 1 %}{% if n > 0 %}{% render './count', n: n %}{% endif %}`,
  }
  expect(load(`{% render 'count', n: 3 %}`, files)()).toBe('321')
  const computed = `{% capture file %}logo{% endcapture %}{% render 'partials/{{ file }}' %}`
  expect(load(computed)()).toBe('logo')
  expect(load(`{% assign file = 'absent' %}{% render file %}`)).toThrow('ENOENT')
})

test.each(['package.json', './package.json', 'constructor'])(
  'a template cannot read %s from outside its sources',
  (name) => {
    const liquid = createEngine({})
    expect(() => String(liquid.parseAndRenderSync(`{% render '${name}' %}`))).toThrow('ENOENT')
  },
)
