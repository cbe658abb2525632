/**
 * Lighthouse audits of the imported blog's home page and a typical post.
 *
 * Failures caused by post content, such as a link labelled "here", are logged but not counted. Neither is the
 * performance score, which depends on the machine: twenty plain paragraphs score 99 on two cores. `page-weight.test.ts`
 * checks page size, requests and layout shifts instead.
 */

import type { Browser } from 'playwright-core'
import lighthouse from 'lighthouse'
import type { Result } from 'lighthouse'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { freePort } from '../support/program.ts'
import { isFullRun, variants } from '../support/rounds.ts'
import { typicalPostPath, importedBlogUrl } from './blogs.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

/** Audits that depend on post content. */
const contentAudits = new Set([
  'link-text',
  'image-alt',
  'link-name',
  'identical-links-same-purpose',
])
/** The maximum number of attempts when Lighthouse fails to record a trace. */
const runsMax = 3
/** In CI, `page-weight.test.ts` covers layout shifts, which are the only performance result that is checked. */
const categories = ['accessibility', 'best-practices', 'seo', ...(isFullRun ? ['performance'] : [])]

interface AuditResult {
  /** The score of each category from 0 to 100, excluding content audits. */
  readonly scores: Readonly<Record<string, number>>
  /** The titles of the audits that lost points. */
  readonly lost: readonly string[]
  readonly lcpMs: number
  readonly cls: number
  readonly tbtMs: number
}

/** Computes a category's weighted mean as Lighthouse does, excluding failed content audits. */
function computeScore(report: Result, category: string, lost: string[]): number {
  let sum = 0
  let weights = 0
  for (const { id, weight } of report.categories[category]?.auditRefs ?? []) {
    const audit = report.audits[id]
    if (weight === 0 || audit?.score == null) continue
    if (audit.score < 1) {
      const isContentAudit = contentAudits.has(id)
      lost.push(`${category}: ${audit.title}${isContentAudit ? ' (post content)' : ''}`)
      if (isContentAudit) continue
    }
    sum += audit.score * weight
    weights += weight
  }
  // Round as the Lighthouse report does, so 99.5 counts as 100.
  return weights === 0 ? 100 : Math.round((sum / weights) * 100)
}

/** @returns undefined after a retryable recording error such as `NO_NAVSTART`. */
async function runAudit(url: string, port: number): Promise<AuditResult | undefined> {
  const found = await lighthouse(url, {
    port,
    output: 'json',
    logLevel: 'error',
    disableFullPageScreenshot: true,
    onlyCategories: categories,
  })
  const report = found?.lhr
  if (report === undefined || report.runtimeError !== undefined) {
    console.log(`Lighthouse could not audit ${url}: ${report?.runtimeError?.message}`)
    return undefined
  }
  const lost: string[] = []
  const scores = Object.fromEntries(
    categories.map((category) => [category, computeScore(report, category, lost)]),
  )
  const value = (id: string): number => report.audits[id]?.numericValue ?? Number.NaN
  return {
    scores,
    lost,
    lcpMs: value('largest-contentful-paint'),
    cls: value('cumulative-layout-shift'),
    tbtMs: value('total-blocking-time'),
  }
}

const perfect = { accessibility: 100, 'best-practices': 100, seo: 100 }

describe.skipIf(!hasBrowser)('Lighthouse', () => {
  let browser: Browser
  let port: number

  beforeAll(async () => {
    port = await freePort()
    browser = await openBrowser([`--remote-debugging-port=${port}`])
  })
  afterAll(() => browser.close())

  test.for(variants(1, [typicalPostPath, '/']))(
    'reports no failed audits for %s of the imported blog',
    async (path) => {
      const baseUrl = importedBlogUrl()
      await fetch(baseUrl + path)
      let result: AuditResult | undefined
      for (let run = 1; run <= runsMax && result === undefined; run++) {
        result = await runAudit(baseUrl + path, port)
      }
      if (result === undefined)
        throw new Error(`Lighthouse could not audit ${path} in ${runsMax} attempts`)
      const { scores, lost, lcpMs, cls, tbtMs } = result
      const { performance, ...others } = scores
      if (isFullRun)
        console.log(
          `${path}: performance ${performance}, LCP ${Math.round(lcpMs)} ms, TBT ${Math.round(tbtMs)} ms`,
          lost.length === 0 ? '' : `\n  ${lost.join('\n  ')}`,
        )
      const isCounted = (each: string): boolean =>
        !each.endsWith('(post content)') && !each.startsWith('performance: ')
      expect({ others, lost: lost.filter(isCounted) }).toEqual({ others: perfect, lost: [] })
      if (isFullRun) expect(cls).toBe(0)
    },
  )
})
