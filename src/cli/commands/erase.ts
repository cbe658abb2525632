/** `ringpost erase …`: previews an erasure, asks for confirmation and performs it. Works while a server is running. */

import { createInterface } from 'node:readline/promises'
import { pluralise } from '../../common/encoding/text.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type {
  Blog,
  ErasureCounts,
  ErasurePreview,
  ErasureRecord,
  ErasureTarget,
} from '../../store/blog/blog.ts'
import type { PostTitle } from '../../store/blog/erasure-operations.ts'
import { clusterCompactionDocs, describeOldValues } from '../../store/blog/old-values.ts'
import { withBlog, type BlogCommand, type StoreRequest } from '../../assembly/store/open-store.ts'
import { compactNodes } from '../../embedded/index.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { showProgress } from '../../common/terminal/progress.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { reportStoppedTokens } from './token.ts'
import { reportUnread } from './report-unread.ts'
import { warnOfDataLoss } from './report-data-loss.ts'
import { explainUnsettled } from './checks/unsettled.ts'

const confirmationWord = 'erase'

interface EraseFlags {
  /** Skips the confirmation prompt. */
  readonly yes?: boolean
  readonly posts?: boolean
}

type Erase = (request: StoreRequest, id: string, flags: EraseFlags) => Promise<void>

const createEraseCommand =
  (kind: ErasureTarget['kind']): Erase =>
  (request, id, { yes = false, posts: withPosts = false }) =>
    runErasure(request, (blog) =>
      erase({ ...request, blog }, kind === 'person' ? { kind, id, withPosts } : { kind, id }, yes),
    )

/** Reports the old values after closing the store, which compacts it unless another process runs its node. */
async function runErasure(
  request: StoreRequest,
  work: (blog: Blog) => Promise<void>,
): Promise<void> {
  const erasures = await withBlog(request, (blog) => work(blog).then(() => blog.erasures))
  request.terminal.printStderr(describeOldValues(await erasures.oldValues()))
}

export const erasePost: Erase = createEraseCommand('post')
export const eraseComment: Erase = createEraseCommand('comment')
export const erasePerson: Erase = createEraseCommand('person')

async function erase(
  { blog, terminal, machine, environment }: BlogCommand,
  requested: ErasureTarget,
  isConfirmed: boolean,
) {
  const target =
    requested.kind === 'person' ? requested : { ...requested, id: requested.id.toUpperCase() }
  const preview = await blog.erasures.preview(target)
  if (preview === undefined) throw new CommandError(formatNotFound(requested))
  if (!isConfirmed) {
    terminal.printStderr(formatPreview(preview))
    const input = await promptLine(
      `Type "${confirmationWord}" to erase this permanently: `,
      terminal,
    )
    if (input !== confirmationWord) throw new CommandError('nothing was erased')
  }
  const progress = showProgress(terminal, machine.clock, 'comments')
  progress.begin(preview.counts.comments)
  const result = await blog.erasures
    .erase(target, systemActors.operator, progress.reached)
    .finally(progress.end)
  if (result === undefined) throw new CommandError(formatNotFound(requested))
  terminal.print(
    `${result.isPending === true ? 'Erasure pending' : 'Erased'}: ${formatErasureCounts(result.counts)}.`,
  )
  if (preview.postsLeft > 0)
    terminal.printStderr(`Not erased: ${pluralise(preview.postsLeft, 'post')} by this person.`)
  for (const line of formatKeptPosts(preview)) terminal.printStderr(line)
  await reportStoppedTokens({ blog, terminal }, preview.accounts)
  terminal.printStderr('Exports and backups still contain this data: see docs/erasing.md.')
  if (result.isPending === true) {
    const orSearch = environment.openSearch === undefined ? '' : ', or OpenSearch accepts no writes'
    terminal.printStderr(
      `Some nodes are unreachable${orSearch}. A running server completes the erasure when they are back.`,
    )
  }
}

/** @throws CommandError (2) if stdin is not a terminal. */
async function promptLine(question: string, terminal: Terminal): Promise<string> {
  if (!process.stdin.isTTY) {
    throw new CommandError(
      'cannot prompt without a terminal: add --yes to erase without confirmation',
      2,
    )
  }
  terminal.prompt(question)
  const lines = createInterface({ input: process.stdin })
  try {
    for await (const line of lines) return line.trim()
    return ''
  } finally {
    lines.close()
  }
}

