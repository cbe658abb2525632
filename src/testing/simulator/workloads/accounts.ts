/**
 * Accounts are closed, demoted and secured on one server while they are used and changed on another. It includes
 * `issued-access.ts` and `handovers.ts`.
 */

import type { AuthorView, Role } from '../../../store/blog/blog.ts'
import { toFailedDelivery, type Actor } from '../clients/actor.ts'
import { bearer, createToken, signInRequest, tokenSchema } from '../clients/api.ts'
import type { HeaderMap } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { History, Write, type Effect } from '../model/history.ts'
import { setUpHandovers } from './handovers.ts'
import { IssuedAccess } from './issued-access.ts'
import {
  administrator,
  defineWorkload,
  initialPassword,
  type Fixture,
  type Workload,
} from './workload.ts'

const weights = {
  signIn: 4,
  signOut: 1,
  changePassword: 2,
  endSessions: 2,
  changeProfile: 1,
  promote: 2,
  demote: 2,
  makeContributor: 1,
  close: 1,
  usePasskey: 1,
  removePasskey: 1,
  createToken: 1,
  useToken: 4,
  revokeToken: 3,
  disableReviewEmails: 1,
  enableReviewEmails: 1,
  changeOwnPassword: 1,
  promoteAuthor: 1,
  issueToken: 1,
  issueDescendant: 1,
  handOver: 3,
  takeBack: 2,
  saveAsRecipient: 3,
}

type Aspect =
  | 'account is open'
  | 'account is an administrator'
  | 'initial password works'
  | 'initial session and app work'
  | 'passkey exists'

interface Credential {
  readonly name: string
  readonly headers: HeaderMap
  readonly history: History<'credential works'>
}

interface Account {
  readonly name: string
  /** The account as it was created. */
  readonly owner: AuthorView
  readonly history: History<Aspect>
  readonly settings: History<'review emails are on'>
  readonly access: IssuedAccess
  readonly passwords: string[]
  readonly initialSession: HeaderMap
  readonly app: HeaderMap
  /** Opened during the run, all with the initial password. */
  readonly sessions: Credential[]
}

const initialTokens = 6
const passkey = { id: 'cGFzc2tleQ', publicKey: 'a2V5', agent: '', counter: 0 }

async function addAccount(
  { client }: Fixture,
  name: string,
  role: Role = 'admin',
): Promise<Account> {
  const { owner, post, grant } = await client.store(async ({ authors, passkeys, apps, posts }) => {
    const account = await authors.add({ name, role, password: initialPassword }, administrator)
    await passkeys.addOwn(account, passkey)
    return {
      owner: account,
      post: (await posts.create({ title: `Draft of ${name}` }, { by: name })).post,
      grant: await apps.grant(account, { client: 'https://app.example.org/', grants: ['create'] }),
    }
  })
  const { cookies } = (await client.request(signInRequest(name, initialPassword))).assertSuccess()
  const app = bearer(grant?.token ?? '')
  const access = new IssuedAccess(name)
  await access.setUp(client, owner, cookies, post.id)
  return {
    name,
    owner,
    access,
    history: new History(),
    settings: new History(),
    passwords: [initialPassword],
    initialSession: cookies,
    app,
    sessions: [],
  }
}

function recordPassword(actor: Actor, { history, passwords }: Account, ...retracts: Aspect[]) {
  const password = `the password of ${actor.word}`
  passwords.push(password)
  retracts.push('initial password works', 'initial session and app work')
  return { password, write: history.add(actor.label, { retracts }) }
}

