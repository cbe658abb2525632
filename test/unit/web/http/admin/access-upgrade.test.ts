/** Tokens, preview links and posts as 0.6.0 stored them. Nobody loses access unnoticed. */

import { describe, expect, test } from 'vitest'

import { assignAuthor } from '../../../../../src/cli/commands/author.ts'
import { listTokens, revokeToken } from '../../../../../src/cli/commands/token.ts'
import type { Clock } from '../../../../../src/common/ports.ts'
import { dayMs } from '../../../../../src/common/time/time-zone.ts'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { createSignature } from '../../../../../src/web/http/request/security.ts'
import {
  laterClock,
  openAccountsSite,
  openPost,
  readForm,
  readText,
  runCommand,
  title,
  type AccountsSite,
} from '../../../../support/accounts-site.ts'
import { changeProfile } from '../../../../support/change-account.ts'
import { blogOn } from '../../../../support/open-blog.ts'
import { patientClock } from '../../../../support/patient-clock.ts'
import { testSecret } from '../../../../support/test-app.ts'
import { createBlogServer, writerAt } from '../../../../support/writers.ts'

const password = 'a few good words'

/** Removes the fields that 0.6.0 did not write from a stored record, and adds those that it did. */
async function downgrade(
  { blog: { store } }: AccountsSite,
  type: string,
  key: string,
  fields = {},
) {
  const at = { type, bucket: 'blog', key }
  const { siblings, context } = (await store.get(at))!
  const stored = JSON.parse(Buffer.from(siblings[0]!.value).toString()) as object
  const kept = Object.entries(stored).filter(
    ([name]) => !/^(accessReset:|isStartedByToken)/.test(name),
  )
  const value = Buffer.from(JSON.stringify({ ...Object.fromEntries(kept), ...fields }))
  await store.put(at, { ...siblings[0]!, value }, { context })
}

/** Starts a server that has cached nothing. */
async function restart({ blog: { store }, owner, sam }: AccountsSite, clock: Clock = laterClock()) {
  const blog = await blogOn(store, { clock })
  const server = createBlogServer(blog)
  return { blog, server, owner: owner.at(server), sam: sam.at(server) }
}

describe('a token without an access id', () => {
  const alert = 'API tokens that have stopped'

  async function setUp() {
    const site = await openAccountsSite()
    const { blog, heal } = site
    for (const name of ['stays', 'left', 'demoted', 'returned'])
      await blog.authors.add({ name, role: 'admin' }, 'owner')
    await heal()
    const tokens = new Map<string, string>()
    for (const createdBy of [
      undefined,
      'operator',
      'stays',
      'left',
      'demoted',
      'returned',
      'erased',
    ]) {
      const name = `by ${createdBy ?? 'unknown'}`
      tokens.set(name, (await blog.tokens.create({ name, scope: 'read', createdBy })).token)
    }
    await heal()
    await blog.authors.close('left', 'owner')
    for (const name of ['demoted', 'returned']) await blog.authors.setRole(name, 'editor', 'owner')
    await blog.authors.setRole('returned', 'admin', 'owner')
    for (const name of ['left', 'demoted', 'returned']) await downgrade(site, 'authors', name)
    const listWorking = async () => {
      const { tokens: fresh } = await blogOn(blog.store)
      const callers = await Promise.all(
        [...tokens.values()].map((each) => fresh.authenticate(each)),
      )
      return callers.flatMap((caller) => caller?.name ?? [])
    }
    return { ...(await restart(site)), listWorking }
  }

  test('works if it belongs to the site, or until its creator’s access ends', async () => {
    const { blog, listWorking } = await setUp()
    await changeProfile(blog, 'stays', { password })
    await blog.authors.add({ name: 'left', role: 'admin' }, 'owner', { reactivate: true })
    expect(await listWorking()).toEqual(['by unknown', 'by operator', 'by stays'])
    await blog.authors.setPassword('stays', password, 'operator')
    expect(await listWorking()).toEqual(['by unknown', 'by operator'])
  })

  test('is marked by `token list` and in the admin if it has stopped, until it is revoked', async () => {
    const { blog, owner, sam } = await setUp()
    const { stdout } = await runCommand(blog, listTokens)
    const marked = stdout.filter((line) => line.includes('stopped')).map((line) => line.split('\t'))
    const names = ['by demoted', 'by erased', 'by left', 'by returned']
    expect(marked.map((columns) => columns.at(-2)).sort()).toEqual(names)
    const dashboard = await readText(owner.get('/admin'))
    for (const text of [alert, ...names]) expect(dashboard).toContain(text)
    expect((await readText(owner.get('/admin/tokens'))).match(/Stopped:/g)).toHaveLength(4)
    expect(await readText(sam.get('/admin'))).not.toContain(alert)
    for (const [id = ''] of marked) await runCommand(blog, (command) => revokeToken(command, id))
    expect(await readText(owner.get('/admin'))).not.toContain(alert)
  })
})

