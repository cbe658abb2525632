import { describe, expect, test } from 'vitest'
import { aaeStatus, vnodeStatus } from '../../../../src/embedded/console/vnode-reports.ts'
import type { EntropyReport } from '../../../../src/embedded/entropy/entropy-manager.ts'
import type { VnodeIdentity } from '../../../../src/embedded/vnode/actor.ts'
import { readAdminCapture } from '../../../support/admin-captures.ts'

const step = 2n ** 160n / 64n
const indexToPartition = (index: string): number => Number(BigInt(index) / step)
const nowMs = 1e9

/** Converts an age such as `3.7 min` to a timestamp. */
function parseAge(ago: string): number | undefined {
  const [count, unit = ''] = ago.split(' ')
  const size = { s: 1_000, min: 60_000 }[unit]
  return size === undefined ? undefined : nowMs - Number(count) * size
}

describe('vnode reports match a captured riak-admin', () => {
  test('aae-status: exchanges, trees and repairs, column for column', () => {
    const text = readAdminCapture('admin-cluster/20-aae-status').stdout
    const [exchanges = [], trees = [], repairs = []] = text.split('\n\n').map((part) =>
      part
        .split('\n')
        .filter((line) => /^\d/.test(line))
        .map((line) => line.trim().split(/ {2,}/)),
    )
    const reports = exchanges.map(([index = '', last = '', all = '']): EntropyReport => {
      const built = trees.find(([of]) => of === index)?.[1] ?? ''
      const isCompared = repairs.some(([of]) => of === index)
      return {
        partition: indexToPartition(index),
        builtMs: parseAge(built),
        lastMs: parseAge(last),
        allMs: parseAge(all),
        repaired: { last: 0, most: 0, sum: 0, exchanges: isCompared ? 1 : 0 },
      }
    })
    const partitions = reports.map(({ partition }) => partition)
    expect(aaeStatus(partitions, reports, 64, nowMs)).toEqual({ stdout: text, exitCode: 0 })
  })

  test('vnode-status: identity and leased counters of each vnode', () => {
    // Erlang prints an ID as a string if all its bytes are printable Latin-1, which may not be valid UTF-8.
    const text = readAdminCapture('admin-cluster/26-vnode-status').stdout
    const vnodes = new Map<number, VnodeIdentity>()
    for (const [, index = '', id = ''] of text.matchAll(/VNode: (\d+)[^<]*<<([\d,]+)>>/g)) {
      vnodes.set(indexToPartition(index), {
        id: Uint8Array.from(id.split(',').map(Number)),
        counter: 0,
        lease: 10_000,
        leaseSize: 10_000,
        isLeasing: false,
      })
    }
    expect(vnodes.size).toBeGreaterThan(5)
    const { stdout } = vnodeStatus(vnodes, 64, 'riak_kv_leveled_backend')
    const blocks = stdout.split('\n\n')
    for (const block of blocks.slice(0, -1)) expect(text).toContain(block)
    expect(blocks).toHaveLength(vnodes.size + 2)
  })
})
