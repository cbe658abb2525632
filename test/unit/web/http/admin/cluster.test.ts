import { AsyncLocalStorage } from 'node:async_hooks'
import { expect, test, vi } from 'vitest'

import type { ClusterReport } from '../../../../../src/web/http/context/app-context.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { addAccount, openTestApp, startSession } from '../../../../support/test-app.ts'

const up = {
  address: '10.0.0.1:8087',
  name: 'riak@10.0.0.1',
  version: '3.2.3',
  roundTripMs: 0.4,
  reads: { median: 0.7, slow: 3.2 },
  writes: undefined,
  numbers: { gets: 120, puts: 7, readRepairs: 2 },
}
const down = {
  address: '10.0.0.2:8087',
  name: undefined,
  version: '',
  roundTripMs: 0,
  reads: undefined,
  writes: undefined,
  numbers: undefined,
}
const report: ClusterReport = {
  isEmbedded: false,
  nodes: [up, { ...up, address: '10.0.0.3:8087', name: 'riak@10.0.0.3', numbers: undefined }, down],
  owners: ['riak@10.0.0.1', 'riak@10.0.0.3', undefined, 'riak@10.0.0.1'],
  findings: [
    { isWrong: true, what: 'node 10.0.0.2:8087 does not answer: <b>', advice: 'riak start' },
    { isWrong: false, what: 'two nodes have all three replicas', advice: undefined },
  ],
  admin: 'riak admin',
}

