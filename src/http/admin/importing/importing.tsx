/**
 * `/admin/import` accepts another blog's export and shows progress and the report. `/admin/export` downloads this blog.
 */

import { ReadableStream } from 'node:stream/web'
import type { Child } from 'hono/jsx'

import { ignoreStoreError, OperationError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import type { ImportResult, ImportState } from '../../context/app-context.ts'
import { describeError, WebError } from '../../request/problem.ts'
import { useAdminWords, counted, useSpeech, reasonWords } from '../../words/speech.ts'
import { fill, fillWith, type Forms } from '../../words/words.ts'
import { exportPath, importPath, postsPath } from '../common/addresses.ts'
import {
  adminPage,
  type AdminFormContext,
  type AdminContext,
  isAskedByScript,
} from '../common/admin-page.tsx'
import { Field, Select, Button } from '../common/field.tsx'
import { InEnglish, Notice, linkTo } from '../common/parts.tsx'
import { openSentFile } from './sent-file.ts'
import { Confirm, EarlierImports, Undone } from './undoing.tsx'
import type { Reason } from '../../../kernel/faults.ts'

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

function Form({ encodings }: { readonly encodings: readonly string[] }): Child {
  const words = useAdminWords().importing
  return (
    <form
      class="drop"
      method="post"
      action={importPath}
      enctype="multipart/form-data"
      data-bytes-max={String(limits.importFileBytesMax)}
    >
      <p class="hint" id="file-hint">
        {words.what}
      </p>
      {/* These fields precede the file, because the server needs them while the upload is still streaming. */}
      <label class="tick">
        <input type="checkbox" name="fetch" value="yes" checked /> {words.pictures}
      </label>
      <Field name="old-site" type="url" label={words.oldSite} hint={words.oldSiteHint} />
      <div id="old-texts">
        {encodings.length === 0 ? null : (
          <Select
            name="encoding"
            label={words.encoding}
            hint={words.encodingHint}
            of={encodings.map((name) => [name, name])}
            chosen={encodings[0]}
          />
        )}
      </div>
      <label for="file">{words.file}</label>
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
          {words.import}
        </button>{' '}
        <Button formaction={`${importPath}?dry-run`} label={words.dryRun} />
      </p>
      <div class="sending" role="status"></div>
    </form>
  )
}

/** A Ringpost export also contains settings and subscribers, which only the report counts. */
const isMoreThanPosts = (results: readonly ImportResult[]): boolean =>
  results.length === 0 || results.some(({ brings }) => brings === 'blog')

function State({ last }: { last: ImportState }): Child {
  const { state, file, lines, results = [] } = last
  const isUnderWay = state === 'arriving' || state === 'running'
  const words = useAdminWords().importing
  return (
    <section
      class={state === 'failed' ? 'notice bad' : 'notice'}
      data-state={isUnderWay ? 'under way' : state}
      aria-label={words.last}
    >
      {isUnderWay ? <UnderWay last={last} /> : <Ended last={last} />}
      {lines.length === 0 ? null : (
        <details
          open={
            state === 'failed' ||
            (last.dryRun !== undefined && isMoreThanPosts(results) && last.isUndo !== true) ||
            results.some(({ missingFiles = 0, incomplete = 0 }) => missingFiles + incomplete > 0)
          }
        >
          <summary>{words.report}</summary>
          <pre tabindex={0} aria-label={fill(words.reportOf, { file })}>
            <InEnglish>{lines.join('\n')}</InEnglish>
          </pre>
        </details>
      )}
    </section>
  )
}

/** Formats progress as `120 of 500 posts`. Must be called during rendering. */
function amountWords({ done, total, what }: NonNullable<ImportState['progress']>): string {
  const speech = useSpeech()
  const { amounts, amountsOf } = useAdminWords().importing
  const isOf = total > 0
  const known: Readonly<Record<string, Forms>> = isOf ? amountsOf : amounts
  const amount = known[what] ?? { other: isOf ? `{done} of {count} ${what}` : `{count} ${what}` }
  return counted(speech, amount, isOf ? total : done, { done: speech.number(done) })
}

function UnderWay({ last }: { last: ImportState }): Child {
  const { file, progress, dryRun, isUndo = false } = last
  const isCounted = progress !== undefined && progress.total > 0
  const words = useAdminWords().importing
  const named = <strong>{file}</strong>
  const begins = dryRun === undefined ? (isUndo ? words.undoing : words.begins) : words.looking
  return (
    <>
      <p>
        {progress === undefined || begins !== words.begins
          ? fillWith(begins, { file: named })
          : fillWith(words.underWay, { file: named, amount: amountWords(progress) })}
      </p>
      <progress
        aria-label={fill(words.barOf, { file })}
        {...(isCounted ? { value: progress.done, max: progress.total } : {})}
      ></progress>
      <p class="hint">{fillWith(words.goesOn, { again: linkTo(importPath) })}</p>
    </>
  )
}

function Ended({ last }: { last: ImportState }): Child {
  const { state, file, results = [], dryRun, isUndo = false } = last
  if (isUndo) return <Undone last={last} />
  const words = useAdminWords().importing
  const named = <strong>{file}</strong>
  if (state === 'failed') {
    const phrase = results.length === 0 || dryRun !== undefined ? words.failed : words.failedHalfway
    return <p>{fillWith(phrase, { file: named })}</p>
  }

  return (
    <>
      <p>
        {fillWith(dryRun === undefined ? words.done : words.wouldBring, { file: named })}{' '}
        {results.length === 0 ? null : <Counts results={results} />}
      </p>
      {dryRun === undefined ? (
        <p>
          <a class="button" href="/">
            {words.viewBlog}
          </a>{' '}
          <a class="button" href={postsPath}>
            {words.allPosts}
          </a>
        </p>
      ) : (
        <Confirm last={last} label={words.import} />
      )}
    </>
  )
}

/** Counts all files together. */
function Counts({ results }: { results: readonly ImportResult[] }): Child {
  const sum = (name: Exclude<keyof ImportResult, 'brings' | 'isStopped'>): number =>
    results.reduce((all, each) => all + (each[name] ?? 0), 0)
  const hasComments = results.some(({ brings }) => brings === 'comments')
  const speech = useSpeech()
  const words = useAdminWords().importing
  const others = [
    [words.changed, sum('updated')],
    [words.asBefore, sum('unchanged')],
    [words.notImported, sum('failed')],
    [words.closed, sum('closed')],
    [words.missingPictures, sum('missingFiles')],
    [words.incomplete, sum('incomplete')],
  ] as const
  const parts = [
    counted(speech, hasComments ? words.newComments : words.newPosts, sum('created')),
    ...others.flatMap(([phrase, count]) => (count > 0 ? [counted(speech, phrase, count)] : [])),
  ]
  return parts.join(speech.comma) + speech.stop
}

export async function show(visit: AdminContext, refused?: Reason, status = 200): Promise<Response> {
  const { web, locale: speech } = visit
  const { imports } = web
  const words = speech.admin.importing
  const last = imports?.last()
  const earlier = imports?.undo && (await web.blog.importLog.list().catch(ignoreStoreError))
  return adminPage(visit, {
    title: speech.admin.menu.import.label,
    status,
    script: web.assets.importScript.path,
    scriptMessages: ['uploading', 'importScript'],
    children: (
      <>
        <Notice isBad>{refused && reasonWords(speech, refused)}</Notice>
        <div id="import-state">{last === undefined ? null : <State last={last} />}</div>
        {imports !== undefined ? (
          <Form encodings={last?.encodings ?? []} />
        ) : (
          <p>{words.impossible}</p>
        )}
        <div id="earlier-imports">
          <EarlierImports imports={earlier ?? []} />
        </div>
        <h2>{words.where}</h2>
        <dl class="where">
          {sourceNames.map((name) => (
            <div>
              <dt>{sources[name] ?? words.anyOther}</dt>
              <dd>{words.sources[name]}</dd>
            </div>
          ))}
        </dl>
        {imports?.pack !== undefined ? (
          <form method="post" action={exportPath}>
            <h2>{words.take}</h2>
            <p class="hint">{words.takeWhat}</p>
            <button type="submit">{words.download}</button>
          </form>
        ) : null}
      </>
    ),
  })
}

/** Idempotent: importing the same file again changes only what differs. */
export async function take(visit: AdminContext): Promise<Response> {
  const { web, c } = visit
  try {
    if (web.imports === undefined) throw new WebError('BLOG_NOT_FOUND')
    const { name, fields, bytes, others } = await openSentFile(c.req.raw)
    if (name === '') throw new WebError('BLOG_BAD_FORM', visit.locale.admin.importing.chooseFirst)
    const how = {
      isFetching: fields.has('fetch'),
      oldSite: fields.get('old-site')?.trim() || undefined,
      encoding: fields.get('encoding'),
      ...(c.req.query('dry-run') === undefined ? {} : { isDryRun: true as const }),
    }
    await web.imports.begin({ name, bytes, others, ...how })
    return isAskedByScript(c) ? c.json({ next: importPath }, 201) : c.redirect(importPath, 303)
  } catch (error) {
    const isExpected = error instanceof WebError || error instanceof OperationError
    if (!isExpected || isAskedByScript(c)) throw error
    return show(visit, error, describeError(error).problem.status)
  }
}

export async function goOn(visit: AdminFormContext): Promise<Response> {
  const { web, c, form } = visit
  const logged = (await web.blog.importLog.list()).find(({ id }) => id === form.get('undo'))
  try {
    if (logged === undefined) web.imports?.confirm?.(form.get('confirm') ?? '')
    else web.imports?.undo?.(logged)
  } catch (error) {
    if (!(error instanceof OperationError)) throw error
    return show(visit, error, 503)
  }
  return c.redirect(importPath, 303)
}

export async function give(visit: AdminContext): Promise<Response> {
  const { web, c } = visit
  const packed = await web.imports?.pack?.(c.req.raw.signal).catch((error: unknown) => {
    if (error instanceof OperationError) return error
    throw error
  })
  if (packed instanceof OperationError) return show(visit, packed, 503)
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
