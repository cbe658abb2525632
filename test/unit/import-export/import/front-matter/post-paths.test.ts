import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  derivePostPaths,
  slugFromFile,
} from '../../../../../src/import-export/import/front-matter/post-paths.ts'
import { uniqueSlugs } from '../../../../../src/import-export/import/text/slugs.ts'
import { slugFromImportedName } from '../../../../../buckets/names.ts'
import type { MetadataValue } from '../../../../../src/import-export/import/front-matter/parse-metadata.ts'
import { idFromPath } from '../../../../../src/import-export/import/source/path-id.ts'
import { checkSlug } from '../../../../../src/store/blog/input/post-input.ts'
import { Issues } from '../../../../../src/common/validation/input-issues.ts'

const metadata = (entries: Record<string, MetadataValue>): ReadonlyMap<string, MetadataValue> =>
  new Map(Object.entries(entries))

describe('slugs', () => {
  test.each([
    ['release/v8.0.0.md', 'v8.0.0'],
    ['2013-03-11-Hello World.md', 'hello-world'],
    ['20130311_hello.md', 'hello'],
    ['2013/03/11-hello.md', 'hello'],
    ['2013/03-11-hello.md', 'hello'],
    ['2013-03-11.md', '2013-03-11'],
    ['hello/index.md', 'hello'],
    ['2013-03-11-hello/index.mdx', 'hello'],
    ['docs/README.md', 'docs'],
    ['README.md', 'readme'],
    ["what's up?.md", 'whats-up'],
    ['Überraschung.md', 'überraschung'],
    ['日本語.md', '日本語'],
    ['a..b.md', 'a.b'],
    ['10-lts-to-12-lts.md', '10-lts-to-12-lts'],
    ['!!!.md', ''],
  ])('the file %s gives the slug "%s"', (path, slug) => {
    expect(slugFromFile(path)).toBe(slug)
  })

  test('any string gives a valid or empty slug', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'grapheme' }), fc.string({ maxLength: 400 })),
        (text) => {
          const slug = slugFromImportedName(text)
          const issues = new Issues()
          if (slug !== '') expect(checkSlug(issues, slug)).toBe(slug)
          issues.throwIfAny()
        },
      ),
    )
  })

  test.each([
    [{ slug: 'My Slug' }, 'my-slug', []],
    [{ slug: '/a/b/c' }, 'c', ['a/b/c']],
    [{ permalink: '/2013/03/hello.html' }, 'hello', ['2013/03/hello.html']],
    [{ url: 'https://old.example/2013/hello/?a=1#b' }, 'hello', ['2013/hello']],
    [{ slug: 'one', url: '/two/' }, 'one', []],
    [{ permalink: '/:year/:title/' }, 'file', []],
    [{ aliases: ['/old/', 'b/old', '/old'] }, 'file', ['b/old', 'old']],
    [{ redirect_from: '/x.html' }, 'file', ['x.html']],
    [{ aliases: ['/%C3%BCber/'] }, 'file', ['über']],
    [{ aliases: ['/?p=42', '/a/?page_id=7'] }, 'file', ['?p=42', '?page_id=7']],
    [{ permalink: '/?p=42' }, 'file', ['?p=42']],
    [{ wordpress_id: '42', guid: 'x' }, 'file', ['?p=42']],
    [{ aliases: ['../../etc/passwd', '/'] }, 'file', []],
  ])('%o gives the slug %s and the old paths %o', (entries, slug, aliases) => {
    const read = derivePostPaths(metadata(entries), 'posts/file.md')
    expect(read.slug).toBe(slug)
    expect(read.aliases).toEqual(aliases)
  })

  test('duplicate slugs are numbered in order', () => {
    const claimSlug = uniqueSlugs()
    expect(['a', 'b', 'a', 'a-2', 'a', 'b'].map((name) => claimSlug(name))).toEqual([
      'a',
      'b',
      'a-2',
      'a-2-2',
      'a-3',
      'b-2',
    ])
  })

  test('a numeric suffix does not exceed the maximum slug length', () => {
    const claimSlug = uniqueSlugs()
    const long = 'x'.repeat(120)
    claimSlug(long)
    expect(claimSlug(long)).toBe(`${'x'.repeat(118)}-2`)
  })
})

describe('idFromPath', () => {
  test('an id has the shape of a ULID and depends on the path alone', () => {
    expect(idFromPath('release/v8.0.0.md')).toBe(idFromPath('release/v8.0.0.md'))
    expect(idFromPath('release/v8.0.0.md')).toMatch(/^[0-7][0-9A-HJKMNP-TV-Z]{25}$/)
    expect(idFromPath('release/v8.0.0.md')).not.toBe(idFromPath('v8.0.0.md'))
  })

  test('an id is stable across releases', () => {
    expect(idFromPath('a.md')).toMatchInlineSnapshot(`"7NJ1RXNMR68HR835HTV4YNF47D"`)
  })

  test('NFD and NFC paths give the same id', () => {
    expect(idFromPath('u\u0308ber.md')).toBe(idFromPath('über.md'))
  })
})
