/** Checks the environment variables, the data folder, and the key for Akismet. */

import { X509Certificate } from 'node:crypto'
import { readFile, stat, statfs } from 'node:fs/promises'
import { dayMs } from '../../../common/time/time-zone.ts'
import { isLoopback } from '../../../common/encoding/text.ts'
import {
  assertWritable,
  diagnoseWriteFailure,
  type WriteFailure,
} from '../../../common/adapters/open-level.ts'
import type { Environment } from '../../../assembly/startup/environment.ts'
import type { KeyVerification } from '../../../web/spam/spam-check.ts'
import { withCheckName, note, ok, wrong, type Finding, type Findings } from './finding.ts'

/** LevelDB needs free space for compaction. */
const freeMbMin = 200
/** Certificates that expire sooner than this are reported. */
const certificateDaysMin = 14

/** File descriptors needed for connections and storage files. */
const openFilesMin = 1_024

interface DataFolder {
  readonly mode: number
  readonly freeMb: number
  readonly writeFailure?: WriteFailure | undefined
  /** The file descriptor limit of this process, if known. */
  readonly openFiles?: number | undefined
}

/** @returns undefined if it does not exist yet. */
export async function inspectDataFolder(folder: string): Promise<DataFolder | undefined> {
  try {
    const [{ mode }, { bavail, bsize }] = await Promise.all([stat(folder), statfs(folder)])
    const writeFailure = await assertWritable(folder).then(
      () => undefined,
      (error: unknown) => diagnoseWriteFailure(folder, error),
    )
    const processLimits = await readFile('/proc/self/limits', 'utf8').catch(() => '')
    const openFiles = /^Max open files +(\d+)/m.exec(processLimits)?.[1]
    return {
      mode,
      writeFailure,
      freeMb: Math.floor((bavail * bsize) / 1_048_576),
      openFiles: openFiles === undefined ? undefined : Number(openFiles),
    }
  } catch {
    return undefined
  }
}

export function assessConfiguration(
  environment: Environment,
  folder: DataFolder | undefined,
  nowMs: number,
): Findings {
  return [
    ...assessSecrets(environment),
    ...assessCertificate(environment, nowMs),
    ...assessFolder(environment, folder),
    ...assessPublicUrl(environment),
    ...withCheckName('akismet', assessAkismetMode(environment)),
  ]
}

/** The configuration problems that a server reports itself. `ringpost doctor` runs all checks. */
export async function findConfigurationProblems(
  environment: Environment,
  nowMs: number,
): Promise<Findings> {
  const folder = await inspectDataFolder(environment.dataFolder)
  return assessConfiguration(environment, folder, nowMs).filter(({ state }) => state === 'wrong')
}

function assessSecrets({ riakNodes, sessionSecret }: Environment): Findings {
  if (riakNodes === undefined || sessionSecret !== undefined) return []
  return [
    wrong(
      'SESSION_SECRET is not set: with RIAK_NODES a server does not start without it',
      'generate it once and use it on every server: SESSION_SECRET=$(openssl rand -hex 32)',
    ),
  ]
}

/** Riak closes the connection without explanation if the client certificate has expired. */
function assessCertificate({ riakLogin }: Environment, nowMs: number): Findings {
  const expiresAtMs = readExpiryMs(riakLogin?.certificate?.cert)
  if (expiresAtMs === undefined || expiresAtMs - nowMs > certificateDaysMin * dayMs) return []
  const day = new Date(expiresAtMs).toISOString().slice(0, 10)
  const advice = 'issue a new certificate for the same user, then restart the servers one at a time'
  return expiresAtMs > nowMs
    ? [note(`the certificate in RIAK_TLS_CERT expires on ${day}`, advice)]
    : [wrong(`the certificate in RIAK_TLS_CERT expired on ${day}: Riak rejects it`, advice)]
}

