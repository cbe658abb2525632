/** What readers, authors, subscribers and API clients do on a blog. It is repeated in rounds. */

import { expect } from 'vitest'

import { derivedId } from '../../../src/common/encoding/ids.ts'
import { limits } from '../../../src/common/limits.ts'
import { moderatorEmailIntervalMs } from '../../../src/deliveries/mail/comment-mail.ts'
import type { PostView } from '../../../src/store/blog/blog.ts'
import type { SentWebhook } from '../../../src/testing/index.ts'
import type { TestCluster } from '../../support/start-cluster.ts'
import { sentForm } from '../../support/sent-form.ts'
import { Transcript, User } from './transcript.ts'

const password = 'a long and unusual password'
const moderator = 'eve@example.org'
const subscriber = 'sam@example.org'
const webhookUrl = 'https://receiver.example.com/hook'
/** Every worker has run after this long, and every server's cache and search index are current. */
const deliveryMs = limits.mailPollMs + 15_000
/** For listings and counts, which can be written after the response. */
const derivationMs = 3_000
/** A node has replicas of only some keys, so each type of request is sent for several. */
const topics = ['basalt', 'granite', 'marble']

const publicPaths = [
  ...['/', '/tags', '/archive', '/archive/2026', '/archive/2026/11', '/authors/ada'],
  ...['/feed.atom', '/feed.rss', '/feed.json', '/sitemap.xml', '/sitemap-site.xml'],
  ...['/sitemap-2026.xml', '/pages/colophon', '/subscribe', '/search?q=nothing'],
  ...['/api/posts?limit=100', '/api/posts?kind=page', '/api/tags'],
  ...['/api/posts?page=2&limit=1', '/api/authors'],
]
const adminPaths = [
  ...['/admin', '/admin/posts', '/admin/posts?shelf=draft', '/admin/posts?shelf=deleted'],
  ...['/admin/posts?find=nothing', '/admin/media', '/admin/conflicts', '/admin/account'],
]

function listUnknownPaths(name: string, year: number): readonly string[] {
  const id = derivedId(name)
  return [
    ...[`/${name}`, `/posts/${name}`, `/posts/${name}/comments.atom`, `/pages/${name}`],
    ...[`/tags/${name}`, `/tags/${name}/feed.atom`, `/archive/${year}`, `/archive/${year}/01`],
    ...[`/authors/${name}`, `/authors/${name}/feed.rss`, `/sitemap-${year}.xml`],
    ...[`/media/${String(year).repeat(16)}/a.png`, `/media/a-${String(year).repeat(3)}.png`],
    ...[`/preview/${id}`, `/api/posts/${id}`, `/api/posts/${id}/comments`, `/api/comments/${id}`],
  ]
}

function extract(text: string, pattern: RegExp): string {
  const found = pattern.exec(text)?.[1]
  if (found === undefined) throw new Error(`nothing matches ${pattern}`)
  return found
}

const fillForm = (html: string, marker: string, fields: Record<string, string> = {}) => ({
  form: { ...Object.fromEntries(sentForm(html, marker)), ...fields },
})

export class BlogActivity {
  readonly transcript = new Transcript()
  readonly #cluster: TestCluster<2>
  readonly #webhooks: readonly SentWebhook[]
  readonly #eventIds = new Set<string>()
  /** One for each topic, published before any fault. */
  readonly #oldPosts: PostView[] = []
  /** The status that readers get for each path that has been in use. */
  readonly #statuses = new Map(publicPaths.map((path) => [path, 200]))
  #round = 0

  constructor(cluster: TestCluster<2>) {
    this.#cluster = cluster
    this.#webhooks = cluster.receiveWebhooks(webhookUrl)
  }

