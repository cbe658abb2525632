/**
 * Prometheus evaluates the unmodified alert rules while a local cluster of embedded nodes is changed and broken.
 * It never uses RIAK_NODES. The test mostly waits for the rules' `for` durations.
 */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { Laboratory } from '../support/laboratory.ts'
import { startMailServer } from '../support/mail-server.ts'
import { alertRules, dashboardQueries, rulesPath } from '../support/monitoring-files.ts'
import { blogOn } from '../support/open-blog.ts'
import { freePort, freshFolder, serve, stage, until } from '../support/program.ts'
import { connectTo } from './connection.ts'
import { metricsToken } from '../support/metrics-token.ts'

const minuteMs = 60_000
const sandbox = stage('alerts')

interface Series {
  readonly metric: Readonly<Record<string, string>>
}

async function startPrometheus(targets: readonly string[]) {
  const folder = freshFolder('prometheus')
  const host = `127.0.0.1:${await freePort()}`
  const config = {
    global: { scrape_interval: '5s', evaluation_interval: '5s' },
    rule_files: [rulesPath],
    scrape_configs: [
      {
        job_name: 'ringpost',
        authorization: { credentials: metricsToken },
        static_configs: [{ targets }],
      },
    ],
  }
  writeFileSync(join(folder.path, 'prometheus.yml'), JSON.stringify(config))
  const child = spawn(
    'prometheus',
    ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${host}`],
    { cwd: folder.path, stdio: 'ignore' },
  )
  await once(child, 'spawn')
  const exited = once(child, 'exit')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await exited
    folder.remove()
  })
  const query = async (expr: string): Promise<readonly Series[]> => {
    const response = await fetch(`http://${host}/api/v1/query?query=${encodeURIComponent(expr)}`)
    expect(response.status, expr).toBe(200)
    return ((await response.json()) as { data: { result: Series[] } }).data.result
  }
  const waitFor = (expr: string, minutes: number) =>
    expect
      .poll(() => query(expr), { timeout: minutes * minuteMs, interval: 2_000, message: expr })
      .not.toEqual([])
  const expected: string[] = []
  /** Waits for the alert, and checks that only the awaited alerts have ever fired. */
  const expectAlert = async (name: string, minutes: number): Promise<void> => {
    const startedMs = performance.now()
    await waitFor(`ALERTS{alertname="${name}", alertstate="firing"}`, minutes)
    console.log(`${name} fired after ${Math.round((performance.now() - startedMs) / 1_000)} s`)
    expected.push(name)
    const fired = await query('last_over_time(ALERTS{alertstate="firing"}[2h])')
    expect(new Set(fired.map(({ metric }) => metric['alertname']))).toEqual(new Set(expected))
    for (const expr of [...alertRules.map((rule) => rule.expr), ...dashboardQueries])
      await query(expr)
  }
  return { query, waitFor, expectAlert }
}

async function commitPlan(lab: Laboratory): Promise<void> {
  await until('the plan is committed', minuteMs, async () => {
    await lab.riak('admin', 'cluster', 'plan')
    return (await lab.riak('admin', 'cluster', 'commit')).includes('committed')
  })
}

/** Starts three members, and a fourth node that is ready to join. */
async function startCluster(): Promise<Laboratory> {
  const lab = await Laboratory.start(sandbox.path(), sandbox.remember, { nodes: 4 })
  onTestFinished(() => lab.killAll())
  await lab.riak('admin', 'cluster', 'leave', 'dev4@127.0.0.1')
  await commitPlan(lab)
  await expect
    .poll(() => lab.addresses(), { timeout: 5 * minuteMs, interval: 1_000 })
    .toHaveLength(3)
  await until('the fourth node has restarted', minuteMs, () => lab.riak('start', '4'))
  return lab
}

async function queueEmail(nodes: readonly string[]): Promise<void> {
  const riak = await connectTo(nodes)
  const blog = await blogOn(riak, { isSingleNode: false })
  await blog.subscribers.requestConfirmation('reader@example.org', 'each')
  await blog.stop()
  await riak.stop()
}

/** The selectors in the rules that need a second data centre, a night or a bug to match a series. */
const unmatchedSelectors = /ringpost_centre_|ringpost_index_|status="500"/

test(
  'a join, stalled email and node failures each fire their own alert',
  { timeout: 60 * minuteMs },
  async ({ skip }) => {
    skip(
      process.env['RINGPOST_LIVE_ALERTS'] !== '1',
      'takes about 15 minutes: set RINGPOST_LIVE_ALERTS=1',
    )
    const lab = await startCluster()
    const nodes = (await lab.addresses()).slice(0, 3)
    const smtpPort = await freePort()
    const server = sandbox.remember(
      await serve({
        RINGPOST_METRICS_TOKEN: metricsToken,
        RINGPOST_DATA: join(sandbox.path(), 'server'),
        RIAK_NODES: nodes.join(','),
        SESSION_SECRET: 'a session secret for the alert test',
        SMTP_URL: `smtp://127.0.0.1:${smtpPort}`,
        MAIL_FROM: 'blog@blog.example',
      }),
    )
    const { query, waitFor, expectAlert } = await startPrometheus([new URL(server.url).host])
    await waitFor('ringpost_store_state{state="healthy"} == 1', 7)
    await fetch(server.url)

    // No mail server is listening. The join runs while that alert is pending.
    await queueEmail(nodes)
    await lab.riak('admin', '--node', 'dev4', 'cluster', 'join', 'dev1')
    await commitPlan(lab)
    await expectAlert('RingpostRebalancing', 5)
    await lab.settled()
    await waitFor('ringpost_store_nodes == 4', 2)
    await expectAlert('RingpostEmailStalled', 15)

    const selectors = alertRules
      .flatMap(({ expr }) => expr.match(/ringpost_\w+(?:\{[^}]*\})?/g) ?? [])
      .filter((selector) => !unmatchedSelectors.test(selector))
    for (const expr of [...dashboardQueries, ...selectors])
      expect.soft(await query(expr), expr).not.toEqual([])

    const smtp = await startMailServer(smtpPort)
    onTestFinished(() => smtp.stop())
    await lab.kill(3)
    await expectAlert('RingpostRiakNodeDown', 5)
    await waitFor('ringpost_riak_nodes_reachable == 2', 1)

    for (const node of [1, 2, 4]) await lab.kill(node)
    await expectAlert('RingpostStoreUnreachable', 3)
    await waitFor('ringpost_store_away_total > 5', 1)
    await waitFor('quantile_over_time(0.5, scrape_duration_seconds[1m]) < 0.25', 1)
    expect(server.output()).not.toContain('Akismet')

    for (const node of ['1', '2', '3', '4']) await lab.riak('start', node)
    await waitFor('absent(ALERTS{alertstate="firing"})', 20)
    expect(smtp.received).toHaveLength(1)
  },
)
