import { describe, expect, test } from 'vitest'

import type { ThemeSettings } from '../../../../../buckets/sites/theme.ts'
import { presets } from '../../../../../src/web/http/themes/themes.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const path = '/admin/appearance'

interface AppearanceFixture {
  readonly app: TestApp
  readonly headers: Record<string, string>
  /** The form as it is shown, with some fields changed. */
  readonly fillForm: (changes?: Record<string, string>) => Promise<URLSearchParams>
  readonly save: (fields: URLSearchParams) => Promise<Response>
  readonly look: () => Promise<ThemeSettings>
  /** Uploads a theme file. @returns the page's notice, or else the status. */
  readonly importTheme: (content: string) => Promise<string>
}

async function setUp(look: ThemeSettings = {}): Promise<AppearanceFixture> {
  const app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  await app.blog.changeSettings({ look }, 'ann')
  const { cookie } = await startSession(app.blog, 'ann')
  const headers = { cookie, 'sec-fetch-site': 'same-origin' }
  return {
    app,
    headers,
    async fillForm(changes = {}) {
      const fields = sentForm(await (await app.get(path, headers)).text(), 'id="look"')
      for (const [name, value] of Object.entries(changes)) fields.set(name, value)
      return fields
    },
    save: (fields) => app.form(path, fields, headers),
    look: async () => (await app.blog.settings()).look,
    async importTheme(content) {
      const body = new FormData()
      body.append('file', new File([content], 'theme.json'))
      const url = `https://blog.example${path}/theme`
      const response = await app.fetch(new Request(url, { method: 'POST', body, headers }))
      const html = await response.text()
      return /<div class="notice[^>]*>(.*?)<\/div>/s.exec(html)?.[1] ?? String(response.status)
    },
  }
}

describe('/admin/appearance', () => {
  test('is valid HTML and changes nothing when submitted unmodified', async () => {
    const look = { css: 'h1 {\n  color: red;\n}', accent: '#123456', blocks: [{ id: 'tags' }] }
    for (const before of [{}, look]) {
      const { app, headers, save, fillForm, look: now } = await setUp(before)
      expect(await findHtmlErrors(await (await app.get(path, headers)).text())).toEqual([])
      expect((await save(await fillForm())).status).toBe(303)
      expect(await now()).toEqual(before)
    }
  })

  test('previews changes without storing them until they are saved', async () => {
    const { app, headers, save, fillForm, look } = await setUp()
    const fields = await fillForm({
      preset: 'poster',
      hasAccent: '1',
      accent: '#D0307A',
      home: 'list',
      'block-about-place': '9',
      'block-tags-title': 'Topics',
    })
    fields.delete('block-spam-shown')
    const preview = await app.form(`${path}/preview`, fields, headers)
    expect(preview.headers.get('content-security-policy')).toContain("frame-ancestors 'self'")
    expect(await preview.text()).toContain('--link:#d')
    expect(await look()).toEqual({})
    await save(fields)
    expect(await look()).toEqual({
      preset: 'poster',
      accent: '#d0307a',
      home: 'list',
      blocks: [
        { id: 'tags', title: 'Topics' },
        { id: 'stuff' },
        { id: 'spam', isHidden: true },
        { id: 'colophon' },
        { id: 'about' },
      ],
    })
  })

  test('reorders entries without JavaScript, preserving input and saving nothing', async () => {
    const { save, fillForm, look } = await setUp()
    const moved = await save(await fillForm({ up: 'block-stuff', 'block-tags-title': 'Topics' }))
    expect(await look()).toEqual({})
    const again = sentForm(await moved.text(), 'id="look"', { button: ['down', 'menu-0'] })
    await save(sentForm(await (await save(again)).text(), 'id="look"'))
    const { blocks = [], menu = [] } = await look()
    expect(blocks.slice(0, 3)).toEqual([
      { id: 'about' },
      { id: 'stuff' },
      { id: 'tags', title: 'Topics' },
    ])
    expect(menu.slice(0, 2)).toEqual([{ url: '/tags' }, { url: '/archive' }])
  })

  test('previews presets with real posts, and a post with unsaved settings', async () => {
    const { app, headers, fillForm } = await setUp({ accent: '#123456' })
    await app.blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' })
    const small = await (await app.get(`${path}/preview?preset=poster`, headers)).text()
    expect(small).toContain('>Boats</a>')
    expect(small).toContain(`--link:${presets.poster.light.link}`)
    const post = await app.form(
      `${path}/preview`,
      await fillForm({ post: '1', css: 'b{top:0}' }),
      headers,
    )
    expect(await post.text()).toMatch(/b\{top:0\}.*<h1[^>]*>Boats/s)
    expect(await (await app.get('/posts/boats')).text()).not.toContain('b{top:0}')
  })

  test('merges concurrent changes to different settings', async () => {
    const { save, fillForm, look } = await setUp()
    const [ann, bob] = [
      await fillForm({ css: 'h1 { color: red }' }),
      await fillForm({ home: 'list' }),
    ]
    await save(bob)
    await save(ann)
    expect(await look()).toEqual({ css: 'h1 { color: red }', home: 'list' })
  })

  test('requires an administrator and preserves rejected input', async () => {
    const { app, save, fillForm, look } = await setUp()
    const rejected = await save(await fillForm({ logo: 'javascript:x' }))
    expect(rejected.status).toBe(422)
    const html = await rejected.text()
    expect(html).toContain('Your changes were not saved: logo: must be a local path')
    expect(html).toContain('value="javascript:x"')
    expect(await look()).toEqual({})
    await addAccount(app.blog, 'bob', 'editor')
    const { cookie } = await startSession(app.blog, 'bob')
    expect((await app.get(path, { cookie })).status).toBe(403)
  })
})

describe('a theme file', () => {
  const theme = { preset: 'letter', css: 'h1 { color: red }', blocks: [{ id: 'tags' }] }

  test('can be imported by another blog, which keeps its logo and menu', async () => {
    const { app, headers } = await setUp({ ...theme, logo: '/media/l.svg' })
    const file = await (await app.get(`${path}?file=theme`, headers)).text()
    const own = { logo: '/media/o.svg', menu: [{ url: '/tags' }] }
    const other = await setUp({ ...own, home: 'list' })
    expect(await other.importTheme(file)).toBe('303')
    expect(await other.look()).toEqual({ ...theme, ...own })
  })

  test.each([
    ['{"preset": ', 'the file is not a valid theme: Unexpected end of JSON input'],
    ['{"title": "My blog"}', 'the file is not a Ringpost theme'],
    ['{"ringpost": "theme", "accent": "red"}', 'accent: must be a colour such as #8a3b12'],
    ['\uFEFF{"ringpost": "theme", "acent": "#112233"}', 'acent: is unknown; did you mean accent.'],
    ['{"ringpost": "theme", "preset": "loud"}', 'preset: must be one of quiet, magazine'],
    ['{"ringpost": "theme", "blocks": [{"id": 7}]}', 'blocks.0.id: Invalid input'],
  ])('is rejected with an explanation when invalid: %s', async (content, message) => {
    const { importTheme, look } = await setUp(theme)
    expect(await importTheme(content)).toContain(`Your changes were not saved: ${message}`)
    expect(await look()).toEqual(theme)
  })
})
