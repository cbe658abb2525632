/** Adds the kinds of record that the archives hold from adce8297 on. `write-blog.ts` calls it. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { SyncClient } from '../../../src/common/collaboration/client.ts'
import type { SyncResponse, SyncState } from '../../../src/common/collaboration/protocol.ts'
import { FormBrowser } from '../../support/form-browser.ts'
import { freshFolder, until } from '../../support/program.ts'
import { accounts, comments, records } from './words.ts'

interface Release {
  readonly blog: Blog
  readonly url: string
  /** Responds with 503, so that events stay queued. */
  readonly webhookUrl: string
  readonly command: (args: readonly string[]) => Promise<string>
}

/** @returns the generated values, for `generated` in `words.ts`. */
export async function writeRecords({ blog, url, webhookUrl, command }: Release): Promise<object> {
  const [{ name, password }] = accounts
  const found = await blog.posts.bySlug('kettle')
  if (found.kind !== 'post') throw new Error(`/posts/kettle is ${found.kind}`)
  const postId = found.post.id

  const webhook = await blog.webhooks.create({ url: webhookUrl, includePrivate: true })
  await blog.otherSites.add(records.otherSite, name)
  await blog.newsletter.setEnabled(true, name)
  for (const subscriber of records.subscribers)
    await blog.subscribers.importOne({ ...subscriber, createdMs: undefined })
  await blog.deliveries.add(postId, records.deliveries)
  await blog.replyNotifications.choose(hashEmail(comments[0].email), 'none', postId)
  await blog.mentions.write(postId, records.mentions)
  blog.views.count('UTC', postId, records.referrer)

  const browser = new FormBrowser(url)
  await browser.post('/admin/login', { name, password })
  const [session] = browser.cookies()
  const autosavedId = blog.posts.freshId()
  await typeInEditor(browser, autosavedId, records.autosavedDraft)
  await typeInEditor(browser, postId, records.snapshot)
  await blog.workingCopies.restore(postId, name, records.workingCopy)

  const { post: erased } = await blog.posts.create({ title: 'Erased' }, { by: name })
  await blog.erasures.erase({ kind: 'post', id: erased.id }, name)

  const folder = freshFolder('import')
  writeFileSync(join(folder.path, 'imported.md'), '---\ntitle: Imported\ndraft: true\n---\nOld.\n')
  await command(['import', folder.path]).finally(folder.remove)

  const attempt = await until('a webhook delivery has failed', 60_000, async () => {
    return (await blog.webhooks.deliveries(webhook.id)).recent[0]
  })
  await blog.webhooks.dispatch.recordTest(webhook.id, { ...attempt, type: 'webhook.test' })
  await until('the post is searchable', 60_000, async () =>
    (await (await fetch(`${url}/api/search?q=kettle`)).text()).includes(postId),
  )
  let cursor: string | undefined
  await until('the change feed is read', 60_000, async () => {
    const page = await blog.changeLog.read({ audience: 'public', since: cursor, limit: 100 })
    cursor = page.next
    return !page.hasMore
  })
  const { id, secret } = webhook
  const ids = { autosavedId, erasedId: erased.id }
  return { atMs: Date.now(), session, cursor, ...ids, webhook: { id, url: webhookUrl, secret } }
}

async function typeInEditor(
  browser: FormBrowser,
  id: string,
  { title, body }: { readonly title: string; readonly body: string },
): Promise<void> {
  const path = `/admin/posts/${id}`
  const [, state = ''] = /data-sync="([^"]*)"/.exec(await (await browser.get(path)).text()) ?? []
  const editor = new SyncClient({
    state: JSON.parse(state.replaceAll('&quot;', '"').replaceAll('&amp;', '&')) as SyncState,
    window: '1'.repeat(16),
    async send(request) {
      const response = await browser.post(`${path}/sync`, { sync: JSON.stringify(request) })
      if (!response.ok) throw new Error(`POST ${path}/sync: status ${response.status}`)
      return (await response.json()) as SyncResponse
    },
  })
  editor.set('title', title)
  editor.body.delete(0, editor.body.length)
  editor.body.insert(0, body)
  await editor.sync()
}
