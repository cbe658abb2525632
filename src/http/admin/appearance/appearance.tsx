/**
 * `/admin/appearance`: customises the theme without code.
 *
 *     form ─▶ preview   the home page or a post with the unsaved theme; stores nothing
 *       └───▶ save      stores only the fields that the form changed
 *     file ◀─▶ theme    export and import
 */

import { canonicalJson } from '../../../../buckets/canonical-json.ts'
import {
  blockNames,
  homeNames,
  knownOrDefault,
  type ThemeSettings,
  type ThemeBlock,
  type ThemeMenuItem,
  presetNames,
} from '../../../../buckets/sites/theme.ts'
import { InvalidInputError } from '../../../kernel/errors.ts'
import { reason } from '../../../kernel/faults.ts'
import type { SiteSettings } from '../../../store/blog/blog.ts'
import { parseThemeJson } from '../../../store/blog/settings-text.ts'
import { styleOf, type LookStyle } from '../../themes/themes.ts'
import { homePage } from '../../pages/home.tsx'
import { navigationOf } from '../../pages/layout.tsx'
import { postPage } from '../../pages/post.tsx'
import { blocksInOrder } from '../../pages/sidebar.tsx'
import { contentHash, contentSecurityPolicy } from '../../request/security.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { whyRefused } from '../common/field.tsx'
import { Notice } from '../common/parts.tsx'
import { AppearanceForm, appearancePath } from './appearance-page.tsx'

/** Fields that are specific to this blog, and excluded from shared theme files. */
const ownFields = ['logo', 'icon', 'card', 'menu'] as const

/** Sorts entries as in the form, applying any up or down move. @param idOf - returns an entry's field name prefix. */
function byPlace<T>(
  form: URLSearchParams,
  entries: readonly T[],
  idOf: (each: T, at: number) => string,
): readonly T[] {
  const placed = entries.map((entry, at) => {
    const id = idOf(entry, at)
    const shown = Number.parseFloat(form.get(`${id}-place`) ?? '')
    const moved = form.get('up') === id ? -1.5 : form.get('down') === id ? 1.5 : 0
    return { entry, place: (Number.isNaN(shown) ? at + 1 : shown) + moved }
  })
  return placed.sort((a, b) => a.place - b.place).map(({ entry }) => entry)
}

function blocksOf(form: URLSearchParams): readonly ThemeBlock[] {
  const sorted = byPlace(form, blockNames, (id) => `block-${id}`)
  return sorted.map((id) => ({
    id,
    ...textField('title', form.get(`block-${id}-title`)),
    ...(form.has(`block-${id}-shown`) ? {} : { isHidden: true }),
  }))
}

function menuOf(form: URLSearchParams): readonly ThemeMenuItem[] {
  const entries: ThemeMenuItem[] = []
  for (let at = 0; form.has(`menu-${at}-url`); at++) {
    const url = form.get(`menu-${at}-url`) ?? ''
    entries.push({ url, ...(form.has(`menu-${at}-shown`) ? {} : { isHidden: true }) })
  }
  return byPlace(form, entries, (_entry, at) => `menu-${at}`)
}

const textField = <K extends string>(name: K, text: string | null): Partial<Record<K, string>> =>
  text === null || text.trim() === ''
    ? {}
    : ({ [name]: text.trim().replace(/\r\n?/g, '\n') } as Record<K, string>)

/** The theme as the form displays it, with defaults filled in. */
function shownLook(settings: SiteSettings): ThemeSettings {
  const { look } = settings
  return {
    ...look,
    preset: knownOrDefault(presetNames, look.preset),
    home: knownOrDefault(homeNames, look.home),
    blocks: blocksInOrder(settings),
    menu: navigationOf(settings).map(({ url, isHidden }) => ({
      url,
      ...(isHidden ? { isHidden } : {}),
    })),
  }
}

function typedLook(form: URLSearchParams): ThemeSettings {
  const texts = ['preset', 'fonts', 'home', 'punctuation', 'logo', 'icon', 'card', 'css'] as const
  return {
    ...Object.fromEntries(texts.flatMap((name) => Object.entries(textField(name, form.get(name))))),
    ...(form.has('hasAccent') ? textField('accent', form.get('accent')) : {}),
    blocks: blocksOf(form),
    menu: menuOf(form),
  }
}

