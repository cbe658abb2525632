/** `/admin/media`: the media library. It accepts uploads from its form, or one file at a time from our scripts. */

import type { Child } from 'hono/jsx'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { InvalidInputError, StoreError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import type { MediaFile } from '../../../store/blog/blog.ts'
import { fileShape, type SentFile, takeFile } from '../../files/uploads.ts'
import { isPhoto, smallerPath } from '../../markdown/picture-set.ts'
import { describeError, isStoreAway, WebError } from '../../request/problem.ts'
import { useAdminWords, counted, type Speech, useSpeech, reasonWords } from '../../words/speech.ts'
import { type AdminWords, fill } from '../../words/words.ts'
import { withQuery } from '../common/addresses.ts'
import { adminPage, type AdminContext, isAskedByScript } from '../common/admin-page.tsx'
import { Pages, Notice } from '../common/parts.tsx'
import { type Names, namesOf } from '../common/names.ts'

/** Files on a page of the media library. */
export const mediaPageFiles = 24
/** The maximum number of files listed in the notice after an upload. */
const mediaAddedShown = 20

export const path = '/admin/media'

/** Types that the browser's file dialog offers, as in `src/browser/admin/upload.ts`; the server looks at the bytes. */
const accepted =
  'image/jpeg,image/png,image/gif,image/webp,image/avif,image/svg+xml,application/pdf,video/mp4,video/webm,audio/mpeg,audio/mp4,audio/ogg'

interface Refused {
  readonly name?: string
  readonly words: string
}

interface FormOutcome {
  /** Hashes of the files that were just uploaded. */
  readonly added?: readonly string[]
  readonly refused?: readonly Refused[]
  readonly status?: number
}

export async function show(visit: AdminContext, outcome: FormOutcome = {}): Promise<Response> {
  const { web, c, locale: speech } = visit
  const { menu, lists, media: words } = speech.admin
  const { media } = web.blog
  const asked = c.req.method === 'GET' ? new URL(c.req.url).searchParams : new URLSearchParams()
  const find = (asked.get('find') ?? '').trim().slice(0, limits.queueFindCharsMax)
  const cursor = asked.get('cursor') ?? undefined
  const hashes = outcome.added ?? asked.get('added')?.split('.') ?? []
  const [page, ...opened] = await Promise.all([
    media.page({ limit: mediaPageFiles, cursor, find }),
    ...hashes.slice(0, mediaAddedShown).map((hash) => media.open(hash)),
  ])
  const added = opened.filter((file) => file !== undefined)
  const names = await namesOf(visit, page.files)
  const { refused = [] } = outcome
  const pathAt = (place: string | undefined): string =>
    withQuery(path, { find: find || undefined, cursor: place })
  const noFiles = cursor === undefined ? words.none : lists.noOlder
  const notFound = fill(page.next === null ? words.notFound : words.notFoundYet, { words: find })
  return adminPage(visit, {
    title: menu.media.label,
    status: outcome.status ?? 200,
    script: web.assets.mediaScript.path,
    scriptMessages: ['uploading', 'mediaScript'],
    children: (
      <>
        {added.length === 0 ? null : <Added files={added} />}
        {refused.length === 0 ? null : <NotTaken refused={refused} />}
        <UploadForm />
        <Find find={find} />
        <div id="library">
          {page.unread.length === 0 ? null : (
            <Notice isBad>{counted(speech, words.unread, page.unread.length)}</Notice>
          )}
          {page.files.length === 0 ? (
            <p class="empty">{find === '' ? noFiles : notFound}</p>
          ) : (
            <ul class="files">
              {page.files.map((file) => (
                <FileCard file={file} names={names} />
              ))}
            </ul>
          )}
          <Pages
            first={cursor && [pathAt(undefined), lists.newest]}
            next={page.next && [pathAt(page.next), lists.older]}
          />
        </div>
      </>
    ),
  })
}

function Added({ files }: { files: readonly MediaFile[] }): Child {
  const speech = useSpeech()
  const words = useAdminWords().media
  return (
    <div class="notice" role="status">
      <p>{counted(speech, words.added, files.length)}</p>
      <ul>
        {files.map((file) => (
          <li>
            <a href={mediaPath(file)}>{file.name}</a>:{' '}
            <code>{markdownOf(file, words.description)}</code>
          </li>
        ))}
      </ul>
    </div>
  )
}

function NotTaken({ refused }: { refused: readonly Refused[] }): Child {
  return (
    <div class="notice bad" role="alert">
      {refused.map(({ name, words }) => (
        <p>
          {name === undefined ? null : <strong>{name}: </strong>}
          {words}
        </p>
      ))}
    </div>
  )
}

function UploadForm(): Child {
  const speech = useSpeech()
  const words = useAdminWords().media
  return (
    <form
      class="drop"
      method="post"
      action={path}
      enctype="multipart/form-data"
      data-bytes-max={String(limits.mediaBytesMax)}
    >
      <label for="file">{words.addFiles}</label>
      <p class="hint" id="file-hint">
        {fill(words.addHint, { size: sizeWords(limits.mediaBytesMax, speech) })}
      </p>
      <input
        id="file"
        name="file"
        type="file"
        multiple={true}
        required={true}
        accept={accepted}
        aria-describedby="file-hint"
      />
      <button class="strong" type="submit">
        {words.upload}
      </button>
      <ul class="uploads" aria-live="polite"></ul>
    </form>
  )
}

function Find({ find }: { find: string }): Child {
  const { media: words, lists } = useAdminWords()
  return (
    <form class="find" method="get" action={path} role="search">
      <label for="find">{words.findByName}</label>
      <input id="find" name="find" type="search" value={find} autocomplete="off" />
      <button type="submit">{lists.find}</button>
      {find === '' ? null : <a href={path}>{lists.showAll}</a>}
    </form>
  )
}

function FileCard({ file, names }: { file: MediaFile; names: Names }): Child {
  const { hash, name, width, height, addedAt, by, contentType } = file
  const id = `markdown-${hash.slice(0, 12)}`
  const address = mediaPath(file)
  const speech = useSpeech()
  const words = useAdminWords().media
  const facts = [
    ...(width === undefined ? [] : [`${width} × ${height}`]),
    sizeWords(file.byteLength, speech),
    ...(addedAt === null ? [] : [speech.dates.commentDate(addedAt)]),
    ...(by === '' ? [] : [fill(words.by, { name: names(by) })]),
  ]
  return (
    <li>
      <a class="look" href={address}>
        {contentType.startsWith('image/') ? (
          <img src={thumbnailPath(file)} alt="" loading="lazy" decoding="async" />
        ) : (
          <span class="stand-in">{kindWords(contentType, words.kinds)}</span>
        )}
        <span class="name">{name}</span>
      </a>
      <p class="facts">{facts.join(speech.comma)}</p>
      <label for={id}>
        {words.forText}
        <span class="unseen">, {fill(words.asMarkdown, { name })}</span>
      </label>
      <input
        type="text"
        id={id}
        class="copied"
        value={markdownOf(file, words.description)}
        readonly={true}
      />
    </li>
  )
}

/** Falls back to the original image if it cannot be scaled down. */
function thumbnailPath(file: MediaFile): string {
  const address = mediaPath(file)
  const isLarge = file.byteLength >= limits.scaledBytesMin
  return isLarge && isPhoto(file.contentType) ? smallerPath(address, 480) : address
}

/** Builds the markup that embeds a file: an image with placeholder alt text, a video or audio player, or a link. */
function markdownOf(file: MediaFile, description: string): string {
  const address = mediaPath(file)
  const [kind] = file.contentType.split('/')
  if (kind === 'image') return `![${description}](${address})`
  if (kind === 'video' || kind === 'audio') return `<${kind} src="${address}" controls></${kind}>`
  return `[${file.name.replace(/[[\]\\]/g, '\\$&')}](${address})`
}

function kindWords(contentType: string, kinds: AdminWords['media']['kinds']): string {
  if (contentType.startsWith('video/')) return kinds.film
  if (contentType.startsWith('audio/')) return kinds.sound
  return contentType === 'application/pdf' ? 'PDF' : kinds.file
}

function sizeWords(bytes: number, speech: Speech): string {
  const { size } = speech.admin.media
  if (bytes < 1_024) return counted(speech, size.bytes, bytes)
  const kib = bytes / 1_024
  return kib < 1_000
    ? fill(size.kb, { size: speech.number(Math.ceil(kib)) })
    : fill(size.mb, { size: speech.number(Number((kib / 1_024).toFixed(1))) })
}

export async function takeFiles(visit: AdminContext): Promise<Response> {
  const { web, c } = visit
  if (isAskedByScript(c)) return web.uploads.receive(c.req.raw, (files) => takeOne(visit, files))
  try {
    return await web.uploads.receive(c.req.raw, (files) => takeAll(visit, files))
  } catch (error) {
    if (!(error instanceof WebError)) throw error
    const { problem } = describeError(error)
    return show(visit, {
      refused: [{ words: reasonWords(visit.locale, error) }],
      status: problem.status,
    })
  }
}

/** @returns the file as JSON. */
async function takeOne(
  { web, c, signedIn }: AdminContext,
  [sent]: readonly SentFile[],
): Promise<Response> {
  if (sent === undefined) throw new InvalidInputError([{ field: 'file', message: 'is missing' }])
  const { file, isNew } = await takeFile(web.blog.media, sent, signedIn.name)
  const headers = { location: web.links.absolute(mediaPath(file)) }
  return c.json(fileShape(file), isNew ? 201 : 200, headers)
}

async function takeAll(visit: AdminContext, files: readonly SentFile[]): Promise<Response> {
  const { web, c, signedIn, locale: speech } = visit
  if (files.length === 0) {
    return show(visit, { refused: [{ words: speech.admin.media.chooseFirst }], status: 422 })
  }
  const added: string[] = []
  const refused: Refused[] = []
  for (const sent of files) {
    try {
      added.push((await takeFile(web.blog.media, sent, signedIn.name)).file.hash)
    } catch (error) {
      const isOurs = error instanceof WebError || error instanceof StoreError
      if (!isOurs || isStoreAway(error)) throw error
      const isEmpty = error instanceof InvalidInputError
      refused.push({
        name: sent.name,
        words: isEmpty ? speech.admin.uploading.empty : reasonWords(speech, error),
      })
    }
  }
  if (refused.length > 0) return show(visit, { added, refused, status: 422 })
  const shown = added.slice(0, mediaAddedShown).join('.')
  return c.redirect(`${path}?added=${shown}`, 303)
}
