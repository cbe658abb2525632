/**
 * What requests for jobs share, whatever the protocol: the printed terms of their errors, and the permissions they need.
 * Source: basho/riak_kv src/riak_kv_wm_mapred.erl `verify_body/2`, riak_kv_pb_mapred.erl; basho/riak_api
 * src/riak_api_pb_server.erl.
 */

import { utf8 } from '../../../kernel/bytes.ts'
import type { Term } from '../../terms/external-term.ts'
import { prettyTerm } from '../../terms/pretty-term.ts'
import type { ErlangError } from '../../mapreduce/job-errors.ts'
import { parseMapTarget, type Job, type JobBucket } from '../../mapreduce/job.ts'
import type { Permission, Scope } from '../../security/permissions.ts'

/** At most so many characters of a client's own values are printed. */
const crashChars = 65_536

/** A term as it is printed in an answer, one character a byte. */
export function printed(term: Term, column = 1): string {
  return prettyTerm(term, { column, limitChars: crashChars })
}

/** `Class:Reason:[]`. */
export function crashLine(
  prefix: string,
  { class: kind, reason, stackTerms }: ErlangError,
): string {
  const head = `${prefix}${kind}:`
  const line = `${head}${printed(reason, head.length + 1)}:`
  const column = line.length - line.lastIndexOf('\n')
  return line + printed(stackTerms, column)
}

/*
 * What a job needs while security is on.
 * Source: basho/riak_kv src/riak_kv_mapred_term.erl `get_required_permissions/2`.
 */

const mapReduce = 'riak_kv.mapreduce'

export function jobPermissions({ inputs }: Job): readonly Permission[] {
  switch (inputs.kind) {
    case 'bucket':
    case 'filtered':
      return both('riak_kv.list_keys', scopeOf(inputs.of))
    case 'index':
      return both('riak_kv.index', scopeOf(inputs.of))
    case 'keys': {
      const scopes = inputs.list.flatMap((input) => {
        const at = parseMapTarget(input)?.at
        return at === undefined ? [] : [[JSON.stringify(scopeOf(at)), scopeOf(at)] as const]
      })
      return [...new Map(scopes).values()].map((on) => ({ name: mapReduce, on }))
    }
    case 'function':
    case 'search':
      // Nobody knows which keys it will read.
      return [{ name: mapReduce }]
  }
}

function both(name: string, on: Scope): readonly Permission[] {
  return [
    { name, on },
    { name: mapReduce, on },
  ]
}

function scopeOf({ type, bucket }: JobBucket): Scope {
  return { type: utf8(type), bucket: utf8(bucket) }
}
