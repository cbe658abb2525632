/** The editor's toolbar: the post's status, and buttons to save, publish or delete it. */

import type { Child } from 'hono/jsx'

import type { PostView } from '../../../store/blog/blog.ts'
import { useDates, useAdminWords, type Speech } from '../../words/speech.ts'
import { hasOtherSites } from '../../page-data/crossposts.ts'
import { postPath } from '../../urls/links.ts'
import { previewLink, type PreviewLink } from '../../pages/preview-link.ts'
import { type AdminWords, fill, fillWith } from '../../words/words.ts'
import { aroundPath, erasePath, historyPath, newPostPath, postsPath } from '../common/addresses.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { Button } from '../common/field.tsx'
import { reaches } from '../common/signed-in.ts'
import { type Deed, shelfOf, type Shelf } from './post-form.ts'
import { isInMenu, MenuSwitch } from './in-menu.tsx'
import { SavedAt } from '../common/parts.tsx'
import { renderToText } from '../../pages/layout.tsx'

interface Act {
  readonly deed: Deed
  readonly name: keyof AdminWords['bar']['acts']
  readonly look?: 'strong' | 'danger'
}

const restore: Act = { deed: 'restore', name: 'restore', look: 'strong' }
const publish: Act = { deed: 'publish', name: 'publish', look: 'strong' }
const update: Act = { deed: 'keep', name: 'update', look: 'strong' }
const remove: Act = { deed: 'delete', name: 'delete', look: 'danger' }

/** Offered only where other sites may show the post. It stays deleted even after a concurrent edit. */
const withdraw: Act = { deed: 'withdraw', name: 'withdraw', look: 'danger' }

const unpublish: Act = { deed: 'draft', name: 'unpublish' }

/**
 * A save that reached no replica of its post has `draft` as a placeholder. Offering "Save draft" for it would unpublish
 * a post that is in fact public.
 */
function shownStatus(post: PostView | undefined, nowMs: number): Shelf | 'unknown' {
  const isPlaceholder = post?.isPending === true && post.startedBy === undefined
  return isPlaceholder && post.status === 'draft' ? 'unknown' : shelfOf(post, nowMs)
}

/** The buttons for each status. `overflow` buttons are in the "More" menu. */
const acts: Readonly<
  Record<Shelf | 'unknown', { readonly near: readonly Act[]; readonly far: readonly Act[] }>
> = {
  new: { near: [{ deed: 'draft', name: 'saveDraft' }, publish], far: [] },
  draft: { near: [{ deed: 'draft', name: 'saveDraft' }, publish], far: [remove] },
  scheduled: { near: [update], far: [{ deed: 'draft', name: 'backToDraft' }, remove] },
  published: { near: [update], far: [unpublish, remove] },
  unknown: { near: [update], far: [publish, unpublish, remove] },
  deleted: { near: [restore], far: [] },
}

function ActButton({ deed, name, look }: Act): Child {
  const { acts: names, withdrawHint } = useAdminWords().bar
  return (
    <button type="submit" name="do" value={deed} class={look} id={`do-${deed}`}>
      {names[name]} {name === 'withdraw' ? <small>{withdrawHint}</small> : null}
    </button>
  )
}

export interface BarProps {
  /** Undefined if the post has never been saved. */
  readonly post: PostView | undefined
  readonly nowMs: number
  /** Preview link for people without an account; undefined where the post is published or deleted. */
  readonly link: PreviewLink | undefined
  readonly mayErase: boolean
  /** Other sites may show the post. */
  readonly isShared: boolean
  /** Undefined if the menu switch is not offered. */
  readonly isInMenu: boolean | undefined
}

