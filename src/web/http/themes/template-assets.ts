/**
 * The `assets` folder of the templates. It is read at startup, so no request reaches the disk.
 *
 * One hash covers the whole folder, so that a stylesheet can link to its fonts and images relatively:
 *
 *     assets/fonts/a.woff2 ─▶ /assets/theme/3f9c0a1b7d2e/fonts/a.woff2
 */

import { readFileSync, realpathSync, statSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { getMimeType } from 'hono/utils/mime'

import { shortHash } from '../../../common/encoding/ids.ts'
import { createAsset, type Asset } from '../files/assets.ts'

export interface TemplateAssets {
  readonly tag: string
  /** By path in the folder. */
  readonly files: ReadonlyMap<string, Asset>
}

const mebibytesMax = 50

/** A link may lead to another visible file in `assets`. That may itself be a link within the folder, as in Kubernetes. */
function isPublicFile(folder: string, name: string): boolean {
  const path = join(folder, name)
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false
  const root = realpathSync(join(folder, 'assets'))
  const steps = relative(root, realpathSync(path)).split(sep)
  // defence: template-asset-links
  return root.startsWith(realpathSync(folder) + sep) && !steps.some((step) => step.startsWith('.'))
}

/**
 * @param names - the paths of the folder's files, without hidden ones.
 * @throws an error that names the file that exceeds the size limit.
 */
export function readTemplateAssets(folder: string, names: readonly string[]): TemplateAssets {
  const files = new Map<string, Asset>()
  let bytes = 0
  for (const name of names) {
    if (!name.startsWith('assets/') || !isPublicFile(folder, name)) continue
    const path = join(folder, name)
    bytes += statSync(path).size
    if (bytes > mebibytesMax * 1_048_576)
      throw new Error(
        `${name} takes the assets beyond ${mebibytesMax} MiB. Upload large files as media.`,
      )
    const type = getMimeType(name.toLowerCase()) ?? 'application/octet-stream'
    files.set(name.slice('assets/'.length), createAsset('theme', '', type, readFileSync(path)))
  }
  const hashes = Array.from(files, ([name, { path }]) => [name, path])
  return { tag: shortHash(JSON.stringify(hashes)).slice(0, 12), files }
}

/** @throws if there is no such file. */
export function templateAssetPath({ tag, files }: TemplateAssets, name: string): string {
  if (!files.has(name))
    throw new Error(`assets/${name} is missing, hidden, or a link out of the assets folder`)
  return `/assets/theme/${tag}/${name.split('/').map(encodeURIComponent).join('/')}`
}
