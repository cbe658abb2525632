/** A second site crossposts from the first, while the originals are edited, corrected, retracted and published again. */

import { z } from 'zod'

import { derivedId } from '../../../common/encoding/ids.ts'
import type { Actor } from '../clients/actor.ts'
import {
  createPost,
  eraseRequest,
  listingSchema,
  postSchema,
  savePostRequest,
  signInRequest,
  type Post,
} from '../clients/api.ts'
import { Client, type HeaderMap, type HttpRequest } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { History, type Effect } from '../model/history.ts'
import { findMarkers } from '../model/text.ts'
import type { CausalClock } from '../world/causality.ts'
import type { World } from '../world/world.ts'
import { administrator, defineWorkload, initialPassword, type Workload } from './workload.ts'

const weights = {
  crosspost: 4,
  removeCrosspost: 1,
  editCrosspost: 1,
  editOriginal: 2,
  correctOriginal: 2,
  retractOriginal: 1,
  republishOriginal: 1,
  read: 3,
}
/** Every server has read the list of sites after this long. */
const siteListMs = 10_000
const originalCount = 6
/** These are crossposted before the faults. */
const initialCount = 2
const site = { name: 'garden', url: 'https://garden.example.org' }
const reader = { host: new URL(site.url).host }
const ownTitleSuffix = ' in the garden'
const changesSchema = z.object({
  changes: z.array(z.object({ id: z.string(), action: z.string() })),
})
const graphSchema = z.object({ nodes: z.array(z.object({ title: z.string() })) })
const bylineSchema = z.object({ author: z.string() })
const listingPath = '/api/posts?view=summary&limit=100'

/** What a page or response displayed, and the requests that can have influenced it. */
interface Seen<T> {
  readonly value: T
  readonly clock: CausalClock
}

interface Target {
  readonly name: string
  readonly history: History<'original is public' | 'crosspost is shown'>
  readonly isInitial: boolean
  original: Seen<Post>
  /** The `seen` field of the Library's Crosspost button. */
  button: Seen<string>
  /** Known once a request has created the crosspost. */
  crosspostId?: string | undefined
  /** The `was` field of the crosspost's form. */
  formRevision?: string | undefined
  /** Whether a request has set a title on the second site, and whether one was acknowledged. */
  ownTitle?: 'sent' | 'stored'
}

/** The ids that the second site's change feed shows as public. */
async function listAnnounced(observer: Observer): Promise<readonly string[]> {
  const { changes } = (await observer.get('/api/changes', reader)).parse(changesSchema)
  const latest = new Map(changes.map(({ id, action }) => [id, action]))
  return [...latest].flatMap(([id, action]) => (action === 'deleted' ? [] : [id]))
}

