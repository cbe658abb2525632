/**
 * Locates the lab's data folder, which is separate from the blog's by default:
 *
 *     --data, RINGPOST_DATA     the specified folder
 *     ./data                    if the blog's folder already holds a lab
 *     ./lab                     otherwise
 */

import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { errorMessage } from '../../common/errors.ts'
import type { NodeEnvironment } from '../commands/host.ts'
import {
  levelFolder,
  readNodeFiles,
  riakFolder,
  type NodeFile,
  writeJsonAtomically,
} from '../commands/node-file.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { defaultDataFolder, getConfiguredDataFolder } from '../../common/terminal/variables.ts'
import { formatCliCommand, quoteShellArgument, shortPath } from '../../common/terminal/terminal.ts'
import { readFile, rm, mkdir, writeFile } from 'node:fs/promises'
import { z } from 'zod'
import { explainFolderError } from '../../common/terminal/folder-errors.ts'
import type { Random } from '../../common/ports.ts'
import { tryParseJson } from '../../common/encoding/json.ts'

const labFolder = './lab'

/** Returns the folder for `riak start --nodes`, or undefined if RINGPOST_DATA is set. */
export async function folderToStart(): Promise<string | undefined> {
  if (getConfiguredDataFolder() !== undefined) return undefined
  return (await readSettings(resolve(defaultDataFolder))) === undefined
    ? labFolder
    : defaultDataFolder
}

/**
 * Returns the folder for commands that act on running nodes. If no lab node is running, they may target a single node
 * started by `riak start`.
 *
 * @param matches - lets the caller exclude the node inside a blog server.
 * @returns undefined if RINGPOST_DATA is set.
 */
export async function folderOfNodes(
  matches: (file: NodeFile) => boolean = () => true,
): Promise<string | undefined> {
  const folder = await folderToStart()
  if (folder !== labFolder || !existsSync(riakFolder(labFolder))) return folder && defaultDataFolder
  const isLab =
    (await hasRunningNode(labFolder)) || !(await hasRunningNode(defaultDataFolder, matches))
  return isLab ? labFolder : defaultDataFolder
}

async function hasRunningNode(
  folder: string,
  matches: (file: NodeFile) => boolean = () => true,
): Promise<boolean> {
  return (await readNodeFiles(resolve(folder))).some(matches)
}

/**
 * Resolves the environment for `riak admin`, which can also target a blog's node.
 *
 * @throws CommandError (2) if both a blog and a lab are running and the target is ambiguous.
 */
export async function adminEnvironment(
  argv: readonly string[],
  environment: NodeEnvironment,
): Promise<NodeEnvironment> {
  if (environment.riakNodes !== undefined || argv[0] === '--ready-file') return environment
  const folder = await folderOfNodes()
  if (folder === undefined) return environment
  if (folder === labFolder && (await hasRunningNode(defaultDataFolder))) {
    throw new CommandError(
      `a blog is running on ${defaultDataFolder} and a lab on ${labFolder}: ` +
        `prefix the command with RINGPOST_DATA=${labFolder} or RINGPOST_DATA=${defaultDataFolder}`,
      2,
    )
  }
  return { ...environment, dataFolder: resolve(folder) }
}

/** Whether this is the default blog folder, or a blog server has used it. */
export function isBlogFolder(dataFolder: string): boolean {
  return existsSync(join(dataFolder, 'session-secret')) || dataFolder === resolve(defaultDataFolder)
}

/** @throws CommandError (1) if RINGPOST_DATA points to a blog's store, which would be turned into a lab. */
export async function assertNoBlog(): Promise<void> {
  const folder = resolve(getConfiguredDataFolder() ?? labFolder)
  if (getConfiguredDataFolder() === undefined || !existsSync(levelFolder(folder))) return
  if ((await readSettings(folder)) !== undefined) return
  throw new CommandError(
    `RINGPOST_DATA is ${folder}, which holds a blog, and lab commands can destroy data: ` +
      `use a separate folder with --data ${labFolder}. ` +
      `With --data ${quoteShellArgument(shortPath(folder))} the blog's store becomes the cluster`,
  )
}

/** Formats a shell command that targets these nodes from the current directory: `npx ringpost riak heal`. */
export function nodeCommand(dataFolder: string, args: string): string {
  const isKnown = [labFolder, defaultDataFolder].some((folder) => resolve(folder) === dataFolder)
  const command = formatCliCommand(`riak ${args}`)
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
  /** Defaults to the cookie file in the data folder. */
  readonly cookieFile?: string
  /** The PID of `riak start --nodes`. All nodes exit with that process. Absent after a graceful shutdown. */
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

const settingsPath = (dataFolder: string): string => join(riakFolder(dataFolder), 'laboratory.json')

export async function readSettings(dataFolder: string): Promise<LaboratorySettings | undefined> {
  return schema.safeParse(
    tryParseJson(await readFile(settingsPath(dataFolder), 'utf8').catch(() => '')),
  ).data
}

export async function removeSettings(dataFolder: string): Promise<void> {
  await rm(settingsPath(dataFolder), { force: true })
}

export async function writeSettings(
  dataFolder: string,
  settings: LaboratorySettings,
): Promise<void> {
  try {
    await writeJsonAtomically(settingsPath(dataFolder), settings)
  } catch (error) {
    throw explainFolderError(dataFolder, error)
  }
}

/* The cluster's shared secret (cookie) is read from a file or generated on first start. */

export function defaultCookieFile(dataFolder: string): string {
  return join(riakFolder(dataFolder), 'cookie')
}

/**
 * @param file - `--cookie-file`. Defaults to the file in the data folder, which is created if it is missing.
 * @throws CommandError (2) if the file cannot be read, or the secret is too short.
 */
export async function clusterCookie(
  dataFolder: string,
  file: string | undefined,
  random: Random,
): Promise<Uint8Array> {
  const path = file ?? defaultCookieFile(dataFolder)
  if (file === undefined) {
    await mkdir(riakFolder(dataFolder), { recursive: true, mode: 0o700 }).catch(
      (error: unknown) => {
        throw explainFolderError(dataFolder, error)
      },
    )
    const generated = Buffer.from(random.bytes(24)).toString('base64url')
    // `wx`: if several nodes start at the same time, one creates the file, and all read it.
    await writeFile(path, `${generated}\n`, { mode: 0o600, flag: 'wx' }).catch(() => undefined)
  }
  const text = await readFile(path, 'utf8').catch((error: unknown) => {
    const reason = errorMessage(error)
    throw new CommandError(`the cookie file ${path} cannot be read: ${reason}`, 2)
  })
  const cookie = text.trim()
  if (cookie.length >= 8) return Buffer.from(cookie)
  throw new CommandError(
    `the cookie in ${path} is shorter than 8 characters: use a longer secret`,
    2,
  )
}
