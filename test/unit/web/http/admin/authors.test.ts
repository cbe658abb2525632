import { beforeEach, expect, test, vi } from 'vitest'

import { mediaPath } from '../../../../../buckets/media/urls.ts'
import { limits } from '../../../../../src/common/limits.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { unsettled } from '../../../../../src/store/objects/cluster-state.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { createPost, savePost } from '../../../../support/save-post.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { createBlogServer, plainText, writerAt, type Writer } from '../../../../support/writers.ts'

const listPath = '/admin/authors'
const profilePath = '/admin/authors/profile'
let blog: Blog
let ann: Writer

const read = async (path: string, user = ann): Promise<string> => (await user.get(path)).text()
const follow = (response: Response): Promise<string> => read(response.headers.get('location') ?? '')
const listAuthors = async () =>
  (await blog.listings.authors()).authors.map(({ name, count }) => `${name} ${count}`)
const setProfile = (change: object) => blog.profiles.change([['author/ana', change]], { by: 'ed' })
const getProfile = () => blog.profiles.get('author/ana')

/** @returns a function that submits the form as it is now, with changes. */
async function openProfile(user = ann, path = profilePath, query = 'author=ana') {
  const form = sentForm(await read(`${path}?${query}`, user), 'id="profile"')
  return (typed: Record<string, string>) =>
    user.post(path, { ...Object.fromEntries(form), ...typed })
}

beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  ann = await writerAt(createBlogServer(blog), blog, 'ann', 'admin')
  await createPost(blog, { title: 'One', author: 'Ana and Ben', tags: ['Rye'] })
  await createPost(blog, { title: 'Two', author: 'Ana' })
})

test('the authors page also lists those who have only drafts', async () => {
  await createPost(blog, { title: 'Three', author: '"Parks & Gardens"', status: 'draft' })
  expect(plainText(await read(listPath))).toContain(
    'Ana 2 posts Edit Rename Ben 1 post Edit Rename Parks & Gardens 0 posts',
  )
})

test('merging authors needs a confirmation, and keeps the spelling of the target', async () => {
  const step = await (await ann.post(listPath, { author: 'ana', rename: 'ben' })).text()
  expect(plainText(step)).toContain('“Ben” already exists, and will replace “Ana”')
  expect(await listAuthors()).toEqual(['Ana 2', 'Ben 1'])
  const result = await follow(await ann.post(listPath, sentForm(step, 'id="rename-author"')))
  expect(plainText(result)).toContain('2 posts updated.')
  expect(await listAuthors()).toEqual(['Ben 2'])
})

test('a partly failed rename of an author continues without a confirmation', async () => {
  vi.spyOn(blog.posts, 'save').mockRejectedValueOnce(unsettled('the post'))
  const partial = await follow(await ann.post(listPath, { author: 'ana', rename: 'Anna' }))
  expect(plainText(partial)).toContain('1 post could not be updated')
  await ann.post(listPath, sentForm(partial, 'id="rename-author"'))
  expect(await listAuthors()).toEqual(['Anna 2', 'Ben 1'])
})

test('a rename of an author that reaches the time limit continues', async () => {
  for (let at = 0; at < limits.adminPagePosts; at++)
    await createPost(blog, { title: `Post ${at}`, author: 'Ana' })
  let nowMs = 0
  const clock = { ...realClock(), monotonicMs: () => (nowMs += 60_000) }
  ann = ann.at(createBlogServer(blog, undefined, { clock }))
  const partial = await follow(await ann.post(listPath, { author: 'ana', rename: 'ANA' }))
  expect(plainText(partial)).toContain('Some posts still have the old name.')
  const result = await follow(await ann.post(listPath, sentForm(partial, 'id="rename-author"')))
  expect(plainText(result)).toContain('Authors 2 posts updated.')
})

test.each([' ', '!!', 'x'.repeat(201)])('the author name "%s" is rejected', async (rename) => {
  expect((await ann.post(listPath, { author: 'ana', rename })).status).toBe(422)
  expect(await listAuthors()).toEqual(['Ana 2', 'Ben 1'])
})

test('a merge of authors with different descriptions is rejected on its form', async () => {
  await setProfile({ description: 'Bakes.' })
  await blog.profiles.change([['author/ben', { description: 'Sails.' }]], { by: 'ed' })
  const response = await ann.post(listPath, { author: 'ana', rename: 'Ben', merge: 'Ben' })
  expect(response.status).toBe(422)
  expect(await response.text()).toMatch(/id="rename-error">[^<]*profile/i)
  expect(await listAuthors()).toEqual(['Ana 2', 'Ben 1'])
})

