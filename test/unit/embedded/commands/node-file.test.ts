import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import {
  readNodeFile,
  removeNodeFile,
  writeNodeFile,
} from '../../../../src/embedded/commands/node-file.ts'
import { until } from '../../../support/program.ts'

const content = {
  pid: process.pid,
  name: 'dev1@127.0.0.1',
  lifetime: 'server',
  program: 'ringpost serve',
  pb: { host: '127.0.0.1', port: 8087 },
  control: { host: '127.0.0.1', port: 1234, secret: 'abc' },
} as const

describe('node file', () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ringpost-node-file-'))
  })
  afterEach(() => {
    rmSync(folder, { recursive: true })
  })

  test('round-trips and is readable only by its owner', async () => {
    await writeNodeFile(folder, content)
    expect(await readNodeFile(folder)).toMatchObject(content)
    const listening = { ...content, http: { host: '127.0.0.1', port: 8098 } }
    await writeNodeFile(folder, listening)
    expect(await readNodeFile(folder)).toMatchObject(listening)
    expect(statSync(join(folder, 'riak/node.json')).mode & 0o777).toBe(0o600)
    expect(statSync(join(folder, 'riak')).mode & 0o777).toBe(0o700)
  })

  test('is not written into a file that was prepared under its temporary name', async () => {
    const prepared = join(folder, 'prepared')
    writeFileSync(prepared, '', { mode: 0o644 })
    mkdirSync(join(folder, 'riak'))
    symlinkSync(prepared, join(folder, `riak/node.json.${process.pid}`))
    await writeNodeFile(folder, content)
    expect(readFileSync(prepared, 'utf8')).toBe('')
    expect(statSync(join(folder, 'riak/node.json')).mode & 0o777).toBe(0o600)
  })

  test('in the temporary folder supersedes an older one with the same PID', async () => {
    await writeNodeFile(folder, content)
    utimesSync(join(folder, 'riak/node.json'), 0, 0)
    // A directory under the temporary name makes the next write fail, even for root.
    mkdirSync(join(folder, `riak/node.json.${process.pid}`))
    const restarted = { ...content, control: { ...content.control, secret: 'new' } }
    await writeNodeFile(folder, restarted)
    const found = await readNodeFile(folder)
    await removeNodeFile(folder, content.pid)
    expect(found).toMatchObject(restarted)
  })

  test('is ignored if missing, malformed or incomplete', async () => {
    expect(await readNodeFile(folder)).toBeUndefined()
    mkdirSync(join(folder, 'riak'))
    for (const text of ['', '{', '[]', '{"pid":1}', JSON.stringify({ ...content, pid: -1 })]) {
      writeFileSync(join(folder, 'riak/node.json'), text)
      expect(await readNodeFile(folder)).toBeUndefined()
    }
  })

  test.runIf(existsSync('/proc/self/stat'))('is ignored if its process is a zombie', async () => {
    // The child exits after `exec`, because a shell would reap it.
    const parent = spawn('sh', ['-c', 'sleep 0.2 & echo $!; exec sleep 60'])
    try {
      const [line] = (await once(parent.stdout, 'data')) as [Buffer]
      await writeNodeFile(folder, { ...content, pid: Number(line) })
      await until(
        'the child has exited',
        5_000,
        async () => (await readNodeFile(folder)) === undefined,
      )
      expect(readFileSync(`/proc/${Number(line)}/stat`, 'utf8')).toContain(') Z ')
    } finally {
      parent.kill('SIGKILL')
    }
  })

  test('is ignored if its process has exited', async () => {
    const dead = spawnSync(process.execPath, ['-e', '0']).pid
    await writeNodeFile(folder, { ...content, pid: dead })
    expect(await readNodeFile(folder)).toBeUndefined()
  })

  test('is ignored in a copy of the folder, but stays valid when the folder is moved', async () => {
    const data = join(folder, 'data')
    await writeNodeFile(data, content)
    cpSync(data, join(folder, 'copy'), { recursive: true, preserveTimestamps: true })
    expect(await readNodeFile(join(folder, 'copy'))).toBeUndefined()
    renameSync(data, join(folder, 'moved'))
    expect(await readNodeFile(join(folder, 'moved'))).toMatchObject(content)
  })

  test('is removed only by the process that wrote it', async () => {
    await writeNodeFile(folder, content)
    await removeNodeFile(folder, content.pid + 1)
    expect(await readNodeFile(folder)).toMatchObject(content)
    await removeNodeFile(folder, content.pid)
    expect(await readNodeFile(folder)).toBeUndefined()
    await removeNodeFile(folder, content.pid)
  })
})