async function page(cluster?: () => Promise<ClusterReport>): Promise<string> {
  const app = openTestApp(cluster === undefined ? {} : { cluster })
  await addAccount(app.blog, 'ann', 'admin')
  const response = await app.get('/admin/cluster', await startSession(app.blog, 'ann'))
  const html = await response.text()
  expect(response.status).toBe(200)
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

test('the cluster page shows node status, ownership, latency and findings', async () => {
  const html = await page(() => Promise.resolve(report))
  expect(html).toContain('does not answer: &lt;b&gt;.')
  expect(html).toContain('0.7 ms, 3.2 ms')
  expect(html).toContain('120 gets, 7 puts, 2 repaired')
  expect(html).toContain('this server cannot access /stats')
  expect(html).toMatch(/riak@10\.0\.0\.1<\/strong> 2 of 4, 50 %/)
  expect(html).toContain('1 on a node that is down')
  expect(html.match(/<path /g)).toHaveLength(4)
})

test('the ring diagram starts no AsyncLocalStorage, which would hide the page’s locale', async () => {
  const run = vi.spyOn(AsyncLocalStorage.prototype, 'run')
  expect(await page(() => Promise.resolve(report))).toContain('<svg class="ring"')
  expect(run).not.toHaveBeenCalled()
  run.mockRestore()
})

test('the cluster page flags a foreign node as not receiving requests', async () => {
  const nodes = [
    up,
    { ...up, address: '10.0.0.3:8087', name: 'riak@10.0.0.3', isForeignNode: true },
  ]
  const html = await page(() => Promise.resolve({ ...report, nodes }))
  expect(html.match(/not receiving requests/g)).toHaveLength(1)
  expect(html).toMatch(/riak@10\.0\.0\.3<strong class="error"> not receiving requests/)
})

test('the cluster page renders without a report or ownership data', async () => {
  expect(await page()).toContain('Cluster status is not available')
  const old = await page(() => Promise.resolve({ ...report, owners: [], findings: [] }))
  expect(old).toContain('does not report partition ownership')
})

test('the cluster page shows the last backup and repair counts', async () => {
  const html = await page()
  expect(html).toContain('<dt>Last backup</dt><dd>never</dd>')
  expect(html).toMatch(/<dt>Siblings merged<\/dt><dd>\d+<\/dd>/)
})

test('the cluster page shows uneven ownership and the escaped output of the transfers command', async () => {
  const render = (counts: readonly number[], hasFailed: boolean) => {
    const members = counts.map((partitions, at) => ({
      name: `n${at}`,
      partitions,
      isConnected: at > 0,
    }))
    return page(() =>
      Promise.resolve({ ...report, members, transfers: { text: 'n0 <b>', hasFailed } }),
    )
  }
  const joining = await render([32, 32, 0], false)
  expect(joining).toContain('are unevenly distributed')
  expect(joining).toContain('n2</th><td>0</td><td>21–22</td>')
  expect(joining).toContain('n0<strong class="error"> disconnected')
  expect(joining).toContain('n0 &lt;b&gt;')
  const joined = await render([22, 21, 21], true)
  expect(joined).toContain('are evenly distributed')
  expect(joined).toContain('failed or timed out')
  expect(await page(() => Promise.resolve(report))).toMatch(
    /RIAK_HTTP_PORTS.*RIAK_TRANSFERS_COMMAND/s,
  )
})

test('the cluster page presents an ownership change as a transfer, not as a failure', async () => {
  const app = openTestApp({ cluster: () => Promise.resolve({ ...report, nodes: [up] }) })
  const moves = [{ partition: 7, from: 'n1', to: 'n4', ageMs: 1_000 }]
  app.blog.ring.state = () => ({ isSettled: false, troubleAgeMs: 1_000, moves })
  const status = app.blog.monitoring.status()
  app.blog.monitoring.status = () => ({ ...status, state: 'rebalancing' })
  await addAccount(app.blog, 'ann', 'admin')
  const html = await (await app.get('/admin/cluster', await startSession(app.blog, 'ann'))).text()
  expect(html).toContain('is rebalancing')
  expect(html).toContain('Partitions have recently moved')
  expect(html).toContain('7</th><td>n1</td><td>n4</td>')
  expect(html).not.toContain('notice bad')
})

test.each([
  [{}, 'a node is not responding', 'nodes are not responding'],
  [{ settlesInMs: 280_000 }, 'a node was down 1 minute ago', 'is recovering from a failure'],
])('the admin tells an outage from a recovery (%j)', async (state, cause, notice) => {
  const app = openTestApp({ cluster: () => Promise.resolve({ ...report, nodes: [up] }) })
  app.blog.ring.state = () => ({ isSettled: false, troubleAgeMs: 20_000, ...state })
  app.blog.ring.isSteady = () => false
  await addAccount(app.blog, 'ann', 'admin')
  const session = await startSession(app.blog, 'ann')
  expect(await (await app.get('/admin/cluster', session)).text()).toContain(cause)
  expect(await (await app.get('/admin/posts', session)).text()).toContain(notice)
})

test.each([false, true])(
  'the cluster page compares the versions of running servers (overdue: %s)',
  async (isOverdue) => {
    const others = [{ name: 'web2:3000', version: '0.1.0+b', seenAtMs: 0, isOverdue }]
    const servers = { own: { name: 'web1:3000', version: '0.1.0+a' }, others }
    const html = await page(() => Promise.resolve({ ...report, servers }))
    expect(html).toMatch(/web1:3000.*0\.1\.0\+a.*web2:3000.*0\.1\.0\+b.*Older versions/s)
    expect(html.includes('different versions')).toBe(!isOverdue)
    expect(html.includes('not reporting')).toBe(isOverdue)
  },
)

test('the cluster page lists the last run of each started job, and warns of a wrong clock', async () => {
  const app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  vi.spyOn(app.blog.monitoring, 'clockSkewMs').mockReturnValue(1_200_000)
  const job = app.blog.jobRunner.define('report-spam', {
    clock: app.clock,
    run: () => Promise.reject(new Error('Akismet is down')),
    onError: () => undefined,
  })
  job.start()
  await job.once()
  const html = await (await app.get('/admin/cluster', await startSession(app.blog, 'ann'))).text()
  await job.stop()
  expect(await findHtmlErrors(html)).toEqual([])
  expect(html).toContain('clock is 20 minutes ahead of most Riak nodes')
  const row = /report-spam.*?<\/tr>/s.exec(html)?.[0]
  expect(row).toMatch(/on every server.*Failed.*datetime="2026-11-23T12:00:00.000Z".*<td>1<\/td>/s)
  expect(row).toContain('Reports moderators’ spam corrections to Akismet.')
  expect(html).not.toContain('verify-indexes')
})

test.each([
  ['Handoff status is unknown', undefined, false],
  ['Partitions waiting: 84', { state: 'pending', partitions: 84 }, true],
  ['No handoff is pending', { state: 'none' }, false],
] as const)('the cluster page reports "%s" with all nodes up', async (text, handoff, isAlert) => {
  const html = await page(() => Promise.resolve({ ...report, nodes: [up], handoff }))
  expect(html).toContain(text)
  expect(html).not.toContain('All data is available')
  expect(html.includes('notice bad')).toBe(isAlert)
})

test('the cluster page names the failed items of a job', async () => {
  const app = openTestApp({ cluster: () => Promise.resolve(report) })
  await addAccount(app.blog, 'ann', 'admin')
  const job = app.blog.jobRunner.define('email-replies', { run: () => undefined })
  job.start()
  app.blog.jobRunner.failedItems('email-replies').add('post/comment', new Error('<unreadable>'))
  app.blog.jobRunner.failedItems('email-replies').add('posts/01K', 'posts/blog/01K cannot be read')
  const html = await (await app.get('/admin/cluster', await startSession(app.blog, 'ann'))).text()
  await job.stop()
  expect(html.split('id="findings"')[0]).toContain('Failed items awaiting retry: 2')
  expect(html).toContain('<li>posts/blog/01K cannot be read</li>')
  expect(html).toMatch(/href="#failed-email-replies"><strong[^>]*>Retrying/)
  expect(html).toContain('&lt;unreadable&gt; (post/comment)')
  expect(await findHtmlErrors(html)).toEqual([])
})
