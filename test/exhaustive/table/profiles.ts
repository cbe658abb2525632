/** The rows for the two site tables, and for renaming an author or a tag that has a profile. */

import assert from 'node:assert/strict'

import { authorKey } from '../../../buckets/names.ts'
import { profileId, type Profile } from '../../../buckets/sites/profiles.ts'
import { defineSubject, type Facts, type Operation, type Subject } from '../harness/subject.ts'
import { send, type Fields, type User } from '../harness/user.ts'
import { createAccount, name as account, reportsDone } from './account-fixture.ts'
import { createPost, postId } from './post-fixture.ts'

type Kind = 'author' | 'tag'

/** The name that the post has now, which a rename changes from `ana` to `anna`. */
async function readKey({ server }: User, kind: Kind): Promise<string> {
  const post = await server.blog.posts.read(postId)
  assert(post)
  return kind === 'author' ? authorKey(post.author) : post.tags.join()
}

const viaApi = (kind: Kind, change: Partial<Profile>) => async (user: User) => {
  const path = `/api/profiles/${kind}s/${await readKey(user, kind)}`
  await user.load(user.api('GET', path))
  return user.api('PATCH', path, change)
}

const viaForm = (kind: Kind, set: Fields) => ({
  prepare: async (user: User) =>
    user.fill(`/admin/${kind}s/profile?${kind}=${await readKey(user, kind)}`, 'id="profile"', {
      set,
    }),
  isAcknowledged: ({ status }: { status: number }) => status === 303,
})

const defineProfileSubject = (
  name: string,
  kind: Kind,
  operations: readonly Operation[],
): Subject =>
  defineSubject({
    name,
    pages: {
      paths: [`/${kind}s/ana`, `/${kind}s/anna`, '/posts/walk'],
      texts: ['Keeps bees', 'Sails boats', 'Rows home', '/portrait.png', 'https://home.example/'],
    },
    async setUp({ server }) {
      await createAccount(server.blog)
      await createPost(server, { status: 'published', author: 'Ana', tags: ['ana'] })
      // A stale replica has missed the last change.
      for (const change of [
        { description: 'A first draft', ...(kind === 'author' && { account }) },
        { description: 'Keeps bees', image: '/portrait.png' },
      ])
        await server.blog.profiles.change([[`${kind}/ana`, change]], { by: 'first' })
    },
    async read(user, _fixture, store) {
      const { profiles, erasures } = user.server.blog
      await erasures.reapply()
      const key = await readKey(user, kind)
      await profiles.load(true)
      // A rename moves the profile first, and one that was interrupted is finished by repeating it.
      const isMoved = profiles.entries.has(profileId(`${kind}/anna`))
      const { description, image, links } = profiles.get(`${kind}/${isMoved ? 'anna' : key}`)
      if (operations.includes(erase)) assert.equal(store.contains('/portrait.png'), image !== '')
      return { key, description, image, links: links.map(({ url }) => url).join() }
    },
    lastWriteWins: ['description'],
    operations,
  })

const describeIt = (kind: Kind): Operation => ({
  name: 'edit the description',
  ...viaForm(kind, { description: 'Sails boats' }),
  effect: { description: 'Sails boats' },
})

const clearDescription = (kind: Kind): Operation => ({
  name: 'clear the description',
  ...viaForm(kind, { description: '' }),
  effect: { description: '' },
  isRetraction: true,
})

const rename = (kind: Kind): Operation => ({
  name: 'rename with the API',
  prepare: (user) => user.api('PATCH', `/api/${kind}s/ana`, { name: 'anna' }),
  isAcknowledged: ({ status, text }) => status === 200 && text.includes('"failed":0'),
  effect: { key: 'anna' },
  regressions: /description" from a stale form, with its clock ahead/,
})

const addLink: Operation = {
  name: 'add a link',
  ...viaForm('author', { links: 'Home https://home.example/' }),
  effect: { links: 'https://home.example/' },
}

const erase: Operation = {
  name: 'erase the linked account',
  prepare: (user) => user.api('POST', '/api/erasures', { kind: 'person', id: account }),
  effect: { description: '', image: '', links: '' },
  isRetraction: true,
}

