/**
 * `together.*`: ten authors edit a 500 KB post with 20,000 earlier scattered keystrokes while a reader loads pages.
 *
 *     ten simulated editors (same requests and delays as the browser) ─▶ one server, then two ◀─ reader
 */

import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import * as Y from 'yjs'

import type { PostView, WorkingCopyUpdate } from '../../src/store/blog/blog.ts'
import { openBlog } from '../../src/store/open-blog.ts'
import { cheapPasswords } from '../../src/simulator/world/cheap-passwords.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import { realClock } from '../support/real-clock.ts'
import { SharedWindow } from '../../src/simulator/clients/shared-window.ts'
import { makeText, seeded } from './blog-data.ts'
import type { CalmReader } from './calm-reader.ts'
import { connectBuilt } from './connect-built.ts'
import { cpuMs } from './machine.ts'
import { residentMib } from './memory.ts'
import type { Part } from './part.ts'
import { freshFolder, startProgram, startServe, type Served } from './program.ts'
import { showNumber } from './report.ts'
import { percentile } from './statistics.ts'
import { startWorker } from './worker.ts'

const writerCount = 10
const earlierKeys = 20_000
/** Five keystrokes per second. Every tenth is a deletion. */
const keyMs = 200
/** The editor's intervals between sync requests, and between autosaves of a post of this size. */
const pausesMs = { typing: 60, together: 200, draft: 28_000 }
const below = seeded(45)

export const togetherPart: Part = {
  names: ['together.one', 'together.two', 'together.reader'],
  isExtra: true,

  async run({ cleanUp, tell, done, wants, loadSeconds, profileFolder }) {
    const folder = freshFolder('together')
    cleanUp(folder.remove)
    const env = { SESSION_SECRET: randomBytes(32).toString('hex') }
    const first = await startServe(folder.path, { env, sync: true, profileFolder })
    cleanUp(first.stop)
    const writers = await sitDown(first)
    const reader = startWorker<CalmReader>('paced-reader.ts')
    cleanUp(reader.end)
    const read = (seconds: number) =>
      reader.call('read', { url: `${first.url}/posts/short`, seconds })
    await read(2)
    const atRest = await read(5)
    const restMib = residentMib(first.pid) ?? 0
    for (const [at, writer] of [...writers, ...writers].entries()) {
      await writer.exchange(first.url)
      if (at < writerCount) writer.typeAllOver(earlierKeys / writerCount)
    }

    async function measure(name: string, urls: readonly string[], floor: number) {
      for (const writer of writers) await writer.exchange(first.url)
      const count = async () => ({
        cpu: cpuMs(first.pid) ?? 0,
        puts: await putsOf(folder.path),
        bytes: Y.encodeStateAsUpdate(writers[0]?.window.doc ?? new Y.Doc()).length,
      })
      const before = await count()
      const [reads, { delays, keys }] = await Promise.all([
        read(loadSeconds),
        writeFor(writers, urls, loadSeconds),
      ])
      const after = await count()
      const each = (what: keyof typeof after, share: number): string =>
        showNumber((after[what] - before[what]) / share)
      tell(
        `${name}: ${keys} keystrokes, ${each('bytes', keys)} bytes each; per second: ${each('puts', loadSeconds)} puts, ` +
          `${each('cpu', loadSeconds)} ms of CPU; ${showNumber(residentMib(first.pid) ?? 0)} MiB, ${showNumber(restMib)} before`,
      )
      if (wants(name)) done({ name, ...figuresOf(delays), floor })
      return reads
    }

    const reads = await measure('together.one', [first.url], 500)
    if (wants('together.reader')) {
      done({ name: 'together.reader', ...figuresOf(reads), floor: figuresOf(atRest).value })
    }
    if (!wants('together.two')) return
    const own = { RIAK_NODES: first.address, RINGPOST_DATA: join(folder.path, 'second'), PORT: '0' }
    const second = startProgram({ args: ['serve'], env: { ...env, ...own } })
    cleanUp(second.stop)
    const [, url = ''] = await second.says(/^Pages +(http:\S+)/m)
    await writers[0]?.exchange(url)
    await measure('together.two', [first.url, url], 2_000)
  },
}

function figuresOf(samples: readonly number[]) {
  const sorted = samples.toSorted((a, b) => a - b)
  const at = (share: number): number => percentile(sorted, share)
  return { value: at(0.95), unit: 'ms', p50: at(0.5), p99: at(0.99) } as const
}

async function putsOf(dataFolder: string): Promise<number> {
  const node = readFileSync(join(dataFolder, 'riak/node.json'), 'utf8')
  const { host, port } = (JSON.parse(node) as { http: { host: string; port: number } }).http
  const stats = await (await fetch(`http://${host}:${port}/stats`)).json()
  return (stats as { node_puts_total: number }).node_puts_total
}

