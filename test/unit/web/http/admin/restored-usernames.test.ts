/** A restore keeps closed usernames reserved, and an invitation says which other names own its posts. */

import { describe, expect, onTestFinished, test } from 'vitest'

import { markNewStore, createSetupLink } from '../../../../../src/assembly/startup/first-account.ts'
import { systemMachine } from '../../../../../src/assembly/startup/machine.ts'
import type { Blog, ExportRecord } from '../../../../../src/store/blog/blog.ts'
import { createApp } from '../../../../../src/web/http/app.tsx'
import { readForm, readText } from '../../../../support/accounts-site.ts'
import { recordingLog } from '../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { realClock } from '../../../../support/real-clock.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../../support/round-trip.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { createBlogServer, writerAt } from '../../../../support/writers.ts'

/** Sam's account is closed, and Kim's is active. Each has a draft. */
async function openSource(): Promise<Blog> {
  const { blog } = await newBlog()
  for (const name of ['sam', 'kim']) {
    const profile = { displayName: 'A Writer', email: `${name}@example.org` }
    await blog.authors.add(
      { name, role: 'author', password: 'a few good words', ...profile },
      'ann',
    )
    await blog.posts.create({ title: 'Plans', status: 'draft' }, { by: name })
  }
  await blog.authors.close('sam', 'ann')
  return blog
}

async function exportAccounts({ backups }: Blog): Promise<readonly ExportRecord[]> {
  const steps = await Array.fromAsync(backups.walk({ addresses: true }))
  return steps.flatMap((step) =>
    step.kind === 'copy' && step.copy.type === 'authors' ? [step.copy] : [],
  )
}

async function restoreInto(blog: Blog, addresses = true) {
  const folder = exportsFolder()
  onTestFinished(() => folder.remove())
  await runTestExport(await openSource(), folder.at('blog.zip'), { addresses })
  const { report, failed } = await runTestRestore(blog, folder.at('blog.zip'))
  expect(failed).toEqual([])
  return { report, folder }
}

async function openRestored(addresses = true) {
  const { blog } = await newBlog()
  const owner = await writerAt(createBlogServer(blog), blog, 'owner', 'admin')
  await restoreInto(blog, addresses)
  const invite = (name: string) =>
    owner.post('/admin/people', { do: 'invite', name, role: 'author' })
  return { blog, owner, invite }
}

describe('an export', () => {
  test('has only the name and creation time of a closed account, also after a restore', async () => {
    const source = await openSource()
    const createdAtMs = Date.parse((await source.authors.read('sam'))!.createdAt)
    const json = JSON.stringify({ createdAtMs, schema: 1 })
    const record = { type: 'authors', key: 'sam', json } as const
    expect(await exportAccounts(source)).toEqual([record])
    const { blog } = await newBlog()
    const { backups } = blog
    expect([await backups.compare(record), await blog.authors.list()]).toEqual(['created', []])
    expect([await backups.restore(record), await backups.restore(record)]).toEqual([
      'created',
      'unchanged',
    ])
    expect(await exportAccounts(blog)).toEqual([record])
  })

  test('has no erased name, and an older one does not bring it back', async () => {
    const blog = await openSource()
    const [record] = await exportAccounts(blog)
    await blog.erasures.erase({ kind: 'person', id: 'sam' }, 'ann')
    expect(await blog.backups.restore(record!)).toBe('unchanged')
    expect([await exportAccounts(blog), await blog.authors.read('sam')]).toEqual([[], undefined])
  })
})

describe('a restore', () => {
  test.each([true, false])('reserves a closed username (addresses: %s)', async (addresses) => {
    const { blog, owner, invite } = await openRestored(addresses)
    expect(await readText(invite('Sam'))).toContain('former user')
    const form = await readForm(owner.get('/admin/people'), 'value="reactivate"')
    form.set('do', 'reactivate')
    expect(await (await owner.post('/admin/people', form)).text()).toContain('/admin/join?key=')
    expect(await blog.authors.read('sam')).toMatchObject({
      role: 'contributor',
      hasPassword: false,
    })
  })

  test('leaves an existing account as it is, and says so', async () => {
    const { blog } = await newBlog()
    const account = await blog.authors.add({ name: 'sam', role: 'admin' }, 'ann')
    const { report } = await restoreInto(blog)
    expect(await blog.authors.read('sam')).toEqual(account)
    expect(JSON.stringify(report.noted)).toContain('accounts that stay active')
  })

  test('does not close an account that it could not see', async () => {
    // The account is a minute older than the restore.
    const { a, b, heal } = await partitionedBlogs(60_000)
    const { account } = await a.authors.add({ name: 'sam', role: 'author' }, 'ann')
    await b.backups.restore({ type: 'authors', key: 'sam', json: '{"schema":1,"createdAtMs":1}' })
    await heal()
    for (const { authors } of [a, b])
      expect(await authors.read('sam')).toMatchObject({ account, role: 'author' })
  })

  test('takes no role or password from a record, and rejects an invalid name', async () => {
    const { blog } = await newBlog()
    const write = { clock: 1, by: 'ann' }
    const credentials = {
      role: { ...write, value: 'admin' },
      password: { ...write, value: 'hash' },
    }
    const json = JSON.stringify({ schema: 1, createdAtMs: 1, ...credentials })
    await blog.backups.restore({ type: 'authors', key: 'sam', json })
    expect(await blog.authors.read('sam')).toMatchObject({ role: 'none', hasPassword: false })
    await expect(blog.backups.restore({ type: 'authors', key: 'Sam/1', json })).rejects.toThrow(
      'invalid record',
    )
  })

  test('leaves the setup link open', async () => {
    const { blog } = await newBlog()
    const dataFolder = (await restoreInto(blog)).folder.at('data')
    await markNewStore(dataFolder)
    const link = await createSetupLink(
      blog,
      { dataFolder, riakNodes: undefined },
      systemMachine('error'),
    )
    const config = {
      publicUrl: 'https://blog.example',
      trustProxy: 0,
      secret: 'a secret of tests',
      setup: link!.offer,
    }
    const server = createApp({ blog, clock: realClock(), log: recordingLog(), config })
    expect((await server.request(link!.path)).status).toBe(200)
  })
})

describe('an invitation after a restore', () => {
  test('asks first if the name owns posts', async () => {
    const { blog, owner, invite } = await openRestored()
    const html = await (await invite('Kim')).text()
    expect(html).toContain('The username kim already owns 1 post ')
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await blog.authors.read('kim')).toBeUndefined()
    const form = await readForm(new Response(html), 'name="confirmed"')
    expect(await (await owner.post('/admin/people', form)).text()).toContain('/admin/join?key=')
    expect(await blog.authors.read('kim')).toMatchObject({ role: 'author', displayName: 'Kim' })
  })

  test('does not ask about a byline', async () => {
    const { blog, invite } = await openRestored()
    await blog.posts.create({ title: 'Boats', author: 'lee' }, { by: 'owner' })
    expect(await (await invite('lee')).text()).toContain('/admin/join?key=')
  })
})
