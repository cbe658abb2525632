/**
 * Spam filtering in the built server with a mock Akismet. During an Akismet outage, comments are held and moderation
 * reports are queued durably.
 */
import { describe, expect, test } from 'vitest'
import type { MockAkismet } from '../support/mock-akismet.ts'
import { discardWord, rightKey, spamAuthor, startAkismet } from '../support/mock-akismet.ts'
import { createToken, freePort, runToEnd, serve, stage, until } from '../support/program.ts'
import type { RunningServer } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import { metricsHeaders, metricsToken } from '../support/metrics-token.ts'

interface CreatedResource {
  readonly id: string
  readonly status: string
}

describe('spam filtering', () => {
  const { env, remember, forget } = stage('spam')

  const start = async (port: number, more: Record<string, string> = {}): Promise<RunningServer> =>
    remember(
      await serve({
        RINGPOST_METRICS_TOKEN: metricsToken,
        ...env(),
        AKISMET_KEY: rightKey,
        AKISMET_URL: `http://127.0.0.1:${port}`,
        ...more,
      }),
    )

  const send = async (
    server: RunningServer,
    method: string,
    path: string,
    body: object,
    token?: string,
  ): Promise<{ readonly code: number; readonly resource: CreatedResource }> => {
    const response = await fetch(server.url + path, {
      method,
      headers: {
        'content-type': 'application/json',
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      },
      body: JSON.stringify(body),
    })
    return { code: response.status, resource: (await response.json()) as CreatedResource }
  }

  const publishPost = async (server: RunningServer, token: string): Promise<string> => {
    const body = { title: 'One', slug: 'one', body: 'x', status: 'published' }
    const { code, resource } = await send(server, 'POST', '/api/posts', body, token)
    expect(code).toBe(201)
    return `/api/posts/${resource.id}/comments`
  }

  const reportedBodies = (akismet: MockAkismet, name: string): string[] =>
    akismet.callsOf(name).map(({ fields }) => fields['comment_content'] ?? '')

  const metric = async (server: RunningServer, name: string): Promise<number | undefined> => {
    const text = await (await fetch(`${server.url}/metrics`, { headers: metricsHeaders })).text()
    const found = new RegExp(`^${name}(?:\\{[^}]*\\})? (\\S+)$`, 'm').exec(text)?.[1]
    return found === undefined ? undefined : Number(found)
  }

  // `unit/web/spam` and `unit/store/spam-reports.test.ts` cover the outage and the stored reports.
  test.runIf(isFullRun)(
    'holds comments while Akismet is down and reports decisions later, despite a server crash',
    async () => {
      const port = await freePort()
      let server = await start(port)
      const permalink = `${server.url}/posts/one`
      const token = await createToken(server.env)
      const path = await publishPost(server, token)
      const add = (author: string, body: string) => send(server, 'POST', path, { author, body })
      const decide = (id: string, status: string) =>
        send(server, 'PATCH', `/api/comments/${id}`, { status }, token)

      // Akismet is unreachable, so the comments are held for moderation.
      const good = await add('Ana', 'a good one')
      const bad = await add('Mallory', 'a bad one')
      const undecided = await add('Bob', 'who knows')
      for (const { code, resource } of [good, bad, undecided]) {
        expect([code, resource.status]).toEqual([202, 'pending'])
      }
      expect((await decide(good.resource.id, 'approved')).code).toBe(200)
      expect((await decide(bad.resource.id, 'spam')).code).toBe(200)

      // Kill the server right after it acknowledges the second decision.
      await server.kill()
      forget(server)
      server = await start(port)
      await until('two reports are queued', 60_000, async () => {
        return (await metric(server, 'ringpost_spam_reports_due')) === 2
      })

      const akismet = await startAkismet(port)
      try {
        await until('Akismet receives both reports', 120_000, () => {
          return (
            akismet.callsOf('submit-ham').length > 0 && akismet.callsOf('submit-spam').length > 0
          )
        })
        expect(reportedBodies(akismet, 'submit-ham')).toEqual(['a good one'])
        expect(reportedBodies(akismet, 'submit-spam')).toEqual(['a bad one'])
        expect(akismet.callsOf('submit-spam')[0]?.fields).toMatchObject({
          comment_author: 'Mallory',
          user_ip: '127.0.0.1',
          permalink,
        })
        await until('the report queue is empty', 60_000, async () => {
          return (await metric(server, 'ringpost_spam_reports_due')) === 0
        })
        await server.kill('SIGTERM')
        forget(server)
      } finally {
        await akismet.close()
      }
    },
  )

  test('approves, flags or discards comments as Akismet says, and reports moderator corrections', async () => {
    const akismet = await startAkismet()
    try {
      const server = await start(akismet.port)
      const token = await createToken(server.env)
      const path = await publishPost(server, token)
      const add = (author: string, body: string) => send(server, 'POST', path, { author, body })
      const good = await add('Ana', 'well said')
      expect([good.code, good.resource.status]).toEqual([201, 'approved'])
      const spam = await add(spamAuthor, 'buy this')
      expect([spam.code, spam.resource.status]).toEqual([202, 'pending'])
      expect((await add('Mallory', `buy ${discardWord}`)).code).toBe(202)

      const page = await (await fetch(`${server.url}/posts/one`)).text()
      expect(page).toContain('well said')
      expect(page).not.toContain('buy')
      const all = await fetch(server.url + path, { headers: { authorization: `Bearer ${token}` } })
      const { comments } = (await all.json()) as { comments: readonly CreatedResource[] }
      expect(comments.map(({ status }) => status)).toEqual(['approved', 'spam'])

      await send(
        server,
        'PATCH',
        `/api/comments/${spam.resource.id}`,
        { status: 'approved' },
        token,
      )
      await until('the report is sent', 60_000, () => akismet.callsOf('submit-ham').length > 0)
      expect(new Set(reportedBodies(akismet, 'submit-ham'))).toEqual(new Set(['buy this']))
      await until('the report queue is empty', 60_000, async () => {
        return (await metric(server, 'ringpost_spam_reports_due')) === 0
      })

      // A decision must not wait for a hung Akismet.
      akismet.behave('hangs')
      await send(server, 'PATCH', `/api/comments/${good.resource.id}`, { status: 'spam' }, token)
      await until(
        'the report is in flight',
        60_000,
        () => akismet.callsOf('submit-spam').length > 0,
      )
    } finally {
      await akismet.close()
    }
  })

  test('holds comments and reports an invalid key without printing it', async () => {
    const akismet = await startAkismet()
    const wrong = { AKISMET_KEY: 'not-the-key-at-all' }
    try {
      const server = await start(akismet.port, wrong)
      await until('the invalid key is reported', 60_000, () =>
        server.output().includes('Akismet does not accept the key in AKISMET_KEY'),
      )
      const path = await publishPost(server, await createToken(server.env))
      const result = await send(server, 'POST', path, { author: 'Ana', body: 'well said' })
      expect([result.code, result.resource.status]).toEqual([202, 'pending'])
      const doctor = await runToEnd(['doctor'], server.env)
      expect(doctor.stdout).toContain('wrong  Akismet does not accept the key in AKISMET_KEY')
      expect(server.output() + doctor.output).not.toContain(wrong.AKISMET_KEY)
    } finally {
      await akismet.close()
    }
  })

  test('queries Akismet but holds every comment in log-only mode', async () => {
    const akismet = await startAkismet()
    try {
      const server = await start(akismet.port, { AKISMET_MODE: 'log' })
      const path = await publishPost(server, await createToken(server.env))
      for (const author of ['Ana', spamAuthor]) {
        const { code, resource } = await send(server, 'POST', path, { author, body: 'well said' })
        expect([code, resource.status]).toEqual([202, 'pending'])
      }
      expect(akismet.callsOf('comment-check')).toHaveLength(2)
    } finally {
      await akismet.close()
    }
  })
})
