import { describe, expect, test } from 'vitest'

import { SearchWaiters } from '../../../src/http/routes/search-routes.tsx'

describe('SearchWaiters', () => {
  test('aborts a search once all its clients have disconnected', () => {
    const askers = new SearchWaiters()
    const [ann, bob] = [new AbortController(), new AbortController()]
    const { signal } = askers.join('otter', ann.signal)
    expect(askers.join('otter', bob.signal).signal).toBe(signal)
    ann.abort()
    expect(signal.aborted).toBe(false)
    bob.abort()
    expect(signal.aborted).toBe(true)
    expect(askers.join('otter', new AbortController().signal).signal.aborted).toBe(false)
  })

  test('does not abort other searches', () => {
    const askers = new SearchWaiters()
    const ann = new AbortController()
    const { signal } = askers.join('heron', new AbortController().signal)
    askers.join('otter', ann.signal)
    ann.abort()
    expect(signal.aborted).toBe(false)
  })

  test('does not abort if a client disconnects after its response', () => {
    const askers = new SearchWaiters()
    const ann = new AbortController()
    const { signal, leave } = askers.join('otter', ann.signal)
    leave()
    ann.abort()
    expect(signal.aborted).toBe(false)
  })

  test('aborts immediately if the client has already disconnected', () => {
    const { signal } = new SearchWaiters().join('otter', AbortSignal.abort())
    expect(signal.aborted).toBe(true)
  })
})
