/** A blog with an XSS payload in every displayed field. */

import { sites, type SiteValue } from '../../buckets/sites/bucket.ts'
import { limits } from '../../src/common/limits.ts'
import { oneLine } from '../../src/common/encoding/text.ts'
import { payloads } from './payloads.ts'
import { restoreComment } from './restore-comment.ts'
import { openTestApp, type TestApp, type TestBlog } from './test-app.ts'

/** The slug of the post that contains the nth payload. */
export const hostileSlug = (n: number): string => `hostile-${n}`

const buildSettings = (payload: string) => ({
  title: payload,
  tagline: payload,
  about: payload,
  aboutPicture: payload,
  colophon: payload,
  stuff: [{ name: payload, url: payload }],
  menu: [{ name: payload, url: payload }],
  language: payload,
  timeZone: payload,
  spamSince: 2004,
  spamBefore: 1,
  look: {
    preset: payload,
    accent: payload,
    fonts: payload,
    logo: payload,
    icon: payload,
    card: payload,
    home: payload,
    blocks: [{ id: 'about', title: payload }],
    menu: [{ url: payload }],
    css: payload,
  },
})

const buildContentType = (payload: string) => ({
  type: 'object',
  title: payload,
  'x-schema-org': payload,
  properties: {
    line: { type: 'string', title: payload },
    lines: { type: 'array', title: payload },
    address: { type: 'string', title: payload, format: 'uri' },
  },
})

/** Puts the nth payload in every site setting. It writes to Riak, because validation rejects such values. */
export async function setHostileSettings(blog: TestBlog, n: number): Promise<void> {
  const payload = payloads[n] ?? ''
  const at = { type: sites.type, bucket: blog.site, key: 'settings' }
  const { context, siblings } = (await blog.riak.get(at))!
  const { title } = JSON.parse(Buffer.from(siblings[0]!.value).toString()) as SiteValue
  const write = (value: unknown) => ({ value, clock: title!.clock + 1, by: 'a test' })
  const settings = Object.entries(buildSettings(payload))
  const site = {
    schema: 1,
    ...Object.fromEntries(settings.map(([name, value]) => [name, write(value)])),
    kinds: [{ name: 'hostile', schema: write(buildContentType(payload)) }],
  }
  const value = Buffer.from(JSON.stringify(site))
  await blog.riak.put(at, { value, contentType: 'application/json' }, { context })
  // The read also invalidates the cached pages.
  const { about, look, kinds } = await blog.settings()
  if ([about, look.css, kinds[0]?.schema.title].some((text) => text !== payload))
    throw new Error(`payload ${n} was not stored`)
}

/** Puts the nth payload in every field of a post, its comments and its tag. @returns the post's id. */
export async function addHostilePost(blog: TestBlog, n: number): Promise<string> {
  const payload = payloads[n] ?? ''
  const { post } = await blog.posts.create(
    {
      title: `${payload} T${n}`,
      slug: hostileSlug(n),
      body: `${payload}\n\nB${n}`,
      summary: payload,
      tags: [payload.slice(0, limits.tagCharsMax), 'shared'],
      author: payload,
      aliases: [oneLine(payload).replaceAll('../', '')],
      status: 'published',
      publishedAt: new Date(Date.UTC(2020, 0, 1 + n)).toISOString(),
      type: 'hostile',
      data: { line: payload, lines: [payload], address: payload },
    },
    { by: payload },
  )
  let parent: string | null = null
  for (const body of [payload, `${payload} again`]) {
    const text = { author: payload, email: payload, url: payload, body }
    parent = await restoreComment(blog, { postId: post.id, parent }, text)
  }
  return post.id
}

/** Creates one post per payload. @returns their ids, in payload order. */
export async function fillHostileBlog(blog: TestBlog): Promise<readonly string[]> {
  const ids: string[] = []
  for (const n of payloads.keys()) ids.push(await addHostilePost(blog, n))
  // Imported slugs may contain characters that generated slugs never do.
  await blog.posts.create(
    {
      title: 'A slug of another program',
      slug: `"><img src=x onerror=pwned()>`,
      body: 'x',
      tags: ['shared'],
      status: 'published',
      publishedAt: '2019-01-01T00:00:00.000Z',
    },
    { by: 'import' },
  )
  return ids
}

interface FilledApp {
  readonly app: TestApp
  readonly ids: readonly string[]
}

let filled: Promise<FilledApp> | undefined

/** Returns an app shared by all read-only tests, because it is slow to fill. */
export function hostileApp(): Promise<FilledApp> {
  const fill = async (): Promise<FilledApp> => {
    const app = openTestApp()
    return { app, ids: await fillHostileBlog(app.blog) }
  }
  return (filled ??= fill())
}
