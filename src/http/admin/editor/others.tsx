/**
 * Shows who else has a post open. Nothing is locked.
 *
 * The editor polls every 30 seconds (`assets/editor/others.js`), which also serves as its heartbeat. Users on other
 * servers are detected only through their autosaves, which are in the store.
 */

import type { Child } from 'hono/jsx'
import { LRUCache } from 'lru-cache'

import { ignoreStoreError } from '../../../kernel/errors.ts'
import type { Web } from '../../context/app-context.ts'
import { renderToText } from '../../pages/layout.tsx'
import { useAdminWords, counted, useSpeech } from '../../words/speech.ts'
import type { Forms } from '../../words/words.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { postIdOf, readOwnPost } from '../common/own-post.ts'
import { namesOf } from '../common/names.ts'

/** An author who typed, or had the post open, within this time is shown as writing. */
const writingNowMs = 120_000
/** The maximum number of posts for which a server tracks presence. */
const openPostsMax = 1_000

interface Writers {
  /** Display names of those who have it open now. */
  readonly now: readonly string[]
  /** Display names of users who have older unsaved changes. */
  readonly before: readonly string[]
}

/** When each account had a post open last, by post. */
type Presence = LRUCache<string, Map<string, number>>
const presences = new WeakMap<Web, Presence>()

function presenceIn(web: Web, postId: string): Map<string, number> {
  const presence: Presence = presences.get(web) ?? new LRUCache({ max: openPostsMax })
  presences.set(web, presence)
  const there = presence.get(postId) ?? new Map<string, number>()
  presence.set(postId, there)
  return there
}

/** Omits users with autosaves if those cannot be read. */
export async function readOthers(visit: AdminContext, id: string): Promise<Writers> {
  const { web, signedIn } = visit
  const drafts = (await web.blog.drafts.others(id, signedIn.name).catch(ignoreStoreError)) ?? []
  const sinceMs = web.clock.nowMs() - writingNowMs
  const now = new Set(
    [...presenceIn(web, id)].filter(([, atMs]) => atMs >= sinceMs).map(([name]) => name),
  )
  for (const { author, savedAt } of drafts) if (Date.parse(savedAt) >= sinceMs) now.add(author)
  now.delete(signedIn.name)
  const before = drafts.map(({ author }) => author).filter((author) => !now.has(author))
  const saves = [...now, ...before].map((by) => ({ by }))
  const whose = await namesOf(visit, saves)
  return { now: [...now].map(whose), before: before.map(whose) }
}

export function Others({ writers: { now, before } }: { writers: Writers }): Child {
  if (now.length + before.length === 0) return <></>
  const speech = useSpeech()
  const { othersNow, othersBefore } = useAdminWords().editor
  const say = (forms: Forms, names: readonly string[]): Child =>
    names.length === 0 ? null : (
      <p>{counted(speech, forms, names.length, { names: speech.list(names) })}</p>
    )
  return (
    <div class="notice ask" role="status">
      {say(othersNow, now)}
      {say(othersBefore, before)}
    </div>
  )
}

export async function show(visit: AdminContext): Promise<Response> {
  const { web, c, signedIn } = visit
  await readOwnPost(visit)
  const id = postIdOf(visit)
  presenceIn(web, id).set(signedIn.name, web.clock.nowMs())
  const others = renderToText(<Others writers={await readOthers(visit, id)} />, visit.locale)
  return c.json({ parts: { others } })
}
