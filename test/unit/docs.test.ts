/** Checks that everything the docs refer to exists, and that every setting and command is documented. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Command } from 'commander'
import GithubSlugger from 'github-slugger'
import { describe, expect, test } from 'vitest'
import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { createProgram } from '../../src/cli/commands/program.ts'
import { settingNames } from '../../src/store/blog/input/settings-text.ts'

const read = (path: string): string => readFileSync(path, 'utf8')
const pages = [
  ...readdirSync('.'),
  ...['docs', 'src', 'buckets', 'mapreduce', 'cluster', 'locales', 'test'].flatMap((root) =>
    readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => `${root}/${name}`),
  ),
].filter((path) => path.endsWith('.md'))
const examplePaths = [
  'src/data',
  'src/pages',
  'test/golden/blog/COMMIT.tar.gz',
  'test/golden/blog/COMMIT.zip',
]
const findAll = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map((match) => match[1] ?? '')

/** Returns the anchors that GitHub generates for a page's headings. */
function listAnchors(path: string): readonly string[] {
  const slugger = new GithubSlugger()
  const text = read(path).replaceAll(/^```[^]*?^```$/gm, '')
  return findAll(text, /^#+ (.+)$/gm).map((heading) => slugger.slug(heading.replaceAll('`', '')))
}

describe.each(pages)('%s', (page) => {
  const text = read(page)

  test('links to files and headings that exist', () => {
    // Links inside code spans are only examples.
    const links = findAll(text.replaceAll(/`[^`\n]+`/g, ''), /(?:\]\(|src="|srcset=")([^)"\s]+)/g)
    for (const link of links.filter((each) => !/^https?:/.test(each))) {
      const [path = '', anchor] = link.split('#')
      const target = path === '' ? page : join(dirname(page), path)
      expect(existsSync(target), link).toBe(true)
      if (anchor !== undefined) expect(listAnchors(target), link).toContain(anchor)
    }
  })

  test('names files, folders and npm scripts that exist', () => {
    const paths = findAll(text, /(?<![\w./-])((?:src|test|buckets|mapreduce|cluster)\/[\w./-]*\w)/g)
    for (const path of paths.filter((each) => !examplePaths.includes(each)))
      expect([path, join(dirname(page), path)].some(existsSync), path).toBe(true)
    const { scripts } = JSON.parse(read('package.json')) as { readonly scripts: object }
    for (const name of findAll(text, /npm run (?:--silent )?([\w:]+)/g)) {
      expect(Object.keys(scripts)).toContain(name)
    }
  })
})

test('docs/configuration.md lists exactly the supported environment variables', () => {
  const names: string[] = []
  const recordingEnv = new Proxy({}, { get: (_, name) => void names.push(String(name)) })
  readEnvironment(recordingEnv)
  const rows = findAll(read('docs/configuration.md'), /^\| `([A-Z][A-Z_]+)` /gm)
  expect([...rows].sort()).toEqual(names.sort())
})

test('docs/configuration.md lists exactly the site settings', () => {
  const [, section = ''] = read('docs/configuration.md').split(/^## .*settings$/m)
  const [table = ''] = section.split(/^## /m)
  expect(findAll(table, /^\| `(\w+)` /gm)).toEqual(settingNames)
})

test('docs/commands.md lists every command and exactly the supported options', () => {
  const page = read('docs/commands.md')
  const options = new Set<string>()
  const visit = (command: Command, name: string): void => {
    for (const sub of command.commands) visit(sub, `${name} ${sub.name()}`)
    if (command.commands.length === 0) expect(page).toContain(name)
    for (const { long } of command.options) if (long) options.add(long)
  }
  const terminal = { print: () => undefined, printStderr: () => undefined, bar: () => undefined }
  visit(createProgram(terminal as never, '0'), 'ringpost')
  options.delete('--version')
  const named = new Set(findAll(page, /(--[a-z][a-z-]+)/g))
  named.delete('--help')
  expect([...named].sort()).toEqual([...options].sort())
})

test('src/README.md lists exactly the folders of src', () => {
  const folders = readdirSync('src', { withFileTypes: true }).filter((each) => each.isDirectory())
  const rows = findAll(read('src/README.md'), /^\| \[`([\w-]+)`/gm)
  expect([...rows].sort()).toEqual(folders.map(({ name }) => name))
})

test('docs/README.md links to every page of the manual', () => {
  const index = read('docs/README.md')
  expect(readdirSync('docs').filter((name) => !index.includes(`](${name})`))).toEqual(['README.md'])
})

test('the README has the example of docs/library.md, which runs against the package', () => {
  const [example] = findAll(read('docs/library.md'), /```js\n([^]*?)```/g)
  expect(findAll(read('README.md'), /```js\n([^]*?)```/g)).toEqual([example])
})

test('the manifests, the changelog and the documented tarballs have the same version', () => {
  const versions = [
    ...['package.json', 'package-lock.json', 'src/embedded/package.json'].map(
      (path) => (JSON.parse(read(path)) as { readonly version: string }).version,
    ),
    findAll(read('CHANGELOG.md'), /^## ([\d.]+)$/gm)[0],
    ...pages.flatMap((page) => findAll(read(page), /ringpost-(?:riak-)?([\d.]+)\.tgz/g)),
  ]
  expect([...new Set(versions)]).toEqual([versions[0]])
})

test('the partition example in CONTRIBUTING.md is a test that runs', () => {
  expect(read('CONTRIBUTING.md')).toContain(read('test/unit/store/partition-example.test.ts'))
})

test('the runbook sets USE_NODETOOL before running riak admin cluster plan', () => {
  const [before] = read('cluster/README.md').split(/^ *riak admin cluster plan$/m)
  expect(before).toMatch(/^ *export USE_NODETOOL=true$/m)
})

test('the README names the Node.js version that the package requires', () => {
  const [first] = findAll(read('README.md'), /\bNode(?:\.js)? (\d+)/g)
  expect(JSON.parse(read('package.json'))).toMatchObject({ engines: { node: `>=${first}` } })
})
