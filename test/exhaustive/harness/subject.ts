/** The types of the table: the objects that users change, and the operations on each. */

import { Store } from './store.ts'
import { User, type Credentials, type HttpRequest, type HttpResponse } from './user.ts'
import { World, type Server } from './world.ts'

/** What users can observe about an object, by name. Something that could be duplicated is counted. */
export type Facts = Readonly<Record<string, string | number | boolean>>

export interface Operation<Fixture = unknown> {
  readonly name: string
  /** Loads what the user sees first, such as a form or an ETag. @returns the write. @throws NotOffered */
  prepare(user: User, fixture: Fixture): HttpRequest | Promise<HttpRequest>
  /** The facts that it changes. All others must stay as they are. */
  readonly effect: Facts
  /** The documented weaker effect if it cannot read what it depends on. */
  readonly effectUnderFault?: Allowed
  /** Its effect wins over any operation that has not seen it. Such an operation may be rejected. */
  readonly isRetraction?: true
  /** A retraction that nothing reverses. Afterwards, only the facts in `effect` are checked. */
  readonly isFinal?: true
  /** The operation whose effect it changes. It runs only after that one. */
  readonly follows?: string
  /** By default, any status below 400 acknowledges the write. */
  isAcknowledged?(response: HttpResponse, user: User): boolean | Promise<boolean>
  /** The documented rule by which it cannot change a write that its server has never read. */
  readonly namesNoVersion?: string
  /** The documented rule by which a retry is a new write. It is then not retried. */
  readonly notIdempotent?: string
  /** The documented rule by which it may be rejected although a node could store it. */
  readonly mayBeRejected?: string
  /** The bucket type without which it cannot tell what to change, and is rejected. */
  readonly mustRead?: string
  /** The names of the cases that have found a bug. CI runs them in addition to its sample. */
  readonly regressions?: RegExp
  /** The virtual time that the write may take, if it backs off for longer than a step. */
  readonly durationMs?: number
}

export interface Subject<Fixture = unknown> {
  readonly name: string
  setUp(user: User): Promise<Fixture>
  /**
   * Reads the facts on a new server, after handoff and a sweep. Throws if they contradict each other. The fact
   * `hasConflict`, if present, must be true after two concurrent operations have set one fact to different values.
   */
  read(user: User, fixture: Fixture, store: Store): Promise<Facts>
  /** Documented results of two concurrent operations, which replace the general rules for these facts. */
  whenConcurrent?(one: Operation<Fixture>, other: Operation<Fixture>): Allowed | undefined
  /** Like `whenConcurrent`, for results that depend on the order. `second` reaches a server that knows of `first`. */
  whenOrdered?(
    first: Operation<Fixture>,
    second: Operation<Fixture>,
    isStale: boolean,
  ): Allowed | undefined
  /** The facts for which a concurrent write replaces another without a conflict. */
  readonly lastWriteWins?: readonly string[]
  /** Its writes are edits or comments, which must be accepted even by a stale or empty replica. */
  readonly isAlwaysWritable?: true
  /** Its public pages, and the texts that its operations add to them or remove from them. */
  readonly pages?: { readonly paths: readonly string[]; readonly texts: readonly string[] }
  readonly operations: readonly Operation<Fixture>[]
}

/** The values that each fact may have. */
export type Allowed = Readonly<Record<string, readonly Facts[string][]>>

export const defineSubject = <Fixture>(subject: Subject<Fixture>): Subject => subject

/** A subject after its `setUp`. Each case forks `world`. */
export interface Scene {
  readonly subject: Subject
  readonly world: World
  readonly fixture: unknown
  readonly users: readonly [Credentials, Credentials]
  readonly initial: Facts
}

export const passwordOf = (name: string): string => `the password of ${name}`

async function addUser({ blog }: Server, name: string): Promise<Credentials> {
  const account = await blog.authors.add({ name, role: 'admin', password: passwordOf(name) }, name)
  const session = await blog.sessions.start(account, { agent: 'a test' })
  const { token } = await blog.tokens.create({ name, scope: 'admin' })
  return { name, cookie: `ringpost_session=${session.token}`, token }
}

export async function setUpScene(subject: Subject): Promise<Scene> {
  const world = new World(new Store(), Date.parse('2026-03-10T12:00:00Z'))
  const server = world.startServer()
  const scene = await world.step(async () => {
    await server.blog.changeSettings({ title: 'Checked' }, 'first')
    const users = [await addUser(server, 'first'), await addUser(server, 'second')] as const
    return { subject, world, users, fixture: await subject.setUp(new User(server, users[0])) }
  }, 30_000)
  return { ...scene, initial: await observe(scene, world.fork()) }
}

/** Reads the facts on a new server, so that nothing in another server's memory counts as stored. */
export async function observe(scene: Omit<Scene, 'initial'>, world: World): Promise<Facts> {
  const server = world.startServer()
  await world.step(() => server.blog.sweeper.sweepOnce(0))
  const user = new User(server, scene.users[0])
  return world.step(() => scene.subject.read(user, scene.fixture, world.store), 30_000)
}
