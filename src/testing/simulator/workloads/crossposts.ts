/** A second site crossposts from the first, while the originals are edited, retracted and published again. */

import { z } from 'zod'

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
}

async function checkTarget(observer: Observer, target: Target): Promise<void> {
  const { report } = observer
  const { name } = target
  const found = (await observer.find(`/api/posts/${target.original.value.id}`))?.parse(postSchema)
  const original = found?.unlisted === false ? found : undefined
  report.requireAspect(target, 'original is public', original !== undefined)

  const entries = (await observer.find(listingPath, reader))?.parse(listingSchema) ?? []
  const listed = entries.filter(({ title }) => title === name)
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
  const shown = {
    listing: listed.length > 0,
    page: page !== undefined,
    'home page': (await mentions('/')) || (hasSecondPage && (await mentions('/?page=2'))),
    feed: await mentions('/feed.atom'),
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
  if (original === undefined || page === undefined) return
  const body = /<article.*<\/article>/s.exec(page.text)?.[0] ?? ''
  observer.requireEqual(
    'a crosspost shows the text of its original',
    name,
    findMarkers(body).join(),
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
        const { text } = (await actor.get(path, session)).assertSuccess()
        target.formRevision = /name="was" value="([^"]*)"/.exec(text)?.[1]
      }
      const was = target.formRevision
      if (was === undefined) return
      const request = { to: `POST ${path}`, headers: session, form: { ...form, was } }
      await actor.send(target.history.add(actor.label, effect), request)
    }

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
        for (const target of targets) await checkTarget(observer, target)
      },
    }
  },
)
