/** The encoding of a list of authors. The MapReduce tests compare the three languages on the same lists. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import {
  authorKey,
  authorKeys,
  joinByline,
  renameInByline,
  splitByline,
  unquoteByline,
} from '../../../buckets/names.ts'
import { authorNames } from '../../support/mapreduce-arbitraries.ts'
import { rounds } from '../../support/rounds.ts'

const options = { seed: 1, numRuns: rounds(1_000, 20_000) }
const listNames = (byline: string): string[] => splitByline(byline).map(({ name }) => name)

/** No encoding has repeated names, a suffix alone, or what looks like its own quotes, backslashes or parentheses. */
function isOrdinary(names: readonly string[]): boolean {
  const keys = new Set(['', ...names.map(authorKey)])
  return keys.size > names.length && !names.some((name) => /^"|\\|^[^(]*\)/.test(name))
}

test('a list is read back as the same names, and gets one author page for each', async () => {
  const property = fc.property(authorNames, (names) => {
    const byline = joinByline(names)
    if (byline === undefined) return !isOrdinary(names)
    expect(listNames(byline)).toEqual(names)
    expect(authorKeys(byline)).toEqual(names.map(authorKey))
    expect(unquoteByline(byline)).toBe(names.join(', '))
    return true
  })
  await fc.assert(property, options)
})

test('renaming changes one name of a list, and merges it with another spelling', async () => {
  const property = fc.property(authorNames, authorNames, fc.nat(), (names, [name = ''], at) => {
    const byline = joinByline(names)
    fc.pre(byline !== undefined && joinByline([name]) !== undefined)
    const key = authorKey(names[at % names.length]!)
    const isRenamed = (each: string) => [key, authorKey(name)].includes(authorKey(each))
    const expected = [...new Set(names.map((each) => (isRenamed(each) ? name : each)))]
    expect(renameInByline(byline, key, name)).toBe(joinByline(expected))
  })
  await fc.assert(property, options)
})

test.each([
  ['Al, Bo and Cy', 'bo', 'Roy, MPH', 'Al, Roy,\\ MPH and Cy'],
  ['Al, Bo & Cy', 'al', 'Cy', 'Cy, Bo'],
  ['"Parks & Gardens"', 'parks-gardens', 'Parks', 'Parks'],
  ['Al, Jr.', 'al', 'Alan', 'Alan, Jr.'],
  ['Al, Jr.', 'al', 'Alan, Jr.', '"Alan, Jr."'],
  ['Al, Jr. and Bo', 'al', 'Alan Jr.', 'Alan Jr. and Bo'],
  ['Al, Bo and Alan, PhD', 'alan', 'Al', 'Al, Bo'],
  ['Bo', 'al', 'Alan', 'Bo'],
  ['Al and Bo', 'bo', 'Bo :)', undefined],
])('in the byline %j, renaming %s to %j gives %j', (byline, key, name, expected) => {
  expect(renameInByline(byline, key, name)).toBe(expected)
})

// These are the results of 0.7.0, whose author URLs must keep working.
test.each([
  ['Ana Lund, Ben and Cem', ['ana-lund', 'ben', 'cem', 'ben-and-cem']],
  ['Parks & Gardens', ['parks', 'gardens', 'parks-gardens']],
  ['"Parks & Gardens"', ['parks-gardens']],
  ['Cem (Lab, Oslo)', ['cem-lab-oslo', 'cem-lab', 'oslo']],
  ['Émile Roy, Jr.', ['Émile-roy']],
  ['A,\\ B \\and C', ['a-b-and-c']],
])('the stored byline %j keeps the keys %j', (byline, keys) => {
  expect(authorKeys(byline)).toEqual(keys)
})
