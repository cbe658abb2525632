/**
 * Stores the edits of a form that was submitted without JavaScript.
 *
 * A form sends whole fields. Copying those into the working copy would revert what others have typed since the page was
 * rendered. The form therefore also submits the Yjs document that it displayed. Its edits are applied to that document,
 * which then joins the working copy like an offline editor's.
 *
 *     Ana's form displays   Red boats sail at dawn.
 *     Ben types             Blue boats sail at dawn.
 *     Ana submits           Red boats sail at noon.
 *     the working copy      Blue boats sail at noon.
 *
 * If Ana goes Back and submits "dusk", her page still has the document with "dawn". That must replace her "noon", not
 * conflict with it. Each submission is therefore recorded in the document, and the next one from the same page
 * continues from it. The records also identify a retry.
 *
 * Invariant: a client id is a hash of everything that determines its items, so all servers write the same ones.
 */

import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { z } from 'zod'

import { isAddedField } from '../../../buckets/posts/fields/optional-fields.ts'
import { normaliseText } from '../../../buckets/posts/fields/post-fields.ts'
import { wordPatches } from '../../../buckets/text/patches.ts'
import {
  applyUpdate,
  encodeUpdate,
  formatVersion,
  getSubmissions,
  getWriters,
  hashFieldValue,
  isTextName,
  readFields,
  textNames,
  writeFieldEntries,
} from '../../common/collaboration/document.ts'
import type { FieldValues } from '../../common/collaboration/protocol.ts'
import { InvalidInputError } from '../../common/errors.ts'
import { sha256 } from '../../common/encoding/ids.ts'
import type { FormDocument, SubmittedForm } from '../blog/blog.ts'
import { isQualifier } from '../blog/input/form-values.ts'
import { formatBase, readBase } from './base.ts'
import type { CopyDocument } from './copy-document.ts'
import type { CopyState } from './copy-state.ts'
import { listStepDeletions } from './deleted-text.ts'
import { requireFieldsFit } from './field-limits.ts'
import { mergeCleanly } from './overlaps/passages.ts'
import { listRemovals } from './removals.ts'
import { parseEpoch } from './versions.ts'
import { applyPatches, deriveClient, isPlainUpdate, patchText, writeAs } from './yjs-items.ts'

const submissionSchema = z.object({
  /** A hash of the account and the rendered page. */
  page: z.string(),
  /** A hash of the submitted document and values. */
  request: z.string(),
  /** The number of earlier submissions of the page. */
  index: z.number(),
  /** The length of its title and body. */
  length: z.number(),
  /** It may have restored text of an earlier submission that somebody had deleted. */
  mayRestore: z.boolean(),
  /** A hash of each of its edits of the displayed values. */
  edits: z.array(z.string()),
  /** A Yjs update with only its deletions, because a document does not record who deleted what. */
  deletions: z.string().refine(isPlainUpdate),
})

type Submission = z.infer<typeof submissionSchema> & { readonly client: number }

interface ParsedForm {
  readonly account: string
  /** The document that the form displayed, with its epoch and its values. */
  readonly doc: Y.Doc
  readonly epoch: string
  readonly shown: FieldValues
  /** The submitted values, and those of them that differ from `shown`. */
  readonly values: SubmittedForm['values']
  readonly edits: FieldValues
  /** A temporary copy of the server's document. */
  readonly current: Y.Doc
  /** The earlier submissions of the same page, and those of them that are identical to this one. */
  readonly earlier: readonly Submission[]
  readonly repeated: readonly Submission[]
  readonly record: Pick<Submission, 'page' | 'request' | 'index' | 'edits' | 'mayRestore'>
}

/** Unlike canonical JSON, this distinguishes lone surrogates. */
const hash = (...inputs: readonly unknown[]): string => sha256(JSON.stringify(inputs)).slice(0, 16)

const countTextChars = (doc: Y.Doc): number =>
  doc.getText('title').length + doc.getText('body').length

function decode(update: string): Y.Doc {
  const doc = new Y.Doc()
  applyUpdate(doc, update)
  return doc
}

function readValues(
  doc: Y.Doc,
  zone: string,
  saved: FieldValues = formatBase(readBase(doc), zone),
): FieldValues {
  return { ...readFields(doc, saved), body: doc.getText('body').toJSON() }
}

/** The fields that differ, except where a form has only omitted an empty custom field or an added field, or normalised line breaks. */
function findChanges(before: FieldValues, after: FieldValues): FieldValues {
  const names = Object.keys({ ...before, ...after }).filter(
    (name) => !isQualifier(name) && (name in after || !isAddedField(name)),
  )
  const changed = names.filter((name) => normaliseText(before[name] ?? '') !== (after[name] ?? ''))
  return Object.fromEntries(changed.sort().map((name) => [name, after[name] ?? '']))
}

const hashField = (name: string, value: string): string => hash(name, hashFieldValue(name, value))

