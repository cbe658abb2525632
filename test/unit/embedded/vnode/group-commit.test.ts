import { describe, expect, test } from 'vitest'
import { GroupCommit } from '../../../../src/embedded/vnode/backend.ts'
import type { Disk, DiskChange } from '../../../../src/common/ports.ts'

const change = (name: string, size = 1): DiskChange => ({
  kind: 'put',
  key: Buffer.from(name),
  value: Buffer.alloc(size),
})

/** A disk whose writes the test completes manually. */
function manualDisk() {
  const writes: {
    names: string[]
    sync: boolean
    complete: () => void
    fail: (e: Error) => void
  }[] = []
  const disk: Disk = {
    get: () => Promise.resolve(undefined),
    getMany: (keys) => Promise.resolve(keys.map(() => undefined)),
    scan: () => ({
      [Symbol.asyncIterator]: () => ({
        next: () => Promise.resolve({ done: true, value: undefined }),
      }),
    }),
    close: () => Promise.resolve(),
    write: (changes, { sync }) =>
      new Promise((complete, fail) => {
        writes.push({
          names: changes.map(({ key }) => Buffer.from(key).toString()),
          sync,
          complete,
          fail,
        })
      }),
  }
  return { disk, writes }
}
const flushMicrotasks = async (): Promise<void> => {
  for (let n = 0; n < 10; n++) await Promise.resolve()
}

describe('group commit', () => {
  test('combines simultaneous writes into one batch and one sync', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, true)
    const all = ['a', 'b', 'c'].map((name) => commits.write([change(name)]))
    await flushMicrotasks()
    expect(writes.map(({ names, sync }) => [names, sync])).toEqual([[['a', 'b', 'c'], true]])
    writes[0]?.complete()
    await Promise.all(all)
  })

  test('combines writes from different microtasks of one event loop turn', async () => {
    const { disk, writes } = manualDisk()
    const due: (() => void)[] = []
    const commits = new GroupCommit(disk, true, (task) => due.push(task))
    const first = commits.write([change('a')])
    await flushMicrotasks()
    const second = commits.write([change('b')])
    await flushMicrotasks()
    expect(writes.length).toBe(0)
    for (const task of due) task()
    expect(writes.map(({ names }) => names)).toEqual([['a', 'b']])
    writes[0]?.complete()
    await Promise.all([first, second])
  })

  test('queues writes while a batch is in flight', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, false)
    const first = commits.write([change('a')])
    await flushMicrotasks()
    const rest = [commits.write([change('b'), change('b2')]), commits.write([change('c')])]
    await flushMicrotasks()
    expect(writes.length).toBe(1)
    writes[0]?.complete()
    await first
    await flushMicrotasks()
    expect(writes[1]?.names).toEqual(['b', 'b2', 'c'])
    writes[1]?.complete()
    await Promise.all(rest)
  })

  test('syncs all queued writes with one fsync', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, true)
    const all = [commits.write([change('first')])]
    await flushMicrotasks()
    for (let n = 0; n < 40; n++) all.push(commits.write([change(`w${n}`)]))
    await flushMicrotasks()
    expect(writes.length).toBe(1)
    writes[0]?.complete()
    await flushMicrotasks()
    expect(writes.map(({ names }) => names.length)).toEqual([1, 40])
    writes[1]?.complete()
    await Promise.all(all)
    await commits.idle()
  })

  test('idle waits for in-flight and queued writes', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, false)
    const first = commits.write([change('a')])
    await flushMicrotasks()
    const second = commits.write([change('b')])
    let isIdle = false
    const idle = commits.idle().then(() => (isIdle = true))
    writes[0]?.complete()
    await first
    await flushMicrotasks()
    expect(isIdle).toBe(false)
    writes[1]?.complete()
    await second
    await idle
  })

  test('does not acknowledge a write before it is on disk', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, false)
    let acknowledged = false
    const write = commits.write([change('a')]).then(() => (acknowledged = true))
    await flushMicrotasks()
    expect(acknowledged).toBe(false)
    writes[0]?.complete()
    await write
  })

  test('a failed batch fails its writers and no other', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, false)
    const first = commits.write([change('a')])
    await flushMicrotasks()
    const second = commits.write([change('b')])
    writes[0]?.fail(new Error('disk full'))
    await expect(first).rejects.toThrow('disk full')
    await flushMicrotasks()
    writes[1]?.complete()
    await second
    await commits.idle()
  })

  test('a batch is bounded, but a write is never split', async () => {
    const { disk, writes } = manualDisk()
    const commits = new GroupCommit(disk, false)
    const big = 3 * 1_048_576
    const all = [
      commits.write([change('a', big), change('a2', big)]),
      commits.write([change('b', big)]),
    ]
    await flushMicrotasks()
    expect(writes[0]?.names).toEqual(['a', 'a2'])
    writes[0]?.complete()
    await flushMicrotasks()
    expect(writes[1]?.names).toEqual(['b'])
    writes[1]?.complete()
    await Promise.all(all)
  })
})
