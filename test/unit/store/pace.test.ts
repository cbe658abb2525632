import { describe, expect, test } from 'vitest'
import { limits } from '../../../src/common/limits.ts'
import { PaceStopped, proportionalPace } from '../../../src/common/jobs/background-pace.ts'
import { fakeClock } from '../../support/fake-clock.ts'

async function settle(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await Promise.resolve()
}

describe('paced work', () => {
  test.each([
    [200, 200],
    [5 * limits.sweepPauseMsMax, limits.sweepPauseMsMax],
  ])('follows a %d ms task with a %d ms pause', async (workMs, pauseMs) => {
    const clock = fakeClock()
    const { pace } = proportionalPace(clock)
    let isOver = false
    const running = pace(
      () => new Promise((resolve) => clock.after(workMs, () => resolve('done'))),
    ).then((value) => {
      isOver = true
      return value
    })
    clock.advance(workMs)
    await settle()
    clock.advance(pauseMs - 1)
    await settle()
    expect(isOver).toBe(false)
    clock.advance(1)
    expect(await running).toBe('done')
  })

  test('skips the pause if no request arrived during the task', async () => {
    const clock = fakeClock()
    let requestCount = 7
    const { pace } = proportionalPace(clock, () => requestCount)
    const task = (hasRequest: boolean) => async (): Promise<string> => {
      clock.advance(100)
      if (hasRequest) requestCount += 1
      return 'done'
    }
    expect(await pace(task(false))).toBe('done')
    expect(clock.pending).toBe(0)
    const disturbed = pace(task(true))
    await settle()
    expect(clock.pending).toBe(1)
    clock.advance(100)
    expect(await disturbed).toBe('done')
  })

  test('rejects current and later tasks after stop, and leaves no timer', async () => {
    const clock = fakeClock()
    const { pace, stop } = proportionalPace(clock)
    const hanging = pace(() => new Promise(() => undefined))
    stop()
    stop()
    await expect(hanging).rejects.toBeInstanceOf(PaceStopped)
    await expect(pace(() => Promise.resolve(1))).rejects.toBeInstanceOf(PaceStopped)
    expect(clock.pending).toBe(0)
  })

  test('propagates task errors', async () => {
    const { pace } = proportionalPace(fakeClock())
    await expect(pace(() => Promise.reject(new Error('broken')))).rejects.toThrow('broken')
  })
})
