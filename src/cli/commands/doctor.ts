/** `ringpost doctor`: checks the configuration, the cluster and the stored data, and suggests fixes. */

import { pluralise } from '../../common/encoding/text.ts'
import { errorMessage, StoreError } from '../../common/errors.ts'
import type { KeyVerification } from '../../web/spam/spam-check.ts'
import { assessAkismetKey, inspectDataFolder, assessConfiguration } from './checks/configuration.ts'
import { checkSearch } from './checks/search.ts'
import { quietLog } from './checks/probe-nodes.ts'
import { examineStore, storeToExamine } from './checks/examine-store.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { publicUrl } from '../../assembly/startup/environment.ts'
import { openCommandStore, type StoreRequest } from '../../assembly/store/open-store.ts'
import { openSpamCheck } from '../../assembly/server/site-workers.ts'
import { type MailAccount, openMailer } from '../../deliveries/mail/mailer.ts'
import {
  withCheckName,
  formatFinding,
  wrong,
  type NamedFinding,
  type Finding,
  note,
  ok,
} from './checks/finding.ts'

interface DoctorOptions {
  /** One JSON object instead of lines: `{"findings":[{check, state, what, advice?}], "wrong": 0}`. */
  readonly json?: boolean
  /** Checks every object and listing, with no time limit. */
  readonly all?: boolean
}

/**
 * Prints each finding.
 * @throws CommandError (1) if something is wrong.
 */
export async function examine(request: StoreRequest, options: DoctorOptions): Promise<void> {
  const { environment, machine, terminal } = request
  const findings: NamedFinding[] = []
  const report = (finding: NamedFinding): void => {
    findings.push(finding)
    if (!options.json) terminal.print(formatFinding(finding))
  }
  report({ check: 'runtime', ...ok(`Node.js ${process.versions.node}`) })
  const folder = await inspectDataFolder(environment.dataFolder)
  const configuration = assessConfiguration(environment, folder, machine.clock.nowMs())
  withCheckName('configuration', configuration).forEach(report)
  if (environment.akismetKey !== undefined) {
    report({ check: 'akismet', ...assessAkismetKey(await verifyAkismetKey(request)) })
  }
  report({ check: 'mail', ...(await checkMail(environment.mail)) })
  withCheckName('search', await checkSearch(environment, machine)).forEach(report)
  await openAndExamineStore(request, options, report)
  const problemCount = findings.filter(({ state }) => state === 'wrong').length
  if (options.json) terminal.print(JSON.stringify({ findings, wrong: problemCount }, undefined, 2))
  if (problemCount > 0)
    throw new CommandError(`${pluralise(problemCount, 'finding needs', 'findings need')} attention`)
}

async function verifyAkismetKey({ environment, machine }: StoreRequest): Promise<KeyVerification> {
  const url = publicUrl(environment)
  const check = openSpamCheck(environment, { clock: machine.clock, log: quietLog }, url)
  try {
    return await check.verifyKey()
  } finally {
    check.stop()
  }
}

async function openAndExamineStore(
  request: StoreRequest,
  { all }: DoctorOptions,
  report: (finding: NamedFinding) => void,
): Promise<void> {
  const { environment, machine } = request
  let store
  try {
    store = await openCommandStore({ ...withoutLogging(request), mayStartDown: true })
  } catch (error) {
    if (!(error instanceof StoreError) && !(error instanceof CommandError)) throw error
    const message = `the store cannot be opened: ${error.message}`
    report({ check: 'nodes', ...wrong(message, 'see above') })
    return
  }
  try {
    const subject = storeToExamine(environment, machine, store, store.addresses)
    await examineStore(subject, all ? 'whole' : 'usual', report)
  } finally {
    await store.close()
  }
}

/** Disables logging, which would duplicate the findings, unless LOG_LEVEL is set. */
function withoutLogging(request: StoreRequest): StoreRequest {
  if (request.environment.logLevel !== undefined) return request
  return { ...request, machine: { ...request.machine, log: quietLog } }
}

/** Checks that SMTP authentication succeeds. */
async function checkMail(account: MailAccount | undefined): Promise<Finding> {
  if (account === undefined) {
    return note('SMTP_URL is not set: email notifications for new comments are disabled')
  }
  try {
    await openMailer(account).verify()
    return ok(`the mail server accepts the credentials in SMTP_URL; the sender is ${account.from}`)
  } catch (error) {
    const reason = errorMessage(error)
    return wrong(
      `cannot send email: ${reason}`,
      /certificate/i.test(reason)
        ? 'the host in SMTP_URL must match the certificate; for a private CA, set NODE_EXTRA_CA_CERTS to its file'
        : 'check the username, password, host and port in SMTP_URL against your email provider’s settings',
    )
  }
}