const profile = defineProfileSubject('a profile', 'author', [
  describeIt('author'),
  clearDescription('author'),
  {
    name: 'write a new description',
    follows: 'clear the description',
    ...viaForm('author', { description: 'Rows home' }),
    effect: { description: 'Rows home' },
  },
  addLink,
  {
    name: 'remove the image with the API',
    prepare: viaApi('author', { image: '' }),
    effect: { image: '' },
    isRetraction: true,
  },
])

const renamedAuthor = defineProfileSubject('an author with a profile', 'author', [
  rename('author'),
  clearDescription('author'),
  addLink,
  erase,
])

const authorInList = defineProfileSubject('an author in the list of authors', 'author', [
  {
    name: 'rename',
    prepare: (user) =>
      user.fill('/admin/authors?author=ana', 'name="rename"', { set: { rename: 'Anna' } }),
    isAcknowledged: ({ headers }) => /\?done=[^&]+$/.test(headers.get('location') ?? ''),
    effect: { key: 'anna' },
  },
  describeIt('author'),
])

const renamedTag = defineProfileSubject('a tag with a profile', 'tag', [
  rename('tag'),
  describeIt('tag'),
  clearDescription('tag'),
])

const rulesPath = '/admin/redirects'
const rulePaths = ['/old', '/other', '/added', '/sent']

/** What a reader gets at each path, which must agree with the table. */
async function readRedirects({ server }: User): Promise<Facts> {
  const rules = await server.blog.redirects.list()
  const facts: Record<string, string> = {}
  for (const path of rulePaths) {
    const { status, headers } = await send(server, { method: 'GET', path, headers: {} })
    facts[path] = headers.get('location') ?? String(status)
    assert.equal(facts[path], rules.find(({ from }) => from === path)?.to ?? '404')
  }
  return facts
}

const setRule = (name: string, page: string, from: string, to: string): Operation => ({
  name,
  prepare: (user) => user.fill(page, 'id="redirect"', { set: { from, to } }),
  isAcknowledged: reportsDone,
  effect: { [from]: to },
})

const toRule = (from: string, to: string) => ({ from, to, status: 301 }) as const

const defineRedirectSubject = (name: string, operations: readonly Operation[]): Subject =>
  defineSubject({
    name,
    async setUp({ server }) {
      for (const from of ['/other', '/old'])
        await server.blog.redirects.set([toRule(from, '/first')], { by: 'first' })
    },
    read: readRedirects,
    lastWriteWins: ['/old'],
    operations,
  })

const redirect = defineRedirectSubject('a redirect', [
  {
    ...setRule('change its target', `${rulesPath}?from=/old`, '/old', '/second'),
    regressions: /pasting" before a retry, with its clock ahead/,
  },
  {
    name: 'delete',
    prepare: (user) => user.fill(rulesPath, 'name="from" value="/old"'),
    isAcknowledged: reportsDone,
    effect: { '/old': '404' },
    isRetraction: true,
  },
  { ...setRule('add it again', rulesPath, '/old', '/third'), follows: 'delete' },
  {
    name: 'replace it by pasting',
    follows: 'change its target',
    prepare: (user) => user.fill(rulesPath, 'id="redirects"', { set: { rules: '/old /fourth' } }),
    isAcknowledged: reportsDone,
    effect: { '/old': '/fourth' },
  },
])

const redirectTable = defineRedirectSubject('the table of redirects', [
  setRule('add a rule', rulesPath, '/added', '/first'),
  {
    name: 'add a rule with the API',
    async prepare(user) {
      await user.load(user.api('GET', '/api/redirects'))
      return user.api('PATCH', '/api/redirects', { redirects: [toRule('/sent', '/first')] })
    },
    effect: { '/sent': '/first' },
  },
  {
    name: 'delete a rule with the API',
    async prepare(user) {
      await user.load(user.api('GET', '/api/redirects'))
      return user.api('DELETE', '/api/redirects?from=/old')
    },
    effect: { '/old': '404' },
    isRetraction: true,
  },
])

export const profileSubjects = [
  profile,
  renamedAuthor,
  authorInList,
  renamedTag,
  redirect,
  redirectTable,
]