export function barProps(
  visit: Pick<AdminContext, 'web' | 'signedIn'>,
  post: PostView | undefined,
): BarProps {
  const { clock, config } = visit.web
  const nowMs = clock.nowMs()
  const shelf = shelfOf(post, nowMs)
  const isAhead = shelf === 'draft' || shelf === 'scheduled'
  const link = post && isAhead ? previewLink(post.id, nowMs, config.secret) : undefined
  const mayErase = reaches(visit.signedIn.role, 'admin')
  const isShared =
    shelf === 'published' && post?.unlisted !== true && hasOtherSites(visit.web.library)
  return { post, nowMs, link, mayErase, isShared, isInMenu: isInMenu(visit, post) }
}

/** The post's status. The script replaces it after a save. */
function Standing({ post, nowMs, isInMenu: isOn }: BarProps): Child {
  const shelf = shownStatus(post, nowMs)
  const at = post?.publishedAt
  const words = useAdminWords().bar
  return (
    <>
      <strong class={`shelf ${shelf}`}>{words.shelves[shelf]}</strong>
      {shelf === 'scheduled' && at != null ? (
        <span> {fillWith(words.from, { time: <SavedAt at={at} /> })}</span>
      ) : null}
      {shelf === 'published' && post !== undefined ? (
        <span>
          {' '}
          · <a href={postPath(post)}>{words.read}</a>
        </span>
      ) : null}
      {isOn === undefined || post === undefined ? null : (
        <>
          {' '}
          <MenuSwitch postId={post.id} isOn={isOn} />
        </>
      )}
    </>
  )
}

/** The buttons. The script replaces them after a save. */
function Acts({ post, nowMs, link, mayErase, isShared }: BarProps): Child {
  const { near, far } = acts[shownStatus(post, nowMs)]
  const words = useAdminWords().bar
  const dates = useDates()
  return (
    <>
      {post === undefined ? null : <a href={historyPath(post.id)}>{words.history}</a>}
      {near.map((act) => (
        <ActButton {...act} />
      ))}
      {post !== undefined ? (
        <details class="more">
          <summary>{words.more}</summary>
          <div>
            {link === undefined ? null : (
              <a href={link.path}>
                {words.previewLink}{' '}
                <small>
                  {fill(words.previewLinkUntil, {
                    time: dates.exactDate(new Date(link.untilMs).toISOString()),
                  })}
                </small>
              </a>
            )}
            <a href={`${newPostPath}?like=${post.id}`}>{words.duplicate}</a>
            <a href={aroundPath(post.id)}>{words.related}</a>
            {[...far, ...(isShared ? [withdraw] : [])].map((act) => (
              <ActButton {...act} />
            ))}
            {mayErase ? <a href={erasePath('post', post.id)}>{words.erase}</a> : null}
          </div>
        </details>
      ) : null}
    </>
  )
}

/** Repeats the primary button below the last field. The script replaces it after a save. */
export function LastAct({ post, nowMs }: BarProps): Child {
  const { deed, name } = acts[shownStatus(post, nowMs)].near.at(-1) ?? publish
  return <Button name="do" value={deed} id="do-last" label={useAdminWords().bar.acts[name]} />
}

export function WritingBar(props: BarProps & { readonly previewPath: string }): Child {
  const words = useAdminWords().bar
  return (
    <div class="writing-bar">
      <p class="standing">
        <a href={postsPath}>{words.posts}</a>{' '}
        <span id="standing">
          <Standing {...props} />
        </span>{' '}
        <span id="kept" role="status"></span>
      </p>
      <div class="acts">
        <Button
          id="preview"
          formaction={props.previewPath}
          formtarget="_blank"
          aria-label={words.previewTab}
          label={words.preview}
        />
        <div id="acts">
          <Acts {...props} />
        </div>
      </div>
      <p id="trouble" role="alert"></p>
    </div>
  )
}

/** The parts of the bar that the script replaces, by the ids of their elements. */
export function barParts(
  bar: BarProps,
  speech: Speech,
): Record<'standing' | 'acts' | 'last-act', string> {
  return {
    standing: renderToText(<Standing {...bar} />, speech),
    acts: renderToText(<Acts {...bar} />, speech),
    'last-act': renderToText(<LastAct {...bar} />, speech),
  }
}