/**
 * Applies only the fields that the form changed, so that concurrent edits of different fields both survive.
 *
 * @param shown - the theme as the form displayed it (`themeWithDefaults`).
 */
function withChanges(
  now: ThemeSettings,
  shown: ThemeSettings,
  typed: ThemeSettings,
): ThemeSettings {
  const names = new Set([...Object.keys(shown), ...Object.keys(typed)]) as Set<keyof ThemeSettings>
  const changed = [...names].filter(
    (name) => canonicalJson(shown[name] ?? null) !== canonicalJson(typed[name] ?? null),
  )
  const kept = Object.entries(now).filter(
    ([name]) => !changed.includes(name as keyof ThemeSettings),
  )
  const taken = changed.flatMap((name) => (name in typed ? [[name, typed[name]] as const] : []))
  return Object.fromEntries([...kept, ...taken])
}

function themeFile(look: ThemeSettings): string {
  const shared = Object.entries(look).filter(([name]) => !ownFields.some((own) => own === name))
  return `${JSON.stringify({ ringpost: 'theme', ...Object.fromEntries(shared) }, null, 2)}\n`
}

/** Applies a theme file, preserving site-specific fields. The store validates the result. @throws InvalidInputError */
function withTheme(now: ThemeSettings, text: string): ThemeSettings {
  const read = parsed(text)
  if (typeof read !== 'object' || read === null || !('ringpost' in read)) {
    throw new InvalidInputError([{ field: 'look', ...reason('notTheme') }])
  }
  const foreign = Object.entries(read).filter(
    ([name]) => name !== 'ringpost' && !ownFields.some((own) => own === name),
  )
  const own = ownFields.flatMap((name) => (name in now ? [[name, now[name]] as const] : []))
  return Object.fromEntries([...foreign, ...own])
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    const why = error instanceof Error ? error.message : 'invalid JSON'
    throw new InvalidInputError([{ field: 'look', ...reason('themeJson', { why }) }])
  }
}

interface FormOutcome {
  readonly notice?: string
  readonly isBad?: boolean
  /** The submitted theme, if it was not saved. */
  readonly typed?: ThemeSettings
  readonly was?: string
}

async function show(visit: AdminContext, { notice, isBad, typed, was }: FormOutcome = {}) {
  const { web, c, locale } = visit
  const { menu, appearance: words } = locale.admin
  const done: Readonly<Record<string, string>> = { saved: words.saved, theme: words.themeTaken }
  const [settings, { newest }] = await Promise.all([web.blog.settings(), web.frames.load()])
  const look = typed ?? shownLook(settings)
  const policy = contentSecurityPolicy({ scripts: [], hasOwnScript: true })
  return adminPage(visit, {
    title: menu.appearance.label,
    status: isBad === true ? 422 : 200,
    script: web.assets.appearanceScript.path,
    scriptMessages: ['uploading', 'choosing'],
    headers: { 'content-security-policy': `${policy}; frame-src 'self'` },
    isFullWidth: true,
    children: (
      <>
        <Notice isBad={isBad === true}>{notice ?? done[c.req.query('done') ?? '']}</Notice>
        <AppearanceForm
          settings={{ ...settings, look }}
          was={was ?? JSON.stringify(look)}
          hasPost={newest.length > 0}
        />
      </>
    ),
  })
}

/** Saves the result of `change`, or shows the form again if validation fails. */
async function changeLook(
  visit: AdminContext,
  done: 'saved' | 'theme',
  change: (now: ThemeSettings) => ThemeSettings,
  sent: Pick<FormOutcome, 'typed' | 'was'> = {},
): Promise<Response> {
  const { web, c, signedIn } = visit
  const { look } = await web.blog.settings()
  try {
    await web.blog.changeSettings({ look: change(look) }, signedIn.name)
    return c.redirect(`${appearancePath}?done=${done}`, 303)
  } catch (error) {
    return show(visit, { notice: whyRefused(error, visit.locale), isBad: true, ...sent })
  }
}

