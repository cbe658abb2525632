/** Checks project conventions that the linter does not cover. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { limits } from '../src/common/limits.ts'

const roots = ['src', 'buckets', 'mapreduce']
const listFiles = (root: string, pattern: RegExp): string[] =>
  readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file))
    .map((file) => `${root}/${file}`)
const sources = roots.flatMap((root) => listFiles(root, /\.tsx?$/))
const readText = (file: string): string => readFileSync(file, 'utf8')

describe('project conventions', () => {
  test('files that implement a published algorithm cite its source in their header', () => {
    const algorithmFolders = /^src\/embedded\/(ring|vnode|quorum|query|handoff|entropy|terms)\//
    const header = /^\/\*\*[\s\S]*?(Source:)[\s\S]*?\*\//
    expect(
      sources.filter((file) => algorithmFolders.test(file) && !header.test(readText(file))),
    ).toEqual([])
  })

  test('every limit is a positive integer', () => {
    for (const [name, value] of Object.entries(limits)) {
      expect(Number.isSafeInteger(value) && value > 0, name).toBe(true)
    }
  })

  test('only entry points and runtime adapters use system time and randomness directly', () => {
    const allowed =
      /^src\/(main|web\/browser\/|common\/adapters\/|assembly\/|cli\/|embedded\/commands\/|testing\/simulator\/(chaos|cli)\/)/
    const directUse = /new Date\(\)|\brandom(UUID|Bytes)\b/
    expect(sources.filter((file) => !allowed.test(file) && directUse.test(readText(file)))).toEqual(
      [],
    )
  })

  test('the lock file names no registry host', () => {
    expect(readText('package-lock.json')).not.toMatch(/"resolved": "https?:/)
  })

  test('no source file or document contains a machine-specific path', () => {
    const folders = ['docs', ...roots]
    const documents = ['README.md', ...folders.flatMap((root) => listFiles(root, /\.(md|tsx?)$/))]
    for (const file of documents) {
      expect(readText(file), file).not.toMatch(/\/(home|root|Users)\/\w+\//)
    }
  })
})
