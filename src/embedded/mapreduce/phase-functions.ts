/**
 * Resolves each phase's function (built-in, registered or JavaScript) before the job starts, or fails with Riak's error
 * message.
 * Source: basho/riak_pipe src/riak_pipe_v.erl `validate_function/3`; basho/riak_kv src/riak_kv_mrc_map.erl
 * `validate_arg/1`, riak_kv_w_reduce.erl `reduce_compat/1`.
 */

import { utf8 } from '../../common/encoding/bytes.ts'
import {
  atom,
  isAtomNamed,
  isList,
  tuple,
  tupleElements,
  type Term,
} from '../terms/external-term.ts'
import { printAtom } from '../terms/print-term.ts'
import { ErlangError, JobFailedError } from './job-errors.ts'
import type { JavascriptFunction } from '../javascript/javascript-engine.ts'
import { builtInMaps, builtInReduces, type BuiltInMap, type BuiltInReduce } from './built-ins.ts'
import type { JobDeps, MapFunction, ReduceFunction } from './flow.ts'
import { parseBucketTerm, type InputKey, type Phase, type PhaseFunction } from './job.ts'
import { getMember, getOption, structMembers } from './proplists.ts'

/** JavaScript code: in the job itself, or in an object that is read when the phase begins. */
export type JavascriptCode =
  | { readonly kind: 'inline'; readonly fn: JavascriptFunction }
  | { readonly kind: 'stored'; readonly at: InputKey }

type Call<BuiltIn, Registered> =
  | { readonly kind: 'built-in'; readonly call: BuiltIn }
  | { readonly kind: 'registered'; readonly call: Registered }
  | { readonly kind: 'javascript'; readonly code: JavascriptCode }

export type MapCall =
  | Call<BuiltInMap, MapFunction>
  | Extract<Phase, { readonly kind: 'link' }>
  /** Erlang source: accepted, but never runs. */
  | { readonly kind: 'not-allowed' }

export type ReduceCall = Call<BuiltInReduce, ReduceFunction>

export type PhaseCall = { readonly arg: Term; readonly isKept: boolean } & (
  | { readonly kind: 'map'; readonly call: MapCall }
  | { readonly kind: 'reduce'; readonly call: ReduceCall }
)

/** @throws ErlangError if Riak would crash building a phase; JobFailedError `refused` if validation fails. */
export function resolvePhases(deps: JobDeps, phases: readonly Phase[]): readonly PhaseCall[] {
  // Riak builds all reduce phases before it checks any phase.
  for (const phase of phases) if (phase.kind === 'reduce') requireBuildable(deps, phase.function)
  return phases.map((phase, position) => resolvePhase(deps, phase, phaseLabel(phases, position)))
}

/** Returns the phase's name in error messages. Only the last phase is named by its index alone. */
function phaseLabel(phases: readonly Phase[], position: number): Term {
  const before = phases[position - 1]
  const phase = phases[position]
  const isPrereduce =
    phase?.kind === 'reduce' && before?.kind === 'map' && wantsPrereduce(before.arg)
  if (isPrereduce) return tuple(atom('prereduce'), position - 1)
  if (position === phases.length - 1) return position
  return tuple(atom(phase?.kind === 'reduce' ? 'reduce' : 'xform_map'), position)
}

/** Whether a map phase's argument sets `do_prereduce`. */
export function wantsPrereduce(arg: Term): boolean {
  const props = structMembers(arg) ?? (isList(arg) ? arg : [])
  const option = getMember(props, 'do_prereduce') ?? getOption(props, 'do_prereduce')
  return isAtomNamed(option, 'true')
}

function resolvePhase(deps: JobDeps, phase: Phase, position: Term): PhaseCall {
  const { isKept } = phase
  if (phase.kind === 'link') return { kind: 'map', call: phase, arg: atom('none'), isKept }
  const { kind, arg, function: spec } = phase
  if (kind === 'map') return { kind, call: mapCall(deps, spec, position), arg, isKept }
  if (spec.kind === 'modfun') {
    const call = findFunction(spec, builtInReduces, deps.modules.get(spec.module)?.reduce)
    return { kind, call: call ?? throwUnknownFunction(deps, spec, 'arg', 2, position), arg, isKept }
  }
  const code = spec.kind === 'jsanon' || spec.kind === 'jsfun' ? javascriptCode(spec) : undefined
  if (code === undefined) throw notBuildable(spec)
  return { kind, call: { kind: 'javascript', code }, arg, isKept }
}

function invalidPhase(phase: Term, text: string): JobFailedError {
  return new JobFailedError({ kind: 'refused', phase, text })
}

const phaseSpecForms =
  'The PhaseSpec part of the argument for riak_kv_mrc_map must be of one of the following forms:\n' +
  '   {modfun, Module :: atom(), Function :: atom()}\n' +
  '   {qfun, Function :: function()}\n' +
  '   {strfun, Source :: string()}\n' +
  '   {strfun, {Bucket :: binary(), Key :: binary()}}\n'

