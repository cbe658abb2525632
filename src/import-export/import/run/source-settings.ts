/** Compares the blog's settings with the old site's, and gives a new blog the old one's title, tagline, menu and logo. */

import { retryWhileBusy } from '../../../common/concurrency/async.ts'
import { isSameData } from '../../../common/encoding/json.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import { isZone, wallMs } from '../../../common/time/time-zone.ts'
import type { ImportPlan, SourceListener } from '../source/import-source.ts'
import { pickLanguage } from '../text/translations.ts'
import type { ImportMedia } from './import-media.ts'
import type { ImportTarget } from './import-target.ts'
import { describeError, isItemError } from './item-errors.ts'

const keptKind = 'settings that were not imported'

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
    listener.noted(name, { kind: keptKind, text })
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

/** Call before any post is saved. */
export async function adoptSettings(
  { settings }: ImportPlan,
  target: ImportTarget,
  media: ImportMedia,
  listener: SourceListener,
): Promise<void> {
  if (settings === undefined) return
  const adoptable = await target.read(({ backups }) => backups.listAdoptable())
  const { look, ...stored } = await target.read((blog) => blog.settings())
  const logo = await settings.resolveLogo()
  for (const note of logo.notes) listener.noted('logo', note)
  for (const name of ['title', 'tagline', 'menu', 'logo'] as const) {
    const [value, current] =
      name === 'logo' ? [logo.url || undefined, look.logo] : [settings.values[name], stored[name]]
    if (value === undefined || isSameData(value, current)) continue
    const report = (text: string): void => listener.noted(name, { kind: keptKind, text })
    if (!adoptable.includes(name)) {
      report(`this blog keeps its own ${name}: change it in the admin`)
      continue
    }
    if (name === 'logo' && (!logo.files[0] || (await media.isRemoved(name, logo.files[0])))) {
      report('its file is missing: upload it under “Appearance”')
      continue
    }
    try {
      if (name === 'logo') await media.save(name, logo.files)
      await target.write(({ backups }) => backups.adopt(name, value, target.note))
      listener.noted(name, {
        kind: 'settings taken from the old site',
        text: 'it was not set here',
      })
    } catch (error) {
      if (!isItemError(error)) throw error
      report(describeError(error))
    }
  }
}
