/** What the README and `docs/` name is there, and what people can set or type stands in them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Command } from 'commander'
import GithubSlugger from 'github-slugger'
import { describe, expect, test } from 'vitest'
import { readEnvironment } from '../../src/bootstrap/environment.ts'
import { createProgram } from '../../src/commands/program.ts'
import { settingNames } from '../../src/store/blog/settings-text.ts'

const read = (path: string): string => readFileSync(path, 'utf8')
const pages = ['README.md', ...readdirSync('docs').map((name) => `docs/${name}`)]
const found = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map((match) => match[1] ?? '')

/** The addresses that GitHub gives to the headings of a page. */
function anchorsOf(path: string): readonly string[] {
  const slugger = new GithubSlugger()
  const text = read(path).replaceAll(/^```[^]*?^```$/gm, '')
  return found(text, /^#+ (.+)$/gm).map((heading) => slugger.slug(heading.replaceAll('`', '')))
}

describe.each(pages)('%s', (page) => {
  const text = read(page)

  test('links to files and headings that exist', () => {
    // What stands in backquotes is an example.
    const links = found(text.replaceAll(/`[^`\n]+`/g, ''), /(?:\]\(|src="|srcset=")([^)"\s]+)/g)
    for (const link of links.filter((each) => !/^https?:/.test(each))) {
      const [path = '', anchor] = link.split('#')
      const target = path === '' ? page : join(dirname(page), path)
      expect(existsSync(target), link).toBe(true)
      if (anchor !== undefined) expect(anchorsOf(target), link).toContain(anchor)
    }
  })

  test('names files, folders and npm scripts that exist', () => {
    const paths = found(text, /(?<![\w./-])((?:src|test|buckets|mapreduce|cluster)\/[\w./-]*\w)/g)
    for (const path of paths) expect(existsSync(path), path).toBe(true)
    const { scripts } = JSON.parse(read('package.json')) as { readonly scripts: object }
    for (const name of found(text, /npm run (?:--silent )?([\w:]+)/g)) {
      expect(Object.keys(scripts)).toContain(name)
    }
  })
})

test('docs/configuration.md has each environment variable in one row, and no other', () => {
  const names: string[] = []
  const asked = new Proxy({}, { get: (_, name) => void names.push(String(name)) })
  readEnvironment(asked)
  const rows = found(read('docs/configuration.md'), /^\| `([A-Z][A-Z_]+)` /gm)
  expect([...rows].sort()).toEqual(names.sort())
})

test('docs/configuration.md has each of the site’s settings in one row, and no other', () => {
  const [, section = ''] = read('docs/configuration.md').split(/^## .*settings$/m)
  const [table = ''] = section.split(/^## /m)
  expect(found(table, /^\| `(\w+)` /gm)).toEqual(settingNames)
})

test('docs/commands.md has each command and option, and no other option', () => {
  const page = read('docs/commands.md')
  const options = new Set<string>()
  const look = (command: Command, name: string): void => {
    for (const sub of command.commands) look(sub, `${name} ${sub.name()}`)
    if (command.commands.length === 0) expect(page).toContain(name)
    for (const { long } of command.options) if (long) options.add(long)
  }
  const terminal = { print: () => undefined, tell: () => undefined, bar: () => undefined }
  look(createProgram(terminal as never, '0'), 'ringpost')
  options.delete('--version')
  const named = new Set(found(page, /(--[a-z][a-z-]+)/g))
  named.delete('--help')
  expect([...named].sort()).toEqual([...options].sort())
})

test('docs/contributors.md names every folder of src', () => {
  const page = read('docs/contributors.md')
  const folders = readdirSync('src', { withFileTypes: true }).filter((each) => each.isDirectory())
  for (const { name } of folders) expect(page).toContain(`\`src/${name}\``)
})

test('the run book has riak admin print its answers before it asks for a plan', () => {
  const [before] = read('cluster/README.md').split(/^ *riak admin cluster plan$/m)
  expect(before).toMatch(/^ *export USE_NODETOOL=true$/m)
})

test('the first Node that the README names has fixes', () => {
  const [first] = found(read('README.md'), /\bNode(?:\.js)? (\d+)/g)
  expect(Number(first)).toBeGreaterThanOrEqual(24)
})
