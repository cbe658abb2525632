/**
 * Lighthouse's judgements of the front page and of a post of ordinary length, over the imported blog.
 *
 * What an author's words cause is named and not counted: a link called "here" is the author's to mend.
 * So are times, the most of `performance`: a page of twenty bare paragraphs has 99 on two cores. What a
 * page can do for them (bytes, requests, nothing that moves) is held by `weight.test.ts`.
 */

import type { Browser } from 'playwright-core'
import lighthouse from 'lighthouse'
import type { Result } from 'lighthouse'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { freePort } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import { ordinaryPost, importedBlogUrl } from './blogs.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

/** Audits that judge the words of a post. */
const authorsAudits = new Set([
  'link-text',
  'image-alt',
  'link-name',
  'identical-links-same-purpose',
])
/** Recordings that fail are made again, so often. */
const runsMax = 3
const categories = ['performance', 'accessibility', 'best-practices', 'seo'] as const

interface Verdict {
  /** 0 to 100 by category, without what an author's words cause. */
  readonly scores: Readonly<Record<string, number>>
  /** Audits that cost points, in words. */
  readonly lost: readonly string[]
  readonly lcpMs: number
  readonly cls: number
  readonly tbtMs: number
}

/** The weighted mean of a category's audits, as Lighthouse does it, less those of an author's words. */
function scoreOf(report: Result, category: string, lost: string[]): number {
  let sum = 0
  let weights = 0
  for (const { id, weight } of report.categories[category]?.auditRefs ?? []) {
    const audit = report.audits[id]
    if (weight === 0 || audit?.score == null) continue
    if (audit.score < 1) {
      const isAuthors = authorsAudits.has(id)
      lost.push(`${category}: ${audit.title}${isAuthors ? " (the author's words)" : ''}`)
      if (isAuthors) continue
    }
    sum += audit.score * weight
    weights += weight
  }
  // Performance counts from 99.5 on as whole, as Lighthouse shows it.
  return weights === 0 ? 100 : Math.round((sum / weights) * 100)
}

/** @returns undefined where its own recording failed (`NO_NAVSTART` and the like): "please run again". */
async function judge(url: string, port: number): Promise<Verdict | undefined> {
  const found = await lighthouse(url, { port, output: 'json', logLevel: 'error' })
  const report = found?.lhr
  if (report === undefined || report.runtimeError !== undefined) {
    console.log(`Lighthouse could not judge ${url}: ${report?.runtimeError?.message}`)
    return undefined
  }
  const lost: string[] = []
  const scores = Object.fromEntries(
    categories.map((category) => [category, scoreOf(report, category, lost)]),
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

  test.for(isFullRun ? ['/', ordinaryPost] : [ordinaryPost])(
    'finds nothing wrong with %s of the imported blog',
    async (path) => {
      const real = importedBlogUrl()
      await fetch(real + path)
      let verdict: Verdict | undefined
      for (let run = 1; run <= runsMax && verdict === undefined; run++) {
        verdict = await judge(real + path, port)
      }
      if (verdict === undefined)
        throw new Error(`Lighthouse could not judge ${path}, ${runsMax} times`)
      const { scores, lost, lcpMs, cls, tbtMs } = verdict
      const { performance, ...others } = scores
      console.log(
        `${path}: performance ${performance}, LCP ${Math.round(lcpMs)} ms, TBT ${Math.round(tbtMs)} ms`,
        lost.length === 0 ? '' : `\n  ${lost.join('\n  ')}`,
      )
      const isOurs = (each: string): boolean =>
        !each.endsWith("(the author's words)") && !each.startsWith('performance: ')
      expect({ others, lost: lost.filter(isOurs) }).toEqual({ others: perfect, lost: [] })
      expect(cls).toBe(0)
    },
  )
})