async function checkTarget(
  observer: Observer,
  target: Target,
  announced: readonly string[],
  corrections: ReadonlySet<string>,
): Promise<void> {
  const { report } = observer
  const { name } = target
  const response = await observer.find(`/api/posts/${target.original.value.id}`)
  const found = response?.parse(postSchema)
  const original = found?.unlisted === false ? found : undefined
  report.requireAspect(target, 'original is public', original !== undefined)

  const entries = (await observer.find(listingPath, reader))?.parse(listingSchema) ?? []
  const listed = entries.filter(({ title }) => title.startsWith(name))
  report.require(
    listed.length <= 1,
    'uniqueness',
    'a post is crossposted once',
    `${name} is crossposted more than once.`,
  )
  const page = await observer.find(`/posts/${name}`, reader)
  const mentions = async (path: string): Promise<boolean> =>
    (await observer.find(path, reader))?.text.includes(name) === true
  // A retracted original keeps its place in the listing, so a short first page may have a second.
  const hasSecondPage = (await observer.find('/', reader))?.text.includes('rel="next"') === true
  const id = derivedId(site.name, 'carries', 'blog', target.original.value.id)
  // The graph shows the stored crosspost, without reading its original.
  const graph = await observer.find(`/api/graph?from=post:${id}`, reader)
  const stored = graph?.parse(graphSchema).nodes[0]
  const shown = {
    listing: listed.length > 0,
    page: page !== undefined,
    'home page': (await mentions('/')) || (hasSecondPage && (await mentions('/?page=2'))),
    feed: await mentions('/feed.atom'),
    graph: stored !== undefined,
    'change feed': announced.includes(id),
  }

  for (const [view, isShown] of Object.entries(shown)) {
    const detail = `${name} in the ${view}`
    observer.requireSameEverywhere('crossposts', detail, String(isShown))
    if (original === undefined)
      report.require(
        !isShown,
        'retraction',
        'a retracted original is not crossposted',
        `Readers still see ${detail}, although its original was retracted.`,
      )
    else if (target.crosspostId !== undefined)
      report.requireAspect({ ...target, name: detail }, 'crosspost is shown', isShown)
  }
  if (response === undefined || original === undefined || page === undefined) return
  const rule = 'a crosspost follows its original, except for its own title'
  const ownTitle = name + ownTitleSuffix
  const hasOwnTitle =
    target.ownTitle === 'stored' || (target.ownTitle === 'sent' && stored?.title === ownTitle)
  observer.requireEqual(rule, name, stored?.title ?? '', hasOwnTitle ? ownTitle : original.title)
  const { author } = response.parse(bylineSchema)
  const byAuthor = await observer.find(`${listingPath}&author=${author}`, reader)
  observer.requireEqual(rule, `the author of ${name}`, String(byAuthor?.text.includes(id)), 'true')
  const body = /<article.*<\/article>/s.exec(page.text)?.[0] ?? ''
  observer.requireEqual(
    'a crosspost shows the text of its original',
    name,
    // Titles and bylines, which the article has too, are checked above.
    findMarkers(body)
      .filter((word) => !corrections.has(word))
      .join(),
    findMarkers(original.body).join(),
  )
}

