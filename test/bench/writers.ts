/** Simulated authors whose editors send the same requests as the browser. */

import { randomBytes } from 'node:crypto'

import { openBlog } from '../../src/store/open-blog.ts'
import { cheapPasswords } from '../../src/testing/simulator/world/cheap-passwords.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { realClock } from '../support/real-clock.ts'
import { SyncClient } from '../../src/common/collaboration/client.ts'
import type {
  EditorSyncResponse,
  SyncRequest,
  SyncState,
} from '../../src/common/collaboration/protocol.ts'
import { connectBuilt } from './connect-built.ts'
import { makeText, seeded } from './blog-data.ts'
import type { RunningServer } from './program.ts'

const randomInt = seeded(45)

/** Creates `count` accounts, a draft that they edit (`body`, or `chars` generated characters), and the post `/posts/short`. */
export async function createWriters(
  { address }: RunningServer,
  {
    count,
    ...draft
  }: { readonly count: number } & ({ readonly chars: number } | { readonly body: string }),
): Promise<readonly Writer[]> {
  const riak = await connectBuilt(address)
  const parts = { clock: realClock(), random: seededRandom(45), passwords: cheapPasswords() }
  const blog = await openBlog({ ...parts, riak, site: 'blog', log: { write: () => undefined } })
  const by = 'bench'
  const short = { title: 'Short', body: makeText(5_000, randomInt), status: 'published' } as const
  await blog.posts.create(short, { by })
  const { post } = await blog.posts.create(
    { title: 'Long', body: 'body' in draft ? draft.body : makeText(draft.chars, randomInt) },
    { by },
  )
  const { state } = await blog.workingCopies.open(post.id, post, 'UTC')
  const writers: Writer[] = []
  for (let number = 0; number < count; number++) {
    const name = `writer${number}`
    const password = 'ferns under a quiet granite bridge'
    const account = await blog.authors.add({ name, role: 'editor', password }, by)
    writers.push(
      new Writer(state, (await blog.sessions.start(account, { agent: by })).token, post.id),
    )
  }
  await blog.stop()
  await riak.stop()
  return writers
}

export class Writer {
  readonly client: SyncClient
  readonly token: string
  readonly postId: string
  #server = ''
  #shown = ''

  constructor(state: SyncState, token: string, postId: string) {
    const window = randomBytes(8).toString('hex')
    this.client = new SyncClient({ state, window, send: (request) => this.#send(request) })
    this.token = token
    this.postId = postId
  }

  press(at: number, count: number): void {
    if (count % 10 === 9) this.client.body.delete(at, 1)
    else this.client.body.insert(at, 'k')
  }

  typeAllOver(keys: number): void {
    const { doc, body: text } = this.client
    doc.transact(() => {
      for (let count = 0; count < keys; count++) this.press(randomInt(text.length), count)
    })
  }

  async exchange(url: string, isTyping = false): Promise<void> {
    this.#server = url
    this.client.caret = randomBytes(12).toString('base64')
    await this.client.sync({ mayDefer: isTyping })
  }

  async #send(request: SyncRequest): Promise<EditorSyncResponse> {
    const url = `${this.#server}/admin/posts/${this.postId}/sync`
    const body = `shown=${this.#shown}&sync=${encodeURIComponent(JSON.stringify(request))}`
    const headers = {
      accept: 'application/json',
      'content-type': 'application/x-www-form-urlencoded',
      'sec-fetch-site': 'same-origin',
      cookie: `ringpost_session=${this.token}`,
    }
    const response = await fetch(url, { method: 'POST', headers, body })
    if (!response.ok)
      throw new Error(`${url} responded with ${response.status}: ${await response.text()}`)
    const result = (await response.json()) as EditorSyncResponse
    this.#shown = result.shown
    return result
  }
}
