/**
 * Runs `backup.sh` and `repair-restore.sh` on a real Erlang VM, with small files in leveled's formats. The damaged states
 * are those that Riak 3.4.2 leaves. `test/live` restores a real cluster.
 */

import fs from 'node:fs'
import { dirname, join } from 'node:path'
import { inflateSync } from 'node:zlib'
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { atom, chars, encodeTerm, tuple } from '../../src/embedded/terms/external-term.ts'
import { addFakeAdmin, createMockCommands, type MockCommands } from '../support/cluster-scripts.ts'
import { whyNoErlang } from '../support/erlang-jobs.ts'
import { useFakeRiak } from '../support/fake-riak-eval.ts'
import { freshFolder } from '../support/program.ts'

type Files = Readonly<Record<string, Uint8Array>>

const journalKey = (sqn: number) => tuple(sqn, atom('stnd'), Buffer.from('key'))
const uint32s = (...values: readonly number[]) => Buffer.from(Uint32Array.from(values).buffer)

/** A complete journal with these sequence numbers. */
function journal(...sqns: readonly number[]): Buffer {
  const keys = sqns.map((sqn) => encodeTerm(journalKey(sqn)))
  const records = Buffer.concat(keys.flatMap((key) => [uint32s(key.length, 1), key, Buffer.of(7)]))
  const header = Buffer.concat([uint32s(2048 + records.length, sqns.length)], 2048)
  return Buffer.concat([header, records, Buffer.alloc(8 * sqns.length)])
}

/** Each entry is a journal's name, which starts with its first sequence number, and its last one if that is known. */
function manifest(folder: string, entries: Readonly<Record<string, number | 'empty'>>): Buffer {
  const terms = Object.entries(entries).map(([name, last]) => {
    const path = chars(`${folder}/journal/journal_files/${name}`)
    return tuple(parseInt(name), path, [], last === 'empty' ? atom(last) : journalKey(last))
  })
  return Buffer.from(encodeTerm(terms.toReversed()))
}

function write(folder: string, files: Files): void {
  for (const [name, bytes] of Object.entries(files)) {
    const kind = name.endsWith('.man') ? 'journal_manifest' : 'journal_files'
    const path = join(folder, name.startsWith('ledger') ? '' : `journal/${kind}`, name)
    fs.mkdirSync(dirname(path), { recursive: true })
    fs.writeFileSync(path, bytes)
  }
}

