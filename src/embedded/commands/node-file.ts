/**
 * The discovery file of a running embedded node: `<RINGPOST_DATA>/riak/node.json`, readable only by its owner.
 * Additional cluster nodes use their own folders: `riak/dev2/node.json`.
 *
 * The file survives a killed process and is copied with the folder. It is therefore valid only in its original folder,
 * and only while the process is running and responds under that name.
 *
 * If the data folder is read-only, the file goes in the system's temporary folder. That folder is world-writable, so
 * the file is trusted only if it belongs to the data folder's owner, the current user or root.
 */

import { mkdir, readFile, readdir, rename, rm, rmdir, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { ignoreMissing } from '../../common/errors.ts'
import { tryParseJson } from '../../common/encoding/json.ts'
import type { NetworkAddress } from '../../common/ports.ts'
import { isAlive } from '../../common/terminal/processes.ts'
import { CommandError } from '../../common/terminal/command-error.ts'

export interface NodeFile {
  readonly pid: number
  /** e.g. `dev1@127.0.0.1`. */
  readonly name: string
  /** A `server` node runs until stopped. A `command` node exits with the command that started it. */
  readonly lifetime: 'server' | 'command'
  /** The command that runs the node, e.g. `ringpost import`. */
  readonly program: string
  readonly pb: NetworkAddress
  /** Absent if it has no HTTP listener. */
  readonly http?: NetworkAddress
  readonly control: NetworkAddress & { readonly secret: string }
  /** Whether `pb` and `http` require `control.secret` too. Absent for test nodes and those of 0.6.0, which are open. */
  readonly requiresSecret?: boolean
  /** The path of the CA certificate (PEM) that TLS clients must trust. The file exists once security is enabled. */
  readonly ca?: string
  /** The address for peer connections. Absent if the node cannot join a cluster. */
  readonly peers?: NetworkAddress
  /** The `folderId` of the folder that this file was written for. */
  readonly folder?: string
}

const address = { host: z.string(), port: z.number().int().min(1).max(65_535) }
const schema: z.ZodType<NodeFile> = z.object({
  pid: z.number().int().min(1),
  name: z.string().min(1),
  lifetime: z.enum(['server', 'command']).default('server'),
  program: z.string().default('ringpost'),
  pb: z.object(address),
  http: z.object(address).exactOptional(),
  control: z.object({ ...address, secret: z.string().min(1) }),
  requiresSecret: z.boolean().exactOptional(),
  ca: z.string().exactOptional(),
  peers: z.object(address).exactOptional(),
  folder: z.string().exactOptional(),
})

/** The folder of the embedded node(s), below the data folder. */
export function riakFolder(dataFolder: string): string {
  return join(dataFolder, 'riak')
}

/** The name of the node inside `serve`, and of the first node that `riak start` runs. */
export const firstNode = 'dev1@127.0.0.1'

/** `dev2@127.0.0.1` → `dev2`, the name of its folder. */
export function shortName(node: string): string {
  return node.split('@', 1)[0] ?? node
}

export function levelFolder(dataFolder: string, node: string = firstNode): string {
  return join(riakFolder(dataFolder), shortName(node), 'leveldb')
}

function nodeFilePath(folder: string, node: string): string {
  const name = shortName(node)
  return name === shortName(firstNode) ? join(folder, 'node.json') : join(folder, name, 'node.json')
}

/** Returns an ID that survives moving or remounting the folder, but differs for a copy. */
async function folderId(dataFolder: string): Promise<string> {
  const { dev, ino } = await stat(riakFolder(dataFolder), { bigint: true })
  return `${dev}:${ino}`
}

function temporaryFolder(id: string): string {
  return join(tmpdir(), `ringpost-node-${id}`)
}

/** The first node that runs on this data folder; undefined if none does. */
export async function readNodeFile(dataFolder: string): Promise<NodeFile | undefined> {
  return (await readNodeFiles(dataFolder))[0]
}

/** All nodes that run on this data folder, sorted by name. */
export async function readNodeFiles(dataFolder: string): Promise<readonly NodeFile[]> {
  const folder = riakFolder(dataFolder)
  const currentId = await folderId(dataFolder).catch(() => undefined)
  if (currentId === undefined) return []
  const names = await readdir(folder).catch(() => [])
  const folders = [folder, temporaryFolder(currentId)]
  const paths = folders.flatMap((directory) => [
    join(directory, 'node.json'),
    ...names.map((name) => join(directory, name, 'node.json')),
  ])
  const { uid } = await stat(folder)
  const trusted = [uid, process.getuid?.(), 0]
  const files: { readonly file: NodeFile; readonly writtenMs: number }[] = []
  for (const path of paths) {
    const file = await readNodeFileAt(path)
    // A node that is shutting down may have just removed its file.
    const owner = file && (await stat(path).catch(() => undefined))
    if (file && owner && trusted.includes(owner.uid)) files.push({ file, writtenMs: owner.mtimeMs })
  }
  const collator = new Intl.Collator('en', { numeric: true })
  // A read-only folder can retain an older file with the same name and PID, but an obsolete secret.
  return files
    .toSorted((a, b) => collator.compare(a.file.name, b.file.name) || b.writtenMs - a.writtenMs)
    .map(({ file }) => file)
    .filter(({ folder: writtenFor = currentId }) => writtenFor === currentId)
}

/** @returns undefined if the file is missing or invalid, or its process has exited. */
export async function readNodeFileAt(path: string): Promise<NodeFile | undefined> {
  const text = await readFile(path, 'utf8').catch(() => '')
  const parsed = schema.safeParse(tryParseJson(text))
  return parsed.success && isAlive(parsed.data.pid) ? parsed.data : undefined
}

export async function writeNodeFile(dataFolder: string, content: NodeFile): Promise<void> {
  await mkdir(riakFolder(dataFolder), { recursive: true, mode: 0o700 })
  const folder = await folderId(dataFolder)
  const write = (to: string): Promise<void> =>
    writeJsonAtomically(nodeFilePath(to, content.name), { ...content, folder })
  await write(riakFolder(dataFolder)).catch(() => write(temporaryFolder(folder)))
}

/** Writes a temporary file and renames it, so that readers never see partial content. */
export async function writeJsonAtomically(path: string, content: object): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  const temporary = `${path}.${process.pid}`
  // An existing file would keep its owner and mode, and anybody can prepare one in the system's temporary folder.
  await rm(temporary, { force: true })
  await writeFile(temporary, `${JSON.stringify(content)}\n`, { mode: 0o600, flag: 'wx' })
  await rename(temporary, path)
}

