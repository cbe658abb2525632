import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

import { describe, expect, test } from 'vitest'

import { Interruption } from '../../../src/common/concurrency/async.ts'

const later = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
const never = new Promise<string>(() => undefined)

describe('Interruption', () => {
  test('passes results and errors through', async () => {
    const stop = new Interruption()
    expect(await stop.race(Promise.resolve('done'))).toBe('done')
    await expect(stop.race(Promise.reject(new Error('broken')))).rejects.toThrow('broken')
  })

  test('resolves current and future waits when ended', async () => {
    const stop = new Interruption()
    const waits = [stop.race(never), stop.race(never)]
    stop.end()
    expect(await Promise.all([...waits, stop.race(never)])).toEqual([
      undefined,
      undefined,
      undefined,
    ])
  })

  test('does not retain results in memory', async () => {
    const stop = new Interruption()
    const given = await (async () => {
      const page = await stop.race(Promise.resolve({ posts: ['a long text'] }))
      return new WeakRef(page ?? {})
    })()
    await later()
    setFlagsFromString('--expose-gc')
    ;(runInNewContext('gc') as () => void)()
    expect(given.deref()).toBeUndefined()
    stop.end()
  })
})
