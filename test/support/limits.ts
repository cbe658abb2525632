import { onTestFinished } from 'vitest'

import { limits } from '../../src/common/limits.ts'

/** Replaces production limits until the current test ends, so that a small input reaches them. */
export function overrideLimits(overrides: Partial<Record<keyof typeof limits, number>>): void {
  const original = { ...limits }
  Object.assign(limits, overrides)
  onTestFinished(() => void Object.assign(limits, original))
}
