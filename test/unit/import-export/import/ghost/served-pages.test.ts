/** Imports Ghost exports, as JSON and as a zip with images, and checks the served pages. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { ZipFile } from 'yazl'
import { importInto } from '../../../../support/import-into.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { freshFolder } from '../../../../support/program.ts'
import { createBlogServer } from '../../../../support/writers.ts'

const imageBytes = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)
const source = '__GHOST_URL__/content/images/2023/05/map.png'

/** Ghost 4 stores Mobiledoc; versions 5 and 6 store Lexical. */
function buildContent(version: number, text: string): Record<string, string | null> {
  if (version === 4) {
    const sections = [
      [1, 'p', [[0, [], 0, text]]],
      [10, 0],
    ]
    const cards = [['image', { src: source, alt: 'A map' }]]
    return {
      mobiledoc: JSON.stringify({ version: '0.3.1', atoms: [], markups: [], cards, sections }),
    }
  }
  const children = [
    { type: 'paragraph', children: [{ type: 'extended-text', text, format: 0 }] },
    { type: 'image', src: source, alt: 'A map' },
  ]
  return { mobiledoc: null, lexical: JSON.stringify({ root: { type: 'root', children } }) }
}

function buildExport(version: number): string {
  const post = (n: number, more: object): object => ({
    id: `00000000000000000000000${n}`,
    uuid: `00000000-0000-4000-8000-00000000000${n}`,
    title: `Post ${n}`,
    slug: `post-${n}`,
    status: 'published',
    visibility: 'public',
    type: 'post',
    published_at: `2023-05-0${n}T10:00:00.000Z`,
    ...buildContent(version, `Words of ${n}.`),
    ...more,
  })
  const posts = [
    post(1, {}),
    post(2, { visibility: 'members' }),
    post(3, { visibility: 'paid' }),
    post(4, { type: 'page', slug: 'imprint' }),
    post(5, { status: 'draft', published_at: null }),
  ]
  const data = {
    posts,
    tags: [{ id: 't', name: 'News', slug: 'news', visibility: 'public' }],
    posts_tags: [{ post_id: '000000000000000000000001', tag_id: 't', sort_order: 0 }],
    users: [{ id: 'u', name: 'Ann', slug: 'ann' }],
    posts_authors: [{ post_id: '000000000000000000000001', author_id: 'u', sort_order: 0 }],
    settings: [{ key: 'title', value: 'Old' }],
  }
  return JSON.stringify({ db: [{ meta: { exported_on: 1, version: `${version}.2.0` }, data }] })
}

describe.each([6, 5, 4])('Ghost %i import', (version) => {
  test('imports JSON, then a zip with images, and makes members-only posts drafts', async () => {
    const { path, remove } = freshFolder('ghost')
    onTestFinished(remove)
    const blog = await blogOn(memoryRiak())
    const json = join(path, 'old.ghost.2024-05-01.json')
    writeFileSync(json, buildExport(version))
    const notes: string[] = []
    expect(await importInto(blog, json, notes)).toBe('created 5, updated 0, unchanged 0, failed 0')
    expect(notes.filter((kind) => kind === 'members-only posts, imported as drafts')).toHaveLength(
      2,
    )

    const zip = new ZipFile()
    zip.addBuffer(Buffer.from(buildExport(version)), 'old.ghost.2024-05-01.json')
    zip.addBuffer(imageBytes, 'content/images/2023/05/map.png')
    zip.end()
    writeFileSync(join(path, 'old.zip'), await buffer(zip.outputStream))
    expect(await importInto(blog, join(path, 'old.zip'))).toBe(
      'created 0, updated 5, unchanged 0, failed 0',
    )

    const server = createBlogServer(blog)
    onTestFinished(() => server.close())
    const get = async (urlPath: string): Promise<Response> => server.request(urlPath)
    const page = await (await get('/posts/post-1')).text()
    expect(page).toContain('Words of 1.')
    expect(page).toContain('Ann')
    const [image = ''] = /\/media\/map-[0-9a-v]{12}\.png/.exec(page) ?? []
    expect(Buffer.from(await (await get(image)).arrayBuffer())).toEqual(imageBytes)
    expect((await get('/post-1/')).headers.get('location')).toBe('/posts/post-1')
    expect((await get('/tag/news/')).headers.get('location')).toBe('/tags/news')
    expect((await get('/pages/imprint')).status).toBe(200)
    for (const hidden of ['/posts/post-2', '/posts/post-3', '/posts/post-5']) {
      expect((await get(hidden)).status, hidden).toBe(404)
    }
  })
})