async function checkAccount(observer: Observer, account: Account): Promise<void> {
  const { report } = observer
  const { name, history } = account
  const works = async (path: string, headers: HeaderMap): Promise<boolean> =>
    (await observer.find(path, headers)) !== undefined
  const isSignedIn = (headers: HeaderMap): Promise<boolean> => works('/admin/account', headers)

  const stored = await observer.store(({ authors }) => authors.read(name))
  const isOn = stored?.reviewEmails?.isOn === true
  report.requireAspect({ name, history: account.settings }, 'review emails are on', isOn)

  // Trying every password in the form would run into the sign-in rate limit.
  const valid: string[] = []
  for (const password of account.passwords) {
    if (await observer.store(({ authors }) => authors.verify(name, password))) valid.push(password)
  }
  observer.requireSameEverywhere('password', name, valid.join())
  const [password] = valid
  // After two concurrent changes neither password works, since either author may have been an intruder.
  const mayBeLocked = history.retractions('initial password works').length > 1
  if (password === undefined) {
    const role = mayBeLocked ? stored?.role : 'none'
    report.requireAspect(account, 'account is open', role !== 'none')
    if (role !== 'none')
      report.requireAspect(account, 'account is an administrator', role === 'admin')
  } else {
    report.requireAspect(account, 'account is open', true)
    const { cookies } = (await observer.request(signInRequest(name, password))).assertSuccess()
    report.require(
      await isSignedIn(cookies),
      'convergence',
      'a new session works',
      `${name} signed in, but the new session does not work.`,
    )
    report.requireAspect(account, 'initial password works', password === initialPassword)
    report.requireAspect(
      account,
      'account is an administrator',
      await works('/admin/settings', cookies),
    )
    const hasPasskey = (await observer.store(({ passkeys }) => passkeys.list(name))).length > 0
    if (hasPasskey || history.writes.length === 0)
      report.requireAspect(account, 'passkey exists', hasPasskey)
  }

  // A change of role may end sessions too, so only an unchanged account has to keep them.
  for (const isValid of [
    await isSignedIn(account.initialSession),
    await works('/micropub?q=syndicate-to', account.app),
  ]) {
    if (isValid || history.writes.length === 0)
      report.requireAspect(account, 'initial session and app work', isValid)
  }
  const lockout =
    history.bindingRetraction('initial password works') ??
    history.bindingRetraction('account is open')
  for (const session of account.sessions) {
    if (!(await isSignedIn(session.headers))) continue
    report.requireAspect(session, 'credential works', true)
    const detail = `${lockout?.label ?? ''} locked ${name} out, but ${session.name} still works.`
    report.require(
      lockout === undefined,
      'retraction',
      'no session outlives its password or account',
      detail,
    )
  }
}

