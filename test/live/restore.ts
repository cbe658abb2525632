/** Restores the whole cluster from `backup.sh`. Riak can serve a bad restore until its second start. */

import { describe, expect, test } from 'vitest'
import { mapConcurrent } from '../../src/common/concurrency/async.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { LiveCluster } from './cluster.ts'
import { connectTo } from './connection.ts'
import { createNodeControl, shell } from './node-control.ts'

/** The worst-case time for a real node to start and rebuild its key indexes. */
const nodeTimeoutMs = 180_000

/** Enough keys to reach every partition. */
const listKeys = (prefix: string): readonly string[] =>
  Array.from({ length: 200 }, (_, n) => `${prefix}-${n}`)

export function describeRestore(live: LiveCluster): void {
  const { restore, names, nodes } = live
  describe.skipIf(restore === undefined)('restore from backup.sh', () => {
    const at = (key: string) => ({ type: 'posts', bucket: `${names}restore`, key })
    const forEachKey = async <T>(
      keys: readonly string[],
      work: (riak: RiakKv, key: string) => Promise<T>,
    ): Promise<readonly T[]> => {
      const riak = await connectTo(nodes)
      return mapConcurrent(keys, 8, (key) => work(riak, key)).finally(() => riak.stop())
    }
    const write = (keys: readonly string[]) =>
      forEachKey(keys, (riak, key) =>
        riak.put(at(key), { value: Buffer.from(key), contentType: 'text/plain' }, { dw: 'all' }),
      )
    const read = (keys: readonly string[]) =>
      forEachKey(keys, async (riak, key) => {
        const [found] = (await riak.get(at(key), { r: 'all' }))?.siblings ?? []
        return found && Buffer.from(found.value).toString()
      })

    test('keeps the backup and later writes through two starts', async () => {
      const control = createNodeControl(live)
      const backup = `${names}backup`
      const run = async (command: string, ...args: readonly string[]): Promise<void> => {
        const env = { RIAK_ADMIN: restore!.riakAdmin }
        const { code, output } = await shell(command, args, { env })
        expect(code, output).toBe(0)
      }
      const stopAll = () => Promise.all(nodes.map((_, node) => control.stop(node)))
      const startAll = async (): Promise<void> => {
        await Promise.all(nodes.map((_, node) => control.start(node)))
        await Promise.all(nodes.map((_, node) => control.isServing(node, nodeTimeoutMs)))
        await run('cluster/wait-settled.sh')
      }
      const [backedUp, later] = [listKeys('backed-up'), listKeys('later')]

      await run('cluster/wait-settled.sh')
      await write(backedUp)
      await run('cluster/backup.sh --apply "$1"', backup)
      await write(['discarded'])
      await stopAll()
      for (const [node, address] of nodes.entries())
        await run(restore!.command, String(node + 1), address, backup)

      await startAll()
      expect(await read([...backedUp, 'discarded'])).toEqual([...backedUp, undefined])
      await write(later)
      await stopAll()
      await startAll()
      expect(await read([...backedUp, ...later])).toEqual([...backedUp, ...later])
    })
  })
}
