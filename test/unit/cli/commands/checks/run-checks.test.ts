import { describe, expect, test } from 'vitest'

import type { Check, CheckContext } from '../../../../../src/cli/commands/checks/check.ts'
import {
  runChecks,
  checkStaggerMs,
  checkTimeoutMs,
} from '../../../../../src/cli/commands/checks/examine-store.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'
import {
  toSingleLine,
  formatNames,
  ok,
  formatFinding,
  wrong,
  type Finding,
} from '../../../../../src/cli/commands/checks/finding.ts'

const check = (name: Check['name'], run: Check['run']): Check => ({ name, isQuick: true, run })
const passing = check('versions', () => Promise.resolve([ok('fine')]))
const hanging = check('jobs', () => new Promise(() => undefined))

describe('doctor check runner', () => {
  const clock = fakeClock()
  const blog = { ring: { state: () => ({ isSettled: true }) } }
  const subject = { clock, isFullScan: false, riak: {}, blog } as unknown as CheckContext

  test('reports a failed or hanging check and still runs the others', async () => {
    const broken = check('clocks', () =>
      Promise.reject(new OperationError('BLOG_TIMEOUT', 'no answer\n  in time')),
    )
    const findings: Finding[] = []
    const running = runChecks([broken, hanging, passing], subject, (finding) =>
      findings.push(finding),
    )
    for (const ms of [checkStaggerMs, checkTimeoutMs]) {
      // Let the fast checks finish.
      await new Promise(setImmediate)
      clock.advance(ms)
    }
    await running
    expect(findings).toMatchObject([
      { check: 'clocks', state: 'wrong', what: 'clocks: no answer in time' },
      { check: 'jobs', state: 'wrong', what: 'jobs: timed out after 10 s' },
      { check: 'versions', state: 'ok' },
    ])
  })

  test('runs checks sequentially, waiting only briefly for a slow one', async () => {
    const started: string[] = []
    const tracked = (name: Check['name'], run: Check['run']): Check =>
      check(name, (context) => {
        started.push(name)
        return run(context)
      })
    const checks = [
      tracked('versions', passing.run),
      tracked('jobs', hanging.run),
      tracked('clocks', passing.run),
    ]
    const running = runChecks(checks, subject, () => undefined)
    await new Promise(setImmediate)
    expect(started).toEqual(['versions', 'jobs'])
    clock.advance(checkStaggerMs)
    await new Promise(setImmediate)
    expect(started).toEqual(['versions', 'jobs', 'clocks'])
    clock.advance(checkTimeoutMs)
    await running
  })

  test('does not fail a check for a problem that another check reports', async () => {
    const failing = (code: 'BLOG_NO_BUCKET_TYPE' | 'BLOG_UNSETTLED' | 'BLOG_NO_INDEXES'): Check =>
      check('listings', () => Promise.reject(new OperationError(code, code)))
    const findings: Finding[] = []
    const all = [
      failing('BLOG_NO_BUCKET_TYPE'),
      failing('BLOG_UNSETTLED'),
      failing('BLOG_NO_INDEXES'),
    ]
    await runChecks(all, subject, (finding) => findings.push(finding))
    expect(findings.map(({ state }) => state)).toEqual(['note', 'note'])
  })

  test('formats a finding as one line with indented advice', () => {
    expect(formatFinding(ok('all well'))).toBe('ok     all well')
    expect(formatFinding(wrong('not so', 'do this\nthen that'))).toBe(
      'wrong  not so\n       do this\n       then that',
    )
  })

  test('formats lists of names and truncates long Erlang terms', () => {
    expect(formatNames(['a'])).toBe('a')
    expect(formatNames(['a', 'b', 'c'])).toBe('a, b and c')
    expect(formatNames(['a', 'b', 'c', 'd'], 2)).toBe('a, b and 2 more')
    expect(toSingleLine(`{error,\n    [${'x'.repeat(500)}]}`)).toMatch(/^\{error, \[x{100,}…$/)
  })
})
