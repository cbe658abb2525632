/** Everything that a release in `releases/` offered still works. Only additions pass. */

import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'

import { DeclarationComparer } from './breaking-changes.ts'
import { withDeclarations } from './declarations.ts'
import { surfaceNow } from './surface.ts'

/** Types that only the package creates. Programs pass them back, but do not implement them. */
const handles = ['Blog', 'BlogApp', 'RiakKv', 'Search', 'Library']

const sitemaps = String.raw`address GET /:{sitemap-(?:site|\d{4})(?:-[1-9]\d{0,4})?\.xml}`
/** Recorded lines, each with the current line that accepts every request that it accepted. */
const widened: ReadonlyMap<string, string> = new Map([
  [String.raw`address GET /:{sitemap-\d{4}\.xml}`, sitemaps],
  ['address GET /sitemap-site.xml', sitemaps],
  ['api NewPost.body: string', 'api NewPost.body?: string'],
  [
    'api POST /api/posts takes application/json with body title',
    'api POST /api/posts takes application/json with title',
  ],
])

const folder = join(import.meta.dirname, 'releases')
const releases = readdirSync(folder)
const declarationFiles = (release: string): readonly string[] =>
  readdirSync(join(folder, release))
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => join(folder, release, file))

const offered = new Set(await surfaceNow())
const findBreaks = withDeclarations(join(import.meta.dirname, '../..'), (entries) => {
  const comparer = new DeclarationComparer(
    [...entries.values(), ...releases.flatMap(declarationFiles)],
    handles,
  )
  return (file: string, direction: 'upgrade' | 'downgrade'): readonly string[] => {
    const current = entries.get(basename(file, '.d.ts'))
    if (current === undefined) return [`${file}: the entry point was removed`]
    return direction === 'upgrade'
      ? comparer.breakingChanges(file, current)
      : comparer.breakingChanges(current, file)
  }
})

const advice =
  'Programs written for this release would break. Restore compatibility; never edit the record.'

describe.each(releases)('release %s', (release) => {
  test('keeps its routes, API fields, commands, flags, variables, metrics and formats', () => {
    const recorded = readFileSync(join(folder, release, 'surface.txt'), 'utf8')
      .trimEnd()
      .split('\n')
    expect(
      recorded.filter((line) => !offered.has(widened.get(line) ?? line)),
      advice,
    ).toEqual([])
  })

  test('keeps its exports, the values that callers receive and the arguments that they pass', () => {
    expect(
      declarationFiles(release).flatMap((file) => findBreaks(file, 'upgrade')),
      advice,
    ).toEqual([])
  })
})

describe('the low-level API', () => {
  /** An addition is what a downgrade would remove. */
  const findAdditions = (release: string): readonly string[] =>
    findBreaks(join(folder, release, 'index.d.ts'), 'downgrade').flatMap(
      (line) =>
        /^(?:Blog|BlogApp|RiakKv|openBlog|createApp|connectRiak)\b.*(?=: removed$)/.exec(line) ??
        [],
    )

  test('has no members or options added since 0.2.0', () => {
    expect(findAdditions('0.2.0'), 'Tag it @internal. New operations belong in openStore.').toEqual(
      [],
    )
  })

  test('the check for additions detects a new option of posts.save', () => {
    expect(findAdditions('adce8297')).toContain('Blog.posts.save(options).idempotencyKey')
  })
})

test('the freeze tool refuses to overwrite the record of a release', () => {
  const command = ['--import', 'tsx', join(import.meta.dirname, 'freeze.ts'), '18d9da53']
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' })
  expect([status, stderr]).toEqual([1, expect.stringContaining('never overwritten')])
})
