/** The editable text on the Lab page: a post in the blog's store, saved through the node that the user selects. */

import { postType } from '../../../buckets/bucket-types.ts'
import { isReference, postSchema } from '../../../buckets/posts/schema.ts'
import { loadBundle } from '../../web/bundler/load.ts'
import {
  readNodeFiles,
  shortName,
  type LabConflict,
  type LabQuorums,
  type LabText,
  type LabTexts,
  type LabCollaboration,
} from '../../embedded/index.ts'
import { isInPlace, offersBoth } from '../../store/blog/conflicts/resolution.ts'
import { isAlreadyResolved, planResolutions } from '../../store/blog/conflicts/resolve-conflicts.ts'
import { limitConcurrency } from '../../common/concurrency/async.ts'
import { getHeads, parseHeads } from '../../common/blog/heads.ts'
import { utf8 } from '../../common/encoding/bytes.ts'
import { ignoreUnsettled, QuorumUnmetError } from '../../common/errors.ts'
import type { Blog, ConflictView, SaveResult } from '../../store/blog/blog.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { CommandRuntime } from './program-options.ts'
import { connectTo } from '../../assembly/store/connect.ts'
import { openBlogOn } from '../../assembly/store/open-store.ts'
import { parseSyncRequest } from '../../web/http/admin/editor/sync-request.ts'

const textId = '01J0000000000000000000TEXT'
const site = 'lab'
const firstBody = 'A text that both of you may change.\n\nAna writes here.\n\nBen writes here.\n'

interface OpenBlog {
  readonly blog: Blog
  readonly close: () => Promise<void>
}

export function openLabTexts({ environment, machine }: CommandRuntime): LabTexts {
  const { dataFolder } = environment
  const blogs = new Map<string, Promise<OpenBlog>>()

  const openBlog = async (name: string): Promise<OpenBlog> => {
    const file = (await readNodeFiles(dataFolder)).find((each) => each.name === name)
    const riak = file && (await connectTo(file, machine))
    if (file === undefined || riak === undefined)
      throw new CommandError(`${shortName(name)} is down`)
    const blog = await openBlogOn(riak, { ...environment, site, riakNodes: [] }, machine)
    const close = async (): Promise<void> => {
      await blog.stop()
      await riak.stop()
    }
    return { blog, close }
  }

  const forget = (name: string): void => {
    void blogs
      .get(name)
      ?.then(({ close }) => close())
      .catch(() => undefined)
    blogs.delete(name)
  }

  /** The store as seen through one node. If the node was restarted, the old connection is closed. */
  const blogAt = async (name: string): Promise<Blog> => {
    const opening = blogs.get(name) ?? openBlog(name)
    blogs.set(name, opening)
    try {
      return (await opening).blog
    } catch (error) {
      blogs.delete(name)
      throw error
    }
  }

  // One at a time: two pages that open at the same time must not both create the post.
  const serialise = limitConcurrency(1)
  const readOrCreate = async ({ posts }: Blog): Promise<LabText> => {
    const existing = await readText(posts)
    if (existing !== undefined) return existing
    // If a partition hides all replicas, the post is created again. Its first revision is identical on every node, so
    // later edits still merge.
    const input = { title: 'The Lab', body: firstBody } as const
    return toSavedText(posts, await posts.create(input, { by: 'lab', id: textId }))
  }

  let merging: Promise<unknown> = Promise.resolve()
  return {
    at: { type: postType.type, bucket: site, key: textId },
    decode: decodeRevisions,
    forget,
    script: findScript,
    together: openLabCollaboration(blogAt),
    merge: async (name) => {
      merging = (await blogAt(name)).sweeper.sweepOnce(0)
      await merging
    },
    read: async (name, quorums, mayCreate) => {
      const blog = await blogAt(name)
      const text = await readText(blog.posts, quorums).catch(explainUnmetQuorum)
      if (text !== undefined) return text
      if (!mayCreate) throw new CommandError('no reachable node has a replica')
      return serialise(() => readOrCreate(blog))
    },
    write: async (name, body, revision, by, quorums) => {
      const blog = await blogAt(name)
      const { posts } = blog
      const ifMatch = revision === '' ? '*' : parseHeads(revision)
      const options = { ...quorums, ifMatch, mode: 'change', by } as const
      const save = () => posts.save(textId, { body }, options).catch(explainUnmetQuorum)
      const saved =
        (await save().catch(ignoreUnsettled)) ??
        (await serialise(() => readOrCreate(blog)).then(save))
      return toSavedText(posts, requireText(saved))
    },
    settle: async (name, conflictId, resolution) => {
      const { posts } = await blogAt(name)
      const post = requireText(await posts.read(textId, { seen: [] }))
      const choices = new Map([[conflictId, { resolution, customText: '' }]])
      const ifMatch = getHeads(post)
      const { input, options } = requireText(
        await planResolutions(posts, textId, choices, { ifMatch }),
      )
      if (options.resolves.length === 0) return toLabText(posts, post, 'none')
      const saving = posts.save(textId, input, { ...options, mode: 'change', by: 'lab' })
      const saved = await saving.catch((error: unknown): undefined => {
        if (!isAlreadyResolved(error)) throw error
      })
      return saved ? toSavedText(posts, saved) : requireText(await readText(posts))
    },
    close: async () => {
      await merging.catch(() => undefined)
      const open = [...blogs.values()]
      blogs.clear()
      for (const opened of open) await opened.then(({ close }) => close()).catch(() => undefined)
    },
  }
}