function mapCall(deps: JobDeps, spec: PhaseFunction, position: Term): MapCall {
  if (spec.kind === 'modfun') {
    const call = findFunction(spec, builtInMaps, deps.modules.get(spec.module)?.map)
    return call ?? throwUnknownFunction(deps, spec, 'PhaseSpec', 3, position)
  }
  if (spec.kind === 'strfun') return { kind: 'not-allowed' }
  const isCode = deps.javascript !== undefined && spec.kind !== 'unknown'
  const code = isCode ? javascriptCode(spec) : undefined
  if (code === undefined) throw invalidPhase(position, phaseSpecForms)
  return { kind: 'javascript', code }
}

const builtInModule = 'riak_kv_mapreduce'

/** Modules that every Riak node has but no phase can call: the error differs from that for unknown ones. */
const knownModules = new Set(
  (
    'application base64 binary calendar code crypto dict erlang ets file filename gb_sets gb_trees ' +
    'gen_fsm gen_server init inet io io_lib kernel lists maps math mochijson2 net_kernel orddict ' +
    'ordsets os proc_lib proplists queue rand random re riak riak_client riak_core_ring riak_kv_util ' +
    'riak_kv_wm_link_walker riak_object sets string supervisor sys timer unicode zlib'
  ).split(' '),
)

type NamedFunction = Extract<PhaseFunction, { readonly kind: 'modfun' }>

function findFunction<B, R>(
  { module, function: name }: NamedFunction,
  builtIns: ReadonlyMap<string, B>,
  registered: Readonly<Record<string, R>> = {},
): Call<B, R> | undefined {
  const builtIn = module === builtInModule ? builtIns.get(name) : undefined
  if (builtIn !== undefined) return { kind: 'built-in', call: builtIn }
  // Own properties only: clients choose the names, such as `constructor`.
  const call = Object.hasOwn(registered, name) ? registered[name] : undefined
  return call === undefined ? undefined : { kind: 'registered', call }
}

function throwUnknownFunction(
  deps: JobDeps,
  spec: NamedFunction,
  label: string,
  arity: number,
  position: Term,
): never {
  const { module, function: name } = spec
  const isKnown = module === builtInModule || knownModules.has(module)
  if (!isKnown && !deps.modules.has(module)) {
    throw invalidPhase(
      position,
      `invalid module named in ${label} function:\n must be a valid module name ` +
        `(failed to load ${printAtom(module)}: embedded)`,
    )
  }
  const called = `${printAtom(module)}:${printAtom(name)}/${arity}`
  throw invalidPhase(position, `${label} specifies ${called}, which is not exported`)
}

/** @returns undefined where the function is not JavaScript. */
function javascriptCode(
  spec: Extract<PhaseFunction, { readonly kind: 'jsanon' | 'jsfun' }>,
): JavascriptCode | undefined {
  const text = (term: Term): string | undefined =>
    term instanceof Uint8Array ? utf8(term) : undefined
  if (spec.kind === 'jsfun') {
    const name = text(spec.name)
    return name === undefined ? undefined : { kind: 'inline', fn: { kind: 'name', name } }
  }
  const source = text(spec.of)
  if (source !== undefined) return { kind: 'inline', fn: { kind: 'source', source } }
  const [bucket, key] = tupleElements(spec.of)
  const bucketName = isList(bucket) ? { tuple: bucket } : bucket
  const found = parseBucketTerm(bucketName)
  if (found === undefined || !(key instanceof Uint8Array)) return undefined
  return { kind: 'stored', at: { ...found, key } }
}

/** @throws ErlangError */
function requireBuildable(deps: JobDeps, spec: PhaseFunction): void {
  if (spec.kind === 'modfun') return
  const isJavascript = spec.kind === 'jsanon' || spec.kind === 'jsfun'
  if (!isJavascript || deps.javascript === undefined) throw notBuildable(spec)
}

function notBuildable(spec: PhaseFunction): ErlangError {
  if (spec.kind === 'strfun') {
    // Riak looks up a setting for Erlang source that it does not have by default.
    return new ErlangError(tuple(atom('badmatch'), tuple(atom('allow_strfun'), atom('undefined'))))
  }
  // Clients match on this stack frame to detect that a cluster has no JavaScript support.
  const script = spec.kind === 'jsanon' ? spec.of : spec.kind === 'jsfun' ? spec.name : undefined
  const stackTerms =
    script === undefined
      ? []
      : [tuple(atom('riak_kv_w_reduce'), atom('reduce_compat'), [tuple(atom(spec.kind), script)])]
  return new ErlangError(atom('function_clause'), 'error', stackTerms)
}
