/**
 * Checks that every node can run the MapReduce index jobs, and in which language.
 *
 *     the coordinating node        rejects an unknown function immediately
 *     the node that owns the key   runs the map function, and fails if it lacks the module
 *
 * The quick check runs a job on a missing key through each address. The thorough check stores a probe post on each
 * member and compares the resulting rows, which reveals a different module version.
 */

import { nextClock } from '../../../buckets/lattice.ts'
import { defaultFields } from '../../../buckets/post-fields.ts'
import { newPost, posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { makeRevision } from '../../../buckets/posts/schema.ts'
import { jobInputs, jobPhases, parsePostRows, type JobLanguage } from '../../../mapreduce/job.ts'
import { ringpostModule, ringpostModuleName } from '../../../mapreduce/ringpost-mapreduce.ts'
import { mapConcurrent } from '../../kernel/async.ts'
import { JobRefusedError, StoreError, type JobFailureReason } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { withProbe, type Subject, probeAt } from './check.ts'
import type { Location } from '../../kernel/location.ts'
import { inOneLine, list, note, ok, wrong, type Finding, type Findings } from './finding.ts'

/** The result of a job. `differs` means that it returned unexpected rows. */
export type JobAnswer =
  | { readonly kind: 'runs' }
  | { readonly kind: 'differs' }
  | { readonly kind: 'refused'; readonly reason: JobFailureReason; readonly message: string }

/** The results at one member. */
export interface JobFacts {
  readonly node: string
  readonly erlang: JobAnswer
  /** Only tried if Erlang does not work. */
  readonly javascript: JobAnswer | undefined
}

/** A key for a job, and the connection to use. */
interface Target {
  readonly node: string
  readonly via: RiakKv
  readonly at: Location
}

export async function checkJobs(subject: Subject): Promise<Findings> {
  return judgeJobs(await (subject.isThorough ? askMembers(subject) : askAddresses(subject)))
}

const { type } = postBucket

function targetsOfAddresses({ answering, random }: Subject): readonly Target[] {
  return answering.map(({ node, riak }) => ({ node, via: riak, at: probeAt(type, 'job', random) }))
}

function askAddresses(subject: Subject): Promise<readonly JobFacts[]> {
  const isRight = (rows: readonly unknown[]): boolean => parsePostRows(rows).unknown.length === 0
  return Promise.all(targetsOfAddresses(subject).map((target) => askNode(target, isRight)))
}

async function askMembers(subject: Subject): Promise<readonly JobFacts[]> {
  const targets = await targetsOfAllMembers(subject)
  const bytes = samplePost(subject.clock.nowMs())
  return mapConcurrent(targets, limits.storeConcurrency, (target) => {
    const { at } = target
    const values = [{ value: bytes, isTombstone: false }]
    const wanted = sorted(ringpostModule.map.map_posts({ ...at, values }))
    return withProbe(target.via, at, async () => {
      await target.via.put(at, { value: bytes, contentType: 'application/json' }, { w: 'all' })
      return askNode(target, (rows) => sorted(rows) === wanted)
    })
  })
}

/**
 * For each live member, finds a key whose first replica it owns. Uses the member's own connection if it is in
 * RIAK_NODES.
 */
async function targetsOfAllMembers(subject: Subject): Promise<readonly Target[]> {
  const { answering, random } = subject
  const targets = new Map<string, Target>()
  const [any] = answering
  if (any === undefined) return []
  for (let tried = 0; tried < limits.checkKeysTried; tried++) {
    const at = probeAt(type, 'job', random)
    const [first] = await any.riak.preflist(at).catch(() => [])
    if (first === undefined || targets.has(first.node)) continue
    const known = answering.find(({ node }) => node === first.node)
    // If the owner is down, another node would run the job.
    if (known === undefined && !(await isUp(any.riak, at))) continue
    targets.set(first.node, { node: first.node, via: (known ?? any).riak, at })
  }
  return targets.size > 0 ? [...targets.values()] : targetsOfAddresses(subject)
}

/** Whether all owners of a key are up. */
function isUp(riak: RiakKv, at: Location): Promise<boolean> {
  return riak.get(at, { pr: 'all' }).then(
    () => true,
    () => false,
  )
}

async function askNode(
  target: Target,
  isRight: (rows: readonly unknown[]) => boolean,
): Promise<JobFacts> {
  const erlang = await ask(target, 'erlang', isRight)
  const javascript = erlang.kind === 'runs' ? undefined : await ask(target, 'javascript', isRight)
  return { node: target.node, erlang, javascript }
}

async function ask(
  { via, at: { key, ...of } }: Target,
  language: JobLanguage,
  isRight: (rows: readonly unknown[]) => boolean,
): Promise<JobAnswer> {
  try {
    const rows = await via.mapReduce({
      inputs: jobInputs(of, [key]),
      query: jobPhases(language, 'map_posts', of),
      timeoutMs: limits.riakTimeoutMsDefault,
    })
    return { kind: isRight(rows) ? 'runs' : 'differs' }
  } catch (error) {
    if (!(error instanceof StoreError) || error.code === 'BLOG_NO_BUCKET_TYPE') throw error
    const reason = error instanceof JobRefusedError ? error.reason : 'failed'
    return { kind: 'refused', reason, message: error.message }
  }
}

/** A post that uses all kinds of rows, so that any difference between the versions shows. */
function samplePost(nowMs: number): Uint8Array {
  const atMs = Date.UTC(2026, 0, 2, 3, 4, 5)
  const revision = makeRevision({
    parents: [],
    fields: {
      ...defaultFields,
      title: 'A probe of ringpost doctor',
      slug: 'a-probe',
      tags: ['probe'],
      author: 'A Probe',
      pinned: true,
      status: 'published',
      publishedAt: new Date(atMs).toISOString(),
      aliases: ['old/probe'],
    },
    author: 'doctor',
    conflicts: [],
    clock: nextClock(nowMs, []),
    savedAtMs: nowMs,
  })
  const post = newPost('00000000000000000000000000', revision)
  return postBucket.encode({
    ...post,
    slugs: [{ slug: 'a-probe', sinceMs: atMs }],
    places: [{ index: 'tag/gone', atMs }],
  })
}

function sorted(rows: readonly unknown[]): string {
  return rows
    .map((row) => JSON.stringify(row))
    .sort()
    .join('\n')
}

const install =
  'cluster/install-module.sh installs it on every node without a restart (set RIAK_ADMIN to your riak admin command)'

export function judgeJobs(facts: readonly JobFacts[]): Findings {
  if (facts.length === 0) return []
  const names = (kind: (each: JobFacts) => boolean): readonly string[] =>
    facts.filter(kind).map(({ node }) => node)
  const erlang = names((each) => each.erlang.kind === 'runs')
  if (erlang.length === facts.length) {
    return [ok(`index jobs run in Erlang on ${list(erlang)} (${ringpostModuleName})`)]
  }
  const findings: Finding[] = []
  const others = names((each) => each.erlang.kind === 'differs')
  if (others.length > 0) {
    const what = `${ringpostModuleName} on ${list(others)} is a different version: it returns unexpected rows`
    findings.push(wrong(what, install))
  }
  const forbidden = facts.filter((each) => isRefused(each.erlang, 'not-allowed'))
  if (forbidden.length > 0) {
    const what = `index jobs are not allowed on ${list(forbidden.map(({ node }) => node))}: objects are read one by one`
    const advice =
      'cluster.job.riak_kv.map_reduce = enabled in riak.conf; with add_paths in advanced.config (mapreduce/README.md)'
    findings.push(wrong(what, advice))
  }
  const lacking = facts.filter(
    ({ erlang: answer }) => answer.kind === 'refused' && answer.reason !== 'not-allowed',
  )
  return lacking.length === 0 ? findings : [...findings, judgeLacking(lacking, erlang, facts)]
}

/** Members without the module, or on which it fails. */
function judgeLacking(
  lacking: readonly JobFacts[],
  erlang: readonly string[],
  facts: readonly JobFacts[],
): Finding {
  const names = list(lacking.map(({ node }) => node))
  if (erlang.length > 0) {
    const failed = lacking.find((each) => isRefused(each.erlang, 'failed'))
    const why = failed === undefined ? '' : ` (${inOneLine(messageOf(failed.erlang))})`
    return wrong(
      `${ringpostModuleName} runs on ${list(erlang)}, but not on ${names}${why}: jobs on keys stored there fail, and the objects are read one by one`,
      install,
    )
  }
  if (facts.every((each) => each.javascript?.kind === 'runs')) {
    return ok('index jobs run in JavaScript (Riak 2.x): nothing needs to be installed')
  }
  const strange = facts.find(
    (each) => isRefused(each.erlang, 'failed') && each.javascript?.kind !== 'runs',
  )
  if (strange !== undefined) {
    const what = `index jobs fail on ${strange.node}: ${inOneLine(messageOf(strange.erlang))}`
    return wrong(what, install)
  }
  return note(
    `index jobs do not run on this cluster (no ${ringpostModuleName}, no JavaScript): verify and rebuild read every object instead, which costs three times the work and the traffic; pages do not need them`,
    install,
  )
}

function isRefused(answer: JobAnswer, reason: JobFailureReason): boolean {
  return answer.kind === 'refused' && answer.reason === reason
}

function messageOf(answer: JobAnswer): string {
  return answer.kind === 'refused' ? answer.message : ''
}
