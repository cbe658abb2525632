/**
 * The map CRDT, whose fields are counters, flags, registers, sets and maps.
 *
 * A field holds the state from each concurrent update, keyed by dot, and a tombstone for removed content. These are
 * merged when the field is read or updated.
 *
 * An update wins over a concurrent removal, but only the part of the value that the removal had not seen survives. All
 * fields share the map's version vector. Two fields of different types may have the same name.
 *
 * Source: basho/riak_dt src/riak_dt_map.erl.
 */

import {
  atom,
  isAtomNamed,
  TermError,
  tuple,
  tupleElements,
  type Term,
  expectBinary,
  expectTuple,
  expectList,
} from '../terms/external-term.ts'
import {
  emptySet,
  mergeSets,
  setFromTerm,
  setToTerm,
  setValue,
  updateSet,
  type DataSet,
} from './data-set.ts'
import {
  intersectVectors,
  defer,
  deferredFromTerm,
  vectorFromTerm,
  vectorToTerm,
  hasSeen,
  mergeDeferred,
  mergeVectors,
  emptyVector,
  nothingDeferred,
  type Change,
  type Deferred,
  type VersionVector,
  NotPresentError,
} from './version-vector.ts'
import {
  fieldCounter,
  fieldFlag,
  fieldRegister,
  type FieldCounter,
  type FieldType,
  type Flag,
  type Register,
} from './map-fields.ts'
import { readDictionary } from './stored-terms.ts'
import { latin1, toBytes } from '../../common/encoding/bytes.ts'
import { compareText, sortedEntries } from '../../common/encoding/text.ts'

interface FieldStates {
  readonly counter: FieldCounter
  readonly register: Register
  readonly map: DataMap
  readonly flag: Flag
  readonly set: DataSet
}

interface FieldValues {
  readonly counter: bigint
  readonly register: string
  readonly map: readonly MapEntry[]
  readonly flag: boolean
  readonly set: readonly string[]
}

export type FieldKind = keyof FieldStates

export interface FieldName {
  readonly kind: FieldKind
  readonly name: string
}

/** A field as a client reads it. */
export type MapEntry = {
  readonly [K in FieldKind]: {
    readonly kind: K
    readonly name: string
    readonly value: FieldValues[K]
  }
}[FieldKind]

interface Field extends FieldName {
  /** The state from each concurrent update, by actor. An actor's later event supersedes its earlier one. */
  readonly updates: ReadonlyMap<string, { readonly event: number; readonly state: FieldState }>
  readonly tombstone: FieldState
}

type FieldState = FieldStates[FieldKind]

export interface DataMap {
  readonly clock: VersionVector
  /** Keyed by `fieldId`. */
  readonly fields: ReadonlyMap<string, Field>
  readonly deferred: Deferred
}

export const emptyMap: DataMap = {
  clock: emptyVector,
  fields: new Map(),
  deferred: nothingDeferred,
}

const types: {
  readonly [K in FieldKind]: FieldType<FieldStates[K], FieldValues[K]>
} = {
  counter: fieldCounter,
  register: fieldRegister,
  map: {
    module: 'riak_dt_map',
    empty: emptyMap,
    value: mapValue,
    within: (clock, map) => ({ ...map, clock }),
    update: updateMap,
    merge: mergeMaps,
    toTerm: mapToTerm,
    fromTerm: mapFromTerm,
  },
  flag: fieldFlag,
  set: {
    module: 'riak_dt_orswot',
    empty: emptySet,
    value: setValue,
    within: (clock, set) => ({ ...set, clock }),
    update: updateSet,
    merge: mergeSets,
    toTerm: setToTerm,
    fromTerm: setFromTerm,
  },
}

/** Ordered by module name, which is how Erlang sorts fields with the same name. */
const kinds = ['counter', 'register', 'map', 'flag', 'set'] as const satisfies FieldKind[]

