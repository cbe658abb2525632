/**
 * `/admin/settings`.
 *
 * The form holds a hash of each field as it was shown, and only changed fields are saved: two people who change different
 * fields at the same time both keep their change.
 */

import { languageName, languageTag, commonLanguages } from '../../kernel/languages.ts'
import { listTimeZones } from '../../kernel/time-zone.ts'
import type { SiteSettings } from '../../store/blog/blog.ts'
import {
  parseSetting,
  settingNames as allNames,
  formatSetting,
  type SettingName as AnyName,
} from '../../store/blog/settings-text.ts'
import { inItsWords } from '../page-data/layout-data.ts'
import { hashTag } from '../../kernel/ids.ts'
import { fillWith } from '../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from './common/admin-page.tsx'
import {
  Area,
  faultsOf,
  Field,
  fieldsIn,
  Select,
  Submit,
  type FieldErrors,
  Tick,
} from './common/field.tsx'
import { Notice, linkTo } from './common/parts.tsx'

export const path = '/admin/settings'

/** The theme has a page of its own (`appearance/appearance.tsx`). */
type SettingName = Exclude<AnyName, 'look'>
const settingNames = allNames.filter((name) => name !== 'look')

/** The heights of the multi-line fields. */
const rows: Readonly<Partial<Record<SettingName, number>>> = {
  about: 6,
  stuff: 6,
  menu: 3,
  colophon: 3,
}

/** Hash of a field's text. Browsers send CR LF at line ends. */
function markOf(text: string): string {
  return hashTag(text.replace(/\r\n?/g, '\n')).slice(0, 16)
}

interface SettingsState {
  readonly values: ReadonlyMap<SettingName, string>
  /** Hashes of the fields as they were first shown. */
  readonly marks: ReadonlyMap<SettingName, string>
  readonly errors?: FieldErrors
  readonly isSaved?: boolean
}

/** The common languages plus the current one, because the CLI and the API accept any language. */
function languagesWith(tag: string): readonly (readonly [string, string])[] {
  const usual = commonLanguages()
  if (usual.some(([each]) => each === tag)) return usual
  return [[tag, languageTag(tag) === undefined ? tag : languageName(tag)], ...usual]
}

/** All time zones plus the current one, in its stored spelling. */
function zonesWith(zone: string): readonly (readonly [string, string])[] {
  return [...new Set([zone, ...listTimeZones()])].map((each) => [each, each.replaceAll('_', ' ')])
}

function page(visit: AdminContext, state: SettingsState): Promise<Response> {
  const { values, marks, errors, isSaved } = state
  const hasErrors = errors !== undefined
  const { menu, settings, settingsPage: words } = visit.locale.admin
  const fieldOf = fieldsIn<string>(Object.fromEntries(values), errors)
  const choicesFor: Partial<Record<SettingName, typeof zonesWith>> = {
    language: languagesWith,
    timeZone: zonesWith,
    comments: () => [
      ['open', words.open],
      ['closed', words.closed],
    ],
  }

  return adminPage(visit, {
    title: menu.settings.label,
    script: visit.web.assets.pictureScript.path,
    scriptMessages: ['uploading', 'choosing'],
    status: hasErrors ? 422 : 200,
    children: (
      <>
        {isSaved === true ? <Notice>{fillWith(words.saved, { blog: linkTo('/') })}</Notice> : null}
        {hasErrors ? <Notice isBad>{words.refused}</Notice> : null}
        <form method="post" action={path}>
          {settingNames.map((name) => {
            const field = { ...settings[name], ...fieldOf(name) }
            const choices = choicesFor[name]?.(field.value)
            return (
              <>
                <input type="hidden" name={`was-${name}`} value={marks.get(name) ?? ''} />
                {name === 'views' || name === 'webmentions' ? (
                  // Browsers omit unchecked checkboxes, so the hidden field supplies the value `off`.
                  <Tick {...field} value="on" isOn={field.value === 'on'}>
                    <input type="hidden" name={name} value="off" />
                  </Tick>
                ) : choices !== undefined ? (
                  <Select {...field} of={choices} chosen={field.value} />
                ) : rows[name] === undefined ? (
                  <Field {...field} isRequired={name === 'title'} />
                ) : (
                  <Area {...field} rows={rows[name]} />
                )}
              </>
            )
          })}
          <Submit label={words.save} />
        </form>
      </>
    ),
  })
}

export async function show(visit: AdminContext): Promise<Response> {
  const { blog, frames } = visit.web
  const { speech } = await frames.load()
  const settings = inItsWords(await blog.settings(), speech)
  const values = new Map(settingNames.map((name) => [name, formatSetting(settings, name)]))
  const marks = new Map([...values].map(([name, text]) => [name, markOf(text)]))
  return page(visit, { values, marks, isSaved: visit.c.req.query('done') === 'saved' })
}

export async function save(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  const typed = settingNames.flatMap((name) => {
    const text = form.getAll(name).at(-1)
    return text === undefined ? [] : [[name, text] as const]
  })
  const marks = new Map(settingNames.map((name) => [name, form.get(`was-${name}`) ?? '']))
  const changed = typed.filter(([name, text]) => markOf(text) !== marks.get(name))
  const change = changed.reduce<Partial<SiteSettings>>(
    (all, [name, text]) => ({ ...all, ...parseSetting(name, text) }),
    {},
  )
  try {
    await web.blog.changeSettings(change, signedIn.name)
    return c.redirect(`${path}?done=saved`, 303)
  } catch (error) {
    return page(visit, { values: new Map(typed), marks, errors: faultsOf(error, visit.locale) })
  }
}
