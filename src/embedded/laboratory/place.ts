/**
 * Where the nodes of a laboratory are, which is never where a blog keeps its texts:
 *
 *     --data, RINGPOST_DATA     the folder that they name
 *     ./data                    where an older version made a blog's folder a laboratory
 *     ./lab                     otherwise
 */

import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { NodeEnvironment } from '../commands/host.ts'
import {
  levelFolder,
  readNodeFiles,
  riakFolder,
  type NodeFile,
  writeWhole,
} from '../commands/node-file.ts'
import { CommandError } from '../../terminal/command-error.ts'
import { defaultDataFolder, getConfiguredDataFolder } from '../../terminal/variables.ts'
import { formatCliCommand, quoteShellArgument, shortPath } from '../../terminal/terminal.ts'
import { readFile, rm, mkdir, writeFile } from 'node:fs/promises'
import { z } from 'zod'
import { explainFolderError } from '../../terminal/folder-errors.ts'
import type { Random } from '../../kernel/ports.ts'
import { tryParseJson } from '../../kernel/json.ts'

const ownFolder = './lab'

/** For `riak start --nodes`. @returns undefined: RINGPOST_DATA names it. */
export async function folderToStart(): Promise<string | undefined> {
  if (getConfiguredDataFolder() !== undefined) return undefined
  return (await readSettings(resolve(defaultDataFolder))) === undefined
    ? ownFolder
    : defaultDataFolder
}

/**
 * For commands about nodes that were started. Where none of a laboratory runs, they may be about the node of `riak start`.
 *
 * @param isMeant - may be false for the node of a blog's server.
 * @returns undefined: the data folder.
 */
export async function folderOfNodes(
  isMeant: (file: NodeFile) => boolean = () => true,
): Promise<string | undefined> {
  const folder = await folderToStart()
  if (folder !== ownFolder || !existsSync(riakFolder(ownFolder))) return folder && defaultDataFolder
  const isOwn = (await runsIn(ownFolder)) || !(await runsIn(defaultDataFolder, isMeant))
  return isOwn ? ownFolder : defaultDataFolder
}

async function runsIn(
  folder: string,
  isMeant: (file: NodeFile) => boolean = () => true,
): Promise<boolean> {
  return (await readNodeFiles(resolve(folder))).some(isMeant)
}

/**
 * For `riak admin`, which may change what a blog's node has.
 *
 * @throws CommandError (2) if a blog and a laboratory run side by side, and nothing says which is meant.
 */
export async function adminEnvironment(
  argv: readonly string[],
  environment: NodeEnvironment,
): Promise<NodeEnvironment> {
  if (environment.riakNodes !== undefined || argv[0] === '--ready-file') return environment
  const folder = await folderOfNodes()
  if (folder === undefined) return environment
  if (folder === ownFolder && (await runsIn(defaultDataFolder))) {
    throw new CommandError(
      `a blog runs on ${defaultDataFolder} and a laboratory on ${ownFolder}: ` +
        `write RINGPOST_DATA=${ownFolder} before the command, or RINGPOST_DATA=${defaultDataFolder}`,
      2,
    )
  }
  return { ...environment, dataFolder: resolve(folder) }
}

/** A server of a blog has run on it. */
export function isOfBlog(dataFolder: string): boolean {
  return existsSync(join(dataFolder, 'session-secret')) || dataFolder === resolve(defaultDataFolder)
}

/** @throws CommandError (1) if RINGPOST_DATA, which says where the blog is, would have its store become a laboratory. */
export async function assertNoBlog(): Promise<void> {
  const folder = resolve(getConfiguredDataFolder() ?? ownFolder)
  if (getConfiguredDataFolder() === undefined || !existsSync(levelFolder(folder))) return
  if ((await readSettings(folder)) !== undefined) return
  throw new CommandError(
    `RINGPOST_DATA is ${folder}, where a blog has its store, and a laboratory is there to be broken: ` +
      `give it a folder of its own with --data ${ownFolder}. ` +
      `With --data ${quoteShellArgument(shortPath(folder))} the blog's store becomes the cluster`,
  )
}

/** A command for these nodes, as it is typed in this folder: `npx ringpost riak heal`. */
export function nodeCommand(dataFolder: string, words: string): string {
  const isKnown = [ownFolder, defaultDataFolder].some((folder) => resolve(folder) === dataFolder)
  const command = formatCliCommand(`riak ${words}`)
  if (getConfiguredDataFolder() === undefined && isKnown) return command
  return `RINGPOST_DATA=${quoteShellArgument(shortPath(dataFolder))} ${command}`
}

// `<RINGPOST_DATA>/riak/laboratory.json`: the options of `riak start --nodes`, for starting a single node again.

export interface LaboratorySettings {
  readonly basePort: number
  readonly nodes: number
  readonly timers: 'riak' | 'laboratory'
  readonly sync: boolean
  readonly javascript: boolean
  /** Absent: the one in the data folder. */
  readonly cookieFile?: string
  /** The process of `riak start --nodes`, with which all of them end; absent: it ended in order. */
  readonly starter?: number
}

const schema: z.ZodType<LaboratorySettings> = z.object({
  basePort: z.int(),
  nodes: z.int().min(1),
  timers: z.enum(['riak', 'laboratory']),
  sync: z.boolean(),
  javascript: z.boolean(),
  cookieFile: z.string().exactOptional(),
  starter: z.int().exactOptional(),
})

const fileOf = (dataFolder: string): string => join(riakFolder(dataFolder), 'laboratory.json')

export async function readSettings(dataFolder: string): Promise<LaboratorySettings | undefined> {
  return schema.safeParse(tryParseJson(await readFile(fileOf(dataFolder), 'utf8').catch(() => '')))
    .data
}

export async function removeSettings(dataFolder: string): Promise<void> {
  await rm(fileOf(dataFolder), { force: true })
}

export async function writeSettings(
  dataFolder: string,
  settings: LaboratorySettings,
): Promise<void> {
  try {
    await writeWhole(fileOf(dataFolder), settings)
  } catch (error) {
    throw explainFolderError(dataFolder, error)
  }
}

/* The secret that the nodes of a cluster share: from a file, or made at the first start. */

export function ownCookieFile(dataFolder: string): string {
  return join(riakFolder(dataFolder), 'cookie')
}

/**
 * @param file - `--cookie-file`; undefined: the one in the data folder, which is created if it is missing.
 * @throws CommandError (2) if the file cannot be read, or the secret is too short.
 */
export async function clusterCookie(
  dataFolder: string,
  file: string | undefined,
  random: Random,
): Promise<Uint8Array> {
  const path = file ?? ownCookieFile(dataFolder)
  if (file === undefined) {
    await mkdir(riakFolder(dataFolder), { recursive: true, mode: 0o700 }).catch(
      (error: unknown) => {
        throw explainFolderError(dataFolder, error)
      },
    )
    const made = Buffer.from(random.bytes(24)).toString('base64url')
    // `wx`: if several nodes start at the same time, one creates the file, and all read it.
    await writeFile(path, `${made}\n`, { mode: 0o600, flag: 'wx' }).catch(() => undefined)
  }
  const text = await readFile(path, 'utf8').catch((error: unknown) => {
    const why = error instanceof Error ? error.message : String(error)
    throw new CommandError(`the cookie file ${path} cannot be read: ${why}`, 2)
  })
  const cookie = text.trim()
  if (cookie.length >= 8) return Buffer.from(cookie)
  throw new CommandError(
    `the cookie in ${path} is shorter than 8 characters: anybody could guess it`,
    2,
  )
}