/** The return type is widened: callers must only pass it states of this field's kind. */
function getFieldType({ kind }: FieldName): FieldType<FieldState, MapEntry['value']> {
  return types[kind]
}

/** Sorted by name, then by kind. */
export function mapValue({ fields: fieldEntries }: DataMap): readonly MapEntry[] {
  const sorted = [...fieldEntries.values()].toSorted(byName)
  return sorted.map((field) => {
    const { kind, name } = field
    return { kind, name, value: getFieldType(field).value(mergeFieldState(field)) } as MapEntry
  })
}

function byName(a: FieldName, b: FieldName): number {
  if (a.name !== b.name) return compareText(a.name, b.name)
  return kinds.indexOf(a.kind) - kinds.indexOf(b.kind)
}

/** Merges the field's concurrent updates and applies its tombstone. */
function mergeFieldState(field: Field): FieldState {
  const type = getFieldType(field)
  const updated = [...field.updates.values()].reduce<FieldState>(
    (merged, { state }) => type.merge(merged, state),
    type.empty,
  )
  return type.merge(field.tombstone, updated)
}

export function fieldRemoval(field: FieldName): Term {
  return tuple(atom('remove'), nameToTerm(field))
}

/** @param operation - an integer, a string, `enable`, `disable`, or a list of set or map operations. */
export function fieldUpdate(field: FieldName, operation: Term): Term {
  return tuple(atom('update'), nameToTerm(field), operation)
}

/** A mutable map, used during an update or merge. */
interface Draft {
  readonly clock: VersionVector
  readonly fields: Map<string, Field>
  deferred: Deferred
}

/**
 * @param operation - a list of removals and updates.
 * @throws {NotPresentError} if a missing field is removed without a context.
 */
export function updateMap(map: DataMap, operation: Term, change: Change): DataMap {
  const { actor } = change
  const event = change.event ?? (map.clock.get(actor) ?? 0) + 1
  const draft: Draft = {
    clock: mergeVectors(map.clock, new Map([[actor, event]])),
    fields: new Map(map.fields),
    deferred: map.deferred,
  }
  for (const step of expectList(operation)) {
    const [, name, inner] = tupleElements(step)
    const field = nameFromTerm(name)
    if (inner === undefined) removeField(draft, field, change.context)
    else updateField(draft, field, inner, { ...change, event })
  }
  return draft
}

function updateField(
  { clock, fields: fieldEntries }: Draft,
  { kind, name }: FieldName,
  operation: Term,
  change: Change & { readonly event: number },
): void {
  const id = fieldId({ kind, name })
  const type = getFieldType({ kind, name })
  const before = fieldEntries.get(id)
  const old = before === undefined ? type.empty : mergeFieldState(before)
  const state = type.update(type.within(clock, old), operation, change)
  const updates = new Map([[change.actor, { event: change.event, state }]])
  fieldEntries.set(id, { kind, name, updates, tombstone: type.empty })
}

function removeField(draft: Draft, name: FieldName, context: VersionVector | undefined): void {
  const id = fieldId(name)
  const field = draft.fields.get(id)
  if (context === undefined) {
    if (field === undefined) throw new NotPresentError(nameToTerm(name))
    draft.fields.delete(id)
    return
  }
  draft.deferred = defer(draft.deferred, draft.clock, context, [id])
  if (field === undefined) return
  const updates = new Map(
    [...field.updates].filter(([actor, { event }]) => !hasSeen(context, actor, event)),
  )
  if (updates.size === 0) {
    draft.fields.delete(id)
    return
  }
  // The tombstone removes everything the context has seen from the surviving updates.
  const type = getFieldType(field)
  const removed = type.within(intersectVectors(context, draft.clock), type.empty)
  draft.fields.set(id, { ...field, updates, tombstone: type.merge(removed, field.tombstone) })
}

