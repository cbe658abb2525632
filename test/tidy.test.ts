/** Rules of the house that no linter knows. One pass over the sources. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { limits } from '../src/kernel/limits.ts'

const roots = ['src', 'buckets', 'mapreduce']
const under = (root: string, pattern: RegExp): string[] =>
  readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file))
    .map((file) => `${root}/${file}`)
    .filter((file) => !file.startsWith('src/embedded/test/'))
const sources = roots.flatMap((root) => under(root, /\.tsx?$/))
const text = (file: string): string => readFileSync(file, 'utf8')

describe('tidy', () => {
  test('files after a published algorithm open with a header that names its source', () => {
    const after = /^src\/embedded\/(ring|vnode|quorum|query|handoff|entropy|terms)\//
    const header = /^\/\*\*[\s\S]*?(Source:)[\s\S]*?\*\//
    expect(sources.filter((file) => after.test(file) && !header.test(text(file)))).toEqual([])
  })

  test('every limit is a positive whole number', () => {
    for (const [name, value] of Object.entries(limits)) {
      expect(Number.isSafeInteger(value) && value > 0, name).toBe(true)
    }
  })

  test('only the program itself takes time and random numbers from Node.js', () => {
    const program =
      /^src\/(main|browser\/|runtime\/|bootstrap\/|server\/|commands\/|embedded\/commands\/|simulator\/(chaos|cli)\/)/
    const own = /new Date\(\)|\brandom(UUID|Bytes)\b/
    expect(sources.filter((file) => !program.test(file) && own.test(text(file)))).toEqual([])
  })

  test('the lock file names no registry host', () => {
    expect(text('package-lock.json')).not.toMatch(/"resolved": "https?:/)
  })

  test('no source or document names a path of one machine', () => {
    const places = ['docs', ...roots]
    const documents = ['README.md', ...places.flatMap((root) => under(root, /\.(md|tsx?)$/))]
    for (const file of documents) {
      expect(text(file), file).not.toMatch(/\/(home|root|Users)\/\w+\//)
    }
  })
})
