/** Reads the blog's language and time zone, and compares them with the old site's. */

import { retryWhileBusy } from '../../../common/concurrency/async.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import { isZone, wallMs } from '../../../common/time/time-zone.ts'
import type { ImportPlan, SourceListener } from '../source/import-source.ts'
import { pickLanguage } from '../text/translations.ts'

interface TargetSettings {
  readonly nowMs: number
  readonly language?: string
  readonly timeZone: string
  readonly keepsTimeZone: boolean
}

/** @param stop - ends the run, because dates must not be read in a zone that the blog may not have. */
export async function readTargetSettings(
  blog: Blog,
  clock: Clock,
  stop: (error: unknown) => void,
): Promise<TargetSettings> {
  const settings = await retryWhileBusy(clock, async () => {
    const { language, timeZone } = await blog.settings()
    return { language, timeZone, keepsTimeZone: !(await blog.backups.canAdoptTimeZone()) }
  }).catch(stop)
  return { nowMs: clock.nowMs(), ...(settings ?? { timeZone: 'UTC', keepsTimeZone: true }) }
}

/** @param blog - its settings after the import. */
export function reportKeptSettings(
  plan: ImportPlan,
  blog: { readonly language: string; readonly timeZone: string; readonly nowMs: number },
  listener: SourceListener,
): void {
  const report = (name: string, old: string, current: string): void => {
    const text = `the old site's ${name} is ${old} and this blog's is ${current}: set the ${name} under “Settings”`
    listener.noted(name, { kind: 'settings that were not imported', text })
  }
  // The language also translates the blog's interface, so only a Ringpost export changes it.
  const { language = blog.language } = pickLanguage(plan.language)
  if (language.split('-')[0] !== blog.language.split('-')[0])
    report('language', language, blog.language)
  // An inferred zone stands for all zones with its offset, so names are not compared.
  const { timeZone } = plan
  if (isZone(timeZone) && wallMs(blog.nowMs, timeZone) !== wallMs(blog.nowMs, blog.timeZone))
    report('time zone', timeZone, blog.timeZone)
}
