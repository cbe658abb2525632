/**
 * Whether `dvv_enabled` is on. Protocol Buffers have no field for it, so that three puts test it.
 *
 *     put x1              ctx {a:1}     x1
 *     put y1, no context  {a:2}         x1 y1
 *     put x2, ctx {a:1}   dvv on        y1 x2        x1's own dot is covered
 *                         dvv off       x1 y1 x2     {a:1} does not descend {a:2}: nothing is dropped
 *
 * If it is off, concurrent writes add more and more siblings, until Riak refuses the object.
 *
 * Source: basho/riak_kv src/riak_object.erl, `syntactic_merge/2` and `drop_causal_dupes`.
 */

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { StoreError } from '../../kernel/errors.ts'
import type { Random } from '../../kernel/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { eachBounded } from '../../kernel/async.ts'
import { withProbe, type Subject, probeAt, probeContent } from './check.ts'
import { list, note, ok, wrong, type Finding, type Findings } from './finding.ts'

export type DottedFacts =
  | { readonly type: string; readonly siblings: number }
  /** The test failed. */
  | { readonly type: string; readonly reason: string }

const typesAtOnce = 4

export async function checkDotted({ riak, random, admin }: Subject): Promise<Findings> {
  const types = bucketTypes.flatMap(({ type, props }) => (props.dvv_enabled === true ? [type] : []))
  const facts = await eachBounded(types, typesAtOnce, (type) => tryType(riak, type, random))
  return judgeDotted(facts.flat(), admin)
}

/** @returns nothing if the type does not exist. */
async function tryType(riak: RiakKv, type: string, random: Random): Promise<DottedFacts[]> {
  const at = probeAt(type, 'dvv', random)
  const content = (text: string) => ({ ...probeContent, value: Buffer.from(text) })
  try {
    return await withProbe(riak, at, async () => {
      // `all`, so that the coordinator of the next put has it.
      const first = await riak.put(at, content('x1'), { w: 'all', returnBody: true })
      await riak.put(at, content('y1'), { w: 'all' })
      const context = first === undefined ? {} : { context: first.context }
      await riak.put(at, content('x2'), { w: 'all', ...context })
      const found = await riak.get(at, { r: 'quorum' })
      return [{ type, siblings: found?.siblings.length ?? 0 }]
    })
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return error.code === 'BLOG_NO_BUCKET_TYPE' ? [] : [{ type, reason: error.message }]
  }
}

/** With dvv two siblings remain, without it three. */
const siblingsWith = 2

export function judgeDotted(facts: readonly DottedFacts[], admin: string): Findings {
  const off = facts.flatMap((each) =>
    'siblings' in each && each.siblings > siblingsWith ? [each.type] : [],
  )
  const untried = facts.flatMap((each) => ('reason' in each ? [each] : []))
  const findings: Finding[] = off.map((type) =>
    wrong(
      `bucket type ${type}: dvv_enabled is off: siblings multiply under concurrent writes`,
      `${admin} bucket-type update ${type} '{"props":{"dvv_enabled":true}}'`,
    ),
  )
  const [first] = untried
  if (first !== undefined) {
    findings.push(
      note(
        `dvv_enabled of ${list(untried.map(({ type }) => type))} could not be tried: ${first.reason}`,
        `${admin} bucket-type status ${first.type} shows it`,
      ),
    )
  }
  const tried = facts.length - untried.length
  if (findings.length > 0 || tried === 0) return findings
  return [ok('dvv_enabled is on, as writes that crossed each other showed')]
}
