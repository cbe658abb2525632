/**
 * Turns Riak's error texts into errors with a code. In Protocol Buffers every error has the number 0; only its text,
 * mostly an Erlang term, tells them apart.
 *
 * The `outcome` of a write is `definite` only if Riak refuses it before it stores anything. After any other error some
 * vnodes may have the value, for Riak does not roll back.
 *
 * Source: basho/riak_kv src/riak_kv_put_fsm.erl, riak_kv_get_fsm.erl, riak_kv_pb_object.erl; captures
 * of a Riak 3.2.3 (order of the numbers in `…_unsatisfied`: wanted, got).
 */

import {
  JobRefusedError,
  OperationError,
  QuorumUnmetError,
  type JobRefusal,
  type Outcome,
  type StoreError,
  type StoreErrorCode,
} from '../kernel/errors.ts'
import { callKinds, type CallKind } from './riak-kv.ts'

/** An error text may be a long stack trace: its beginning is enough. */
const textCharsMax = 300

const unsatisfied =
  /^\{(?:r|pr|w|dw|pw|rw|node_confirms)_val_unsatisfied,(?<required>\d+),(?<answered>\d+)\}/
const insufficient = /^\{insufficient_(?:vnodes|nodes),(?<answered>\d+),need,(?<required>\d+)\}/

interface Meaning {
  readonly pattern: RegExp
  readonly code: StoreErrorCode
  /** Comes before Riak's own text in the message. */
  readonly sentence: string
  /** Some vnodes may have stored the write. Without it, Riak refuses the write before it stores anything. */
  readonly mayBeStored?: true
}

