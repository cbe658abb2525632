/**
 * The rolling upgrade in `docs/upgrading.md`, with real processes. Each scenario is a generator that pauses at every switch:
 *
 *     both servers old ─▶ yield ─▶ `first` new, `second` old ─▶ yield ─▶ both new
 */

import { spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'

import { buildOther } from '../bench/other-build.ts'
import { startMailServer } from '../support/mail-server.ts'
import { freePort, freshFolder } from '../support/program.ts'
import { connect } from '../support/riak-client.ts'
import { serverEnv } from './blog.ts'
import type { LiveCluster } from './cluster.ts'
import { Server, type Post } from './mixed-servers.ts'
import { eventually, scenarios } from './upgrade-scenarios.ts'

/** 0.7.0. Only the previous release may run beside the current one. */
const previousRelease = '0d24a2f2'
const release = process.env['RINGPOST_LIVE_OLD'] ?? previousRelease

function assertInHistory(): void {
  const { status, stderr } = spawnSync('git', ['cat-file', '-e', release], { encoding: 'utf8' })
  if (status === 0) return
  const advice = 'Use a full clone, or set RINGPOST_LIVE_OLD to a built checkout.'
  throw new Error(`Git cannot read the release ${release}. ${advice}\n${stderr}`)
}

/** Edits and comments on a post through `other` during the restart. @returns the acknowledged words. */
async function upgradeUnderLoad(server: Server, other: Server, { id }: Post): Promise<string[]> {
  const words: string[] = []
  const restart = server.start('new').then(() => true)
  do {
    const { body, revision } = await other.api(`GET /posts/${id}`)
    const word = `word${body.length}.`
    await other.api(`PATCH /posts/${id}`, { body: `${body} ${word}` }, revision)
    await other.api(`POST /posts/${id}/comments`, { author: 'Ada', body: `About ${word}` })
    words.push(word)
  } while (!(await Promise.race([restart, sleep(200, false)])) && words.length < 20)
  await restart
  return words
}

export function describeRollingUpgrade(live: LiveCluster): void {
  test(`a rolling upgrade from ${release} destroys nothing, and the indexes converge`, async () => {
    if (release === previousRelease) assertInHistory()
    const old = buildOther(release, console.log)
    const folder = freshFolder('upgrade')
    const [site, smtpPort, webhookPort] = [
      `${live.names}upgrade`,
      await freePort(),
      await freePort(),
    ]
    const smtp = await startMailServer(smtpPort)
    const shared = { RINGPOST_WEBHOOK_HOSTS: `127.0.0.1:${webhookPort}` }
    const first = new Server(old.path, { ...serverEnv(live, site, folder.path, 0), ...shared })
    // Only this server sends email, so that the old release does it while the versions are mixed.
    const second = new Server(old.path, {
      ...serverEnv(live, site, folder.path, 1),
      ...shared,
      SMTP_URL: `smtp://127.0.0.1:${smtpPort}`,
      MAIL_FROM: 'blog@blog.example',
    })
    onTestFinished(async () => {
      await Promise.all([first.stop(), second.stop()])
      await smtp.stop()
      for (const each of [folder, old]) each.remove()
    })
    first.token = second.token = await first.command(
      'token',
      'create',
      '--name',
      'test',
      '--scope',
      'admin',
    )
    await first.command('author', 'add', 'ana', '--role', 'admin')
    await Promise.all([first.start('old'), second.start('old')])
    const admin = (await first.signIn('ana'))!
    const riak = await connect(live.nodes)
    const busy = await first.publish('Busy')
    const running = scenarios.map((scenario) =>
      scenario({ first, second, admin, smtp, webhookPort, riak, site }),
    )
    async function advance(): Promise<void> {
      for (const result of await Promise.allSettled(running.map((scenario) => scenario.next())))
        if (result.status === 'rejected')
          expect.soft((result.reason as Error).stack).toBeUndefined()
    }

    await advance()
    const words = await upgradeUnderLoad(first, second, busy)
    await advance()
    words.push(...(await upgradeUnderLoad(second, first, busy)))
    await advance()

    await eventually(async () => {
      const page = await second.page(`/posts/${busy.slug}`)
      expect(page).toContain(words.join(' '))
      for (const word of words) expect(page).toContain(`About ${word}`)
    })
    await eventually(() => first.command('index', 'verify'), 10_000)
    expect(await riak.listKeys({ type: 'quarantine', bucket: site })).toEqual([])
  })
}
