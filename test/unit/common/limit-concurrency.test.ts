import { describe, expect, test } from 'vitest'

import { limitConcurrency } from '../../../src/common/concurrency/async.ts'

/** Tasks that the test completes manually. */
interface Work {
  readonly begun: string[]
  readonly run: (name: string) => Promise<string>
  readonly end: (name: string, error?: Error) => Promise<void>
}

function open(concurrency: number, waitingMax: number): Work {
  const limit = limitConcurrency(concurrency, waitingMax, 'too many')
  const begun: string[] = []
  const ends = new Map<string, { done: (name: string) => void; fail: (error: Error) => void }>()
  const settled = async (): Promise<void> => {
    for (let turn = 0; turn < 10; turn++) await Promise.resolve()
  }
  return {
    begun,
    run: (name) =>
      limit(() => {
        begun.push(name)
        return new Promise((done, fail) => ends.set(name, { done, fail }))
      }),
    async end(name, error) {
      await settled()
      const work = ends.get(name)
      if (error === undefined) work?.done(name)
      else work?.fail(error)
      await settled()
    },
  }
}

describe('limitConcurrency', () => {
  test('runs tasks up to the limit and starts the rest in FIFO order', async () => {
    const { begun, run, end } = open(2, 10)
    const all = ['a', 'b', 'c', 'd'].map(run)
    expect(begun).toEqual(['a', 'b'])
    await end('b')
    expect(begun).toEqual(['a', 'b', 'c'])
    await end('a')
    expect(begun).toEqual(['a', 'b', 'c', 'd'])
    for (const name of ['c', 'd']) await end(name)
    expect(await Promise.all(all)).toEqual(['a', 'b', 'c', 'd'])
  })

  test('rejects a task without starting it when the queue is full', async () => {
    const { begun, run, end } = open(1, 1)
    const both = ['a', 'b'].map(run)
    await expect(run('c')).rejects.toMatchObject({
      code: 'BLOG_OVERLOADED',
      message: 'too many',
    })
    await end('a')
    // The queue has room again.
    const third = run('d')
    await end('b')
    await end('d')
    expect([await Promise.all(both), await third, begun]).toEqual([
      ['a', 'b'],
      'd',
      ['a', 'b', 'd'],
    ])
  })

  test('releases the slot of a failed task', async () => {
    const { run, end } = open(1, 5)
    const bad = run('bad')
    const good = run('good')
    const seen = expect(bad).rejects.toThrow('broken')
    await end('bad', new Error('broken'))
    await seen
    await end('good')
    expect(await good).toBe('good')
  })

  test('releases the slot of a task that throws synchronously', async () => {
    const limit = limitConcurrency(1, 0)
    const throws = (): Promise<never> => {
      throw new Error('at once')
    }
    for (let time = 0; time < 3; time++) await expect(limit(throws)).rejects.toThrow('at once')
    expect(await limit(() => Promise.resolve('fine'))).toBe('fine')
  })

  test('keeps the same limit after a burst', async () => {
    const { begun, run, end } = open(2, 10)
    const names = Array.from({ length: 8 }, (_, n) => `crowd ${n}`)
    const burst = names.map(run)
    for (const name of names) await end(name)
    await Promise.all(burst)
    begun.length = 0
    const next = ['x', 'y', 'z'].map(run)
    expect(begun).toEqual(['x', 'y'])
    for (const name of ['x', 'y', 'z']) await end(name)
    await Promise.all(next)
  })
})
