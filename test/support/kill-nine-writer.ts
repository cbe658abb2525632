/**
 * A child process for crash tests. It writes to an embedded LevelDB node as fast as possible and prints each
 * acknowledged key. Arguments: folder, round, and `sync` or `nosync`.
 */

import { openRiakNode } from '../../src/embedded/node/node.ts'
import { cryptoRandom } from '../../src/common/adapters/crypto-random.ts'
import { openLevelDisk } from '../../src/common/adapters/level-disk.ts'
import { openLog } from '../../src/common/adapters/log.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'

const [folder = '', round = '0', sync = 'nosync'] = process.argv.slice(2)
const node = await openRiakNode({
  name: 'dev1@127.0.0.1',
  disk: await openLevelDisk({ folder }),
  clock: systemClock(),
  random: cryptoRandom(),
  log: openLog({ level: 'warn' }),
  sync: sync === 'sync',
})
await node.bucketTypes.create('posts', new Map())
await node.bucketTypes.activate('posts')
const of = { type: Buffer.from('posts'), bucket: Buffer.from('site') }
let next = 0
const write = async (): Promise<void> => {
  for (;;) {
    const name = `${round}-${next++}`
    const indexes = [{ field: 'round_bin', value: Buffer.from(round) }]
    const value = Buffer.from(`value of ${name} `.repeat(50))
    await node.put(of, Buffer.from(name), { value, indexes }, {})
    process.stdout.write(`${name}\n`)
  }
}
await Promise.all(Array.from({ length: 16 }, write))
