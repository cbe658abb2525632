/** The `incomplete` phase: all nodes are up, but one has lost data, so index queries can omit keys. */

import { describe, expect, onTestFinished, test } from 'vitest'

import { createCommentMail } from '../../../src/deliveries/mail/comment-mail.ts'
import { undoImport } from '../../../src/import-export/import/run/undo-import.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { fakeRing, onRing } from '../../support/fake-ring.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { loseCanary } from '../../support/lose-canary.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { patientClock } from '../../support/patient-clock.ts'
import { exportsFolder, runTestExport } from '../../support/round-trip.ts'
import { createBlogServer, writerAt } from '../../support/writers.ts'

const by = { by: 'ann' }
const ring = fakeRing(8, ['n1', 'n2', 'n3'])
const node = ring.preflist('blog/0')[0]?.node
const remedy = `cluster/refill-node.sh --apply ${node}`

async function setUp() {
  const time = fakeClock()
  const clock = { ...patientClock(), nowMs: time.nowMs, monotonicMs: time.monotonicMs }
  const riak = memoryRiak(clock)
  let unlisted: readonly string[] = []
  const lossy = interceptRiak(onRing(riak, ring), {
    async queryIndex(next) {
      const page = await next()
      return { ...page, entries: page.entries.filter(({ key }) => !unlisted.includes(key)) }
    },
  })
  const blog = await blogOn(lossy, { clock, isSingleNode: false })
  const probeLater = async (): Promise<void> => {
    time.advance(3_600_000)
    blog.ring.stop()
    await blog.ring.start()
  }
  await probeLater()
  /** @param keys - index queries omit these. @returns a function that repairs the node. */
  const loseData = async (...keys: string[]) => {
    const repair = await loseCanary(riak)
    unlisted = keys
    await probeLater()
    return async () => {
      await repair()
      unlisted = []
      await probeLater()
    }
  }
  return { blog, riak, clock, loseData }
}

test('an export detects data that was lost since the last periodic check', async () => {
  const { blog, riak } = await setUp()
  const folder = exportsFolder()
  onTestFinished(() => folder.remove())
  await loseCanary(riak)
  const { manifest } = await runTestExport(blog, folder.at('export'))
  expect(manifest).toMatchObject({ complete: false, incompleteNodes: [node] })
})

describe('while a node has lost data,', () => {
  test('the cluster is settled, unknown URLs get 404, and revoked tokens 401', async () => {
    const { blog, loseData } = await setUp()
    const { token, id } = await blog.tokens.create({ name: 'ann', scope: 'admin' })
    await blog.tokens.revoke(id)
    await loseData()
    const server = createBlogServer(blog)
    expect(blog.ring.state()).toMatchObject({ isSettled: true, incompleteNodes: [node] })
    expect((await server.request('/posts/typo')).status).toBe(404)
    const headers = { authorization: `Bearer ${token}` }
    expect((await server.request('/api/tokens', { headers })).status).toBe(401)
  })

  test.each([
    'posts?status=draft',
    'tokens',
    'subscribers',
    'comments',
    'media',
    'drafts',
    'erasures',
  ])('GET /api/%s is marked as incomplete', async (path) => {
    const { blog, loseData } = await setUp()
    const { token } = await blog.tokens.create({ name: 'ann', scope: 'admin' })
    const [server, headers] = [createBlogServer(blog), { authorization: `Bearer ${token}` }]
    const list = async (): Promise<unknown> =>
      (await server.request(`/api/${path}`, { headers })).json()
    const repair = await loseData()
    expect(await list()).toMatchObject({ incomplete: true })
    await repair()
    expect(await list()).not.toHaveProperty('incomplete')
  })

  test('downloads in the admin fail with the remedy, and lists show a notice', async () => {
    const { blog, loseData } = await setUp()
    await loseData()
    const admin = await writerAt(createBlogServer(blog), blog, 'ann', 'admin')
    for (const response of [
      await admin.get('/admin/subscribers/csv'),
      await admin.post('/admin/export', {}),
    ]) {
      expect(response.status).toBe(503)
      expect(await response.text()).toContain(remedy)
    }
    expect(await (await admin.get('/admin/cluster')).text()).toContain(remedy)
    for (const path of ['/admin', '/admin/posts', '/admin/people', '/admin/media'])
      expect(await (await admin.get(path)).text()).toContain('A database node needs repair')
  })

  test('scans of all keys fail with the remedy', async () => {
    const { blog, loseData } = await setUp()
    await loseData()
    await expect(blog.jobs.verify()).rejects.toThrow(remedy)
    await expect(blog.jobs.rebuild()).rejects.toThrow(remedy)
  })

  test('an erasure stays pending, and keeps a file that an omitted post uses', async () => {
    const { blog, loseData } = await setUp()
    const { file } = await blog.media.put({
      bytes: Buffer.from('Tides'),
      name: 'tides.txt',
      contentType: 'text/plain',
      ...by,
    })
    const create = async (title: string) =>
      (await blog.posts.create({ title, body: `[Tides](/media/${file.hash}/tides.txt)` }, by)).post
        .id
    const [erased, other] = [await create('Boats'), await create('Ships')]
    const repair = await loseData(other)
    const record = await blog.erasures.erase({ kind: 'post', id: erased }, 'ann')
    expect(await blog.media.open(file.hash)).toBeDefined()
    expect(record?.isPending).toBe(true)
    await repair()
    await blog.erasures.reapply()
    expect((await blog.erasures.list()).map(({ isPending }) => isPending)).toEqual([undefined])
  })

  test('an undone import stays in the log for another attempt', async () => {
    const { blog, clock, loseData } = await setUp()
    await (
      await blog.importLog.begin('old.xml', clock.nowMs())
    )()
    await loseData()
    const [logged] = await blog.importLog.list()
    await undoImport(logged!, { blog, clock, isDryRun: false, onPost: () => undefined })
    expect(await blog.importLog.list()).toHaveLength(1)
  })

  test.each([[['ben']], [['ann', 'ben']]])(
    'the email to the omitted moderators %j waits for the repair',
    async (omitted) => {
      const { blog, clock, loseData } = await setUp()
      for (const name of ['ann', 'ben'])
        await blog.authors.add(
          { name, role: 'editor', email: `${name}@blog.example`, password: 'a good long password' },
          'tests',
        )
      const { post } = await blog.posts.create({ title: 'Boats', status: 'published' }, by)
      const recipients: string[] = []
      const mail = createCommentMail({
        blog,
        clock,
        url: 'https://blog.example',
        log: recordingLog(),
        mailer: {
          send: (_message, to) => Promise.resolve(void recipients.push(to)),
          verify: () => Promise.resolve(),
        },
      })
      await mail.once()
      const repair = await loseData(...omitted)
      await blog.comments.add(post.id, { author: 'Mara', body: 'Ahoy.' }, { verdict: 'pending' })
      await mail.once()
      await repair()
      await mail.once()
      expect(recipients.toSorted()).toEqual(['ann@blog.example', 'ben@blog.example'])
    },
  )
})
