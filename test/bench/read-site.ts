/** Discovers a blog's posts, comment forms, tags and search terms as an anonymous visitor. */

import type { Site } from './mix-load.ts'

const postsMax = 1_000
const wordsMax = 5_000

export interface ListedPost {
  readonly id: string
  readonly revision: string
  readonly slug: string
  readonly title: string
  readonly body: string
  readonly html: string
  readonly publishedAt: string
  readonly tags: readonly string[]
}

/** @throws if a page fails or has no comment form. */
export async function readSite(url: string, count: number = postsMax): Promise<Site> {
  const listed = await readListing(url, count)
  const posts: Site['posts'][number][] = []
  for (const { slug } of listed) {
    const path = `/posts/${encodeURIComponent(slug)}`
    posts.push({ path, form: parseCommentForm(await fetchText(`${url}${path}`), path) })
  }
  return { url, posts, tags: await readTags(url), words: sampleWords(listed) }
}

/** Returns distinct words from the posts, both rare and common. */
export async function readWords(url: string): Promise<readonly string[]> {
  return sampleWords(await readListing(url, postsMax))
}

export async function fetchText(url: string, init?: RequestInit): Promise<string> {
  const response = await fetch(url, init)
  const text = await response.text()
  if (response.status !== 200) throw new Error(`${url} responded with ${response.status}: ${text}`)
  return text
}

/** The newest posts, which are also the most read. */
export async function readListing(url: string, count: number): Promise<readonly ListedPost[]> {
  const all: ListedPost[] = []
  let cursor = ''
  do {
    const page = JSON.parse(await fetchText(`${url}/api/posts?limit=100${cursor}`)) as {
      posts: readonly ListedPost[]
      next: string | null
    }
    all.push(...page.posts)
    cursor = page.next === null ? '' : `&cursor=${encodeURIComponent(page.next)}`
  } while (cursor !== '' && all.length < count)
  return all.slice(0, count)
}

async function readTags(url: string): Promise<readonly string[]> {
  const { tags } = JSON.parse(await fetchText(`${url}/api/tags`)) as {
    tags: readonly { tag: string; count: number }[]
  }
  const popular = tags.toSorted((a, b) => b.count - a.count)
  return popular.map(({ tag }) => `/tags/${encodeURIComponent(tag)}`)
}

function parseCommentForm(page: string, path: string): Site['posts'][number]['form'] {
  const forms = page.match(/<form[^>]*method="post"[^>]*>[\s\S]*?<\/form>/gi) ?? []
  const form = forms.find((each) => each.includes('name="body"'))
  const action = /action="([^"]*)"/.exec(form ?? '')?.[1]
  if (form === undefined || action === undefined) throw new Error(`no comment form on ${path}`)
  const inputs = form.match(/<input[^>]*type="hidden"[^>]*>/g) ?? []
  const hidden = inputs.map((input): [string, string] => [
    /name="([^"]*)"/.exec(input)?.[1] ?? '',
    /value="([^"]*)"/.exec(input)?.[1] ?? '',
  ])
  return { action, hidden: Object.fromEntries(hidden) }
}

/** Samples distinct words from the posts as search terms. */
function sampleWords(posts: readonly ListedPost[]): readonly string[] {
  const words = new Set<string>()
  for (const { title, body } of posts) {
    for (const word of `${title} ${body.slice(0, 2_000)}`.match(/\p{L}{4,16}/gu) ?? []) {
      words.add(word.toLowerCase())
    }
  }
  const all = [...words]
  const step = Math.max(1, all.length / wordsMax)
  const count = Math.min(all.length, wordsMax)
  return Array.from({ length: count }, (_, n) => all[Math.floor(n * step)] ?? 'blog')
}
