/** Checks project conventions that the linter does not cover. */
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

describe('project conventions', () => {
  test('files that implement a published algorithm cite its source in their header', () => {
    const after = /^src\/embedded\/(ring|vnode|quorum|query|handoff|entropy|terms)\//
    const header = /^\/\*\*[\s\S]*?(Source:)[\s\S]*?\*\//
    expect(sources.filter((file) => after.test(file) && !header.test(text(file)))).toEqual([])
  })

  test('every limit is a positive integer', () => {
    for (const [name, value] of Object.entries(limits)) {
      expect(Number.isSafeInteger(value) && value > 0, name).toBe(true)
    }
  })

  test('only entry points and runtime adapters use system time and randomness directly', () => {
    const program =
      /^src\/(main|browser\/|runtime\/|bootstrap\/|server\/|commands\/|embedded\/commands\/|simulator\/(chaos|cli)\/)/
    const own = /new Date\(\)|\brandom(UUID|Bytes)\b/
    expect(sources.filter((file) => !program.test(file) && own.test(text(file)))).toEqual([])
  })

  test('the lock file names no registry host', () => {
    expect(text('package-lock.json')).not.toMatch(/"resolved": "https?:/)
  })

  test('no source file or document contains a machine-specific path', () => {
    const places = ['docs', ...roots]
    const documents = ['README.md', ...places.flatMap((root) => under(root, /\.(md|tsx?)$/))]
    for (const file of documents) {
      expect(text(file), file).not.toMatch(/\/(home|root|Users)\/\w+\//)
    }
  })
})
