import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'

import { defences } from '../../../../security/defences.ts'
import { findMarkedDefences } from '../../../../security/markers.ts'

test('the defence list matches the defence markers in the sources', () => {
  expect([...findMarkedDefences().keys()].sort()).toEqual(Object.keys(defences).sort())
})

test('every test file in the defence list exists', () => {
  const tests = Object.values(defences).flatMap(({ test }) => test.split(' '))
  expect(tests.filter((each) => !existsSync(each))).toEqual([])
})