  async setUp(): Promise<void> {
    const server = this.#server
    const { authors, newsletter, subscribers } = server.blog
    await authors.add({ name: 'owner', role: 'admin', password }, 'owner')
    await authors.add({ name: 'ada', role: 'author', password }, 'owner')
    await authors.add({ name: 'eve', role: 'editor', email: moderator, password }, 'owner')
    await server.createPost({ title: 'Colophon', body: 'A page.', kind: 'page' })
    for (const topic of topics) {
      const fields = { title: topic, body: `About ${topic}.`, tags: [`${topic}-0`] }
      this.#oldPosts.push(await server.createPost({ ...fields, slug: `${topic}-0` }))
    }
    await newsletter.setEnabled(true, 'owner')
    await subscribers.importOne({ email: subscriber, state: 'each', createdMs: undefined })
    const api = new User('client', server, new Transcript(), server.token)
    await api.request('/api/webhooks', { json: { url: webhookUrl } })
  }

  async runRound(): Promise<void> {
    this.#round++
    const emailCount = this.#cluster.emails.length
    const [author, editor] = [this.#createUser('author'), this.#createUser('editor')]
    await this.#perform('login', async () => {
      const logIn = (user: User, name: string, status: number) =>
        user.request('/admin/login', { form: { name, password }, status })
      for (const topic of topics) await logIn(author, this.#name(topic), 401)
      await logIn(author, 'ada', 303)
      await logIn(editor, 'eve', 303)
    })
    await this.#perform('editor', () => this.#writePost(author))
    await this.#perform('uploads', () => this.#upload())
    await this.#perform('slugs', () => this.#changeSlugs())
    await this.#perform('comments', () => this.#comment())
    await this.#perform('subscribing', () => this.#subscribe())
    if (this.#round > 1) await this.#cluster.advance(moderatorEmailIntervalMs)
    await this.#cluster.advance(deliveryMs)

    await this.#perform('confirming', () => this.#followEmailLinks('each', 'mail'))
    await this.#perform('moderation', () => this.#moderate(editor))
    await this.#perform('bulk actions', () => this.#changeInBulk(editor))
    await this.#perform('tag renaming', () => this.#renameTags(editor))
    await this.#cluster.advance(deliveryMs)

    await this.#perform('unsubscribing', () => this.#followEmailLinks('left', 'none'))
    await this.#perform('admin', async () => {
      for (const user of [author, editor]) for (const path of adminPaths) await user.request(path)
      for (const path of ['/admin/tags', '/admin/posts?sort=date']) await editor.request(path)
      for (const { id } of this.#oldPosts) await editor.request(`/admin/posts/${id}`)
    })
    await this.#perform('reading', () => this.#read())
    await this.#perform('unknown URLs', () => this.#requestUnknown())
    await this.#perform('emails', () => this.#recordEmails(emailCount))
    await this.#perform('webhooks', () => this.#recordWebhooks())
  }

