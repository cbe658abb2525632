import { expect, onTestFinished, test } from 'vitest'

import { createApp } from '../../../../src/web/http/app.tsx'
import { OperationError } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { localJobRunner } from '../../../support/job-runner.ts'
import { observeMailer } from '../../../../src/deliveries/mail/email-results.ts'
import { EmailDeferred, MailboxMissing } from '../../../../src/deliveries/mail/mailer.ts'
import type { RiakKv } from '../../../../src/riak/riak-kv.ts'
import { createBacklogSampler } from '../../../../src/assembly/server/backlog-sampler.ts'
import { fakeRing, onRing } from '../../../support/fake-ring.ts'
import { openMemoryNode } from '../../../support/memory-riak/memory-node.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { patientClock } from '../../../support/patient-clock.ts'
import { testSecret } from '../../../support/test-app.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import { metricsHeaders, metricsToken } from '../../../support/metrics-token.ts'

async function openServer(riak: RiakKv = memoryRiak(), isSingleNode = true) {
  const [clock, log] = [fakeClock(), recordingLog()]
  const storeClock = { ...patientClock(), nowMs: clock.nowMs, monotonicMs: clock.monotonicMs }
  const blog = await blogOn(riak, { clock: storeClock, isSingleNode })
  const config = {
    publicUrl: 'https://blog.example',
    trustProxy: 0,
    secret: testSecret,
    metricsToken,
  }
  const app = createApp({ blog, clock, log, config })
  onTestFinished(() => app.close())
  const scrape = async (): Promise<string> =>
    (await app.request('/metrics', { headers: metricsHeaders })).text()
  return { app, blog, clock, log, scrape, metrics: app.parts.metrics }
}

test.each([
  {},
  { authorization: 'Bearer ' },
  { authorization: `Bearer ${metricsToken}x` },
  { authorization: `Basic ${metricsToken}` },
])('rejects a scrape with the headers %j', async (headers) => {
  const { app } = await openServer()
  const response = await app.request('/metrics', { headers })
  expect(response.status).toBe(401)
  expect(response.headers.get('www-authenticate')).toBe('Bearer realm="metrics"')
  expect(await response.text()).toMatch(/^Send the metrics token .*\n$/)
})

test('/metrics is not found while no token is configured, also during an outage', async () => {
  const riak = memoryRiak()
  const { blog, clock, log } = await openServer(riak)
  const config = { publicUrl: 'https://blog.example', secret: testSecret, trustProxy: 0 }
  const app = createApp({ blog, clock, log, config })
  onTestFinished(() => app.close())
  riak.setHealth(0, 3)
  for (const headers of [{}, metricsHeaders])
    expect((await app.request('/metrics', { headers })).status).toBe(404)
})

test('an idle server counts an outage, and a scrape sends no Riak request', async () => {
  const riak = memoryRiak()
  const { app, clock, scrape } = await openServer(riak)
  riak.setHealth(0, 3)
  const before = { ...riak.counts() }
  expect(await scrape()).toContain('ringpost_riak_nodes_reachable 0')
  expect(riak.counts()).toEqual(before)
  await app.start()
  clock.advance(5_000)
  expect(await scrape()).toContain('ringpost_store_away_total 1')
})

test('ringpost_store_state distinguishes a join, a failed node, recovery and an outage', async () => {
  const [riak, ring] = [memoryRiak(), fakeRing(8, ['n1', 'n2', 'n3'])]
  const { blog, clock, scrape } = await openServer(onRing(riak, ring), false)
  const probe = async () => {
    await blog.ring.start()
    blog.ring.stop()
    return /state="(\w+)"\} 1/.exec(await scrape())?.[1]
  }
  expect(await probe()).toBe('healthy')
  ring.owners[3] = 'n4'
  await expect.poll(probe, { timeout: 30_000 }).toBe('rebalancing')
  expect(blog.ring.state().moves).toEqual([{ partition: 3, from: 'n1', to: 'n4', ageMs: 0 }])
  ring.down.add('n2')
  expect(await probe()).toBe('degraded')
  clock.advance(3_600_000)
  expect(await probe()).toBe('degraded')
  expect(blog.ring.state().moves).toBeUndefined()
  ring.down.clear()
  expect(await probe()).toBe('recovering')
  expect(await scrape()).toContain('ringpost_store_fallbacks{site="blog"} 0')
  riak.setHealth(0, 3)
  expect(await probe()).toBe('unreachable')
  expect(await scrape()).not.toContain('ringpost_store_fallbacks{')
})

test('Riak requests are timed, and their errors are counted by code', async () => {
  const { client } = await openMemoryNode({
    nowMs: Date.now,
    seed: 1,
    modules: new Map(),
    deleteMode: 'keep',
  })
  onTestFinished(() => client.stop())
  const { scrape } = await openServer(client)
  await client.get({ type: 'default', bucket: 'blog', key: 'a' })
  await expect(client.get({ type: 'missing', bucket: 'blog', key: 'a' })).rejects.toThrow('no_type')
  const text = await scrape()
  expect(text).toContain('ringpost_riak_request_seconds_count{operation="get"} 2')
  expect(text).toContain('ringpost_riak_errors_total{operation="get",code="BLOG_NO_BUCKET_TYPE"} 1')
})

