/** `/admin/settings`. Only changed fields are saved (`common/changed-fields.tsx`). */

import { languageOptions } from '../../../common/validation/languages.ts'
import { listTimeZones } from '../../../common/time/time-zone.ts'
import type { SiteSettings } from '../../../store/blog/blog.ts'
import {
  parseOrigins,
  parseSetting,
  settingNames as allNames,
  formatSetting,
  type SettingName as AnyName,
} from '../../../store/blog/input/settings-text.ts'
import { localiseDefaults } from '../page-data/layout-data.ts'
import { ignoreStoreError, UnseenRetractionError } from '../../../common/errors.ts'
import { fillWith } from '../i18n/messages.ts'
import { Form } from '../pages/form.tsx'
import { adminPage, type AdminFormContext, type AdminContext } from './common/admin-page.tsx'
import {
  TextArea,
  toFieldErrors,
  Field,
  createFieldProps,
  Select,
  Submit,
  type FieldErrors,
  Checkbox,
  Hidden,
} from './common/field.tsx'
import {
  findChanges,
  hashFields,
  readShownHashes,
  ShownHashFields,
  SkippedFields,
  type FieldTexts,
  type ShownHashes,
} from './common/changed-fields.tsx'
import { Notice, linkTo } from './common/components.tsx'
import { readDisplayedVersion } from './common/displayed-version.ts'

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
  commentOrigins: 3,
}

/** The store decides which stale changes of these settings apply, because a stricter value must always win. */
const checkedByStore: readonly SettingName[] = ['commentDays', 'commentOrigins']

type Submitted = FieldTexts<SettingName>

interface SettingsState {
  readonly values: ReadonlyMap<SettingName, string>
  readonly hashes: ShownHashes
  /** The comment origins as they were first shown. Each is added or removed separately. */
  readonly seenOrigins: readonly string[]
  readonly displayedVersion: string
  /** Changes that would have replaced a value that the form did not display. */
  readonly skipped?: Submitted
  readonly errors?: FieldErrors
  readonly isSaved?: boolean
}

/** All time zones plus the current one, in its stored spelling. */
function timeZoneOptions(zone: string): readonly (readonly [string, string])[] {
  return [...new Set([zone, ...listTimeZones()])].map((each) => [each, each.replaceAll('_', ' ')])
}

function renderSettings(context: AdminContext, state: SettingsState): Promise<Response> {
  const { values, hashes, errors, isSaved, skipped = [] } = state
  const hasErrors = errors !== undefined
  const { menu, settings, settingsPage: messages } = context.locale.admin
  const fieldProps = createFieldProps<string>(Object.fromEntries(values), errors)
  const choicesFor: Partial<Record<SettingName, typeof timeZoneOptions>> = {
    language: languageOptions,
    timeZone: timeZoneOptions,
    comments: () => [
      ['open', messages.open],
      ['closed', messages.closed],
    ],
  }

  return adminPage(context, {
    title: menu.settings.label,
    script: context.web.assets.imageUploadScript.path,
    scriptMessages: ['uploading', 'imagePicker'],
    status: hasErrors ? 422 : skipped.length > 0 ? 409 : 200,
    children: (
      <>
        {isSaved === true ? (
          <Notice>{fillWith(messages.saved, { blog: linkTo('/') })}</Notice>
        ) : null}
        {hasErrors ? <Notice isBad>{messages.validationFailed}</Notice> : null}
        <SkippedFields fields={skipped.map(([name, text]) => [settings[name].label, text])} />
        <Form action={path}>
          <Hidden seen={state.displayedVersion} seenOrigins={state.seenOrigins.join(' ')} />
          <ShownHashFields hashes={hashes} />
          {settingNames.map((name) => {
            const field = { ...settings[name], ...fieldProps(name) }
            const choices = choicesFor[name]?.(field.value)
            return name === 'views' || name === 'webmentions' ? (
              // Browsers omit unchecked checkboxes, so the hidden field supplies the value `off`.
              <Checkbox {...field} value="on" isOn={field.value === 'on'}>
                <input type="hidden" name={name} value="off" />
              </Checkbox>
            ) : choices !== undefined ? (
              <Select {...field} of={choices} chosen={field.value} />
            ) : rows[name] === undefined ? (
              <Field {...field} isRequired={name === 'title'} />
            ) : (
              <TextArea {...field} rows={rows[name]} />
            )
          })}
          <Submit label={messages.save} />
        </Form>
      </>
    ),
  })
}

async function readDisplayedSettings({ web }: AdminContext): Promise<SiteSettings> {
  const { locale } = await web.layoutCache.load()
  return localiseDefaults(await web.blog.settings(), locale)
}

export async function show(context: AdminContext, skipped: Submitted = []): Promise<Response> {
  const displayedVersion = await context.web.blog.settingsVersion()
  const settings = await readDisplayedSettings(context)
  const values = new Map(settingNames.map((name) => [name, formatSetting(settings, name)]))
  return renderSettings(context, {
    values,
    hashes: hashFields([...values]),
    seenOrigins: settings.commentOrigins,
    displayedVersion,
    skipped,
    isSaved: context.c.req.query('done') === 'saved',
  })
}

export async function save(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  const submitted = settingNames.flatMap((name) => {
    const text = form.getAll(name).at(-1)
    return text === undefined ? [] : [[name, text] as const]
  })
  const hashes = readShownHashes(form, settingNames)
  const current = await readDisplayedSettings(context).catch(ignoreStoreError)
  const changes = findChanges(submitted, hashes, (name) =>
    current === undefined || checkedByStore.includes(name)
      ? undefined
      : formatSetting(current, name),
  )
  const seenOrigins = parseOrigins(form.get('seenOrigins') ?? '')
  const displayedVersion = readDisplayedVersion(form)
  /** @returns the fields that were saved. */
  const saveFields = async (fields: Submitted): Promise<Submitted> => {
    const change = fields.reduce<Partial<SiteSettings>>(
      (all, [name, text]) => ({ ...all, ...parseSetting(name, text) }),
      {},
    )
    try {
      await web.blog.changeSettings(change, signedIn.name, { seenOrigins, seen: displayedVersion })
      return fields
    } catch (error) {
      if (!(error instanceof UnseenRetractionError)) throw error
      return saveFields(
        fields.filter(([name]) => !error.issues.some(({ field }) => field === name)),
      )
    }
  }
  try {
    const saved = await saveFields(changes.accepted)
    const skipped = [
      ...changes.skipped,
      ...changes.accepted.filter((field) => !saved.includes(field)),
    ]
    return skipped.length > 0 ? await show(context, skipped) : c.redirect(`${path}?done=saved`, 303)
  } catch (error) {
    return renderSettings(context, {
      values: new Map(submitted),
      hashes,
      seenOrigins,
      displayedVersion,
      errors: toFieldErrors(error, context.locale),
    })
  }
}