/** Creates the accounts and posts. */
async function sitDown({ address }: Served): Promise<readonly Writer[]> {
  const riak = await connectBuilt(address)
  const parts = { clock: realClock(), random: seededRandom(45), passwords: cheapPasswords() }
  const blog = await openBlog({ ...parts, riak, site: 'blog', log: { write: () => undefined } })
  const by = 'bench'
  const short = { title: 'Short', body: makeText(5_000, below), status: 'published' } as const
  await blog.posts.create(short, { by })
  const { post } = await blog.posts.create({ title: 'Long', body: makeText(5e5, below) }, { by })
  const writers: Writer[] = []
  for (let number = 0; number < writerCount; number++) {
    const name = `writer${number}`
    const password = 'ferns under a quiet granite bridge'
    const account = await blog.authors.add({ name, role: 'editor', password }, by)
    writers.push(new Writer(name, (await blog.sessions.start(account, { agent: by })).token, post))
  }
  await blog.stop()
  await riak.stop()
  return writers
}

class Writer {
  readonly window: SharedWindow
  readonly #token: string
  readonly #post: PostView
  #names = ''
  #held = ''

  constructor(name: string, token: string, post: PostView) {
    this.window = new SharedWindow(name, post)
    this.#token = token
    this.#post = post
  }

  press(at: number, count: number): void {
    if (count % 10 === 9) this.window.text.delete(at, 1)
    else this.window.text.insert(at, 'k')
  }

  typeAllOver(keys: number): void {
    const { doc, text } = this.window
    doc.transact(() => {
      for (let count = 0; count < keys; count++) this.press(below(text.length), count)
    })
  }

  async exchange(url: string): Promise<void> {
    const { window, count, shared } = this.window.report()
    const { text, has, stamp, basis, typed } = shared
    const caret = randomBytes(12).toString('base64')
    const fields = { window, count, text, has, stamp, basis, caret, named: this.#names, ...typed }
    const answer = (await this.#send(`${url}/admin/posts/${this.#post.id}/together`, fields)) as {
      readonly shared: WorkingCopyUpdate
      readonly others: readonly { readonly account: string }[]
    }
    if (answer.shared.isFull) throw new Error('the working copy is full')
    this.#names = answer.others.map(({ account }) => account).join(' ')
    this.window.take(answer.shared)
  }

  async keepUnsaved(url: string): Promise<void> {
    const [held, version] = [this.#held, randomBytes(32).toString('hex')]
    this.#held = version
    const form = { title: 'Long', kind: 'post', body: this.window.text.toJSON() }
    const fields = { ...form, held, version, together: this.window.mark(), shared: 1 }
    await this.#send(`${url}/admin/posts/${this.#post.id}/typing`, fields)
  }

  async #send(url: string, fields: Readonly<Record<string, string | number>>): Promise<unknown> {
    const body = Object.entries<string | number>({
      ...fields,
      was: this.#post.revision,
      zone: 'UTC',
    })
      .map(([name, text]) => `${name}=${String(text).replace(/[%&+=]/g, encodeURIComponent)}`)
      .join('&')
    const headers = {
      accept: 'application/json',
      'content-type': 'application/x-www-form-urlencoded',
      'sec-fetch-site': 'same-origin',
      cookie: `ringpost_session=${this.#token}`,
    }
    const answer = await fetch(url, { method: 'POST', headers, body })
    if (!answer.ok)
      throw new Error(`${url} responded with ${answer.status}: ${await answer.text()}`)
    return answer.json()
  }
}

/** @returns the latency in ms from each keystroke to each other editor. */
async function writeFor(writers: readonly Writer[], urls: readonly string[], seconds: number) {
  const endMs = performance.now() + seconds * 1_000
  const typedAtMs = new Map<string, number>()
  const delays: number[] = []
  let keys = 0
  const write = async (writer: Writer, number: number): Promise<void> => {
    const { doc, text } = writer.window
    const url = urls[number % urls.length] ?? ''
    const hear = ({ local, beforeState, afterState }: Y.Transaction): void => {
      for (const [client, end] of afterState) {
        for (let clock = beforeState.get(client) ?? 0; clock < end; clock++) {
          const sinceMs = typedAtMs.get(`${client} ${clock}`)
          if (local) typedAtMs.set(`${client} ${clock}`, performance.now())
          else if (sinceMs !== undefined) delays.push(performance.now() - sinceMs)
        }
      }
    }
    doc.on('afterTransaction', hear)
    let pressed = 0
    let wake = (): void => undefined
    const type = async (): Promise<void> => {
      await rest(below(keyMs))
      for (let count = 0; performance.now() < endMs; count++, keys++) {
        writer.press(below(text.length), count)
        pressed++
        wake()
        await rest(keyMs / 2 + below(keyMs))
      }
    }
    const report = async (): Promise<void> => {
      while (performance.now() < endMs + 2_000) {
        const reported = pressed
        await writer.exchange(url)
        const woken = new Promise<void>((resolve) => (wake = resolve))
        await Promise.race([woken, rest(pressed > reported ? pausesMs.typing : pausesMs.together)])
      }
    }
    const keep = async (): Promise<void> => {
      let pauseMs = (pausesMs.draft * number) / writerCount
      for (; performance.now() + pauseMs < endMs; pauseMs = pausesMs.draft) {
        await rest(pauseMs)
        await writer.keepUnsaved(url)
      }
    }
    await Promise.all([type(), report(), keep()])
    doc.off('afterTransaction', hear)
  }
  await Promise.all(writers.map(write))
  const texts = new Set(writers.map(({ window }) => window.text.toJSON()))
  if (texts.size > 1)
    throw new Error('the editors still differ two seconds after the last keystroke')
  return { delays, keys }
}
