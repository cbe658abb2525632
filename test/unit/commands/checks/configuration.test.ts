import { X509Certificate } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import {
  assessAkismetKey,
  assessConfiguration,
  assessRuntime,
} from '../../../../src/commands/checks/configuration.ts'
import { readEnvironment } from '../../../../src/bootstrap/environment.ts'
import { createAuthority } from '../../../../src/embedded/testing/authority.ts'
import { freshFolder } from '../../../support/program.ts'
import { seededRandom } from '../../../../src/simulator/world/seeded-random.ts'

const judge = (variables: Readonly<Record<string, string>>, mode?: number, freeMb = 9_000) =>
  assessConfiguration(readEnvironment(variables), mode === undefined ? mode : { mode, freeMb }, 0)
const sentences = (...given: Parameters<typeof judge>): string =>
  judge(...given)
    .map(({ state, what, advice }) => `${state}: ${what} > ${advice ?? ''}`)
    .join('\n')

describe('the configuration', () => {
  test('with RIAK_NODES a missing SESSION_SECRET is wrong, with how to make one', () => {
    expect(sentences({ RIAK_NODES: 'a:1' })).toMatch(/wrong: SESSION_SECRET.*openssl rand -hex 32/)
    expect(sentences({})).not.toContain('SESSION_SECRET')
    expect(sentences({ RIAK_NODES: 'a:1', SESSION_SECRET: 's'.repeat(32) })).not.toContain('SECRET')
  })

  test('a data folder that others can look into is wrong; one of our own, or none yet, is not', () => {
    expect(sentences({ RINGPOST_DATA: '/x/data' }, 0o40755)).toContain('chmod 700 /x/data')
    expect(sentences({}, 0o40700)).not.toContain('wrong')
    expect(sentences({})).not.toContain('data folder')
  })

  test('a disk that is nearly full is wrong, with what happens then', () => {
    expect(sentences({ RINGPOST_DATA: '/x/data' }, 0o40700, 12)).toMatch(
      /wrong: .* 12 MB left > make room/,
    )
  })

  test('a low limit of open files is wrong, since visitors get no answer beyond it', () => {
    const openFiles = (count: number) =>
      assessConfiguration(
        readEnvironment({}),
        { mode: 0o40700, freeMb: 9_000, openFiles: count },
        0,
      )
    expect(openFiles(256)).toContainEqual(expect.objectContaining({ state: 'wrong' }))
    expect(openFiles(65_536)).not.toContainEqual(expect.objectContaining({ state: 'wrong' }))
  })

  test('a certificate for Riak is named before it ends, and after', () => {
    const folder = freshFolder('certificate')
    onTestFinished(folder.remove)
    const madeMs = Date.UTC(2020, 0, 1)
    const { cert, key } = createAuthority(seededRandom(1), madeMs).forUser('blog')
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

  test('an address that is not set, and a check of comments that is not, are notes', () => {
    expect(sentences({})).toMatch(/note: RINGPOST_URL[\s\S]*note: AKISMET_KEY/)
    const set = { RINGPOST_URL: 'https://blog.example', TRUST_PROXY: '1', AKISMET_KEY: 'k' }
    expect(sentences(set)).toBe('ok: links begin with https://blog.example > ')
  })

  test('proxies that are believed from anywhere, or not believed where there is one, are notes', () => {
    expect(sentences({ HOST: '0.0.0.0', TRUST_PROXY: '1' })).toMatch(/may claim any address/)
    expect(sentences({ RINGPOST_URL: 'https://blog.example' })).toMatch(/TRUST_PROXY=1/)
  })

  test('the runtime: old ones are wrong, one past its end is a note', () => {
    expect(assessRuntime('18.20.0').state).toBe('wrong')
    expect(assessRuntime('20.19.4').state).toBe('note')
    expect(assessRuntime('24.1.0').state).toBe('ok')
  })
})

describe('the spam check', () => {
  test('a log-only mode is told, so that nobody wonders why every comment is held', () => {
    expect(sentences({ AKISMET_KEY: 'k', AKISMET_MODE: 'log' })).toMatch(
      /note: AKISMET_MODE is log/,
    )
    expect(sentences({ AKISMET_KEY: 'k' })).not.toContain('AKISMET')
  })

  test('a key that is not taken needs a hand; one that nobody could ask about does not', () => {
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
