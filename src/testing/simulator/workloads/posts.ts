/** Authors edit, retract and restore the same few posts, through the API and the editor, often from a stale version. */

import { toVersion } from '../../../../buckets/displayed-version.ts'
import { formatRelation } from '../../../../buckets/posts/fields/relations.ts'
import type { Actor } from '../clients/actor.ts'
import {
  conflictsSchema,
  createPostRequest,
  eraseRequest,
  postSchema,
  savePostRequest,
  type Post,
  type PostFields,
} from '../clients/api.ts'
import type { HeaderMap, HttpRequest } from '../clients/client.ts'
import { readPublishStep } from '../clients/editor-page.ts'
import { isSaved } from '../clients/editor-tab.ts'
import type { Observer } from '../clients/observer.ts'
import { findMarkers, initialBody, paragraphCount } from '../model/text.ts'
import { PostModel, signature, type Version } from './post-model.ts'
import {
  administrator,
  defineWorkload,
  siteTitle,
  type Fixture,
  type Workload,
} from './workload.ts'

const weights = {
  edit: 16,
  removeText: 5,
  retitle: 3,
  revert: 3,
  retag: 3,
  rename: 2,
  pin: 1,
  link: 1,
  editRelation: 3,
  setCustomField: 2,
  removeType: 2,
  unpublish: 2,
  delete: 1,
  withdraw: 1,
  publish: 2,
  toggleUnlisted: 2,
  toggleComments: 2,
  resolveConflicts: 1,
  erase: 1,
  reload: 3,
  keepHiddenSides: 1,
  read: 4,
  publishInBulk: 2,
}

type Change = Partial<PostFields>
const editorButtons = { published: 'publish', draft: 'draft', deleted: 'delete' }

function editorRequest(
  session: HeaderMap,
  base: Post,
  change: Change,
  button?: string,
): HttpRequest {
  const { title, body, slug, tags, status, type, relations, ...flags } = { ...base, ...change }
  return {
    to: `POST /admin/posts/${base.id}`,
    headers: { ...session, accept: 'application/json' },
    form: {
      title,
      body,
      slug,
      tags: tags.join(', '),
      kind: type || 'post',
      relations: relations.map(formatRelation).join('\n'),
      author: administrator,
      comments: flags.commentsClosed ? 'closed' : '',
      unlisted: flags.unlisted ? 'yes' : '',
      pinned: flags.pinned ? 'yes' : '',
      language: flags.language,
      math: flags.math ? 'yes' : 'no',
      was: base.revision,
      copy: '',
      do: button ?? (status === base.status ? 'keep' : editorButtons[status]),
    },
  }
}

/** Early paragraphs are more likely, so that both clean merges and conflicts are common. */
function insertWord({ body }: Post, { choose, word }: Actor): Change {
  const paragraph = `Paragraph ${choose.below(1 + choose.below(paragraphCount))}.`
  return { body: body.replace(paragraph, `${paragraph} ${word}`) }
}

/** A draft that is then published with more text, so that retractions return fields to their initial values. */
async function publishDraft({ client, token }: Fixture, index: number): Promise<PostModel> {
  const name = `post-${index}`
  const body = `${initialBody}\n\n${signature(name)}`
  const created = await client.request(
    createPostRequest(token, name, { body, status: 'draft', tags: ['t0'] }),
  )
  const model = new PostModel(created.parse(postSchema).id, name)
  const draft = model.observe(client.server, created)
  const change: Change = { status: 'published', body: body.replace('5.', `5. w900${index}x`) }
  model.recordSave('setup', draft, change).isAcknowledged = true
  model.observe(
    client.server,
    await client.request(savePostRequest('PATCH', token, draft.post, change)),
  )
  return model
}

async function checkReversible(
  model: PostModel,
  observer: Observer,
  token: HeaderMap,
): Promise<void> {
  const current = (await observer.find(`/api/posts/${model.id}`, token))?.parse(postSchema)
  if (current === undefined) return
  const open = { status: 'published', unlisted: false, commentsClosed: false }
  const requireOpen = async (request: HttpRequest, rule: string): Promise<void> => {
    const post = (await observer.request(request)).parse(postSchema)
    const isOpen = post.status === 'published' && !post.unlisted && !post.commentsClosed
    observer.report.require(
      isOpen,
      'retraction',
      rule,
      `${model.name} is still unpublished, unlisted or closed after a save that reverses this.`,
    )
  }
  await requireOpen(
    savePostRequest('PATCH', token, current, open),
    'an author who has seen a retraction can reverse it',
  )
  await requireOpen(
    savePostRequest('PUT', token, current, { ...current, summary: 'Edited.' }),
    'a stale PUT does not repeat the retractions of its base',
  )
}

