/**
 * MapReduce helpers shared by both listeners: error formatting and required permissions.
 * Source: basho/riak_kv src/riak_kv_wm_mapred.erl `verify_body/2`, riak_kv_pb_mapred.erl; basho/riak_api
 * src/riak_api_pb_server.erl.
 */

import { utf8 } from '../../../common/encoding/bytes.ts'
import type { Term } from '../../terms/external-term.ts'
import { prettyTerm } from '../../terms/pretty-term.ts'
import type { ErlangError } from '../../mapreduce/job-errors.ts'
import { parseMapTarget, type Job, type JobBucket } from '../../mapreduce/job.ts'
import type { Permission, Scope } from '../../security/permissions.ts'

/** The maximum number of client-supplied characters echoed in an error. */
const crashChars = 65_536

/** Formats a term for a response, as a Latin-1 string. */
export function formatJobTerm(term: Term, column = 1): string {
  return prettyTerm(term, { column, limitChars: crashChars })
}

/** `Class:Reason:[]`. */
export function crashLine(
  prefix: string,
  { class: kind, reason, stackTerms }: ErlangError,
): string {
  const head = `${prefix}${kind}:`
  const line = `${head}${formatJobTerm(reason, head.length + 1)}:`
  const column = line.length - line.lastIndexOf('\n')
  return line + formatJobTerm(stackTerms, column)
}

/*
 * The permissions that a job requires while security is enabled.
 * Source: basho/riak_kv src/riak_kv_mapred_term.erl `get_required_permissions/2`.
 */

const mapReduce = 'riak_kv.mapreduce'

export function jobPermissions({ inputs }: Job): readonly Permission[] {
  switch (inputs.kind) {
    case 'bucket':
    case 'filtered':
      return withMapReduce('riak_kv.list_keys', toScope(inputs.of))
    case 'index':
      return withMapReduce('riak_kv.index', toScope(inputs.of))
    case 'keys': {
      const scopes = inputs.list.flatMap((input) => {
        const at = parseMapTarget(input)?.at
        return at === undefined ? [] : [[JSON.stringify(toScope(at)), toScope(at)] as const]
      })
      return [...new Map(scopes).values()].map((on) => ({ name: mapReduce, on }))
    }
    case 'function':
    case 'search':
      // The input keys are not known in advance, so a global permission is required.
      return [{ name: mapReduce }]
  }
}

function withMapReduce(name: string, on: Scope): readonly Permission[] {
  return [
    { name, on },
    { name: mapReduce, on },
  ]
}

function toScope({ type, bucket }: JobBucket): Scope {
  return { type: utf8(type), bucket: utf8(bucket) }
}