export function mergeMaps(a: DataMap, b: DataMap): DataMap {
  const draft: Draft = {
    clock: mergeVectors(a.clock, b.clock),
    fields: new Map(),
    deferred: nothingDeferred,
  }
  for (const [id, { kind, name }] of new Map([...a.fields, ...b.fields])) {
    const updates = new Map([...survivingUpdates(id, b, a), ...survivingUpdates(id, a, b)])
    if (updates.size === 0) continue
    const type = getFieldType({ kind, name })
    // A replica that lacks the field has removed every update to it that it has seen.
    const removedBy = ({ fields: fieldEntries, clock }: DataMap): FieldState =>
      fieldEntries.get(id)?.tombstone ?? type.within(clock, type.empty)
    const tombstone = type.merge(removedBy(a), removedBy(b))
    draft.fields.set(id, { kind, name, updates, tombstone })
  }
  for (const { context, names } of mergeDeferred(a.deferred, b.deferred).values()) {
    for (const id of names) removeField(draft, parseFieldId(id), context)
  }
  return draft
}

/** Returns the updates in `from` that `other` either also has or has not seen. */
function survivingUpdates(id: string, from: DataMap, other: DataMap) {
  const theirs = other.fields.get(id)?.updates
  return [...(from.fields.get(id)?.updates ?? [])].filter(
    ([actor, { event }]) =>
      theirs?.get(actor)?.event === event || !hasSeen(other.clock, actor, event),
  )
}

function fieldId({ kind, name }: FieldName): string {
  return `${kinds.indexOf(kind)}${name}`
}

function parseFieldId(id: string): FieldName {
  return { kind: kinds[Number(id[0])] ?? 'set', name: id.slice(1) }
}

function nameToTerm(field: FieldName): Term {
  return tuple(toBytes(field.name), atom(getFieldType(field).module))
}

function nameFromTerm(term: Term | undefined): FieldName {
  const [name, module] = expectTuple(term, 2)
  const kind = kinds.find((candidate) => isAtomNamed(module, types[candidate].module))
  if (kind === undefined) throw new TermError('unknown field type')
  return { kind, name: latin1(expectBinary(name)) }
}

export function mapToTerm({ clock, fields: fieldEntries, deferred }: DataMap): Term {
  return tuple(
    vectorToTerm(clock),
    [...fieldEntries.values()]
      .toSorted(byName)
      .map((field) => tuple(nameToTerm(field), toTerm(field))),
    sortedEntries(deferred).map(([, { context, names }]) => {
      const removed = [...names].map(parseFieldId).toSorted(byName)
      return tuple(vectorToTerm(context), removed.map(nameToTerm))
    }),
  )
}

function toTerm(field: Field): Term {
  const type = getFieldType(field)
  const states = sortedEntries(field.updates).map(([actor, { event, state }]) =>
    tuple(tuple(toBytes(actor), event), type.toTerm(state)),
  )
  return tuple(states, type.toTerm(field.tombstone))
}

/** @throws {TermError} if the term is not a map. */
export function mapFromTerm(term: Term): DataMap {
  const [clock, fieldEntries, deferred] = expectTuple(term, 3)
  return {
    clock: vectorFromTerm(clock),
    fields: new Map(
      readDictionary(fieldEntries).map(([name, field]) => {
        const decoded = fromTerm(nameFromTerm(name), field)
        return [fieldId(decoded), decoded]
      }),
    ),
    deferred: deferredFromTerm(deferred, (name) => fieldId(nameFromTerm(name))),
  }
}

function fromTerm(name: FieldName, term: Term): Field {
  const type = getFieldType(name)
  const [states, tombstone = []] = expectTuple(term, 2)
  const updates = readDictionary(states).map(([dot, state]) => {
    const [[actor, event] = []] = vectorFromTerm([dot])
    if (actor === undefined || event === undefined) throw new TermError('expected a dot')
    return [actor, { event, state: type.fromTerm(state) }] as const
  })
  return { ...name, updates: new Map(updates), tombstone: type.fromTerm(tombstone) }
}