function hashEdits(shown: FieldValues, edits: FieldValues): string[] {
  return Object.entries(edits).flatMap(([name, value]) =>
    isTextName(name)
      ? wordPatches(shown[name] ?? '', value).map((patch) => hash(name, patch))
      : hashField(name, value),
  )
}

/**
 * A form adds a sentence, somebody deletes it, and the form is submitted again with the sentence still in it.
 *
 * @param previous - the displayed values with the page's earlier submissions applied.
 * @returns `values`, with each repeated edit reduced to what `previous` has of it.
 */
function omitDeletedText(
  last: Submission,
  shown: FieldValues,
  previous: FieldValues,
  values: FieldValues,
): FieldValues {
  const known = new Set(last.edits)
  const texts = textNames.map((name) => {
    const text = shown[name] ?? ''
    const submitted = values[name] ?? ''
    const repeated = wordPatches(text, submitted).filter((patch) => known.has(hash(name, patch)))
    const remaining = wordPatches(text, previous[name] ?? '').filter(([from, to]) =>
      repeated.some((patch) => patch[0] <= to && from <= patch[1]),
    )
    const merged = mergeCleanly(patchText(text, repeated), [patchText(text, remaining), submitted])
    return [name, merged ?? submitted] as const
  })
  return { ...values, ...Object.fromEntries(texts) }
}

/**
 * The saved values that came from these submissions. A save removes a field's entry from the document, so
 * `copySubmissions` cannot copy it.
 */
function pickOwnFields(submissions: readonly Submission[], saved: FieldValues): FieldValues {
  const known = new Set(submissions.flatMap(({ edits }) => edits))
  return Object.fromEntries(
    Object.entries(saved).filter(([name, value]) => known.has(hashField(name, value))),
  )
}

function listSubmissions(doc: Y.Doc, page: string): readonly Submission[] {
  return [...getSubmissions(doc)].flatMap(([client, value]) => {
    const { data } = submissionSchema.safeParse(value)
    return data?.page === page ? { ...data, client: Number(client) } : []
  })
}

/** Copies the edits of these submissions, and nobody else's. */
function copySubmissions(submissions: readonly Submission[], source: Y.Doc, target: Y.Doc): void {
  const vector = Y.decodeStateVector(Y.encodeStateVector(source))
  // An update ends with all of its document's deletions. An empty list of items or deletions is one zero byte.
  const deletionBytes = Y.encodeStateAsUpdate(source, Y.encodeStateVector(vector)).length - 1
  for (const { client } of submissions) vector.delete(client)
  const update = Y.encodeStateAsUpdate(source, Y.encodeStateVector(vector))
  Y.applyUpdate(target, Buffer.concat([update.subarray(0, -deletionBytes), Buffer.of(0)]))
  for (const { deletions } of submissions) Y.applyUpdate(target, fromBase64(deletions))
}

/**
 * Puts the submissions' deleted characters back from the deletion log, for `copySubmissions`. Otherwise the form would
 * appear to have deleted them, and its join would remove them from a paragraph that somebody has only moved.
 */
function refillDeletedText(submissions: readonly Submission[], source: Y.Doc): void {
  const runs = [...listRemovals(source), ...listStepDeletions(source)].flatMap((each) => each.runs)
  source.transact((transaction) => {
    for (const [client, clock, text] of runs) {
      if (!submissions.some((each) => each.client === client)) continue
      const range = Y.createDeleteSet()
      range.clients.set(client, [{ clock, len: text.length }])
      Y.iterateDeletedStructs(transaction, range, (item) => {
        const from = item.id.clock - clock
        if (item instanceof Y.Item)
          item.content = new Y.ContentString(text.slice(from, from + item.length))
      })
    }
  })
}

function writeSubmission(
  doc: Y.Doc,
  record: ParsedForm['record'],
  { account, saved, changes }: { account: string; saved: FieldValues; changes: FieldValues },
): void {
  const fields = Object.entries(changes).filter(([name]) => !isTextName(name))
  const patches = textNames.map((name) => {
    const text = doc.getText(name).toJSON()
    return [name, wordPatches(text, changes[name] ?? text)] as const
  })
  const client = deriveClient([encodeUpdate(doc), hash(record, saved, fields, patches)])
  let deletions = ''
  doc.once('update', (update) => {
    deletions = toBase64(Y.diffUpdate(update, Y.encodeStateVector(doc)))
  })
  writeAs(doc, client, () => {
    for (const [name, each] of patches) applyPatches(doc.getText(name), each)
    writeFieldEntries(doc, saved, Object.fromEntries(fields))
    getWriters(doc).set(String(client), account)
  })
  writeAs(doc, client, () =>
    getSubmissions(doc).set(String(client), { ...record, length: countTextChars(doc), deletions }),
  )
}

function joinAsOfflineEditor(
  state: CopyState,
  account: string,
  epoch: string,
  update: string,
): void {
  const sender = { window: '', count: 0, caret: '', isClosed: true, wasOffline: true, editedBy: [] }
  state.receive({ ...sender, epoch, update, since: '', vector: '' }, account)
}

