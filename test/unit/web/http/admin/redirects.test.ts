import { beforeEach, expect, test, vi } from 'vitest'

import { limits } from '../../../../../src/common/limits.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { unsettled } from '../../../../../src/store/objects/cluster-state.ts'
import { parseRules } from '../../../../../src/web/http/admin/redirects/parse-rules.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { createBlogServer, plainText, writerAt, type Writer } from '../../../../support/writers.ts'

const path = '/admin/redirects'
let blog: Blog
let ann: Writer

const read = async (query = ''): Promise<string> => (await ann.get(`${path}?${query}`)).text()
const listRules = async () =>
  (await blog.redirects.list()).map(({ from, to, status }) => `${from} ${to} ${status}`)
const submit = (html: string, id: string, typed: Record<string, string> = {}) =>
  ann.post(path, { ...Object.fromEntries(sentForm(html, `id="${id}"`)), ...typed })
const paste = async (rules: string) => submit(await read(), 'redirects', { rules })

beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  ann = await writerAt(createBlogServer(blog), blog, 'ann', 'admin')
})

test.each([
  ['/a /b', '/a', '/b', 301],
  ['/a\t/b\t302\t', '/a', '/b', 302],
  ['/a,/b,302', '/a', '/b', 302],
  ['/a,/b,', '/a', '/b', 301],
  ['/a, /b,302', '/a', '/b', 302],
  ['/a /b, 302', '/a', '/b', 302],
  ['/0,1,2.html\thttps://x.example/?q=1,2', '/0,1,2.html', 'https://x.example/?q=1,2', 301],
  ['"/a b,c","/d#e","302"', '/a b,c', '/d#e', 302],
  ['  /a/*   /b/:splat  308!  # moved', '/a/*', '/b/*', 301],
])('parses the pasted line %j', (line, from, to, status) => {
  expect([...parseRules(`# Rules\r\n\r\n${line}`)]).toEqual([[3, { from, to, status }]])
})

test.each(['/a', '/a /b 200', '/a,/b,permanent', '/a /b 302 Country=nz', '/:year/a /b', '/a /:id'])(
  'does not parse the pasted line %j',
  (line) => expect([...parseRules(line)]).toEqual([[1, undefined]]),
)

test('a redirect is added, edited and deleted', async () => {
  await submit(await read(), 'redirect', { from: '/old', to: '/new' })
  expect((await ann.get('/old')).headers.get('location')).toMatch(/\/new$/)
  const [list, edit] = [await read(), await read('from=/old')]
  for (const html of [list, edit]) expect(await findHtmlErrors(html)).toEqual([])
  await submit(edit, 'redirect', { status: '302' })
  expect(await listRules()).toEqual(['/old /new 302'])
  await ann.post(path, { do: 'delete', from: '/old' })
  expect(await listRules()).toEqual([])
})

test('thousands of pasted redirects are paginated and searched', async () => {
  await paste(Array.from({ length: 2_050 }, (_, at) => `/o${at + 1000} /n${at}`).join('\n'))
  const list = async (query: string) => (await read(query)).match(/(?<=>)\/o\d+/g)
  expect(await list('page=21')).toHaveLength(50)
  expect(await list('find=/n2049')).toEqual(['/o3049'])
})

test.each(['/b', '/b /a', '/* /c', '/b ftp://x', '/a/ /c'])(
  'the pasted line %j is named in the error, and nothing is stored',
  async (line) => {
    const rules = `/a /b\n\n${line}`
    const response = await paste(rules)
    const html = await response.text()
    expect(response.status).toBe(422)
    expect(plainText(html)).toContain('Line 3: ')
    expect(sentForm(html, 'id="redirects"').get('rules')).toBe(rules.replaceAll('\n', '\r\n'))
    expect(await listRules()).toEqual([])
  },
)

test('a stale form keeps the field of a redirect that it did not change', async () => {
  await paste('/a /b')
  const form = await read('from=/a')
  await paste('/a /c')
  await submit(form, 'redirect', { status: '302' })
  expect(await listRules()).toEqual(['/a /c 302'])
})

test.each([
  ['redirect', 'from=/a', { to: '/c' }],
  ['redirects', '', { rules: '/a /c' }],
])(
  'the stale form "%s" restores a deleted redirect only after a warning',
  async (id, query, typed) => {
    await paste('/a /b')
    const form = await read(query)
    await blog.redirects.remove('/a', 'ben')
    const warning = await (await submit(form, id, typed)).text()
    expect(await listRules()).toEqual([])
    await submit(warning, id)
    expect(await listRules()).toEqual(['/a /c 301'])
  },
)

test.each([
  ['redirect', 'from=/a', { to: '/d' }],
  ['redirects', '', { rules: '/a /d' }],
])('the stale form "%s" replaces a newer target only after a warning', async (id, query, typed) => {
  await paste('/a /b')
  const form = await read(query)
  await paste('/a /c')
  const warning = await (await submit(form, id, typed)).text()
  expect(await listRules()).toEqual(['/a /c 301'])
  await submit(warning, id)
  expect(await listRules()).toEqual(['/a /d 301'])
})

test('a form edits its redirect although another one has changed', async () => {
  await paste('/a /b')
  const form = await read('from=/a')
  await paste('/c /d')
  await submit(form, 'redirect', { to: '/e' })
  expect(await listRules()).toEqual(['/a /e 301', '/c /d 301'])
})

test('a full table and an outage keep the pasted text', async () => {
  using _ = vi.spyOn(limits, 'siteTableBytesMax', 'get').mockReturnValue(10 as never)
  expect(await (await paste('/a /b')).text()).toMatch(/role="alert"><p>[^<]*10[^<]*<[^]*\/a \/b/)
  vi.spyOn(blog.redirects, 'set').mockRejectedValue(unsettled('the table'))
  const response = await paste('/a /b')
  expect(response.status).toBe(503)
  expect(await response.text()).toContain('value="/a /b"')
})
