import { expect, test } from 'vitest'

import { readEnvironment } from '../../../src/assembly/startup/environment.ts'
import {
  chooseDefaultMemoryMb,
  memoryMbMin,
  planMemory,
} from '../../../src/common/memory-budget.ts'
import { systemPorts } from '../../../src/common/adapters/system-ports.ts'

const mebibyte = 1_048_576

test.each([memoryMbMin, 384, 768, 4_096, 999_999])('the caches fit in %i MiB', (totalMb) => {
  const { compactsHeap, ...budget } = planMemory(totalMb)
  expect(compactsHeap).toBe(totalMb < 768)
  const { pages, renderMemo, renderedPosts, renderedComments, replicas, diskCache } = budget
  const counted = pages + renderMemo + renderedPosts + renderedComments + replicas + diskCache
  const doubled = budget.parsedValues + 2 * budget.searchTextChars + budget.diskWriteBuffer
  const fieldRows = budget.parsedValues
  expect((counted + fieldRows + 2 * doubled) / mebibyte).toBeLessThan(totalMb - 256)
  for (const size of Object.values(budget)) expect(Number.isInteger(size) && size > 0).toBe(true)
})

test('the default memory budget follows a small machine, and is capped on a large one', () => {
  const machines = [512, 1_024, 65_536]
  expect(machines.map((mb) => chooseDefaultMemoryMb(mb * mebibyte))).toEqual([384, 768, 768])
})

test('RINGPOST_MEMORY_MB sets the size of the page cache', () => {
  const { memoryMb } = readEnvironment({ RINGPOST_MEMORY_MB: '384' })
  expect(systemPorts('error', memoryMb).memory.pages).toBe(24 * mebibyte)
})

test.each(['0', '100', '512M', '1.5', '-1'])('RINGPOST_MEMORY_MB=%s is rejected', (value) => {
  expect(() => readEnvironment({ RINGPOST_MEMORY_MB: value })).toThrow(
    `RINGPOST_MEMORY_MB is "${value}": expected a number of megabytes from 288`,
  )
})