export async function removeNodeFile(
  dataFolder: string,
  pid: number,
  node: string = firstNode,
): Promise<void> {
  const id = await folderId(dataFolder).catch(ignoreMissing)
  // The data folder was deleted, with the file in it.
  if (id === undefined) return
  const temporary = temporaryFolder(id)
  // If the disk has become read-only, a stale file remains, as it does after a kill.
  await removeNodeFileAt(nodeFilePath(riakFolder(dataFolder), node), pid).catch(() => undefined)
  await removeNodeFileAt(nodeFilePath(temporary, node), pid)
  await rmdir(temporary).catch(() => undefined)
}

/** Removes the file, unless another process has replaced it. */
export async function removeNodeFileAt(path: string, pid: number): Promise<void> {
  if ((await readNodeFileAt(path))?.pid === pid) await rm(path, { force: true })
}

/*
 * Names and ports of the nodes of `riak start --nodes`, as in Riak's development releases: node i is `devI@127.0.0.1`, with
 * Protocol Buffers on P + 10·i + 7, HTTP on P + 10·i + 8, and the port for other nodes on P + 10·i + 9.
 */

/**
 * `2`, `dev2` or `dev2@127.0.0.1` → `dev2@127.0.0.1`.
 * @throws CommandError (2)
 */
export function parseNodeName(text: string): string {
  const name = /^\d{1,3}$/.test(text) ? `dev${Number(text)}` : text
  const full = name.includes('@') ? name : `${name}@127.0.0.1`
  if (/^[a-z][\w-]{0,30}@[\w.-]{1,100}$/i.test(full)) return full
  throw new CommandError(`${text} is not a valid node name: use 2, dev2 or dev2@127.0.0.1`, 2)
}

interface NodePorts {
  readonly pb: number
  readonly http: number
  readonly peers: number
}

/** @returns undefined if the name has no number. */
export function getNodePorts(basePort: number, node: string): NodePorts | undefined {
  const number = /^[a-z]+(\d{1,3})@/i.exec(node)?.[1]
  if (number === undefined) return undefined
  const first = basePort + 10 * Number(number)
  return { pb: first + 7, http: first + 8, peers: first + 9 }
}