function decodeRevisions(value: Uint8Array): ReturnType<LabTexts['decode']> {
  try {
    return postSchema
      .parse(JSON.parse(utf8(value)))
      .heads.map((head) =>
        isReference(head)
          ? { by: '', text: '(a large revision, stored under its own key)' }
          : { by: head.author, text: head.fields.body },
      )
  } catch {
    // Any Riak client can write to this key.
    return [{ by: '', text: '(not a post)' }]
  }
}

function explainUnmetQuorum(error: unknown): never {
  if (!(error instanceof QuorumUnmetError)) throw error
  throw new CommandError(`quorum not met (${error.answered} of ${error.required} replicas)`)
}

/** @returns undefined if it does not exist, or no replica can be reached. */
async function readText(
  posts: Blog['posts'],
  quorums: LabQuorums = {},
): Promise<LabText | undefined> {
  const post = await posts.read(textId, { ...quorums, seen: [] }).catch(ignoreUnsettled)
  return post && toLabText(posts, post, 'none')
}

function requireText<T>(text: T | undefined): T {
  if (text === undefined) throw new CommandError('the text was not found')
  return text
}

type PostText = Pick<SaveResult['post'], 'body' | 'revision' | 'conflicts'>

/** Skips the read if there are no conflicts, because the page polls twice a second. */
async function readConflicts(
  posts: Blog['posts'],
  { conflicts }: PostText,
): Promise<readonly ConflictView[]> {
  return conflicts.length === 0 ? [] : ((await posts.conflicts(textId)) ?? [])
}

async function toLabText(posts: Blog['posts'], post: PostText, merge: string): Promise<LabText> {
  const { body, revision } = post
  const clashes = (await readConflicts(posts, post)).map((each) => toLabConflict(each, body))
  return { body, revision, merge, clashes }
}

function toLabConflict(conflict: ConflictView, body: string): LabConflict {
  const { id, shown, hidden } = conflict
  return {
    id,
    shown: { by: shown.by, text: shown.text },
    hidden: { by: hidden.by, text: hidden.text },
    choices: [
      'shown',
      ...(isInPlace(conflict) ? (['hidden'] as const) : []),
      ...(offersBoth(conflict, body) ? (['both'] as const) : []),
    ],
  }
}

const toSavedText = (posts: Blog['posts'], { post, merge }: SaveResult): Promise<LabText> =>
  toLabText(posts, post, merge)

/** The collaborative editing demo uses a separate post, accessed through the same API as the blog's editor. */
const collaborationId = '01J0000000000000000000TYPE'
const collaborationPost = {
  title: 'Together',
  body: 'For the picnic\n\nAna brings\n\nBen brings\n',
}

function openLabCollaboration(blogAt: (node: string) => Promise<Blog>): LabCollaboration {
  return {
    async meet(node, by, fields) {
      const { workingCopies, posts } = await blogAt(node)
      if (fields !== '') {
        const editor = { account: by, zone: 'UTC', authorize: () => undefined }
        const { state, others } = await workingCopies.sync(
          collaborationId,
          parseSyncRequest(fields),
          editor,
        )
        return { state, others }
      }
      // Its first revision is the same through every node.
      const post =
        (await posts.read(collaborationId, { seen: [] }).catch(ignoreUnsettled)) ??
        (await posts.create(collaborationPost, { by: 'lab', id: collaborationId })).post
      return { state: (await workingCopies.open(collaborationId, post, 'UTC')).state, others: [] }
    },
  }
}

function findScript(path: string): string | undefined {
  if (path === '/lab.js') return loadBundle('lab.js')
  return path === '/together.js' ? loadBundle('lab-collaboration.js') : undefined
}
