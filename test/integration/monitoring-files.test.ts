import { execFile, spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test, type TestContext } from 'vitest'

import { alertRules, dashboard, dashboardQueries } from '../support/monitoring-files.ts'
import { searchOn } from '../support/open-search.ts'
import { freshFolder } from '../support/program.ts'
import { openTestApp } from '../support/test-app.ts'
import { metricsHeaders } from '../support/metrics-token.ts'

const ruleTests = 'cluster/prometheus/alerts.test.yml'
const read = (path: string): string => readFileSync(path, 'utf8')

async function promtool({ skip }: TestContext, ...args: string[]): Promise<string> {
  const isMissing = spawnSync('promtool', ['--version']).error !== undefined
  skip(isMissing && process.env['CI'] === undefined, 'promtool is not installed')
  // With its small heap, Go would spend much of the time collecting garbage.
  const env = { ...process.env, GOGC: '1000', GOMAXPROCS: '1' }
  return (await promisify(execFile)('promtool', args, { env })).stdout
}

test('the alert rules pass their promtool tests', async (context) => {
  expect(await promtool(context, 'test', 'rules', ruleTests)).toContain('SUCCESS')
})

test('the example Prometheus configuration loads all rules', async (context) => {
  const output = await promtool(context, 'check', 'config', 'cluster/prometheus/prometheus.yml')
  expect(output).toContain(`${alertRules.length} rules found`)
})

test('every dashboard query is valid PromQL', async (context) => {
  const folder = freshFolder('dashboard')
  onTestFinished(folder.remove)
  const file = join(folder.path, 'queries.yml')
  const rules = dashboardQueries.map((expr, index) => ({ record: `query_${index}`, expr }))
  writeFileSync(file, JSON.stringify({ groups: [{ name: 'dashboard', rules }] }))
  expect(await promtool(context, 'check', 'rules', file)).toContain(`${rules.length} rules found`)
})

test.each(alertRules)('$alert is tested and links to its runbook section', (rule) => {
  const [path = '', anchor = ''] = rule.annotations.runbook_url.split('#')
  expect(anchor).toBe(rule.alert.toLowerCase())
  expect(read(path).toLowerCase()).toContain(`\n### ${anchor}\n\n**${rule.labels.severity}.**`)
  expect(read(ruleTests)).toContain(`alertname="${rule.alert}"`)
})

test('the server exposes every metric that the rules and the dashboard use', async () => {
  const app = openTestApp({ search: ({ blog, clock }) => searchOn(blog, { clock }) })
  const text = await (await app.get('/metrics', metricsHeaders)).text()
  const exposed = [...text.matchAll(/^# TYPE (\w+) (\w+)$/gm)].flatMap(([, name = '', type]) =>
    type === 'histogram' ? [`${name}_bucket`, `${name}_count`, `${name}_sum`] : [name],
  )
  const queries = [
    ...alertRules.map(({ expr }) => expr),
    ...dashboardQueries,
    ...dashboard.templating.list.map(({ query }) => query),
  ]
  const used = queries.flatMap((query) => query.match(/ringpost_\w+/g) ?? [])
  expect(used).toContain('ringpost_store_state')
  expect(used.filter((name) => !exposed.includes(name))).toEqual([])
})

test('dashboard panels have unique IDs and do not overlap', () => {
  const { panels } = dashboard
  const cells = panels.flatMap(({ gridPos: { x, y, w, h } }) =>
    Array.from({ length: w * h }, (_, at) => `${x + (at % w)},${y + Math.floor(at / w)}`),
  )
  expect(new Set(cells).size).toBe(cells.length)
  expect(new Set(panels.map(({ id }) => id)).size).toBe(panels.length)
})
