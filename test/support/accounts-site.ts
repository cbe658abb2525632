/** A blog with signed-in users, for tests of what they may do and of what they have issued. */

import type { BlogCommand } from '../../src/assembly/store/open-store.ts'
import type { Blog, PostInput } from '../../src/store/blog/blog.ts'
import { blogOn } from './open-blog.ts'
import { partitionedBlogs, type PartitionedBlogs } from './partitioned-blogs.ts'
import { patientClock } from './patient-clock.ts'
import { sentForm } from './sent-form.ts'
import { createBlogServer, plainText, writerAt, type Server, type Writer } from './writers.ts'

export const title = 'Salary plans'

export const readText = async (response: Response | Promise<Response>): Promise<string> =>
  plainText(await (await response).text())

/** @returns the status of the post's editor. */
export const openPost = async (user: Writer, id: string): Promise<number> =>
  (await user.get(`/admin/posts/${id}`)).status

/** The fields of the form whose HTML contains `marker`. */
export async function readForm(
  page: Response | Promise<Response>,
  marker: string,
): Promise<URLSearchParams> {
  const forms = (await (await page).text()).match(/<form .*?<\/form>/gs) ?? []
  return sentForm(forms.find((form) => form.includes(marker)) ?? '', 'method="post"')
}

export async function readPreviewLink(user: Writer, id: string): Promise<string> {
  const html = await (await user.get(`/admin/posts/${id}`)).text()
  return /\/preview\/\w+\?key=[\w.-]+/.exec(html)![0]
}

export async function createToken(admin: Writer, name: string, scope = 'admin'): Promise<string> {
  const html = await (await admin.post('/admin/tokens', { do: 'create', name, scope })).text()
  return /ringpost_[\w-]{43}/.exec(html)![0]
}

/** @param route - such as `GET /api/posts`. */
export async function callApi(
  server: Server,
  token: string,
  route: string,
  json?: unknown,
): Promise<Response> {
  const [method = '', path = ''] = route.split(' ')
  return server.request(path, {
    method,
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    ...(json !== undefined && { body: JSON.stringify(json) }),
  })
}

/** Runs a command in this process. @returns its lines on stdout and stderr. */
export async function runCommand(blog: Blog, command: (context: BlogCommand) => Promise<void>) {
  const output = { stdout: [] as string[], stderr: [] as string[] }
  const terminal = {
    print: (line: string) => void output.stdout.push(line),
    printStderr: (line: string) => void output.stderr.push(line),
  }
  await command({ blog, terminal } as BlogCommand)
  return output
}

/** Shortly after the time of `partitionedBlogs`, so that its sessions have not expired. */
export const laterClock = () => ({
  ...patientClock(),
  nowMs: () => Date.parse('2026-03-10T13:00:00Z'),
})

/** Opens a server that cannot reach most nodes, so that anything its side lacks may exist. */
export async function cutOffSide({ store }: PartitionedBlogs['b']): Promise<Blog> {
  const blog = await blogOn(store, { clock: laterClock(), isSingleNode: false })
  await blog.settings()
  store.setHealth(1, 3)
  return blog
}

/** `owner` is an administrator, and `sam` and `kim` are authors. Both sides of the partition have their accounts. */
export async function openAccountsSite(skewMs = 0) {
  const { a: blog, b, heal } = await partitionedBlogs(skewMs)
  const server = createBlogServer(blog)
  const owner = await writerAt(server, blog, 'owner', 'admin')
  const sam = await writerAt(server, blog, 'sam', 'author')
  const kim = await writerAt(server, blog, 'kim', 'author')
  await heal()
  const create = async (input: PostInput = {}, by = 'owner'): Promise<string> =>
    (await blog.posts.create({ title, body: 'Private.', ...input }, { by })).post.id
  return { blog, b, heal, server, owner, sam, kim, create }
}

export type AccountsSite = Awaited<ReturnType<typeof openAccountsSite>>
