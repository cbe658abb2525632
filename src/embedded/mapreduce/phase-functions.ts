/**
 * Resolves each phase's function (built-in, registered or JavaScript) before the job starts, or fails with Riak's error
 * message.
 * Source: basho/riak_pipe src/riak_pipe_v.erl `validate_function/3`; basho/riak_kv src/riak_kv_mrc_map.erl
 * `validate_arg/1`, riak_kv_w_reduce.erl `reduce_compat/1`.
 */

import { utf8 } from '../../kernel/bytes.ts'
import { atom, isAtomOf, isList, tuple, tupleElements, type Term } from '../terms/external-term.ts'
import { printAtom } from '../terms/print-term.ts'
import { ErlangError, JobFailedError } from './job-errors.ts'
import type { JavascriptFunction } from '../javascript/javascript-engine.ts'
import { builtInMaps, builtInReduces, type BuiltInMap, type BuiltInReduce } from './built-ins.ts'
import type { JobWorld, MapFunction, ReduceFunction } from './flow.ts'
import { bucketOf, type InputKey, type Phase, type PhaseFunction } from './job.ts'
import { memberOf, optionOf, structOf } from './props.ts'

/** JavaScript code: in the job itself, or in an object that is read when the phase begins. */
export type JavascriptCode =
  | { readonly kind: 'inline'; readonly what: JavascriptFunction }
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
export function callsOf(world: JobWorld, phases: readonly Phase[]): readonly PhaseCall[] {
  // Riak builds all reduce phases before it checks any phase.
  for (const phase of phases) if (phase.kind === 'reduce') requireBuildable(world, phase.function)
  return phases.map((phase, at) => callOf(world, phase, phaseLabel(phases, at)))
}

/** Returns the phase's name in error messages. Only the last phase is named by its index alone. */
function phaseLabel(phases: readonly Phase[], at: number): Term {
  const before = phases[at - 1]
  const phase = phases[at]
  const isAhead = phase?.kind === 'reduce' && before?.kind === 'map' && wantsPrereduce(before.arg)
  if (isAhead) return tuple(atom('prereduce'), at - 1)
  if (at === phases.length - 1) return at
  return tuple(atom(phase?.kind === 'reduce' ? 'reduce' : 'xform_map'), at)
}

/** Whether a map phase's argument sets `do_prereduce`. */
export function wantsPrereduce(arg: Term): boolean {
  const props = structOf(arg) ?? (isList(arg) ? arg : [])
  const asked = memberOf(props, 'do_prereduce') ?? optionOf(props, 'do_prereduce')
  return isAtomOf(asked, 'true')
}

function callOf(world: JobWorld, phase: Phase, at: Term): PhaseCall {
  const { isKept } = phase
  if (phase.kind === 'link') return { kind: 'map', call: phase, arg: atom('none'), isKept }
  const { kind, arg, function: of } = phase
  if (kind === 'map') return { kind, call: mapCall(world, of, at), arg, isKept }
  if (of.kind === 'modfun') {
    const call = named(of, builtInReduces, world.modules.get(of.module)?.reduce)
    return { kind, call: call ?? noFunction(world, of, 'arg', 2, at), arg, isKept }
  }
  const code = of.kind === 'jsanon' || of.kind === 'jsfun' ? javascriptCode(of) : undefined
  if (code === undefined) throw notBuildable(of)
  return { kind, call: { kind: 'javascript', code }, arg, isKept }
}

function refuse(phase: Term, text: string): JobFailedError {
  return new JobFailedError({ kind: 'refused', phase, text })
}

const phaseSpecForms =
  'The PhaseSpec part of the argument for riak_kv_mrc_map must be of one of the following forms:\n' +
  '   {modfun, Module :: atom(), Function :: atom()}\n' +
  '   {qfun, Function :: function()}\n' +
  '   {strfun, Source :: string()}\n' +
  '   {strfun, {Bucket :: binary(), Key :: binary()}}\n'

function mapCall(world: JobWorld, of: PhaseFunction, at: Term): MapCall {
  if (of.kind === 'modfun') {
    const call = named(of, builtInMaps, world.modules.get(of.module)?.map)
    return call ?? noFunction(world, of, 'PhaseSpec', 3, at)
  }
  if (of.kind === 'strfun') return { kind: 'not-allowed' }
  const isCode = world.javascript !== undefined && of.kind !== 'unknown'
  const code = isCode ? javascriptCode(of) : undefined
  if (code === undefined) throw refuse(at, phaseSpecForms)
  return { kind: 'javascript', code }
}

const ownModule = 'riak_kv_mapreduce'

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

function named<B, R>(
  { module, function: name }: NamedFunction,
  builtIns: ReadonlyMap<string, B>,
  registered: Readonly<Record<string, R>> = {},
): Call<B, R> | undefined {
  const builtIn = module === ownModule ? builtIns.get(name) : undefined
  if (builtIn !== undefined) return { kind: 'built-in', call: builtIn }
  // Own properties only: clients choose the names, such as `constructor`.
  const call = Object.hasOwn(registered, name) ? registered[name] : undefined
  return call === undefined ? undefined : { kind: 'registered', call }
}

function noFunction(
  world: JobWorld,
  of: NamedFunction,
  label: string,
  arity: number,
  at: Term,
): never {
  const { module, function: name } = of
  const isKnown = module === ownModule || knownModules.has(module)
  if (!isKnown && !world.modules.has(module)) {
    throw refuse(
      at,
      `invalid module named in ${label} function:\n must be a valid module name ` +
        `(failed to load ${printAtom(module)}: embedded)`,
    )
  }
  const called = `${printAtom(module)}:${printAtom(name)}/${arity}`
  throw refuse(at, `${label} specifies ${called}, which is not exported`)
}

/** @returns undefined where the function is not JavaScript. */
function javascriptCode(
  of: Extract<PhaseFunction, { readonly kind: 'jsanon' | 'jsfun' }>,
): JavascriptCode | undefined {
  const text = (term: Term): string | undefined =>
    term instanceof Uint8Array ? utf8(term) : undefined
  if (of.kind === 'jsfun') {
    const name = text(of.name)
    return name === undefined ? undefined : { kind: 'inline', what: { kind: 'name', name } }
  }
  const source = text(of.of)
  if (source !== undefined) return { kind: 'inline', what: { kind: 'source', source } }
  const [bucket, key] = tupleElements(of.of)
  const place = isList(bucket) ? { tuple: bucket } : bucket
  const found = bucketOf(place)
  if (found === undefined || !(key instanceof Uint8Array)) return undefined
  return { kind: 'stored', at: { ...found, key } }
}

/** @throws ErlangError */
function requireBuildable(world: JobWorld, of: PhaseFunction): void {
  if (of.kind === 'modfun') return
  const isJavascript = of.kind === 'jsanon' || of.kind === 'jsfun'
  if (!isJavascript || world.javascript === undefined) throw notBuildable(of)
}

function notBuildable(of: PhaseFunction): ErlangError {
  if (of.kind === 'strfun') {
    // Riak looks up a setting for Erlang source that it does not have by default.
    return new ErlangError(tuple(atom('badmatch'), tuple(atom('allow_strfun'), atom('undefined'))))
  }
  // Clients match on this stack frame to detect that a cluster has no JavaScript support.
  const script = of.kind === 'jsanon' ? of.of : of.kind === 'jsfun' ? of.name : undefined
  const told =
    script === undefined
      ? []
      : [tuple(atom('riak_kv_w_reduce'), atom('reduce_compat'), [tuple(atom(of.kind), script)])]
  return new ErlangError(atom('function_clause'), 'error', told)
}
