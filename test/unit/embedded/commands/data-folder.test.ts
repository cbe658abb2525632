/** Data folder locking and error messages. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { CommandError } from '../../../../src/common/terminal/command-error.ts'
import { explainFolderError } from '../../../../src/common/terminal/folder-errors.ts'
import { clusterCookie } from '../../../../src/embedded/laboratory/lab-folder.ts'
import { loadSessionSecret } from '../../../../src/assembly/startup/session-secret.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'
import { whenFolderIsFree } from '../../../../src/embedded/commands/data-folder.ts'
import {
  firstNode,
  removeNodeFile,
  writeNodeFile,
} from '../../../../src/embedded/commands/node-file.ts'
import { systemClock } from '../../../../src/common/adapters/system-clock.ts'
import { cryptoRandom } from '../../../../src/common/adapters/crypto-random.ts'

const systemError = (code: string, text: string): Error =>
  Object.assign(new Error(`${code}: ${text}, mkdir '/srv/notes'`), {
    code,
    syscall: 'mkdir',
    path: '/srv/notes',
  })

describe('data folder errors', () => {
  test.each([
    [
      systemError('EACCES', 'permission denied'),
      // The owner is numeric because user names differ outside a container.
      new RegExp(
        `the user .+ may not write there; .*chown -R ${process.getuid?.()}:${process.getgid?.()} /srv/notes `,
      ),
    ],
    [systemError('EROFS', 'read-only file system'), /is read-only; set RINGPOST_DATA/],
    [systemError('ENOSPC', 'no space left on device'), /the disk is full; free up space/],
    [
      new OperationError('BLOG_UNREADABLE_VALUE', 'it cannot be opened', 'definite', {
        cause: new Error('IO error: /srv/notes/riak/dev1/leveldb/LOCK: Permission denied'),
      }),
      /the user .+ may not write there/,
    ],
  ])('names the folder and a fix for %s', (error, expected) => {
    const reported = explainFolderError('/srv/notes', error)
    expect(reported).toBeInstanceOf(CommandError)
    expect((reported as Error).message).toMatch(/^the data folder \/srv\/notes cannot be written: /)
    expect((reported as Error).message).toMatch(expected)
  })

  test('reports a store with missing files as damaged, and suggests a checkpoint or an export', () => {
    const error = new OperationError('BLOG_UNREADABLE_VALUE', 'it cannot be opened', 'definite', {
      cause: new Error(
        'Corruption: 2 missing files; e.g.: /srv/notes/riak/dev1/leveldb/000005.ldb',
      ),
    })
    const reported = explainFolderError('/srv/notes', error) as Error
    expect(reported.message).toMatch(
      /^the store in the data folder \/srv\/notes is damaged.*000005.*riak checkpoint.*an export$/,
    )
  })

  test.each([
    new Error('a mistake of ours'),
    new OperationError('BLOG_UNREADABLE_VALUE', 'a value that cannot be read'),
  ])('passes an unrelated error through: %s', (error) => {
    expect(explainFolderError('/srv/notes', error)).toBe(error)
  })
})

test('a node waits for its own storage lock even if another node runs in the data folder', async () => {
  const dataPath = mkdtempSync(join(tmpdir(), 'ringpost-folder-'))
  const address = { host: '127.0.0.1', port: 1 }
  await writeNodeFile(dataPath, {
    ...{ pid: process.pid, name: 'dev1@127.0.0.1', lifetime: 'server', program: 'ringpost serve' },
    ...{ pb: address, control: { ...address, secret: 'a secret' } },
  })
  const environment = readEnvironment({ RINGPOST_DATA: dataPath })
  const deps = {
    environment,
    machine: { clock: systemClock() },
    terminal: { printStderr: () => undefined },
  }
  let attempts = 0
  const open = async (): Promise<string> => {
    // The process that held the lock is exiting.
    if (++attempts < 3) throw new OperationError('BLOG_UNAVAILABLE', 'the disk is locked')
    return 'open'
  }
  expect(await whenFolderIsFree({ ...deps, node: 'dev5@127.0.0.1' }, open)).toBe('open')
  attempts = 0
  await expect(whenFolderIsFree(deps, open)).rejects.toThrow('in use by ringpost serve')
  rmSync(dataPath, { recursive: true })
})

test('the lock timeout restarts when another process takes the lock', async () => {
  const dataFolder = mkdtempSync(join(tmpdir(), 'ringpost-folder-'))
  onTestFinished(() => {
    rmSync(dataFolder, { recursive: true })
  })
  const address = { host: '127.0.0.1', port: 1 }
  await writeNodeFile(dataFolder, {
    ...{ pid: process.pid, name: firstNode, lifetime: 'command', program: 'ringpost import' },
    ...{ pb: address, control: { ...address, secret: 'a secret' } },
  })
  let nowMs = 0
  const deps = {
    environment: { dataFolder },
    machine: { clock: { ...systemClock(), monotonicMs: () => nowMs } },
    terminal: { printStderr: () => undefined },
  }
  /** Every attempt takes five seconds. From the fifth on, the folder is held by a process without a node file. */
  const freeAt = (freeMs: number) => async (): Promise<string> => {
    nowMs += 5_000
    if (nowMs === 25_000) await removeNodeFile(dataFolder, process.pid)
    if (nowMs < freeMs) throw new OperationError('BLOG_UNAVAILABLE', 'the disk is locked')
    return 'open'
  }
  expect(await whenFolderIsFree(deps, freeAt(35_000))).toBe('open')
  await expect(whenFolderIsFree(deps, freeAt(Infinity))).rejects.toThrow('by another process')
})

describe('a data folder path that is a file', () => {
  let dataPath = ''
  beforeAll(() => {
    dataPath = join(mkdtempSync(join(tmpdir(), 'ringpost-folder-')), 'data')
    writeFileSync(dataPath, '')
  })
  afterAll(() => {
    rmSync(join(dataPath, '..'), { recursive: true })
  })

  test('is reported when creating the session secret or the cluster cookie', async () => {
    const expected = 'part of the path is a file, not a folder; set RINGPOST_DATA to another folder'
    const environment = { dataFolder: dataPath, riakNodes: undefined, sessionSecret: undefined }
    await expect(loadSessionSecret(environment, cryptoRandom())).rejects.toThrow(expected)
    await expect(clusterCookie(dataPath, undefined, cryptoRandom())).rejects.toThrow(expected)
  })
})