test('health checks and admin requests are not counted as pages', async () => {
  const { app, scrape } = await openServer()
  for (const path of ['/healthz', '/readyz', '/metrics', '/admin'])
    await app.request(path, { headers: metricsHeaders })
  const text = await scrape()
  expect(text).toContain('_count{kind="probe",method="GET",status="200"} 3')
  expect(text).toContain('kind="admin"')
  expect(text).not.toContain('kind="page"')
})

test('a stale page counts as one cache lookup', async () => {
  const riak = memoryRiak()
  const { app, blog, clock } = await openServer(riak)
  await blog.posts.create({ title: 'Bread', status: 'published' }, { by: 'ann' })
  await blog.settle()
  await app.request('/')
  riak.setHealth(0, 1)
  clock.advance(3_600_000)
  expect((await app.request('/')).status).toBe(200)
  expect(app.parts.cache.counts()).toEqual({ hits: 0, misses: 1, stale: 1 })
})

test('the index verification time includes verifications by other servers', async () => {
  const { blog, clock, metrics, scrape } = await openServer()
  blog.indexScheduler.verifiedAtMs = () => Promise.resolve(7_000)
  metrics.start()
  await scrape()
  clock.advance(60_000)
  await expect
    .poll(scrape, { timeout: 30_000 })
    .toContain('ringpost_index_verified_timestamp_seconds{site="blog"} 7')
})

test('background jobs report their runs, and the time and duration of the last one', async () => {
  const { blog, clock, scrape } = await openServer()
  await blog.jobRunner.define('report-spam', { run: () => clock.advance(2_000) }).once()
  const labels = 'site="blog",name="report-spam"'
  expect((await scrape()).split('\n').filter((line) => line.includes(labels))).toEqual([
    `ringpost_job_runs_total{${labels},outcome="succeeded"} 1`,
    `ringpost_job_runs_total{${labels},outcome="failed"} 0`,
    `ringpost_job_runs_total{${labels},outcome="interrupted"} 0`,
    `ringpost_job_last_run_timestamp_seconds{${labels}} ${clock.nowMs() / 1_000}`,
    `ringpost_job_last_run_duration_seconds{${labels}} 2`,
  ])
})

test('the change feed lag is the maximum of the open sites', async () => {
  const { app, metrics, scrape } = await openServer()
  const close = metrics.addSite({
    cacheCounts: () => app.parts.cache.counts(),
    feedLagMs: () => 9_000,
  })
  expect(await scrape()).toContain('ringpost_change_feed_lag_seconds 9')
  close()
  expect(await scrape()).toContain('ringpost_change_feed_lag_seconds 0')
})

test('backlogs are counted only while scraped, summed over additional sites, and omitted if unknown', async () => {
  const { clock, log, metrics, scrape } = await openServer()
  const sample = (site: string, webhook = () => Promise.resolve(2)) =>
    createBacklogSampler({
      site,
      counters: { webhook },
      metrics,
      log,
      jobRunner: localJobRunner(clock),
    }).once()
  const samples = async () => (await scrape()).match(/(?<=^ringpost_delivery_backlog).*/gm)
  const others = '{site="~others",queue="webhook"} 4'
  await sample('blog')
  expect(await samples()).toBeNull()
  for (const site of ['blog', 'garden', 'kitchen']) await sample(site)
  expect(await samples()).toEqual(['{site="blog",queue="webhook"} 2', others])
  await sample('blog', () => Promise.reject(new OperationError('BLOG_TIMEOUT', 'timed out')))
  expect(await samples()).toEqual([others])
  clock.advance(4 * limits.siteRoundMs)
  expect(await samples()).toBeNull()
})

test.each([
  ['accepted', undefined],
  ['failed', new Error('connect ECONNREFUSED')],
  ['failed', new EmailDeferred('454 4.7.0 Daily sending quota exceeded')],
  ['mailbox_error', new EmailDeferred('452 4.2.2 Mailbox full')],
  ['mailbox_error', new MailboxMissing('550 5.1.1 User unknown')],
])('an email counts as %s after %s', async (result, error) => {
  const { clock, metrics, scrape } = await openServer()
  const send = () => (error === undefined ? Promise.resolve() : Promise.reject(error))
  const outcome = observeMailer({ send }, metrics.recordEmail).send()
  expect(await outcome.catch((thrown: unknown) => thrown)).toBe(error)
  const text = await scrape()
  expect(text).toContain(`ringpost_emails_total{result="${result}"} 1`)
  expect(text).toContain(`timestamp_seconds{result="${result}"} ${clock.nowMs() / 1_000}`)
})
