import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

test('content events are handled through `subscribe`, which makes a listener consider every kind', () => {
  // The deprecated `on…` methods only forward an event to their caller's listener.
  const bypass = /events\.on\(\s*(?!\s|'(?:seen|created|account)'|.*(?:listener\(|…))/
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  const offenders = files.filter(
    (file) => /\.tsx?$/.test(file) && bypass.test(readFileSync(`src/${file}`, 'utf8')),
  )
  expect(offenders).toEqual([])
})
