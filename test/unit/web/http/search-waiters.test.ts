import { describe, expect, test } from 'vitest'

import { SearchWaiters } from '../../../../src/web/http/routes/search-routes.tsx'

describe('SearchWaiters', () => {
  test('aborts a search once all its clients have disconnected', () => {
    const waiters = new SearchWaiters()
    const [ann, bob] = [new AbortController(), new AbortController()]
    const { signal } = waiters.join('otter', ann.signal)
    expect(waiters.join('otter', bob.signal).signal).toBe(signal)
    ann.abort()
    expect(signal.aborted).toBe(false)
    bob.abort()
    expect(signal.aborted).toBe(true)
    expect(waiters.join('otter', new AbortController().signal).signal.aborted).toBe(false)
  })

  test('does not abort other searches', () => {
    const waiters = new SearchWaiters()
    const ann = new AbortController()
    const { signal } = waiters.join('heron', new AbortController().signal)
    waiters.join('otter', ann.signal)
    ann.abort()
    expect(signal.aborted).toBe(false)
  })

  test('does not abort if a client disconnects after its response', () => {
    const waiters = new SearchWaiters()
    const ann = new AbortController()
    const { signal, leave } = waiters.join('otter', ann.signal)
    leave()
    ann.abort()
    expect(signal.aborted).toBe(false)
  })

  test('aborts immediately if the client has already disconnected', () => {
    const { signal } = new SearchWaiters().join('otter', AbortSignal.abort())
    expect(signal.aborted).toBe(true)
  })
})