/** The files of a partition, named as for `write`. Manifests are decompressed. */
function read(folder: string): Files {
  const paths = fs.globSync('{journal/*,ledger*}/*', { cwd: folder })
  return Object.fromEntries(
    paths.map((path) => {
      const bytes = fs.readFileSync(join(folder, path))
      const isCompressed = path.endsWith('.man') && bytes[1] === 80
      const term = isCompressed ? [Buffer.of(131), inflateSync(bytes.subarray(6))] : [bytes]
      return [path.replace(/^journal\/\w+\//, ''), Buffer.concat(term)]
    }),
  )
}

describe.skipIf(whyNoErlang !== undefined)('restoring a backup', () => {
  let folder: ReturnType<typeof freshFolder>
  let commands: MockCommands
  let data: string
  beforeEach(() => {
    folder = freshFolder('cluster-restore')
    commands = createMockCommands(folder.path)
    commands.add('riak', 'echo "Node is not responding to pings"')
    // The real one would wait for the files of all other tests.
    commands.add('sync', '')
    data = join(folder.path, 'data')
  })
  afterEach(() => {
    folder.remove()
  })

  const partition = (index = 0): string => join(data, `leveled/${index}`)
  const link = (): string => join(data, 'backup/monday/leveled')
  const addLink = (): void => {
    fs.mkdirSync(dirname(link()), { recursive: true })
    fs.symlinkSync('../../leveled', link())
  }
  const repair = (...args: readonly string[]) =>
    commands.run('repair-restore', { RIAK_ERL: 'erl' }, { args: [...args, data] })

  const listed = { '1_a': 2, '3_b': 4, '5_restored': 'empty' } as const
  const emptied = { ...listed, '1_a': 'empty', '3_b': 'empty' } as const
  const [linked, direct] = ['./data/backup/monday/leveled/0', './data/leveled/0']
  const [a, b, empty] = [journal(1, 2), journal(3, 4), journal()]
  const old = { '2.man': manifest(linked, listed) }
  const restored = { '1_a.cdb': a, '3_b.cdb': b }
  const hidden = { '1_a.bak': a, '3_b.bak': b }
  const emptyJournals = { '1_a.cdb': empty, '3_b.cdb': empty }
  const newWrites = { '5_restored.pnd': journal(6) }
  const ledger = { 'ledger/1.sst': Buffer.of(1) }
  const repaired = manifest(direct, listed)

  test('repair-restore.sh repairs each state, keeps later writes, and can be run again', () => {
    const emptiedManifest = { '9.man': manifest(linked, emptied) }
    const dropped = { '9.man': manifest(linked, { '5_restored': 'empty' }) }
    const compacted = { '1_z': 4, '5_restored': 'empty' } as const
    const obsolete = {
      ...hidden,
      '1_z.cdb': journal(1, 3, 4),
      '3.man': manifest(linked, compacted),
    }
    const whole = { ...old, ...restored, ...newWrites }
    const states: Readonly<Record<string, readonly [before: Files, after: Files]>> = {
      extracted: [
        { ...old, ...restored },
        { ...old, ...restored, '3.man': repaired },
      ],
      'run on 3.2': [
        { ...whole, ...ledger },
        { ...whole, ...ledger, '3.man': repaired },
      ],
      'started once': [
        { ...old, ...hidden, ...newWrites, ...ledger },
        { ...whole, '3.man': repaired },
      ],
      'started twice': [
        { ...old, ...emptiedManifest, ...hidden, ...emptyJournals, ...newWrites, ...ledger },
        { ...whole, ...emptiedManifest, '10.man': repaired },
      ],
      'compacted while empty': [
        { ...old, ...dropped, ...hidden, ...newWrites, ...ledger },
        { ...whole, ...dropped, '10.man': repaired },
      ],
      'interrupted before its manifest': [
        { ...whole, ...dropped, 'ledger.stale/1.sst': Buffer.of(1) },
        { ...whole, ...dropped, '10.man': repaired },
      ],
      'compacted while readable': [obsolete, { ...obsolete, '4.man': manifest(direct, compacted) }],
      'without data': [{ '1.man': manifest(linked, {}) }, { '1.man': manifest(linked, {}) }],
    }
    const readAll = () => Object.keys(states).map((name, index) => [name, read(partition(index))])
    Object.values(states).forEach(([before], index) => write(partition(index), before))
    addLink()

    const before = readAll()
    expect(repair()).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('--apply') as string,
    })
    expect(readAll()).toEqual(before)

    const after = Object.entries(states).map(([name, [, files]]) => [name, files])
    for (const message of ['is repaired', 'needs no repair']) {
      const { code, stdout, stderr } = repair('--apply')
      expect([code, stdout, stderr]).toEqual([0, expect.stringContaining(message), ''])
      expect(readAll()).toEqual(after)
      expect(fs.readdirSync(join(data, 'backup'))).toEqual([])
    }
  })

  test('after a third start, it names the overwritten journals, and copies them with --from', () => {
    write(partition(), { ...old, '1_a.bak': empty, '3_b.bak': b, ...newWrites })
    addLink()
    const first = repair('--apply')
    expect(first.code).toBe(1)
    expect(first.stderr).toMatch(/:\n\S+\/1_a\.cdb\nExtract .* --from/)
    expect(fs.existsSync(link())).toBe(true)

    const backup = join(folder.path, 'extracted')
    write(join(backup, 'leveled/0'), restored)
    expect(repair('--apply', '--from', backup).code).toBe(0)
    expect(read(partition())).toMatchObject({ ...restored, ...newWrites, '3.man': repaired })
    expect(fs.existsSync(link())).toBe(false)
  })

  test('it reports a journal whose neighbours were compacted into one, even without the symlink', () => {
    const joined = manifest(linked, { '1_z': 5, '6_restored': 'empty' })
    write(partition(), { '2.man': joined, '1_z.cdb': journal(1, 2, 5), '3_b.bak': b })
    const { code, stderr } = repair('--apply')
    expect([code, stderr]).toEqual([1, expect.stringContaining('/3_b.cdb\n')])
    expect(read(partition())['3_b.bak']).toEqual(b)
  })

  test('it leaves any other node alone, even with an empty journal or in a folder called backup', () => {
    data = join(folder.path, 'backup/riak')
    const files = { '2.man': manifest(partition(), listed), ...restored, '1_a.cdb': empty }
    write(partition(), files)
    expect(repair('--apply')).toEqual({ code: 0, stdout: `${data} needs no repair.\n`, stderr: '' })
    expect(read(partition())).toEqual(files)
  })

  test.for(['responds', 'has its journal open'])('it refuses a node that %s', (sign, { skip }) => {
    const files = { ...old, ...hidden, ...newWrites }
    write(partition(), files)
    addLink()
    if (sign === 'responds') commands.add('riak', 'echo pong')
    else {
      skip(!fs.existsSync('/proc/self/fd'))
      const open = fs.openSync(join(partition(), 'journal/journal_files/5_restored.pnd'), 'r')
      onTestFinished(() => fs.closeSync(open))
    }
    const { code, stderr } = repair('--apply')
    expect([code, stderr]).toEqual([1, expect.stringContaining('is running: stop it')])
    expect(read(partition())).toEqual(files)
  })

  describe('backup.sh', () => {
    const fakeRiak = useFakeRiak()
    const backUp = () => {
      const outputs = { 'bucket-type list': 'default (active)\n', status: 'ok\n' }
      addFakeAdmin(commands, outputs, fakeRiak(folder.path))
      return commands.run('backup', { RIAK_ADMIN: 'riak admin' }, { args: ['--apply', 'tuesday'] })
    }

    test('lists the restored journals by their exact paths, and the next journal in advance', () => {
      const backup = join(data, 'backup/tuesday')
      const hotBackup = manifest(`${backup}/leveled/0`, { '1_a': 2, '3_b': 4 })
      write(join(folder.path, 'hotbackup/0'), { '2.man': hotBackup, ...restored })
      for (const part of ['ring', 'cluster_meta'])
        fs.mkdirSync(join(data, part), { recursive: true })
      expect(backUp()).toMatchObject({ code: 0, stderr: '' })
      expect(read(`${backup}/leveled/0`)).toEqual({
        '2.man': manifest(partition(), listed),
        ...restored,
      })
      expect(fs.readdirSync(backup).sort()).toEqual(['cluster_meta', 'leveled', 'ring'])
    })

    test('refuses a node that needs the repair', () => {
      write(partition(), { ...old, ...hidden, ...emptyJournals })
      addLink()
      const { code, stderr } = backUp()
      expect([code, stderr]).toEqual([1, expect.stringContaining('cluster/repair-restore.sh')])
      expect(fs.readdirSync(join(data, 'backup'))).toEqual(['monday'])
    })
  })
})