describe('a preview link without an issuer', () => {
  test.each<[string, (site: Awaited<ReturnType<typeof restart>>, id: string) => Promise<unknown>]>([
    ['an account is closed', ({ blog }) => blog.authors.close('sam', 'owner')],
    [
      'an account is recovered',
      ({ blog }) => blog.authors.setPassword('sam', password, 'operator'),
    ],
    [
      'an account is erased',
      ({ blog }) => blog.erasures.erase({ kind: 'person', id: 'sam' }, 'owner'),
    ],
    ['it is reset', ({ blog }, id) => blog.posts.resetPreviewLinks(id)],
  ])('works until %s', async (_, end) => {
    const old = await openAccountsSite()
    const id = await old.create()
    const site = await restart(old, patientClock())
    const day = Math.floor(Date.now() / dayMs) + 7
    const link = `/preview/${id}?key=${day}.${createSignature('preview 1', `${id} ${day}`, testSecret)}`
    await site.blog.authors.setRole('kim', 'editor', 'owner')
    await changeProfile(site.blog, 'kim', { password })
    expect((await site.server.request(link)).status).toBe(200)
    await end(site, id)
    expect((await site.server.request(link)).status).toBe(404)
  })
})

describe('a post that only a byline gave a user', () => {
  const alert = 'can no longer edit posts that have their byline'

  async function setUp() {
    const old = await openAccountsSite()
    const { blog, server, create } = old
    await writerAt(server, blog, 'eve', 'editor')
    await changeProfile(blog, 'eve', { displayName: 'Sam' })
    const createOld = async (input: PostInput, by: string, fields = {}) => {
      const id = await create(input, by)
      await blog.settle()
      await downgrade(old, 'posts', id, fields)
      return id
    }
    const lost = [
      await createOld({ author: 'sam' }, 'owner', { defaultByline: 'owner' }),
      await createOld({ author: 'Sam', status: 'published' }, 'import'),
    ]
    // These bylines were filled in from a display name, and gave nothing.
    const others = [
      await createOld({ author: 'Sam' }, 'owner', { defaultByline: 'Sam' }),
      await createOld({ author: 'Sam' }, 'eve'),
      await create({ author: 'sam' }),
    ]
    const own = await createOld({ author: 'sam' }, 'sam')
    await createOld({ author: 'eve' }, 'owner')
    const site = await restart(old)
    const listOpen = async () => {
      const ids = [...lost, ...others, own]
      const statuses = await Promise.all(ids.map((id) => openPost(site.sam, id)))
      return ids.filter((_, at) => statuses[at] === 200)
    }
    expect(await listOpen()).toEqual([own])
    expect(await readText(site.owner.get('/admin'))).toContain(alert)
    return { ...site, lost, own, listOpen }
  }

  test('is listed by `author assign --dry-run`, and handed over without that option', async () => {
    const { blog, owner, lost, own, listOpen } = await setUp()
    const assign = async (dryRun: boolean) =>
      (await runCommand(blog, (command) => assignAuthor(command, undefined, { dryRun }))).stdout
    expect(await assign(true)).toEqual(lost.map((id) => `sam\t${id}\t${title}`))
    expect(await listOpen()).toEqual([own])
    await assign(false)
    expect([await listOpen(), await assign(true)]).toEqual([[...lost, own], []])
    expect(await readText(owner.get('/admin'))).not.toContain(alert)
  })

  test.each(['', 'dismiss'])(
    'is shown in the admin until it is decided (do=%s)',
    async (action) => {
      const { owner, lost, own, listOpen } = await setUp()
      const form = await readForm(owner.get('/admin/handover'), 'name="post[]"')
      form.set('do', action)
      expect(await readText(owner.post('/admin/handover', form))).toMatch(
        /2 posts updated. Byline Find posts $/,
      )
      expect(await listOpen()).toEqual(action === 'dismiss' ? [own] : [...lost, own])
      expect(await readText(owner.get('/admin'))).not.toContain(alert)
    },
  )
})
