/**
 * `/admin/import` accepts another blog's export and shows progress and the report. `/admin/export` downloads this blog.
 */

import { ReadableStream } from 'node:stream/web'
import type { Child } from 'hono/jsx'

import { ignoreStoreError, OperationError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type { ImportResult, ImportState } from '../../context/app-context.ts'
import { describeError, WebError } from '../../request/problem.ts'
import { useAdminMessages, formatPlural, useLocale, localiseReason } from '../../i18n/locale.ts'
import { fill, fillWith, type PluralForms } from '../../i18n/messages.ts'
import { exportPath, importPath, postsPath } from '../common/paths.ts'
import {
  adminPage,
  type AdminFormContext,
  type AdminContext,
  wantsJson,
} from '../common/admin-page.tsx'
import { Field, Select, Button } from '../common/field.tsx'
import { InEnglish, Notice, linkTo } from '../common/components.tsx'
import { openUpload } from './upload-stream.ts'
import { Confirm, EarlierImports, UndoResult } from './undoing.tsx'
import type { Reason } from '../../../../common/validation/faults.ts'
import { Form } from '../../pages/form.tsx'
import { explainDataLoss } from '../common/cluster-notice.ts'
import { findIncompleteNodes } from '../../../../store/blog/actions/data-loss.ts'

/** The platforms for which the page explains how to export. */
const sources = {
  wordpress: 'WordPress',
  blogger: 'Blogger',
  ghost: 'Ghost',
  disqus: 'Disqus',
  markdown: 'Markdown',
  tumblr: 'Tumblr',
  livejournal: 'LiveJournal',
  medium: 'Medium',
  substack: 'Substack',
  notion: 'Notion',
  database: 'Joomla, Drupal, Textpattern, Serendipity, Typecho, b2evolution',
  feed: undefined,
  ringpost: 'Ringpost',
} as const
const sourceNames = Object.keys(sources) as readonly (keyof typeof sources)[]

/** The choices for `--encoding`. */
export const encodings: readonly string[] = [
  ...['utf-8', 'windows-1250', 'windows-1251', 'windows-1252', 'windows-1253', 'windows-1254'],
  ...['windows-1255', 'windows-1256', 'windows-1257', 'windows-1258', 'windows-874', 'iso-8859-2'],
  ...['iso-8859-15', 'koi8-r', 'koi8-u', 'macintosh', 'gb18030', 'big5', 'shift_jis', 'euc-jp'],
  ...['iso-2022-jp', 'euc-kr'],
]

function ImportForm(): Child {
  const messages = useAdminMessages().importing
  return (
    <Form
      class="drop"
      action={importPath}
      enctype="multipart/form-data"
      data-bytes-max={String(limits.importFileBytesMax)}
    >
      <p class="hint" id="file-hint">
        {messages.intro}
      </p>
      {/* These fields precede the file, because the server needs them while the upload is still streaming. */}
      <label class="tick">
        <input type="checkbox" name="fetch" value="yes" checked /> {messages.downloadImages}
      </label>
      <Field name="old-site" type="url" label={messages.oldSite} hint={messages.oldSiteHint} />
      <Select
        name="on-collision"
        label={messages.onCollision}
        of={[
          ['', messages.collisionAuto],
          ['update', messages.collisionUpdate],
          ['create', messages.collisionCreate],
        ]}
        chosen=""
      />
      <Select
        name="encoding"
        label={messages.encoding}
        hint={messages.encodingHint}
        of={[['', messages.encodingAuto], ...encodings.map((name) => [name, name] as const)]}
        chosen=""
      />
      <label for="file">{messages.file}</label>
      <input
        id="file"
        name="file"
        type="file"
        required
        multiple
        accept=".xml,.atom,.rss,.gz,.zip,.json,.sql,.csv,.tsv,.md,.mdx,.markdown,.qmd,.rst,.ipynb,.txt,image/*"
        aria-describedby="file-hint"
      />
      <p class="acts">
        <button class="strong" type="submit">
          {messages.import}
        </button>{' '}
        <Button formaction={`${importPath}?dry-run`} label={messages.dryRun} />
      </p>
      <div class="sending" role="status"></div>
    </Form>
  )
}

/** A Ringpost export also contains settings and subscribers, which only the report counts. */
const isMoreThanPosts = (results: readonly ImportResult[]): boolean =>
  results.length === 0 || results.some(({ brings }) => brings === 'blog')

function State({ last }: { last: ImportState }): Child {
  const { state, file, lines, results = [] } = last
  const isRunning = state === 'arriving' || state === 'running'
  const messages = useAdminMessages().importing
  return (
    <section
      class={state === 'failed' ? 'notice bad' : 'notice'}
      data-state={isRunning ? 'under way' : state}
      aria-label={messages.last}
    >
      {isRunning ? <ImportProgress last={last} /> : <ImportOutcome last={last} />}
      {lines.length === 0 ? null : (
        <details
          open={
            state === 'failed' ||
            (last.dryRun !== undefined && isMoreThanPosts(results) && last.isUndo !== true) ||
            results.some(({ hasDifferences }) => hasDifferences) ||
            results.some(({ missingFiles = 0, incomplete = 0 }) => missingFiles + incomplete > 0)
          }
        >
          <summary>{messages.report}</summary>
          <pre tabindex={0} aria-label={fill(messages.reportTitle, { file })}>
            <InEnglish>{lines.join('\n')}</InEnglish>
          </pre>
        </details>
      )}
    </section>
  )
}

/** Formats progress as `120 of 500 posts`. Must be called during rendering. */
function formatProgress({ done, total, what }: NonNullable<ImportState['progress']>): string {
  const locale = useLocale()
  const { amounts, amountsWithTotal } = useAdminMessages().importing
  const hasTotal = total > 0
  const known: Readonly<Record<string, PluralForms>> = hasTotal ? amountsWithTotal : amounts
  const amount = known[what] ?? {
    other: hasTotal ? `{done} of {count} ${what}` : `{count} ${what}`,
  }
  return formatPlural(locale, amount, hasTotal ? total : done, { done: locale.number(done) })
}

function ImportProgress({ last }: { last: ImportState }): Child {
  const { file, progress, dryRun, isUndo = false } = last
  const isCounted = progress !== undefined && progress.total > 0
  const messages = useAdminMessages().importing
  const fileLabel = <strong>{file}</strong>
  const heading =
    dryRun === undefined ? (isUndo ? messages.undoing : messages.starting) : messages.checking
  return (
    <>
      <p>
        {progress === undefined || heading !== messages.starting
          ? fillWith(heading, { file: fileLabel })
          : fillWith(messages.progress, { file: fileLabel, amount: formatProgress(progress) })}
      </p>
      <progress
        aria-label={fill(messages.progressAriaLabel, { file })}
        {...(isCounted ? { value: progress.done, max: progress.total } : {})}
      ></progress>
      <p class="hint">{fillWith(messages.continuesInBackground, { again: linkTo(importPath) })}</p>
    </>
  )
}

function ImportOutcome({ last }: { last: ImportState }): Child {
  const { state, file, results = [], dryRun, isUndo = false } = last
  if (isUndo) return <UndoResult last={last} />
  const messages = useAdminMessages().importing
  const fileLabel = <strong>{file}</strong>
  if (state === 'failed') {
    const message =
      results.length === 0 || dryRun !== undefined ? messages.failed : messages.partlyImported
    return <p>{fillWith(message, { file: fileLabel })}</p>
  }

  return (
    <>
      <p>
        {fillWith(dryRun === undefined ? messages.done : messages.importPreview, {
          file: fileLabel,
        })}{' '}
        {results.length === 0 ? null : <Counts results={results} />}
      </p>
      {dryRun === undefined ? (
        <p>
          <a class="button" href="/">
            {messages.viewBlog}
          </a>{' '}
          <a class="button" href={`${postsPath}?sort=date`}>
            {messages.allPosts}
          </a>
        </p>
      ) : (
        <Confirm last={last} label={messages.import} />
      )}
    </>
  )
}

/** Counts all files together. */
function Counts({ results }: { results: readonly ImportResult[] }): Child {
  const sum = (
    name: Exclude<keyof ImportResult, 'brings' | 'isStopped' | 'hasDifferences'>,
  ): number => results.reduce((all, each) => all + (each[name] ?? 0), 0)
  const hasComments = results.some(({ brings }) => brings === 'comments')
  const locale = useLocale()
  const messages = useAdminMessages().importing
  const others = [
    [messages.changed, sum('updated')],
    [messages.unchanged, sum('unchanged')],
    [messages.notImported, sum('failed')],
    [messages.commentsClosed, sum('closed')],
    [messages.missingImages, sum('missingFiles')],
    [messages.incomplete, sum('incomplete')],
  ] as const
  const parts = [
    formatPlural(locale, hasComments ? messages.newComments : messages.newPosts, sum('created')),
    ...others.flatMap(([message, count]) =>
      count > 0 ? [formatPlural(locale, message, count)] : [],
    ),
  ]
  return parts.join(locale.comma) + locale.stop
}

export async function show(
  context: AdminContext,
  rejection?: Reason,
  status = 200,
): Promise<Response> {
  const { web, locale } = context
  const { imports } = web
  const messages = locale.admin.importing
  const last = imports?.last()
  const earlier = imports?.undo && (await web.blog.importLog.list().catch(ignoreStoreError))
  return adminPage(context, {
    title: locale.admin.menu.import.label,
    status,
    script: web.assets.importScript.path,
    scriptMessages: ['uploading', 'importScript'],
    children: (
      <>
        <Notice isBad>{rejection && localiseReason(locale, rejection)}</Notice>
        <Notice isBad>{explainDataLoss(context)}</Notice>
        <div id="import-state">{last === undefined ? null : <State last={last} />}</div>
        {imports !== undefined ? <ImportForm /> : <p>{messages.unavailable}</p>}
        <div id="earlier-imports">
          <EarlierImports imports={earlier ?? []} />
        </div>
        <h2>{messages.sourcesTitle}</h2>
        <dl class="where">
          {sourceNames.map((name) => (
            <div>
              <dt>{sources[name] ?? messages.otherPlatforms}</dt>
              <dd>{messages.sources[name]}</dd>
            </div>
          ))}
        </dl>
        {imports?.pack !== undefined ? (
          <Form action={exportPath}>
            <h2>{messages.exportTitle}</h2>
            <p class="hint">{messages.exportHint}</p>
            <button type="submit">{messages.download}</button>
          </Form>
        ) : null}
      </>
    ),
  })
}

/** Idempotent: importing the same file again changes only what differs. */
export async function startImport(context: AdminContext): Promise<Response> {
  const { web, c } = context
  try {
    if (web.imports === undefined) throw new WebError('BLOG_NOT_FOUND')
    const { name, fields, bytes, others } = await openUpload(c.req.raw)
    if (name === '') throw new WebError('BLOG_BAD_FORM', context.locale.admin.importing.chooseFirst)
    const options = {
      isFetching: fields.has('fetch'),
      oldSite: fields.get('old-site')?.trim() || undefined,
      onCollision: fields.get('on-collision') || undefined,
      encoding: fields.get('encoding') || undefined,
      ...(c.req.query('dry-run') === undefined ? {} : { isDryRun: true as const }),
    }
    await web.imports.begin({ name, bytes, others, ...options })
    return wantsJson(c) ? c.json({ next: importPath }, 201) : c.redirect(importPath, 303)
  } catch (error) {
    const isExpected = error instanceof WebError || error instanceof OperationError
    if (!isExpected || wantsJson(c)) throw error
    return show(context, error, describeError(error).problem.status)
  }
}

export async function confirmOrUndo(context: AdminFormContext): Promise<Response> {
  const { web, c, form } = context
  const logged = (await web.blog.importLog.list()).find(({ id }) => id === form.get('undo'))
  try {
    if (logged === undefined) web.imports?.confirm?.(form.get('confirm') ?? '')
    else web.imports?.undo?.(logged)
  } catch (error) {
    if (!(error instanceof OperationError)) throw error
    return show(context, error, 503)
  }
  return c.redirect(importPath, 303)
}

export async function downloadExport(context: AdminContext): Promise<Response> {
  const { web, c } = context
  if ((await findIncompleteNodes(web.blog)) !== undefined) return show(context, undefined, 503)
  const packed = await web.imports?.pack?.(c.req.raw.signal).catch((error: unknown) => {
    if (error instanceof OperationError) return error
    throw error
  })
  if (packed instanceof OperationError) return show(context, packed, 503)
  if (packed === undefined) throw new WebError('BLOG_NOT_FOUND')
  const day = new Date(web.clock.nowMs()).toISOString().slice(0, 10)
  return new Response(ReadableStream.from(packed.bytes) as BodyInit, {
    headers: {
      'content-type': 'application/zip',
      'content-length': String(packed.byteLength),
      'content-disposition': `attachment; filename="blog-${day}.zip"`,
      'cache-control': 'private, no-store',
    },
  })
}