const meanings: readonly Meaning[] = [
  {
    pattern: /^(?:timeout|\{error,timeout\}|request timed out)/,
    code: 'BLOG_TIMEOUT',
    sentence: 'Riak had no answer in time',
    mayBeStored: true,
  },
  {
    // `mailbox_overload`: a vnode of an index query or a job has too many messages waiting.
    pattern: /^overload|^\{error,overload\}|mailbox_overload/,
    code: 'BLOG_OVERLOADED',
    sentence: 'Riak has too much to do',
    mayBeStored: true,
  },
  {
    // An embedded node says so; other nodes have stored the value, if they could.
    pattern: /^disk_failure\b/,
    code: 'BLOG_UNAVAILABLE',
    sentence: 'the disk of the Riak node takes no writes',
    mayBeStored: true,
  },
  {
    pattern: /^all_nodes_down/,
    code: 'BLOG_UNAVAILABLE',
    sentence: 'no Riak node that holds this key is up',
  },
  {
    // A starting node answers pings seconds before it knows get, put and the other requests of `riak_kv`.
    pattern: /^Unknown message code: (?:9|11|13|15|17|19|21|25|50|80|82)$/,
    code: 'BLOG_UNAVAILABLE',
    sentence: 'this Riak node is starting, and takes no requests yet',
  },
  {
    pattern: /insufficient_vnodes/,
    code: 'BLOG_QUORUM_UNMET',
    sentence: 'some partitions have no vnode that is up',
  },
  {
    // The last one is part of the crash report of an index query in 3.2.
    pattern:
      /^no_type$|^(?:Invalid|Unknown) bucket type|^No bucket-type named|no bucket type|\{error,no_type\}/,
    code: 'BLOG_NO_BUCKET_TYPE',
    sentence: 'the bucket type does not exist or is not active',
  },
  {
    pattern: /^\{(?:n|r|pr|w|dw|pw|rw|node_confirms)_val_violation,/,
    code: 'BLOG_BAD_REQUEST',
    sentence: 'more vnodes were asked for than hold the key',
  },
  {
    pattern: /^\{too_large,/,
    code: 'BLOG_TOO_LARGE',
    sentence: 'the object is larger than Riak stores',
  },
  {
    pattern: /^\{too_many_siblings,/,
    code: 'BLOG_REFUSED_BY_RIAK',
    sentence: 'the object has too many siblings',
  },
  {
    pattern: /^(?:match_found|modified|notfound)$/,
    code: 'BLOG_REFUSED_BY_RIAK',
    sentence: 'the condition of the write is not met',
  },
  {
    // Only a query shows it: a put with an index succeeds there, and its entry is dropped.
    pattern: /indexes_not_supported/,
    code: 'BLOG_NO_INDEXES',
    sentence: 'the storage backend has no indexes (use leveled or leveldb)',
  },
  {
    // A job class that is off in riak.conf. Its name is `{riak_kv,secondary_index}`, or another.
    pattern: /^Operation '.*secondary_index.*' is not enabled/,
    code: 'BLOG_NO_INDEXES',
    sentence: 'queries of secondary indexes are switched off',
  },
  {
    pattern: /^Operation '.*' is not enabled/,
    code: 'BLOG_REFUSED_BY_RIAK',
    sentence: 'requests of this kind are switched off',
  },
  {
    // The answer to every request, pings included. A TLS tunnel does not help: TLS begins inside the protocol.
    pattern: /^Security is enabled, please/,
    code: 'BLOG_SECURITY_ON',
    sentence:
      'security is on: give Ringpost a user (RIAK_USER, docs/cluster.md), or switch it off (riak admin ' +
      'security disable)',
  },
  {
    pattern: /^Permission denied/,
    code: 'BLOG_SECURITY_ON',
    sentence: 'the user of RIAK_USER lacks a right (cluster/grants.sh grants all that are needed)',
  },
  {
    pattern: /precommit_fail|^PUT aborted by pre-commit hook|^Invalid bucket properties/,
    code: 'BLOG_REFUSED_BY_RIAK',
    sentence: 'Riak refused the write',
  },
  {
    pattern: /^(?:Key|Bucket|Type) cannot be zero-length/,
    code: 'BLOG_BAD_REQUEST',
    sentence: 'a name is empty',
  },
]

/** Errors of a MapReduce job; for any other text a phase failed. */
const jobRefusals: readonly {
  readonly pattern: RegExp
  readonly reason: JobRefusal
  readonly sentence: string
}[] = [
  {
    pattern:
      /insecure_module_path|^Permission denied|not_allowed|^Operation '.*' is not enabled|^Unknown message code/,
    reason: 'not-allowed',
    sentence: 'the job is not allowed',
  },
  {
    // Riak names a phase by its number, or, if it is not the last one, by its place in the pipe.
    pattern: /^Phase (?:\d+|\{\w+,\d+\}): (?:invalid module named in|.* which is not exported)/s,
    reason: 'unknown-function',
    sentence: 'no such function is loaded',
  },
  {
    // 3.x does not refuse a reduce in JavaScript, but crashes with the phase in its report.
    pattern: /^Phase (?:\d+|\{\w+,\d+\}): The PhaseSpec part of|\{js(?:fun|anon),/s,
    reason: 'no-javascript',
    sentence: 'the cluster runs no JavaScript',
  },
]

/** @returns undefined for errors that other requests have as well: a timeout, overload, missing vnodes. */
function toJobError(text: string, node: string | undefined): StoreError | undefined {
  const known = jobRefusals.find(({ pattern }) => pattern.test(text))
  if (known !== undefined) {
    const message = `mapReduce: ${known.sentence}: ${cut(text)}`
    return new JobRefusedError(known.reason, message, { node })
  }
  if (meanings.some(({ pattern }) => pattern.test(text))) return undefined
  const message = `mapReduce: the job failed: ${cut(failureIn(text))}`
  return new JobRefusedError('failed', message, { node })
}

/** Riak's report of a failed phase contains the whole input object, which must not get into messages. */
function failureIn(text: string): string {
  try {
    const { phase, error } = JSON.parse(text) as { phase?: unknown; error?: unknown }
    if (error === undefined) return text
    const what = typeof error === 'string' ? error : JSON.stringify(error)
    return typeof phase === 'number' ? `phase ${phase}: ${what}` : what
  } catch {
    return text
  }
}

/** @returns the line of riak.conf that allows what Riak refused in this text as a job class that is off. */
export function settingFor(text: string): string | undefined {
  const found = /Operation '\{(\w+),(\w+)\}' is not enabled/.exec(text)
  return found === null ? undefined : `cluster.job.${found[1]}.${found[2]} = enabled`
}

/** What an embedded node says of a disk that takes no writes. */
export function diskRefusal(text: string): { readonly refusal: string } | undefined {
  const [, refusal] = /^disk_failure: (.*)/s.exec(text) ?? []
  return refusal === undefined ? undefined : { refusal }
}

function cut(text: string): string {
  return text.length > textCharsMax ? `${text.slice(0, textCharsMax)}…` : text
}

/**
 * @param text - `errmsg` as Riak sent it.
 * @param call - which request it answers.
 * @param from - `node`: its address. `mayBeStored`: the same write was sent before and its answer lost, so that a
 *   refusal does not prove that nothing was stored.
 */
export function toStoreError(
  text: string,
  call: CallKind,
  from: { readonly node?: string | undefined; readonly mayBeStored?: boolean } = {},
): StoreError {
  const { node } = from
  const ofJob = call === 'mapReduce' ? toJobError(text, node) : undefined
  if (ofJob !== undefined) return ofJob
  const operation = callKinds[call] === 'write' ? 'write' : 'read'
  const unmet = (unsatisfied.exec(text) ?? insufficient.exec(text))?.groups
  if (unmet !== undefined) {
    const [required, answered] = [Number(unmet['required']), Number(unmet['answered'])]
    return new QuorumUnmetError({ operation, required, answered }, { node })
  }
  const meaning = meanings.find(({ pattern }) => pattern.test(text))
  const isRefusedFirst = meaning !== undefined && !meaning.mayBeStored && from.mayBeStored !== true
  const outcome: Outcome = operation === 'read' || isRefusedFirst ? 'definite' : 'indefinite'
  const sentence = `${meaning?.sentence ?? 'Riak refused the request'}: ${cut(text)}`
  return new OperationError(
    meaning?.code ?? 'BLOG_REFUSED_BY_RIAK',
    `${call}: ${diskRefusal(text)?.refusal ?? sentence}`,
    outcome,
    { node },
  )
}
