/**
 * `/admin/erasing`: permanently removes a post, a comment or a person's data.
 *
 *     search ──▶ preview with counts ──type "erase"──▶ erased and logged
 *
 * Email addresses are sent only in request bodies, to keep them out of logs and browser history.
 */

import type { Child } from 'hono/jsx'

import { isSlug } from '../../../../buckets/names.ts'
import { decodeUri } from '../../../kernel/text.ts'
import type {
  Blog,
  ErasureCounts,
  ErasurePreview,
  ErasureRecord,
  ErasureTarget,
  RunningErasure,
} from '../../../store/blog/blog.ts'
import {
  useDates,
  type AdminSpeech,
  useAdminWords,
  counted,
  type Speech,
  useSpeech,
} from '../../words/speech.ts'
import { english, fill, fillWith } from '../../words/words.ts'
import { erasingPath } from '../common/addresses.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { Button, Field, Submit, Hidden } from '../common/field.tsx'
import { Notice } from '../common/parts.tsx'

const id = '([0-7][0-9A-HJKMNP-TV-Z]{25})'
const commentLink = new RegExp(`(?:comment-|/comments/)${id}`, 'i')
const postLink = new RegExp(`(?:^|/posts/|/preview/)${id}(?:$|[/?#])`, 'i')

/** @param typed - a URL, id, email address or username. @returns undefined for the URL of an unknown post. */
async function soughtBy(
  { posts }: Pick<Blog, 'posts'>,
  typed: string,
): Promise<ErasureTarget | undefined> {
  const text = typed.trim()
  const [, comment] = commentLink.exec(text) ?? []
  if (comment !== undefined) return { kind: 'comment', id: comment.toUpperCase() }
  const [, post] = postLink.exec(text) ?? []
  if (post !== undefined) return { kind: 'post', id: post.toUpperCase() }
  const [, slug] = /\/(?:posts|pages)\/([^/?#]+)/.exec(text) ?? []
  if (slug === undefined) return { kind: 'person', id: text }
  const asked = decodeUri(slug)
  const holder = isSlug(asked) ? await posts.holder({ slug: asked }) : undefined
  return holder === undefined ? undefined : { kind: 'post', id: holder }
}

interface FormOutcome {
  readonly notice?: string
  readonly refusal?: string
  /** The submitted search text. */
  readonly typed?: string
  readonly found?: ErasurePreview
  /** Whether the confirmation word was missing or wrong. */
  readonly isUnconfirmed?: boolean
}

/** Accepts the confirmation word in the page's language or in English. */
function isConfirmed(typed: string, { admin, language }: AdminSpeech): boolean {
  const asked = [admin.erasing.word, english.admin.erasing.word]
  return asked.includes(typed.toLocaleLowerCase(language))
}

const names = [
  'accounts',
  'posts',
  'revisions',
  'drafts',
  'comments',
  'files',
  'subscriptions',
] as const

function countsOf(counts: ErasureCounts, speech: Speech): string {
  const words = speech.admin.erasing
  const parts = names
    .filter((name) => (counts[name] ?? 0) > 0)
    .map((name) => counted(speech, words.counts[name], counts[name] ?? 0))
  return parts.length === 0 ? words.nothingMore : parts.join(speech.comma)
}

function Running({ erasure }: { erasure: RunningErasure }): Child {
  const { counts, commentsErased, hasFailed } = erasure
  const speech = useSpeech()
  const words = useAdminWords().erasing
  const what = countsOf(counts, speech)
  if (hasFailed) return <Notice isBad>{fill(words.endedEarly, { what })}</Notice>
  return (
    <Notice isNeutral>
      {fill(words.running, { what })}{' '}
      {counts.comments === 0 ? null : (
        <progress value={commentsErased} max={counts.comments} aria-label={words.comments} />
      )}
    </Notice>
  )
}

function Confirm({
  found,
  isUnconfirmed,
}: {
  found: ErasurePreview
  isUnconfirmed: boolean
}): Child {
  const { kind, title, counts, accounts, postsLeft, isRepeated } = found
  const speech = useSpeech()
  const words = useAdminWords().erasing
  const { word } = words
  const target = (
    <Hidden kind={kind} id={found.id} posts={found.withPosts === true ? 'yes' : undefined} />
  )
  return (
    <>
      <h2>{isRepeated ? words.erasedBefore[kind] : title}</h2>
      <p>
        {fillWith(accounts.length === 0 ? words.erases : words.erasesAccounts, {
          what: <strong>{countsOf(counts, speech)}</strong>,
          accounts: accounts.join(', '),
        })}
      </p>
      {postsLeft === 0 ? null : (
        // A separate form, so that Enter in the field below does not activate this button.
        <form method="post" action={erasingPath}>
          {target}
          <p>
            {counted(speech, words.postsStay, postsLeft)}{' '}
            <Button name="do" value="with-posts" label={words.withPosts} />
          </p>
        </form>
      )}
      <form method="post" action={erasingPath} class="narrow">
        {target}
        <Field
          name="sure"
          label={fill(words.type, { word })}
          error={isUnconfirmed ? fill(words.notYet, { word }) : undefined}
          isRequired
          isFirst
        />
        <div class="acts">
          <Button class="danger" name="do" value="erase" label={words.erase} />
          <a href={erasingPath}>{words.cancel}</a>
        </div>
      </form>
    </>
  )
}

function Records({ records }: { records: readonly ErasureRecord[] }): Child {
  const dates = useDates()
  const speech = useSpeech()
  const words = useAdminWords().erasing
  if (records.length === 0) return null
  return (
    <>
      <h2>{words.soFar}</h2>
      <p class="hint">{words.soFarWhat}</p>
      <ul class="people">
        {records.map(({ at, by, kind, counts, isPending }) => (
          <li>
            <strong>{words.kinds[kind]}</strong>: {countsOf(counts, speech)}
            <p class="facts">{fill(words.by, { time: dates.commentDate(at), name: by })}</p>
            {isPending === true ? <p class="hint">{words.pending}</p> : null}
          </li>
        ))}
      </ul>
      <form method="post" action={erasingPath}>
        <p class="hint">{words.mayReturn}</p>
        <Button name="do" value="again" label={words.again} />
      </form>
    </>
  )
}

async function show(visit: AdminContext, outcome: FormOutcome = {}): Promise<Response> {
  const { web, c, locale: speech } = visit
  const words = speech.admin.erasing
  const [records, { isSettled }] = await Promise.all([web.blog.erasures.list(), web.blog.health()])
  const done =
    c.req.method === 'GET'
      ? records.find(({ id, isPending }) => id === c.req.query('done') && isPending !== true)
      : undefined
  const notice = done && fill(words.done, { what: countsOf(done.counts, speech) })
  const { found } = outcome
  const isRefused = outcome.refusal !== undefined || outcome.isUnconfirmed === true
  const refusedAs = c.req.method === 'GET' ? 404 : 422
  const running = web.blog.erasures.running()
  const children = (
    <>
      <Notice>{outcome.notice ?? notice}</Notice>
      <Notice isBad>{outcome.refusal}</Notice>
      {running.map((erasure) => (
        <Running erasure={erasure} />
      ))}
      {isSettled && found?.isPartial !== true ? null : <p class="hint">{words.outage}</p>}
      {found === undefined ? (
        <form method="post" action={erasingPath} class="narrow">
          <p>{words.what}</p>
          <Field name="who" label={words.who} value={outcome.typed ?? ''} isRequired isFirst />
          <Submit label={speech.admin.lists.find} does="find" />
        </form>
      ) : (
        <Confirm found={found} isUnconfirmed={outcome.isUnconfirmed === true} />
      )}
      <Records records={records} />
    </>
  )
  const title = speech.admin.menu.erasing.label
  const answer = await adminPage(visit, { title, status: isRefused ? refusedAs : 200, children })
  // Refresh the page to show progress while the erasure runs.
  const isAwaited = running.some(({ id, hasFailed }) => id === c.req.query('done') && !hasFailed)
  if (isAwaited) answer.headers.set('refresh', '2')
  return answer
}

const isKind = (text: string): text is ErasureTarget['kind'] =>
  ['post', 'comment', 'person'].includes(text)

/** The editor and the moderation queue link here with an id. */
export function open(visit: AdminContext): Promise<Response> {
  for (const kind of ['post', 'comment'] as const) {
    const id = visit.c.req.query(kind)
    if (id !== undefined) return find(visit, { kind, id }, '')
  }
  return show(visit)
}

export async function act(visit: AdminFormContext): Promise<Response> {
  const { web, c, field, signedIn, locale: speech } = visit
  const words = speech.admin.erasing

  const what = field('do')
  if (what === 'again') {
    const written = await web.blog.erasures.again()
    const came = counted(speech, words.cameBack, written)
    return show(visit, { notice: written === 0 ? words.noneCameBack : came })
  }
  if (what === 'find') return find(visit, await soughtBy(web.blog, field('who')), field('who'))
  const kind = field('kind')
  if (!isKind(kind)) return show(visit, { refusal: words.pageChanged })
  const withPosts = what === 'with-posts' || field('posts') === 'yes'
  const target = { kind, id: field('id'), withPosts }
  const isSure = isConfirmed(field('sure'), speech)
  if (what !== 'erase' || !isSure) return find(visit, target, '', what === 'erase')
  const found = await web.blog.erasures.look(target)
  if (found?.accounts.includes(signedIn.name) === true) return show(visit, { refusal: words.own })
  const begun = await web.blog.erasures.begin(target, signedIn.name)
  if (begun === undefined) return show(visit, { refusal: words.isGone })
  return c.redirect(`${erasingPath}?done=${begun.record.id}`, 303)
}

async function find(
  visit: AdminContext,
  target: ErasureTarget | undefined,
  typed: string,
  isUnconfirmed = false,
): Promise<Response> {
  const words = visit.locale.admin.erasing
  const found = target && (await visit.web.blog.erasures.look(target))
  if (found === undefined) return show(visit, { refusal: words.notFound, typed })
  if (found.accounts.includes(visit.signedIn.name)) return show(visit, { refusal: words.own })
  return show(visit, { found, isUnconfirmed })
}