export const crossposts: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    await client.store(({ otherSites }) => otherSites.add(site, administrator))
    await world.scheduler.sleep(siteListMs)
    await world.server(0).run(async ({ app }) => {
      const blog = await app.parts.web.library?.open(site.name)
      await blog?.changeSettings({ title: 'Simulated Garden' }, administrator)
      const account = { name: administrator, role: 'admin', password: initialPassword } as const
      await blog?.authors.add(account, administrator)
    })
    const signIn = { ...signInRequest(administrator, initialPassword), headers: reader }
    const session: HeaderMap = { ...reader, ...(await client.request(signIn)).cookies }

    const submitButton = ({ original, button }: Target): HttpRequest => ({
      to: 'POST /admin/library',
      headers: session,
      form: { site: 'blog', post: original.value.id, seen: button.value },
    })
    const parseCreatedId = (headers?: Headers): string | undefined =>
      /\btaken=(\w+)/.exec(headers?.get('location') ?? '')?.[1]

    const targets: Target[] = []
    for (let index = 0; index < originalCount; index++) {
      const post = await createPost(client, token, `original-${index}`)
      const target: Target = {
        name: post.title,
        history: new History(),
        isInitial: index < initialCount,
        original: { value: post, clock: [] },
        button: { value: '', clock: [] },
      }
      targets.push(target)
      if (!target.isInitial) continue
      const { headers } = await client.request(submitButton(target))
      target.crosspostId = z.string().parse(parseCreatedId(headers))
    }
    for (const server of world.servers) {
      const visitor = new Client(server, client.report)
      await visitor.get('/admin/library', session)
      for (const { name } of targets) await visitor.get(`/posts/${name}`, reader)
    }

    const onTarget =
      (operation: (actor: Actor, target: Target) => Promise<unknown>) => async (actor: Actor) => {
        const target = actor.choose.one(targets)
        actor.trace(target.name)
        await operation(actor, target)
      }

    /** Half of the requests are based on whatever the author read last, through any server. */
    async function readOriginal(actor: Actor, target: Target): Promise<Seen<Post>> {
      if (actor.choose.oneIn(2)) return target.original
      const response = await actor.get(`/api/posts/${target.original.value.id}`, token)
      const clock = target.history.withBases(response.clock)
      return (target.original = { value: response.parse(postSchema), clock })
    }

    const onOriginal = (
      effect: Effect<'original is public'>,
      toRequest: (actor: Actor, post: Post) => HttpRequest | undefined,
    ) =>
      onTarget(async (actor, target) => {
        const { value: post, clock: base } = await readOriginal(actor, target)
        const request = toRequest(actor, post)
        if (request) await actor.send(target.history.add(actor.label, { ...effect, base }), request)
      })

    async function submitForm(
      actor: Actor,
      target: Target,
      form: Record<string, string>,
      effect?: Effect<'crosspost is shown'>,
    ): Promise<void> {
      if (target.crosspostId === undefined) return
      const path = `/admin/library/${target.crosspostId}`
      if (target.formRevision === undefined || actor.choose.oneIn(2)) {
        const response = await actor.get(path, session)
        // It was erased with its original.
        if (response.status === 404) return
        const { text } = response.assertSuccess()
        target.formRevision = /name="was" value="([^"]*)"/.exec(text)?.[1]
      }
      const was = target.formRevision
      if (was === undefined) return
      // A blank title would remove the override.
      const title =
        target.ownTitle !== undefined || actor.choose.oneIn(3) ? target.name + ownTitleSuffix : ''
      const request = { to: `POST ${path}`, headers: session, form: { ...form, title, was } }
      if (title !== '') target.ownTitle ??= 'sent'
      const response = await actor.send(target.history.add(actor.label, effect), request)
      if (title !== '' && response?.status === 303) target.ownTitle = 'stored'
    }

    const corrections = new Set<string>()

    return {
      operations: {
        crosspost: onTarget(async (actor, target) => {
          if (actor.choose.oneIn(2)) {
            const { text, clock } = await actor.get('/admin/library', session)
            const fields = `value="${target.original.value.id}"(?:(?!</form>).)*name="seen" value="([^"]*)"`
            const value = new RegExp(fields, 's').exec(text)?.[1]
            if (value !== undefined)
              target.button = { value, clock: target.history.withBases(clock) }
          }
          const write = target.history.add(actor.label, {
            restores: ['crosspost is shown'],
            base: target.button.clock,
          })
          const response = await actor.send(write, submitButton(target))
          target.crosspostId ??= parseCreatedId(response?.headers)
        }),
        removeCrosspost: onTarget((actor, target) =>
          submitForm(actor, target, { do: 'remove' }, { retracts: ['crosspost is shown'] }),
        ),
        editCrosspost: onTarget((actor, target) =>
          submitForm(actor, target, { do: 'keep', tags: `tag-${actor.choose.below(3)}` }),
        ),
        editOriginal: onOriginal({}, ({ word }, post) =>
          savePostRequest('PATCH', token, post, { body: `${post.body}\n\n${word}` }),
        ),
        correctOriginal: onOriginal({}, ({ word }, post) => {
          corrections.add(word)
          return savePostRequest('PATCH', token, post, {
            title: `${post.slug} ${word}`,
            author: word,
          })
        }),
        retractOriginal: onOriginal({ retracts: ['original is public'] }, ({ choose }, post) => {
          if (post.status !== 'published' || post.unlisted) return undefined
          return choose.one([
            savePostRequest('PATCH', token, post, { status: 'draft' }),
            savePostRequest('PATCH', token, post, { unlisted: true }),
            savePostRequest('DELETE', token, post),
            eraseRequest(token, 'post', post.id),
          ])
        }),
        republishOriginal: onOriginal({ restores: ['original is public'] }, (_actor, post) =>
          savePostRequest('PATCH', token, post, { status: 'published', unlisted: false }),
        ),
        read: onTarget(async (actor, { name, history, isInitial }) => {
          await actor.get(actor.choose.one(['/', '/feed.atom']), reader)
          const response = await actor.get(`/posts/${name}`, reader)
          const mayBeAbsent = !isInitial || history.writes.some(({ effect }) => effect.retracts)
          actor.report.require(
            mayBeAbsent || ![404, 410].includes(response.status),
            'not-found',
            'a crosspost exists until it or its original is retracted',
            `${actor.label} did not find a crosspost that exists: ${String(response)}`,
          )
        }),
      },
      async check(observer) {
        const announced = await listAnnounced(observer)
        for (const target of targets) await checkTarget(observer, target, announced, corrections)
      },
    }
  },
)
