/** A blog with an XSS payload in every displayed field. */

import { limits } from '../../src/common/limits.ts'
import { oneLine } from '../../src/common/encoding/text.ts'
import { payloads } from './payloads.ts'
import { openTestApp, type TestApp } from './test-app.ts'
import type { WatchedBlog } from './watched-blog.ts'

/** The slug of the post that contains the nth payload. */
export const hostileSlug = (n: number): string => `hostile-${n}`

const buildSettings = (payload: string): WatchedBlog['site_settings'] => ({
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
  comments: 'open',
  commentDays: null,
  commentOrigins: [],
  webmentions: 'off',
  views: 'on',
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
  kinds: [
    {
      name: 'hostile',
      schema: {
        type: 'object',
        title: payload,
        'x-schema-org': payload,
        properties: {
          line: { type: 'string', title: payload },
          lines: { type: 'array', title: payload },
          address: { type: 'string', title: payload, format: 'uri' },
        },
      },
    },
  ],
})

/** Puts the nth payload in every site setting. */
export function setHostileSettings(blog: WatchedBlog, n: number): void {
  blog.site_settings = buildSettings(payloads[n] ?? '')
  blog.change({ kind: 'settings' })
}

/** Puts the nth payload in every field of a post, its comments and its tag. @returns the post's id. */
export async function addHostilePost(blog: WatchedBlog, n: number): Promise<string> {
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
    const input = { author: 'A', body, parent }
    const added = await blog.comments.add(post.id, input, { verdict: 'approved' })
    parent = added?.comment.id ?? ''
    blog.stored.set(parent, { author: payload, email: payload, url: payload })
  }
  return post.id
}

/** Creates one post per payload. @returns their ids, in payload order. */
export async function fillHostileBlog(blog: WatchedBlog): Promise<readonly string[]> {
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