/** Implements `WorkingCopies.receiveForm`. */
export async function receiveForm(
  state: CopyState,
  account: string,
  { displayed, values, ...form }: SubmittedForm,
): Promise<FormDocument | 'merged' | 'outside' | 'discarded'> {
  const [epoch = ''] = displayed.version.split('.')
  const doc = isPlainUpdate(displayed.update) ? decode(displayed.update) : undefined
  if (doc === undefined || formatVersion(epoch, doc) !== displayed.version)
    throw new InvalidInputError([{ field: 'displayed', message: 'is invalid; reload the editor' }])
  const { document } = state
  const ours = parseEpoch(document?.epoch ?? epoch)
  const theirs = parseEpoch(epoch)
  if (ours.discards > theirs.discards) return 'discarded'

  const { zone } = values
  const shown = readValues(doc, zone)
  const edits = findChanges(shown, values)
  const page = hash(account, form.page)
  const request = hash(displayed.version, edits)
  const current = decode(document?.encode() ?? '')
  const earlier = listSubmissions(current, page)
  const repeated = earlier.filter((each) => each.request === request)
  const record = {
    page,
    request,
    index: earlier.length,
    edits: hashEdits(shown, edits),
    mayRestore: false,
  }
  const parsed = { account, epoch, doc, shown, values, edits, current, earlier, repeated, record }

  const isAhead = theirs.discards > ours.discards || theirs.compactions > ours.compactions
  return document !== undefined && document.epoch !== epoch && !isAhead
    ? mergeAcrossEpochs(state, document, parsed)
    : joinForm(state, displayed, parsed)
}

/** Applies the page's earlier submissions and then its new edits to the displayed document, and joins the result. */
function joinForm(
  state: CopyState,
  displayed: FormDocument,
  form: ParsedForm,
): FormDocument | 'merged' {
  const { account, epoch, doc, shown, values, current, earlier, repeated, record } = form
  const { document } = state
  const { zone } = values
  // Only a repeat of the latest submission is a retry. Repeating an older one may be a change of mind, so it is
  // applied, but `mayRestore` makes it need a confirmation.
  const retried = repeated.find(({ index }) => earlier.every((each) => each.index <= index))
  const { index } = retried ?? record
  const included = earlier.filter((each) => each === retried || each.index < index)
  // `doc` gets the earlier submissions as they were written, and `remaining` only the text that nobody has deleted.
  const remaining = included.length > 0 ? decode(displayed.update) : doc
  if (included.length > 0) {
    copySubmissions(included, current, remaining)
    refillDeletedText(included, current)
    copySubmissions(included, current, doc)
  }
  // If somebody has deleted text of the last submission, this one may insert it again.
  const last = included.find((each) => each.index === index - 1)
  const mayRestore =
    retried?.mayRestore ??
    (last !== undefined &&
      (repeated.length > 0 || last.mayRestore || countTextChars(remaining) < last.length))
  const own = pickOwnFields(included, formatBase(readBase(current), zone))
  const saved = { ...formatBase(readBase(doc), zone), ...own }
  const previous = readValues(doc, zone, saved)
  const wanted = last && mayRestore ? omitDeletedText(last, shown, previous, values) : values
  const changes = retried ? {} : findChanges(previous, wanted)
  if (Object.keys(changes).length > 0) {
    if (document && included.length > 0) state.snapshots.take('restore', document.content)
    writeSubmission(doc, { ...record, mayRestore }, { account, saved, changes })
  }
  const joined = { version: formatVersion(epoch, doc), update: encodeUpdate(doc) }
  // The working copy has all edits of a retry.
  if (retried === undefined) joinAsOfflineEditor(state, account, epoch, joined.update)
  return mayRestore ? 'merged' : joined
}

/**
 * The working copy has another epoch than the form, as after a compaction. Their Yjs ids are unrelated, so the edits
 * are merged as text. `CopyState.receive` would turn one of the documents into a snapshot.
 */
async function mergeAcrossEpochs(
  state: CopyState,
  document: CopyDocument,
  form: ParsedForm,
): Promise<'merged' | 'outside'> {
  const { account, doc, shown, edits, current, repeated, record } = form
  const { zone } = form.values
  if (repeated.length > 0) return 'merged'
  const showedSavedPost = getWriters(doc).size === 0
  if (showedSavedPost && !document.content.isChanged) return 'outside'
  const now = readValues(current, zone)
  const pickEdits = (isContested: boolean): FieldValues =>
    Object.fromEntries(
      Object.entries(edits).filter(
        ([name]) => isContested === (!isTextName(name) && now[name] !== shown[name]),
      ),
    )
  requireFieldsFit(Object.entries(edits), [])
  await state.merge(account, { changes: { ...pickEdits(false), zone }, basedOn: [] }, shown)
  // Somebody else has changed these fields too. An entry from an empty document is concurrent with theirs, so the two
  // values are merged.
  const entries = new Y.Doc()
  writeSubmission(entries, record, { account, saved: shown, changes: pickEdits(true) })
  document.apply({ update: encodeUpdate(entries) })
  return 'merged'
}
