/**
 * Finds the pages that a parent page hides in Lektor and Grav.
 * Source: lektor/lektor lektor/db.py (`is_hidden`), getgrav/grav-plugin-login README.md (`parent_acl`).
 */

import { posix } from 'node:path'
import { isTrue } from '../front-matter/accessors.ts'
import { listAncestors } from './sections.ts'
import { readConfig, readConfigFile, type DataFile, type SiteFolder } from './site.ts'

/** @returns the reason if the file may have been hidden. */
type CheckPath = (path: string) => string | undefined

const isYes = (value: string): boolean => value === '1' || isTrue(value)
/** Ends a cycle of `inherits`. */
const modelDepthMax = 10

/** A page's own `_hidden` comes first, then `[children] hidden` in its parent's model, then the parent's state. */
export async function createLektorCheck(folder: SiteFolder): Promise<CheckPath> {
  const models = new Map<string | undefined, DataFile | undefined>()
  for (const path of folder.paths
    .filter((name) => /(?:^|\/)models\/[^/]+\.ini$/.test(name))
    .reverse())
    models.set(posix.basename(path, '.ini'), await readConfigFile(folder, [path]))
  const readChildSetting = (
    model: DataFile | undefined,
    key: string,
    depth = 0,
  ): string | undefined =>
    model && depth < modelDepthMax
      ? (readIniValue(model, 'children', key) ??
        readChildSetting(models.get(readIniValue(model, 'model', 'inherits')), key, depth + 1))
      : undefined
  const pages = new Map<string, { model: DataFile | undefined; reason: string | undefined }>()
  for (const path of new Set(
    folder.files.flatMap((file) =>
      file.path.endsWith('.lr') ? listAncestors(file.path).slice(1) : [],
    ),
  )) {
    const file = await readConfigFile(folder, [`${path}/contents.lr`])
    const readField = (name: string): string | undefined =>
      new RegExp(`(?:^|\\n--- *\\n)\\s*${name}: *(\\S+)`).exec(file?.text ?? '')?.[1]
    const parent = pages.get(posix.dirname(path))
    const hidden = readField('_hidden') ?? readChildSetting(parent?.model, 'hidden')
    const model =
      readField('_model') ??
      readChildSetting(parent?.model, 'model') ??
      posix.basename(path).replaceAll('-', '_')
    const inherited = file?.hiddenReason ?? parent?.model?.hiddenReason ?? parent?.reason
    pages.set(path, {
      model: models.get(model) ?? models.get('page'),
      reason: hidden === undefined ? inherited : isYes(hidden) ? `${path} is hidden` : undefined,
    })
  }
  return (path) => pages.get(posix.dirname(path))?.reason
}

function readIniValue({ text }: DataFile, section: string, key: string): string | undefined {
  const lines = text.split(/^\[/m).find((part) => part.startsWith(`${section}]`))
  return new RegExp(`^${key} *= *(\\S+)`, 'm').exec(lines ?? '')?.[1]
}

/** @param root - the folder of pages. */
export async function createGravCheck(folder: SiteFolder, root: string): Promise<CheckPath> {
  const login = await readConfig(folder, [posix.join(root, '../config/plugins/login.yaml')])
  if (!login?.hiddenReason && !isTrue(login?.table.get('parent_acl'))) return () => undefined
  const reasons = new Map<string, string>()
  for (const { path } of folder.files.filter((file) => file.path.endsWith('.md'))) {
    const file = await readConfigFile(folder, [path])
    const [header = ''] = file?.text.split('\n---', 1) ?? []
    const reason = /^access:/m.test(header) ? `${path} requires a login` : file?.hiddenReason
    if (reason !== undefined) reasons.set(posix.dirname(path), reason)
  }
  return (path) =>
    listAncestors(path)
      .map((above) => reasons.get(above))
      .find(Boolean)
}