function readExpiryMs(certificate: string | undefined): number | undefined {
  if (certificate === undefined) return undefined
  try {
    return Date.parse(new X509Certificate(certificate).validTo)
  } catch {
    // Riak reports an invalid certificate on connection.
    return undefined
  }
}

function assessFolder({ dataFolder }: Environment, folder: DataFolder | undefined): Findings {
  // The folder is created with the correct mode on first startup.
  if (folder === undefined) return []
  const findings: Finding[] = []
  if ((folder.mode & 0o007) !== 0) {
    const message = `other users on this machine can access the data folder ${dataFolder}`
    findings.push(wrong(message, `chmod 700 ${dataFolder}`))
  }
  if (folder.writeFailure !== undefined) {
    findings.push(wrong(folder.writeFailure.description, folder.writeFailure.advice))
  } else if (folder.freeMb < freeMbMin) {
    const message = `the disk of the data folder ${dataFolder} has ${folder.freeMb} MB left`
    const advice =
      'free up space: edits and comments fail on a full disk; the server recovers automatically'
    findings.push(wrong(message, advice))
  }
  if (folder.openFiles !== undefined && folder.openFiles < openFilesMin) {
    const message = `the open file limit is only ${folder.openFiles}: connections beyond it fail`
    findings.push(wrong(message, 'ulimit -n 65536, or LimitNOFILE=65536 in the systemd unit'))
  }
  return findings.length === 0 ? [ok(`data folder ${dataFolder}`)] : findings
}

function assessPublicUrl({ url, host, trustProxy = 0 }: Environment): Findings {
  const findings: Finding[] = []
  const isLocal = isLoopback(host)
  if (url === undefined) {
    findings.push(
      note(
        'RINGPOST_URL is not set: links, feeds and the sitemap use this machine’s local address',
        'set it to the public URL, such as RINGPOST_URL=https://blog.example',
      ),
    )
  } else findings.push(ok(`links begin with ${url}`))
  if (!isLocal && trustProxy > 0) {
    findings.push(
      note(
        `TRUST_PROXY is ${trustProxy} and HOST is ${host}: clients that connect directly can spoof their IP address`,
        'let only the proxy reach the port (HOST=127.0.0.1, or a firewall)',
      ),
    )
  }
  if (isLocal && trustProxy === 0 && url?.startsWith('https:') === true) {
    findings.push(
      note(
        'RINGPOST_URL is https, so a proxy is in front, but TRUST_PROXY does not count it: all visitors share the rate limits for comments and signups',
        'TRUST_PROXY=1 (the number of proxies), if each sets X-Forwarded-For',
      ),
    )
  }
  return findings
}

function assessAkismetMode({ akismetKey, akismetMode }: Environment): Findings {
  if (akismetKey === undefined) return [assessAkismetKey({ kind: 'unset' })]
  if (akismetMode === 'act') return []
  return [
    note(
      'AKISMET_MODE is log: verdicts are only logged, and every comment is held',
      'AKISMET_MODE=act (or unset), once you agree with its verdicts',
    ),
  ]
}

export function assessAkismetKey(result: KeyVerification): Finding {
  switch (result.kind) {
    case 'valid':
      return ok('Akismet accepts the key in AKISMET_KEY')
    case 'invalid':
      return wrong(
        'Akismet does not accept the key in AKISMET_KEY: every comment is held until somebody approves it',
        'compare AKISMET_KEY with akismet.com/account, and RINGPOST_URL with the site registered there',
      )
    case 'refused':
      return wrong(
        `${result.reason}: every comment is held until somebody approves it`,
        'see akismet.com/account',
      )
    case 'unset':
      return note('AKISMET_KEY is not set: every comment is held until somebody approves it')
    case 'unknown':
      return note(
        `could not verify the Akismet key: ${result.reason}`,
        'comments are held until Akismet responds; check that this machine can connect to rest.akismet.com (or AKISMET_URL)',
      )
  }
}