  /** Each round writes through another server. */
  get #server() {
    return this.#cluster.servers[this.#round % this.#cluster.servers.length]!
  }

  get #visitor() {
    return { ip: `198.51.100.${this.#round}` }
  }

  #name(prefix: string, round = this.#round): string {
    return `${prefix}-${round}`
  }

  #email(topic: string): string {
    return `${this.#name(topic)}@example.org`
  }

  #createUser(name: string, token?: string): User {
    return new User(name, this.#server, this.transcript, token)
  }

  #createClient(): User {
    return this.#createUser('client', this.#server.token)
  }

  /** Continues after a failure, so that one run shows every difference. */
  async #perform(name: string, activity: () => Promise<void> | void): Promise<void> {
    this.transcript.section = `round ${this.#round}, ${name}`
    try {
      await activity()
    } catch (error) {
      this.transcript.record('error', String(error))
      this.transcript.fail(String(error))
    }
    await this.#cluster.advance(derivationMs)
  }

  async #writePost(author: User): Promise<void> {
    const title = this.#name('essay')
    const blank = await author.request('/admin/posts/new')
    const id = extract(blank, /action="\/admin\/posts\/(\w{26})/)
    const path = `/admin/posts/${id}`
    const fields = { title, body: `Word${this.#round}x, and [a broken link](/posts/missing).` }
    const draft = await author.request(path, fillForm(blank, 'id="writing"', fields))
    await author.request(`/admin/preview/${id}`)
    await this.#createUser('reader').request(`/posts/${title}`, { status: 404 })
    const step = await author.request(path, fillForm(draft, 'id="writing"', { do: 'publish' }))
    await author.request(path, fillForm(step, 'id="publish-step"'))
    await author.request(`${path}/history`)
    this.#statuses.set(`/posts/${title}`, 200)
  }

  async #upload(): Promise<void> {
    for (const topic of topics) {
      const file = `%PDF-1.4\n${this.#name(topic)}\n%%EOF\n`
      const created = await this.#createClient().request(`/api/media?name=${topic}.pdf`, { file })
      this.#statuses.set(extract(created, /"url":"[^"]*(\/media\/[^"]*)/), 200)
    }
  }

  async #changeSlugs(): Promise<void> {
    for (const { id, title } of this.#oldPosts) {
      const post = await this.#server.readPost(id)
      const { slug } = await this.#server.editPost(post, { slug: this.#name(title) })
      this.#statuses.set(`/posts/${post.slug}`, 301).set(`/posts/${slug}`, 200)
    }
  }

  async #comment(): Promise<void> {
    const held = { author: 'Visitor', body: this.#name('held') }
    await this.#server.blog.comments.add(this.#oldPosts[0]!.id, held, { verdict: 'pending' })
    for (const topic of topics) {
      const reader = this.#createUser('reader')
      const path = `/posts/${this.#name(topic)}`
      const { form } = fillForm(await reader.request(path), 'class="respond"', {
        author: 'Reader',
        email: this.#email(topic),
        body: `A question about ${this.#name(topic)}.`,
        answers: 'on',
      })
      const stamp = await this.#server.fetch(`${path}/comments/stamp?ticket=${form['ticket']}`)
      // The spam check holds comments that were typed faster.
      await this.#cluster.advance(5_000)
      await reader.request(`${path}/comments`, { form: { ...form, stamp: await stamp.text() } })
    }
  }

  async #subscribe(): Promise<void> {
    for (const [index, topic] of topics.entries()) {
      const email = this.#email(topic)
      if (index > 0) await this.#createUser('reader').request('/subscribe', { form: { email } })
      else
        await this.#createClient().request('/api/subscriptions', {
          json: { email, visitor: this.#visitor },
        })
    }
  }

  async #followEmailLinks(newsletterChoice: string, replyChoice: string): Promise<void> {
    const reader = this.#createUser('subscriber')
    for (const [pattern, choice] of [
      [/(\/subscription\?key=[\w-]+)/, newsletterChoice],
      [/(\/mail\?key=[\w-]+)/, replyChoice],
    ] as const) {
      for (const topic of topics) {
        const path = extract(this.#readInbox(this.#email(topic)), pattern)
        await reader.request(path)
        await reader.request(path, { form: { choice } })
      }
    }
    await this.#createClient().request('/api/subscribers')
  }

  #readInbox(recipient: string): string {
    return this.#cluster.emails.flatMap(({ to, text }) => (to === recipient ? text : [])).join('\n')
  }

  async #moderate(editor: User): Promise<void> {
    const queue = await editor.request('/admin/comments')
    const decision = { 'every-above': 'on', all: 'approved' }
    await editor.request('/admin/comments', fillForm(queue, 'class="queue"', decision))
    await editor.request('/admin/comments?status=spam')
    const client = this.#createClient()
    for (const { id, title } of this.#oldPosts) {
      const path = `/api/posts/${id}/comments`
      const { comments } = JSON.parse(await client.request(path)) as {
        comments: { id: string; body: string }[]
      }
      const parent = comments.find(({ body }) => body.includes(this.#name(title)))?.id
      await client.request(path, { json: { author: 'Eve', body: this.#name('reply'), parent } })
      const json = { author: 'Guest', body: this.#name('relayed'), visitor: this.#visitor }
      await client.request(path, { json })
    }
  }

  async #changeInBulk(editor: User): Promise<void> {
    const ids: string[] = []
    for (const topic of topics) {
      const json = { title: this.#name(`note-${topic}`), body: 'A note.' }
      const id = extract(await this.#createClient().request('/api/posts', { json }), /"id":"(\w+)/)
      await editor.request(`/admin/posts/${id}`)
      ids.push(id)
    }
    const path = '/admin/posts'
    const submit = (fields: object) =>
      editor.request(path, { form: { every: ids.join(' '), ...fields } })
    await submit({ do: 'tag', tag: this.#name('notes') })
    const seen = extract(await editor.request(`${path}?shelf=draft`), /name="seen" value="([^"]*)"/)
    const step = await submit({ do: 'published', seen })
    await editor.request(path, fillForm(step, 'id="publish-step"'))
    // Otherwise the time of the next poll would decide whether the retracted posts are emailed.
    await this.#cluster.advance(deliveryMs)
    await submit({ do: 'deleted', every: ids[0] })
    await submit({ do: 'draft', every: ids[1] })
    for (const [index, status] of [410, 404, 200].entries())
      this.#statuses.set(`/posts/${this.#name(`note-${topics[index]}`)}`, status)
    this.#statuses.set(`/tags/${this.#name('notes')}`, 200)
  }

  async #renameTags(editor: User): Promise<void> {
    for (const topic of topics) {
      const [from, rename] = [this.#name(topic, this.#round - 1), this.#name(topic)]
      const path = topic === topics[0] ? '/admin/tags' : '/admin/posts'
      await editor.request(`${path}?tag=${from}`, { form: { rename } })
      this.#statuses.set(`/tags/${from}`, 301).set(`/tags/${rename}`, 200)
    }
  }

  async #read(): Promise<void> {
    for (const server of this.#cluster.servers) {
      const reader = new User('reader', server, this.transcript)
      for (const [path, status] of this.#statuses) await reader.request(path, { status })
      for (const path of ['/search?', '/api/search?', '/api/search?author=ada&']) {
        const results = await reader.request(`${path}q=word${this.#round}x`)
        if (!results.includes(this.#name('essay'))) this.transcript.fail(`${path} lacks the post`)
      }
    }
  }

  async #requestUnknown(): Promise<void> {
    const reader = this.#createUser('reader')
    for (const [index, topic] of topics.entries()) {
      const [name, year] = [this.#name(`no-${topic}`), 1980 + topics.length * this.#round + index]
      for (const path of listUnknownPaths(name, year)) await reader.request(path, { status: 404 })
      for (const filter of ['slug', 'tag', 'author'])
        await reader.request(`/api/posts?${filter}=${name}`)
      for (const resource of ['posts', 'comments', 'webhooks'])
        await this.#createClient().request(`/api/${resource}/${derivedId(name)}`, { status: 404 })
      const token = this.#server.token.replace(/(?<=^.{10}).{4}/, String(year))
      await this.#createUser('invalid token', token).request('/api/tokens', { status: 401 })
    }
  }

  #recordEmails(from: number): void {
    for (const { to, subject, text } of this.#cluster.emails.slice(from))
      if (to !== moderator) this.transcript.record(`${to}, ${subject}`, text)
    const ids = this.#cluster.emails.map(({ to, id }) => `${to} ${id}`)
    expect(ids).toEqual([...new Set(ids)])
    expect(this.#readInbox(subscriber)).toContain(this.#name('essay'))
    // The exact time decides which other comments the moderator's email includes.
    const inbox = this.#readInbox(moderator)
    this.transcript.record(moderator, (inbox.match(/^> held.*/gm) ?? []).join('\n'))
    expect(inbox).toContain(this.#name('held'))
    for (const topic of topics)
      expect(this.#readInbox(this.#email(topic))).toContain(this.#name('reply'))
  }

  #recordWebhooks(): void {
    // Delivery is at least once, so count each event once, as a receiver does.
    const events: string[] = []
    for (const { body } of this.#webhooks) {
      const { type, data } = JSON.parse(body) as {
        type: string
        data: { eventId: string; url?: string }
      }
      if (!this.#eventIds.has(data.eventId)) events.push(`${type} ${data.url ?? ''}`)
      this.#eventIds.add(data.eventId)
    }
    this.transcript.record('deliveries', events.sort().join('\n'))
    expect(events.join()).toContain(this.#name('essay'))
  }
}