export const posts: Workload = defineWorkload(weights, async (fixture) => {
  const { token, session } = fixture
  const first = await publishDraft(fixture, 0)
  const second = await publishDraft(fixture, 1)
  const erasable = await publishDraft(fixture, 2)
  const choosePost = ({ choose }: Actor): PostModel =>
    choose.one([first, first, first, second, second, erasable])

  async function reload(actor: Actor, model: PostModel): Promise<Version> {
    return model.observe(actor.server, await actor.get(`/api/posts/${model.id}`, token))
  }

  /** Reads a post's conflicts, whose text its author may then discard. */
  async function reviewConflicts(actor: Actor) {
    const model = choosePost(actor)
    const base = await reload(actor, model)
    const response = await actor.get(`/api/posts/${model.id}/conflicts`, token)
    const { text, ...conflicts } = response.parse(conflictsSchema)
    model.text.resolve(text)
    return { model, base, ...conflicts }
  }

  function chooseRequest({ choose }: Actor, base: Post, change: Change): HttpRequest {
    // The site does not define the content type, so the editor has no inputs for its fields.
    if (choose.oneIn(4) && !change.type) return editorRequest(session, base, change)
    if (choose.oneIn(3)) return savePostRequest('PUT', token, base, { ...base, ...change })
    if (change.status === 'deleted') return savePostRequest('DELETE', token, base)
    return savePostRequest('PATCH', token, base, change)
  }

  async function save(
    actor: Actor,
    model: PostModel,
    base: Version,
    change: Change,
    request: HttpRequest,
  ): Promise<void> {
    const isEditor = request.form !== undefined
    const sent = { ...base.post, ...change }
    if (request.to.startsWith('PUT')) model.recordPut(actor.label, sent)
    actor.trace(
      `${model.name} at ${formatRevision(base.post)}${formatChanges('changing', base.post, sent)}`,
    )
    const response = await actor.send(model.recordSave(actor.label, base, change), request, {
      what: isEditor ? 'a save in the editor' : `a save by ${request.to.replace(/ .*/, '')}`,
      mayReject: ({ status }) => status < 500 && model.history.mayBeRetracted('post exists'),
      ...(isEditor && { isSaved }),
    })
    if (response === undefined) return
    const { post } = isEditor ? await reload(actor, model) : model.observe(actor.server, response)
    actor.trace(
      `${model.name} is now ${formatRevision(post)}${formatChanges('merged with', sent, post)}`,
    )
  }

  /** @param decide - returns undefined if the operation does not apply to this version. */
  const saving =
    (
      decide: (base: Post, actor: Actor, model: PostModel) => Change | undefined,
      toRequest = chooseRequest,
    ) =>
    async (actor: Actor): Promise<void> => {
      const model = choosePost(actor)
      const base = model.chooseBase(actor)
      const change = decide(base.post, actor, model)
      if (change !== undefined)
        await save(actor, model, base, change, toRequest(actor, base.post, change))
    }

  const deleting = ({ status }: Post): Change | undefined =>
    status === 'deleted' ? undefined : { status: 'deleted' }

  return {
    operations: {
      edit: saving(insertWord),
      removeText: saving(({ body }, { choose }) => {
        const words = findMarkers(body)
        return words.length === 0 ? undefined : { body: body.replace(` ${choose.one(words)}`, '') }
      }),
      retitle: saving((_base, { word }) => ({ title: `Title ${word}` })),
      revert: saving((base, { choose }, { versions }) => {
        // Restoring private text into a public post would publish it deliberately.
        const eligible = versions.filter(
          ({ post }, index) => index === 0 || post.status === 'published',
        )
        const field = choose.one(['title', 'body', 'tags', 'slug'] as const)
        const earlier = choose.one(eligible).post[field]
        return String(earlier) === String(base[field]) ? undefined : { [field]: earlier }
      }),
      retag: saving((_base, { choose }) => ({ tags: choose.some(['t0', 't1', 't2']) })),
      rename: saving((_base, { choose }) => ({ slug: `renamed-${choose.one(['a', 'b'])}` })),
      // Also changes the other settings that do not affect visibility.
      pin: saving(({ pinned, math }, { choose }) => ({
        pinned: !pinned,
        math: !math,
        language: choose.one(['de', 'fr', '']),
      })),
      link: saving(({ body }, { choose }) => ({
        body: body.replace('Paragraph 4.', `$& [link](/posts/post-${choose.below(3)})`),
      })),
      editRelation: saving((_base, { choose, word }) => ({
        relations: choose.oneIn(4)
          ? []
          : [{ type: 'cites', to: 'post:source', properties: { note: word } }],
      })),
      setCustomField: saving(({ data }, { choose, word }) => ({
        type: 'note',
        data: { ...data, [choose.one(['a', 'b'])]: word },
      })),
      removeType: saving(({ type, data }, _actor, { text }) => {
        // These values stay in the post if the removal of the type becomes a conflict.
        text.resolve(JSON.stringify(data))
        return type === '' ? undefined : { type: '', data: {} }
      }),
      unpublish: saving((base, actor) =>
        base.status === 'published'
          ? { status: 'draft', ...(actor.choose.oneIn(2) && insertWord(base, actor)) }
          : undefined,
      ),
      delete: saving(deleting),
      withdraw: saving(deleting, (_actor, base, change) =>
        editorRequest(session, base, change, 'withdraw'),
      ),
      publish: saving(({ status }) =>
        status === 'published' ? undefined : { status: 'published' },
      ),
      async publishInBulk(actor) {
        const model = choosePost(actor)
        const { post, clock } = model.chooseBase(actor)
        const write = model.history.add(actor.label, { base: clock, restores: ['post is public'] })
        const form = { every: post.id, seen: toVersion(post.revision.split('.')), do: 'published' }
        const request = { to: 'POST /admin/posts', headers: session, form }
        const step = readPublishStep(await actor.send(write, request))
        if (step) await actor.send(write, { ...request, form: step })
      },
      toggleUnlisted: saving(({ unlisted }) => ({ unlisted: !unlisted })),
      toggleComments: saving(({ commentsClosed }) => ({ commentsClosed: !commentsClosed })),
      async resolveConflicts(actor) {
        const { model, base, ids } = await reviewConflicts(actor)
        if (ids.length === 0) return
        await save(
          actor,
          model,
          base,
          {},
          savePostRequest('PATCH', token, base.post, { resolves: ids }),
        )
      },
      async keepHiddenSides(actor) {
        const { model, ids, fields } = await reviewConflicts(actor)
        if (ids.length === 0) return
        const base = model.chooseBase(actor)
        // The hidden side of a status is a deletion, which this write does not record.
        const resolutions = ids.map((id, at) => ({
          id,
          keep: fields[at] === 'status' ? 'shown' : 'hidden',
        }))
        // It may be rejected: the base must have these conflicts, with readable sides and unchanged lines.
        const response = await actor.send(model.recordSave(actor.label, base, {}), {
          ...savePostRequest('PATCH', token, base.post, { resolutions }),
          to: `POST /api/posts/${model.id}/resolve`,
        })
        if (response !== undefined) model.observe(actor.server, response)
      },
      async erase(actor) {
        const write = erasable.history.retract(actor.label, 'post exists')
        await actor.send(write, eraseRequest(token, 'post', erasable.id))
      },
      async reload(actor) {
        const model = choosePost(actor)
        const previous = model.versions.at(-1)
        const { post } = await reload(actor, model)
        const before = previous?.post ?? post
        const changes = formatChanges(
          `which differs from ${formatRevision(before)} in`,
          before,
          post,
        )
        actor.trace(`${model.name} is ${formatRevision(post)}${changes}`)
      },
      async read(actor) {
        const model = choosePost(actor)
        const paths = [`/posts/${model.name}`, `/api/posts/${model.id}`, '/', '/feed.atom']
        const response = await actor.get(actor.choose.one(paths))
        actor.trace(`${actor.server.name} ${String(response)}`)
        for (const each of [first, second, erasable]) each.checkPrivacy(actor.report, response.text)
        const { history } = model
        const mayBeHidden =
          history.mayBeRetracted('post is public') || history.mayBeRetracted('post exists')
        const isMissing = response.status === 404 || response.status === 410
        actor.report.require(
          mayBeHidden || !isMissing,
          'not-found',
          'a public post is never reported missing',
          `${actor.label} did not find a public post: ${String(response)}`,
        )
        const isPage = response.status === 200 && response.text.startsWith('<')
        actor.report.require(
          !isPage || response.text.includes(siteTitle),
          'not-found',
          'no page has default settings',
          `${actor.label} got a page without the site's title: ${String(response)}`,
        )
      },
    },
    async check(observer) {
      for (const model of [first, second, erasable]) await model.check(observer, token)
    },
    async finish(observer) {
      for (const model of [first, second]) await checkReversible(model, observer, token)
    },
  }
})

const formatRevision = ({ revision }: Post): string => revision.replace(/(\w{4})\w+/g, '$1')

/** Each paragraph counts as a field, without its initial text. */
function listFields({ revision: _revision, body, ...fields }: Post): Record<string, unknown> {
  const paragraphs = body
    .split('\n\n')
    .map((text, index) => [`¶${index}`, text.replace(`Paragraph ${index}.`, '').trim()] as const)
  return { ...fields, ...Object.fromEntries(paragraphs) }
}

/**
 * For the trace.
 * @returns an empty string if no field differs.
 */
function formatChanges(prefix: string, before: Post, after: Post): string {
  const old = listFields(before)
  const current = listFields(after)
  const changes = Object.keys({ ...old, ...current }).flatMap((name) => {
    const from = JSON.stringify(old[name] ?? '')
    const to = JSON.stringify(current[name] ?? '')
    return from === to ? [] : `${name} ${from} → ${to}`
  })
  return changes.length === 0 ? '' : `, ${prefix} ${changes.join('; ')}`
}