export const accounts: Workload = defineWorkload(weights, async (fixture) => {
  const all = [
    await addAccount(fixture, 'user-a'),
    await addAccount(fixture, 'user-b'),
    await addAccount(fixture, 'user-c'),
  ]
  /** It is only ever promoted. */
  const author = await addAccount(fixture, 'user-d', 'author')
  const handovers = await setUpHandovers(fixture)
  /** `isNew`: created during the faults, so possibly on few replicas. */
  const tokens: (Credential & { readonly id: string; readonly isNew?: boolean })[] = []
  // Only the first use of a token in an hour is a write, so a race with a revocation needs unused ones.
  for (let index = 0; index < initialTokens; index++) {
    const name = `token-${index}`
    const { id, token } = await createToken(fixture.client, fixture.token, name)
    tokens.push({ id, name, headers: bearer(token), history: new History() })
  }

  const onAccount =
    (operate: (actor: Actor, account: Account) => Promise<unknown>) =>
    async (actor: Actor): Promise<void> => {
      const account = actor.choose.one(all)
      actor.trace(account.name)
      await operate(actor, account)
    }

  const administer = (form: Record<string, string>, effect: Effect<Aspect>) =>
    onAccount(async (actor, { name, history, access }) => {
      const shown = effect.restores && (await actor.store(({ authors }) => authors.read(name)))
      const write = history.add(actor.label, effect)
      if (effect.retracts?.includes('account is open')) access.resets.add(write)
      if (effect.retracts?.includes('account is an administrator'))
        access.resets.addUnlessRepeated(write)
      await actor.send(write, {
        to: 'POST /admin/people',
        headers: fixture.session,
        form: { ...form, name, seen: shown?.roleVersion ?? '' },
      })
    })

  const demoteTo = (role: string) =>
    administer({ do: 'role', role }, { retracts: ['account is an administrator'] })

  const switchReviewEmails = (isOn: boolean) =>
    onAccount((actor, { name, settings }) => {
      const write = settings.set(actor.label, 'review emails are on', isOn)
      return actor.call(write, async ({ authors }) => {
        const version = (await authors.read(name))?.reviewEmails?.version ?? ''
        return authors.setReviewEmails(name, { isOn, version })
      })
    })

  return {
    operations: {
      ...handovers.operations,
      issueToken: onAccount((actor, { access }) => access.issueToken(actor)),
      issueDescendant: onAccount((actor, { access }) => access.issueDescendant(actor)),
      disableReviewEmails: switchReviewEmails(false),
      enableReviewEmails: switchReviewEmails(true),
      signIn: onAccount(async (actor, { name, sessions }) => {
        const response = await actor.sendUntracked(signInRequest(name, initialPassword))
        if (response)
          sessions.push({
            name: `session ${actor.label}`,
            headers: response.cookies,
            history: new History(),
          })
      }),
      signOut: onAccount(async (actor, { sessions }) => {
        if (sessions.length === 0) return
        const { history, headers } = actor.choose.recent(sessions)
        const write = history.retract(actor.label, 'credential works')
        const response = await actor.request({ to: 'POST /admin/logout', headers, form: {} })
        actor.trace(`${actor.server.name} → ${response.headers.get('location') ?? ''}`)
        // The other redirect tells the user that only the cookie was removed.
        write.isAcknowledged = response.headers.get('location') === '/admin/login?signed=out'
      }),
      // An administrator recovers the account, and its user replaces the tokens.
      changePassword: onAccount(async (actor, account) => {
        const { name, access } = account
        const { password, write } = recordPassword(actor, account, 'passkey exists')
        access.resets.add(write)
        await actor.call(write, ({ authors }) => authors.setPassword(name, password, administrator))
        await access.issueToken(actor)
      }),
      changeOwnPassword: onAccount((actor, account) => {
        const { password, write } = recordPassword(actor, account)
        return actor.call(write, async ({ authors }) => {
          const owner = await authors.read(account.name)
          return owner && authors.changeOwn(owner, { password })
        })
      }),
      async promoteAuthor(actor) {
        await actor.call(new Write(actor.label), ({ authors }) =>
          authors.setRole(author.name, 'editor', administrator),
        )
      },
      endSessions: administer({ do: 'end' }, { retracts: ['initial session and app work'] }),
      changeProfile: onAccount((actor, { owner }) =>
        actor.call(new Write(actor.label), ({ authors }) =>
          authors.changeOwn(owner, { displayName: actor.word }),
        ),
      ),
      promote: administer(
        { do: 'role', role: 'admin' },
        { restores: ['account is an administrator'] },
      ),
      demote: demoteTo('author'),
      makeContributor: demoteTo('contributor'),
      close: administer(
        { do: 'close' },
        { retracts: ['account is open', 'initial session and app work'] },
      ),
      usePasskey: onAccount((actor, { name }) => {
        const use = { id: passkey.id, counter: 0, usedAtMs: actor.world.scheduler.nowMs }
        return actor.call(new Write(actor.label), ({ passkeys }) => passkeys.use(name, use))
      }),
      removePasskey: onAccount((actor, { name, history }) =>
        actor.execute(
          history.retract(actor.label, 'passkey exists', 'initial session and app work'),
          ({ passkeys }) => passkeys.remove(name, passkey.id),
        ),
      ),
      async createToken(actor) {
        const response = await actor.sendUntracked({
          to: 'POST /api/tokens',
          headers: { ...fixture.token, 'idempotency-key': actor.word },
          json: { name: actor.word, scope: 'read' },
        })
        if (response === undefined) return
        const { id, token } = response.parse(tokenSchema)
        tokens.push({
          id,
          name: `token ${actor.label}`,
          isNew: true,
          headers: bearer(token),
          history: new History(),
        })
      },
      async useToken(actor) {
        const { id, name, headers, history, isNew = false } = actor.choose.one(tokens)
        const object = { type: 'tokens', key: id } as const
        const { response, mayLookAbsent } = await actor.lookUp(object, '/api/settings', headers)
        const isExplained =
          response.status !== 401 ||
          history.mayBeRetracted('credential works') ||
          (isNew && mayLookAbsent)
        actor.report.require(
          isExplained,
          'not-found',
          'a valid token is called unknown only with evidence from its primaries',
          `${actor.label} was told that the valid ${name} is unknown.`,
        )
      },
      async revokeToken(actor) {
        const { id, headers, history } = actor.choose.one(tokens)
        const write = history.retract(actor.label, 'credential works')
        await actor.send(write, { to: `DELETE /api/tokens/${id}`, headers: fixture.token })
        // Its holder keeps using it, also on servers that have not heard of the revocation.
        const request = { to: 'GET /api/settings', headers }
        for (const server of actor.world.servers)
          await actor.request(request, server).catch(toFailedDelivery)
      },
    },
    async check(observer) {
      for (const account of all) await checkAccount(observer, account)
      for (const { access } of [...all, author]) await access.check(observer)
      await handovers.check?.(observer)
      for (const token of tokens) {
        const response = await observer.find('/api/settings', token.headers)
        observer.report.requireAspect(token, 'credential works', response !== undefined)
      }
    },
    async finish(observer) {
      const password = 'the final password'
      await handovers.finish?.(observer)
      // A promotion stops nothing, and revives nothing.
      for (const { name, access } of [...all, author]) {
        await observer.store(({ authors }) => authors.setRole(name, 'admin', administrator))
        await access.check(observer)
        await observer.store(({ authors }) => authors.setPassword(name, password, administrator))
        const { cookies } = await observer.request(signInRequest(name, password))
        const isRestored = (await observer.find('/admin/settings', cookies)) !== undefined
        observer.report.require(
          isRestored,
          'retraction',
          'an administrator can restore an account',
          `An administrator could not restore the account ${name}.`,
        )
      }
    },
  }
})
