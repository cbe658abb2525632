/** `ringpost migrate --to HOST:PORT,…`: opens both stores and runs one pass. */

import { assertBlogExists } from '../../assembly/store/blog-guard.ts'
import { connect, findLocalSecret } from '../../assembly/store/connect.ts'
import { readTargetLogin } from '../startup/target-login.ts'
import { sleep } from '../../common/concurrency/async.ts'
import { StoreError } from '../../common/errors.ts'
import { trimmedParts } from '../../common/encoding/text.ts'
import { MigrationError } from '../../import-export/migrate/errors.ts'
import {
  migrate,
  type MigrationListener,
  type MigrationReport,
} from '../../import-export/migrate/migrate.ts'
import {
  listRegisteredSites,
  listStoredSites,
  readOnly,
} from '../../import-export/migrate/source.ts'
import { formatAddress, parseAddresses } from '../../riak/addresses.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { showProgress, type Progress } from '../../common/terminal/progress.ts'
import { assessBucketTypes, findBucketTypeFaults } from './checks/bucket-types.ts'
import { formatFinding } from './checks/finding.ts'
import { printMigrationReport } from './migrate-report.ts'
import {
  getClusterRequirements,
  openBlogOn,
  openRiak,
  type StoreRequest,
} from '../../assembly/store/open-store.ts'
import { failOnDataLoss } from './report-data-loss.ts'

interface Stores {
  readonly source: RiakKv
  readonly target: RiakKv
  readonly nodes: readonly string[]
}

/** How long a slow first probe of the source's ring may take. */
const ringWaitSeconds = 10

/** @throws CommandError (2) for a wrong source or target, (1) if the pass fails or cannot be verified. */
export async function runMigrate(
  request: StoreRequest,
  flags: { readonly to: string },
): Promise<void> {
  const { environment, terminal } = request
  const nodes = parseTarget(flags.to)
  const isEmbedded = environment.riakNodes === undefined
  assertBlogExists(request)
  const target = await connectTarget(request, nodes)
  try {
    const source = await openRiak(request)
    terminal.printStderr(`From    ${source.where}`)
    terminal.printStderr(`To      the Riak nodes ${nodes.join(', ')}`)
    const stores = { source: readOnly(source.riak), target, nodes }
    const report = await runPass(request, stores)
      .catch(explainFailure)
      .finally(() => source.close())
    await printMigrationReport(request, report, {
      nodes,
      isServerRunning: isEmbedded && source.isShared,
    })
  } finally {
    await target.stop()
  }
}

function parseTarget(text: string): readonly string[] {
  try {
    return parseAddresses(trimmedParts(text, /[\s,]/)).map(formatAddress)
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    throw new CommandError(`--to: ${error.message}`, 2, { cause: error })
  }
}

async function connectTarget(
  { environment, machine }: StoreRequest,
  nodes: readonly string[],
): Promise<RiakKv> {
  const login = readTargetLogin(environment)
  try {
    return await connect(machine, nodes, {
      login,
      findEndpoint: findLocalSecret(environment.dataFolder),
      home: getClusterRequirements(environment.site),
    })
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    throw new CommandError(
      `cannot connect to the target: ${error.message}\n` +
        '--to takes the Protocol Buffers ports of its nodes. For credentials, see ringpost migrate --help',
      1,
      { cause: error },
    )
  }
}

async function checkBucketTypes(target: RiakKv, site: string, admin = 'riak admin'): Promise<void> {
  const faults = await findBucketTypeFaults(target, site)
  if (faults.length === 0) return
  const findings = assessBucketTypes(faults, admin).map((finding) => formatFinding(finding))
  throw new CommandError(['cannot migrate: the target is not ready', ...findings].join('\n'), 2)
}

async function runPass(
  request: StoreRequest,
  { source, target, nodes }: Stores,
): Promise<MigrationReport> {
  const { environment, machine, terminal } = request
  const sites = await (environment.riakNodes === undefined
    ? listStoredSites(source)
    : listRegisteredSites(source, environment.site))
  if (sites.length > 0) terminal.printStderr(`Sites   ${sites.join(', ')}`)
  for (const site of sites) await checkBucketTypes(target, site, environment.riakAdmin)
  const blog = await openBlogOn(source, environment, machine)
  const isSourceSettled = (): boolean => blog.ring.state().isSettled && blog.ring.isSteady()
  const listener = createListener(request)
  try {
    await failOnDataLoss(blog, 'cannot migrate')
    for (let waited = 0; waited < ringWaitSeconds && !isSourceSettled(); waited++)
      await sleep(machine.clock, 1_000)
    const openTargetBlog = (site: string) =>
      openBlogOn(target, { ...environment, site, riakNodes: nodes, centre: undefined }, machine)
    return await migrate({
      ...machine,
      source,
      target,
      sites,
      isSourceSettled,
      openTargetBlog,
      listener,
    }).finally(() => failOnDataLoss(blog, 'the migration is incomplete'))
  } finally {
    listener.end()
    await blog.stop()
  }
}

function createListener({ terminal, machine }: StoreRequest): MigrationListener & { end(): void } {
  let progress: Progress | undefined
  let done = 0
  return {
    onPhase(phase, total) {
      progress?.end()
      // A progress bar needs a total.
      const output = total > 0 ? terminal : { ...terminal, isInteractive: false }
      progress = showProgress(output, machine.clock, `objects ${phase}`)
      progress.begin(total)
      done = 0
    },
    onObject: () => progress?.reached(++done),
    onNotice: (message) => (progress?.printLine ?? terminal.printStderr)(message),
    end: () => progress?.end(),
  }
}

function explainFailure(error: unknown): never {
  if (error instanceof MigrationError) {
    const isTemporary = error.problem === 'locked' || error.problem === 'unsettled-source'
    throw new CommandError(`cannot migrate: ${error.message}`, isTemporary ? 1 : 2, {
      cause: error,
    })
  }
  if (!(error instanceof StoreError)) throw error
  const where = error.node === undefined ? '' : ` on ${error.node}`
  throw new CommandError(
    `the migration is incomplete, because a request failed${where}: ${error.message}\n` +
      'The source is unchanged. All nodes of both stores must be up; run this command again to continue.',
    1,
    { cause: error },
  )
}