export function save(visit: AdminFormContext): Promise<Response> {
  const typed = typedLook(visit.form)
  const was = visit.form.get('was') ?? ''
  if (visit.form.has('up') || visit.form.has('down')) {
    return show(visit, { notice: visit.locale.admin.appearance.moved, typed, was })
  }
  const shown = parseThemeJson(was) ?? {}
  return changeLook(visit, 'saved', (now) => withChanges(now, shown, typed), { typed, was })
}

/** Disables links and forms inside the preview frame. */
const still = 'a,form{pointer-events:none;interactivity:inert}'

/** Returns a page's CSS, forced to the given colour scheme regardless of the device's preference. */
function inScheme({ element }: LookStyle, scheme: string | null): string {
  const rules = element.slice('<style>'.length, -'</style>'.length)
  if (scheme !== 'light' && scheme !== 'dark') return rules
  const chosen = rules.replace(/\(prefers-color-scheme: ?(\w+)\)/g, (_all, asked) =>
    asked === scheme ? '(min-width:0)' : '(max-width:0)',
  )
  return `${chosen}:root{color-scheme:${scheme}}`
}

/** @param view - `post` previews the newest post instead of the home page; `scheme` is light or dark. */
async function preview(
  { web, c }: AdminContext,
  typed: ThemeSettings,
  view = new URLSearchParams(),
): Promise<Response> {
  const look = { ...typed, css: `${typed.css ?? ''}${still}` }
  const known = await web.frames.load()
  const frame = { ...known, settings: { ...known.settings, look } }
  const assets = { ...web.assets, fontDisplay: 'block' } as const
  const themed = { ...web, assets, frames: { ...web.frames, load: () => Promise.resolve(frame) } }
  const slug = view.has('post') ? frame.newest[0]?.slug : undefined
  const found = slug === undefined ? undefined : await web.blog.posts.bySlug(slug)
  const page = await (found?.kind === 'post'
    ? postPage(themed, found.post, {})
    : homePage(themed, 1))
  const style = styleOf(assets, look)
  const rules = inScheme(style, view.get('scheme'))
  const body = (typeof page.body === 'string' ? page.body : await page.body.text()).replace(
    style.element,
    () => `<meta name="robots" content="noindex"><style>${rules}</style>`,
  )
  const policy = (page.headers['content-security-policy'] ?? '')
    .replace("frame-ancestors 'none'", "frame-ancestors 'self'")
    .replace(style.hash, contentHash(rules))
  const headers = {
    ...page.headers,
    'content-security-policy': policy,
    'cache-control': 'private, no-store',
  }
  return web.pages.once(c, { ...page, body, headers, isKept: false })
}

/** Previews the home page in a preset, without the blog's custom accent, fonts and CSS. */
export async function showTheme(visit: AdminContext): Promise<Response> {
  const {
    accent: _accent,
    fonts: _fonts,
    css: _css,
    ...look
  } = (await visit.web.frames.load()).settings.look
  return preview(visit, {
    ...look,
    preset: knownOrDefault(presetNames, visit.c.req.query('preset')),
  })
}

/** The stylesheet of the editor's preview. */
export async function sendStyle({ web }: AdminContext): Promise<Response> {
  const { settings } = await web.frames.load()
  const style = styleOf({ ...web.assets, fontDisplay: 'block' }, settings.look)
  return new Response(inScheme(style, null), {
    headers: { 'content-type': 'text/css; charset=utf-8', 'cache-control': 'private, no-store' },
  })
}

async function sendTheme({ web }: AdminContext): Promise<Response> {
  const { look } = await web.blog.settings()
  return new Response(themeFile(look), {
    headers: {
      'content-type': 'application/json; charset=utf-8',
      'content-disposition': 'attachment; filename="theme.json"',
      'cache-control': 'private, no-store',
    },
  })
}

export function takeTheme(visit: AdminContext): Promise<Response> {
  return visit.web.uploads.receive(visit.c.req.raw, async ([file]) => {
    const text = Buffer.from(file?.bytes ?? []).toString()
    return changeLook(visit, 'theme', (now) => withTheme(now, text))
  })
}

export function get(visit: AdminContext): Promise<Response> {
  return visit.c.req.query('file') === 'theme' ? sendTheme(visit) : show(visit)
}

export function showTyped(visit: AdminFormContext): Promise<Response> {
  return preview(visit, typedLook(visit.form), visit.form)
}