export async function eraseAgain(
  request: StoreRequest,
  { compact = false }: { readonly compact?: boolean },
): Promise<void> {
  if (compact && request.environment.riakNodes !== undefined) {
    throw new CommandError(
      'RIAK_NODES is set, but --compact requires the embedded store. ' +
        `Run this command without it, then follow ${clusterCompactionDocs}`,
      2,
    )
  }
  const { environment, terminal } = request
  await runErasure(request, async (blog) => {
    await reapplyErasures(blog, terminal)
    if (compact) await compactNodes(environment.dataFolder, terminal)
  })
}

async function reapplyErasures(blog: Blog, terminal: Terminal): Promise<void> {
  const written = await blog.erasures.reapply()
  terminal.print(
    written === 0
      ? 'No erased data has reappeared.'
      : `Erased again: ${pluralise(written, 'object')} had reappeared.`,
  )
  await warnIfUnsettled(blog, terminal)
}

export async function listErasures({ blog, terminal }: BlogCommand): Promise<void> {
  await warnOfDataLoss(blog, terminal)
  const unread: string[] = []
  const erasures = await blog.erasures.list(unread)
  reportUnread(terminal, unread)
  for (const erasure of erasures) terminal.print(formatErasure(erasure))
  if (erasures.length + unread.length === 0) terminal.printStderr('No erasures yet.')
}

function formatErasure({ at, by, kind, counts, isPending }: ErasureRecord): string {
  const status = isPending === true ? ['pending'] : []
  return [at.slice(0, 16).replace('T', ' '), by, kind, formatErasureCounts(counts), ...status].join(
    '\t',
  )
}

function formatPreview(preview: ErasurePreview): string {
  const { kind, title, counts, accounts, postsLeft, postsToErase, isRepeated } = preview
  const lines = [
    isRepeated ? `This ${kind} was already erased. Data that has reappeared:` : `${kind}: ${title}`,
    `This erases ${formatErasureCounts(counts)}.`,
  ]
  if (preview.isPartial === true) lines.push('Some nodes are unreachable, so there may be more.')
  if (accounts.length > 0) lines.push(`Accounts: ${accounts.join(', ')}`)
  if (postsToErase !== undefined) lines.push('Posts:', ...postsToErase.map(formatPost))
  if (postsLeft > 0) {
    lines.push(
      `${pluralise(postsLeft, 'post')} by this person will remain, under their name (--posts erases them)`,
    )
  }
  return [...lines, ...formatKeptPosts(preview)].join('\n')
}

const formatPost = ({ id, title }: PostTitle): string => `${id}\t${title}`

function formatKeptPosts({ postsKept }: ErasurePreview): readonly string[] {
  if (postsKept === undefined) return []
  return [
    "These posts are kept because they may be somebody else's. To erase one: ringpost erase post ID",
    ...postsKept.map(formatPost),
  ]
}

async function warnIfUnsettled(blog: Blog, terminal: Terminal): Promise<void> {
  await warnOfDataLoss(blog, terminal)
  const reason = explainUnsettled(blog)
  if (reason === undefined) return
  terminal.printStderr(
    `Data may have been missed: ${reason}. Run \`ringpost erase again\` once it has settled.`,
  )
}

const names: Readonly<Record<keyof ErasureCounts, string>> = {
  posts: 'post',
  revisions: 'revision',
  drafts: 'autosave',
  comments: 'comment',
  files: 'file',
  accounts: 'account',
  profiles: 'author profile',
  subscriptions: 'subscription',
}

function formatErasureCounts(counts: ErasureCounts): string {
  const parts = (Object.keys(names) as (keyof ErasureCounts)[])
    .filter((name) => (counts[name] ?? 0) > 0)
    .map((name) => pluralise(counts[name] ?? 0, names[name]))
  return parts.length === 0 ? 'nothing more' : parts.join(', ')
}

function formatNotFound({ kind, id }: ErasureTarget): string {
  if (kind === 'person')
    return `no data found for ${id}: no account, and no comment with this email address`
  const source =
    kind === 'post'
      ? "the editor's URL, /admin/posts/ID, or from /api/posts?slug=SLUG"
      : "the comment's link, /posts/…#comment-ID"
  return `there is no ${kind} with the id ${id}: copy the id from ${source}`
}