test('a profile is saved and shown again, and its image counts as used', async () => {
  const bytes = Buffer.from('GIF89a\x01\0\x01\0\0\0\0;')
  const { file } = await blog.media.put({
    bytes,
    name: 'a.gif',
    contentType: 'image/gif',
    by: 'ann',
  })
  const typed = { description: 'Bakes *rye*.', image: mediaPath(file), account: 'ann' }
  const html = await follow(await (await openProfile())({ ...typed, links: 'My shop /shop' }))
  expect(getProfile()).toEqual({ ...typed, links: [{ name: 'My shop', url: '/shop' }] })
  expect(Object.fromEntries(sentForm(html, 'id="profile"'))).toMatchObject(typed)
  expect(await findHtmlErrors(html)).toEqual([])
  expect(await read(`/admin/media/delete?file=${file.hash}`)).toContain('profile of an author')
})

test('a tag has a profile without an account', async () => {
  expect(await read('/admin/tags/profile?tag=rye')).not.toContain('name="account"')
  await (
    await openProfile(ann, '/admin/tags/profile', 'tag=rye')
  )({ description: 'A grain.' })
  expect(await read('/tags/rye')).toContain('A grain.')
})

test('a stale profile form saves only its own changes, and shows those that it could not save', async () => {
  await setProfile({ description: 'Old.', image: '/old.png' })
  const submit = await openProfile()
  await setProfile({ description: '', image: '/new.png' })
  const response = await submit({ description: 'Old, and more.', links: 'Shop /shop' })
  expect(response.status).toBe(409)
  expect(await response.text()).toContain('Old, and more.')
  expect(getProfile()).toMatchObject({ description: '', image: '/new.png', links: [{}] })
})

test('a profile form does not fill a field that was set and cleared after it was opened', async () => {
  const submit = await openProfile()
  await setProfile({ description: 'Private.' })
  await setProfile({ description: '' })
  expect(await (await submit({ description: 'Mine.' })).text()).toContain('Mine.')
  expect(getProfile().description).toBe('')
})

test('an invalid profile and a full table keep the text and store nothing', async () => {
  const submit = await openProfile()
  const invalid = await submit({ description: 'Long work.', image: 'nowhere' })
  expect(invalid.status).toBe(422)
  expect(sentForm(await invalid.text(), 'id="profile"').get('description')).toBe('Long work.')
  using _ = vi.spyOn(limits, 'siteTableBytesMax', 'get').mockReturnValue(10 as never)
  const full = await (await submit({ description: 'Long work.' })).text()
  expect(full).toMatch(/role="alert"><p>[^<]*10[^<]*<[^]*Long work\./)
  expect(getProfile().description).toBe('')
})

test('an editor can save a profile while the table cannot be read completely', async () => {
  const submit = await openProfile()
  vi.spyOn(blog.profiles, 'load').mockRejectedValue(unsettled('the table'))
  expect((await submit({ description: 'Saved.' })).status).toBe(303)
  expect(getProfile().description).toBe('Saved.')
})

test('an author edits only the linked profile, and only an administrator links one', async () => {
  const server = createBlogServer(blog)
  const ana = await writerAt(server, blog, 'ana', 'author')
  const ed = await writerAt(server, blog, 'ed')
  expect((await ana.get(`${profilePath}?author=ana`)).status).toBe(403)
  expect((await (await openProfile(ed))({ account: 'ana' })).status).toBe(422)
  await (
    await openProfile()
  )({ account: 'ana' })
  expect(await read('/admin/account', ana)).toContain(`href="${profilePath}?author=ana"`)
  const submit = await openProfile(ana)
  expect((await submit({ description: 'About me.' })).status).toBe(303)
  expect((await submit({ author: 'ben', description: 'Not me.' })).status).toBe(403)
  expect((await submit({ account: '' })).status).toBe(422)
  expect(getProfile()).toMatchObject({ description: 'About me.', account: 'ana' })
})

test.each([
  ['"Parks & Gardens"', 'Parks & Gardens'],
  [String.raw`Al, Mia Roy,\ MPH`, 'Al, Mia Roy, MPH'],
])('admin pages show the byline %s without its encoding', async (author, shown) => {
  const first = await createPost(blog, { title: 'Three', author: 'Cem', status: 'draft' })
  await savePost(blog, first, { author })
  const path = `/admin/posts/${first.id}`
  const check = async (page: string): Promise<void> => {
    const text = plainText(await read(page))
    expect(text, page).toMatch(/Parks|Mia/)
    expect(text, page).not.toMatch(/["\\]/)
  }
  for (const page of [
    '/admin',
    `/admin/posts?author=${encodeURIComponent(shown)}`,
    `${path}/handover`,
    `${path}/compare?a=${first.revision}&b=now`,
  ])
    await check(page)
  expect(await read(`/admin/handover?byline=${encodeURIComponent(author)}`)).toContain('Three')
  await savePost(blog, first, { author: 'Dee' })
  await check(`${path}/conflicts`)
})
