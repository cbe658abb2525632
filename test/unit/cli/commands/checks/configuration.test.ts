import { X509Certificate } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import {
  assessAkismetKey,
  assessConfiguration,
} from '../../../../../src/cli/commands/checks/configuration.ts'
import { readEnvironment } from '../../../../../src/assembly/startup/environment.ts'
import { createAuthority } from '../../../../../src/embedded/testing/authority.ts'
import { freshFolder } from '../../../../support/program.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'

const assess = (variables: Readonly<Record<string, string>>, mode?: number, freeMb = 9_000) =>
  assessConfiguration(readEnvironment(variables), mode === undefined ? mode : { mode, freeMb }, 0)
const report = (...args: Parameters<typeof assess>): string =>
  assess(...args)
    .map(({ state, what, advice }) => `${state}: ${what} > ${advice ?? ''}`)
    .join('\n')

describe('doctor configuration checks', () => {
  test('require SESSION_SECRET only when RIAK_NODES is set', () => {
    expect(report({ RIAK_NODES: 'a:1' })).toMatch(/wrong: SESSION_SECRET.*openssl rand -hex 32/)
    expect(report({})).not.toContain('SESSION_SECRET')
    expect(report({ RIAK_NODES: 'a:1', SESSION_SECRET: 's'.repeat(32) })).not.toContain('SECRET')
  })

  test('report a data folder that other users can access', () => {
    expect(report({ RINGPOST_DATA: '/x/data' }, 0o40755)).toContain('chmod 700 /x/data')
    expect(report({}, 0o40700)).not.toContain('wrong')
    expect(report({})).not.toContain('data folder')
  })

  test('report a nearly full disk', () => {
    expect(report({ RINGPOST_DATA: '/x/data' }, 0o40700, 12)).toMatch(
      /wrong: .* 12 MB left > free up space/,
    )
  })

  test('report a low open file limit', () => {
    const openFiles = (count: number) =>
      assessConfiguration(
        readEnvironment({}),
        { mode: 0o40700, freeMb: 9_000, openFiles: count },
        0,
      )
    expect(openFiles(256)).toContainEqual(expect.objectContaining({ state: 'wrong' }))
    expect(openFiles(65_536)).not.toContainEqual(expect.objectContaining({ state: 'wrong' }))
  })

  test('warn before the Riak client certificate expires, and fail afterwards', () => {
    const folder = freshFolder('certificate')
    onTestFinished(folder.remove)
    const issuedMs = Date.UTC(2020, 0, 1)
    const { cert, key } = createAuthority(seededRandom(1), issuedMs).forUser('blog')
    const files = {
      RIAK_TLS_CERT: join(folder.path, 'cert'),
      RIAK_TLS_KEY: join(folder.path, 'key'),
    }
    writeFileSync(files.RIAK_TLS_CERT, cert)
    writeFileSync(files.RIAK_TLS_KEY, key)
    const environment = readEnvironment({ RIAK_USER: 'blog', ...files })
    const endsAtMs = Date.parse(new X509Certificate(cert).validTo)
    const at = (daysBefore: number) =>
      assessConfiguration(environment, undefined, endsAtMs - daysBefore * 86_400_000)
        .filter(({ what }) => what.includes('RIAK_TLS_CERT'))
        .map(({ state }) => state)
    expect([at(30), at(5), at(-1)]).toEqual([[], ['note'], ['wrong']])
  })

  test('note a missing RINGPOST_URL or AKISMET_KEY', () => {
    expect(report({})).toMatch(/note: RINGPOST_URL[\s\S]*note: AKISMET_KEY/)
    const set = { RINGPOST_URL: 'https://blog.example', TRUST_PROXY: '1', AKISMET_KEY: 'k' }
    expect(report(set)).toBe('ok: links begin with https://blog.example > ')
  })

  test('note a TRUST_PROXY value that does not match the deployment', () => {
    expect(report({ HOST: '0.0.0.0', TRUST_PROXY: '1' })).toMatch(/can spoof their IP address/)
    expect(report({ RINGPOST_URL: 'https://blog.example' })).toMatch(/TRUST_PROXY=1/)
  })
})

describe('doctor Akismet checks', () => {
  test('note that log-only mode holds every comment', () => {
    expect(report({ AKISMET_KEY: 'k', AKISMET_MODE: 'log' })).toMatch(/note: AKISMET_MODE is log/)
    expect(report({ AKISMET_KEY: 'k' })).not.toContain('AKISMET')
  })

  test('fail a rejected key, but only note a key that could not be verified', () => {
    expect(assessAkismetKey({ kind: 'valid' }).state).toBe('ok')
    expect(assessAkismetKey({ kind: 'invalid' })).toMatchObject({
      state: 'wrong',
      advice: expect.stringContaining('RINGPOST_URL') as string,
    })
    const unknown = assessAkismetKey({
      kind: 'unknown',
      reason: 'Akismet did not answer within 10 s',
    })
    expect(unknown).toMatchObject({ state: 'note' })
    expect(unknown.what).toContain('within 10 s')
  })
})
