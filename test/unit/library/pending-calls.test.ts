/** Mocking libraries treat the low-level API like ordinary objects, although its methods are wrapped. */

import { mock } from 'node:test'
import { describe, expect, onTestFinished, test, vi } from 'vitest'

import { openBlog } from '../../../src/library/compat/index.ts'
import { keepAliveInCalls, keepAliveInParts } from '../../../src/library/compat/pending-calls.ts'
import { memoryRiak } from '../../support/open-blog.ts'

interface Adder {
  add: (amount: number) => Promise<number>
}

class PrivateAdder {
  readonly #start = 1
  add(amount: number): Promise<number> {
    return Promise.resolve(this.#start + amount)
  }
}

const createAdder = (): Adder => ({ add: (amount) => Promise.resolve(1 + amount) })
const countTimers = (): number =>
  process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length

test('mock.method records the calls of blog.posts.create', async () => {
  const blog = await openBlog({ riak: memoryRiak(), site: 'blog' })
  onTestFinished(() => blog.stop())
  const spy = mock.method(blog.posts, 'create')
  await blog.posts.create({ title: 'Boats' }, { by: 'ann' })
  expect(Reflect.get(blog.posts, 'create')).toBe(spy)
  expect(spy.mock.callCount()).toBe(1)
})

describe.each<[string, () => Adder]>([
  ['an own method', () => keepAliveInCalls(createAdder())],
  ['a class method that uses private fields', () => keepAliveInCalls(new PrivateAdder())],
  ['a method of the blog itself', () => keepAliveInParts(createAdder())],
])('%s', (_, create) => {
  test.each<[string, (adder: Adder) => readonly [spy: unknown, restore: () => void]]>([
    [
      'mock.method',
      (adder) => {
        const spy = mock.method(adder, 'add')
        return [spy, () => spy.mock.restore()]
      },
    ],
    [
      'vi.spyOn',
      (adder) => {
        const spy = vi.spyOn(adder, 'add')
        return [spy, () => spy.mockRestore()]
      },
    ],
    [
      'assignment',
      (adder) => {
        const { add } = adder
        return [(adder.add = (amount) => add.call(adder, amount)), () => (adder.add = add)]
      },
    ],
  ])('is replaced and restored by %s, and keeps the process alive', async (_name, install) => {
    const adder = create()
    const expectCall = async (method: unknown): Promise<void> => {
      expect(adder.add).toBe(method)
      const before = countTimers()
      const call = adder.add(2)
      expect(countTimers()).toBe(before + 1)
      expect(await call).toBe(3)
    }
    const original = adder.add
    const [spy, restore] = install(adder)
    await expectCall(spy)
    restore()
    await expectCall(original)
  })

  test('keeps its name and length, and works on a frozen object', async () => {
    const adder = Object.freeze(create())
    expect([adder.add.name, adder.add.length, await adder.add(2)]).toEqual(['add', 1, 3])
  })
})

test('background calls do not keep the process alive after a mock is restored', async () => {
  const internal = createAdder()
  mock.method(keepAliveInCalls(internal), 'add').mock.restore()
  const before = countTimers()
  const call = internal.add(2)
  expect(countTimers()).toBe(before)
  await call
})
