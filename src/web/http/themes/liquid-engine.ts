/** Liquid with Ringpost's escaping, dates and limits. It reads only the given sources, and must render synchronously. */

import { posix } from 'node:path'
import { CaseTag, IfTag, Liquid, toValueSync, UnlessTag, type FS, type Template } from 'liquidjs'

import { registerDates } from './template-dates.ts'
import { escapeOutput, registerEscaping } from './template-escaping.ts'

/** Rendering blocks the server. An ordinary template takes under a millisecond. */
const renderMsMax = 500
/** The characters and list items that filters and ranges may allocate: many passes over the longest post. */
const allocationsMax = 20_000_000

/** Resolves relative names, and names with or without their extension. */
function createMemoryFs(sources: Readonly<Record<string, string>>): FS {
  const existsSync = (path: string): boolean => Object.hasOwn(sources, path)
  const readFileSync = (path: string): string => sources[path] ?? ''
  return {
    sep: '/',
    dirname: (path) => posix.dirname(path),
    resolve(folder, name, extension) {
      const path = posix.join(folder, name)
      return existsSync(path + extension) ? path + extension : path
    },
    existsSync,
    readFileSync,
    exists: (path) => Promise.resolve(existsSync(path)),
    readFile: (path) => Promise.resolve(readFileSync(path)),
  }
}

/** @param sources - by path in the folder. */
export function createEngine(sources: Readonly<Record<string, string>>): Liquid {
  const liquid = new Liquid({
    // `render`, `include` and `layout` look here instead of on the disk.
    // defence: template-folder
    fs: createMemoryFs(sources),
    extname: '.liquid',
    cache: true,
    strictFilters: true,
    renderLimit: renderMsMax,
    memoryLimit: allocationsMax,
    outputEscape: escapeOutput,
  })
  registerDates(liquid)
  registerEscaping(liquid)
  return liquid
}

export const locate = ({ token }: Template): string =>
  `${token.file}, line ${token.getPosition()[0]}`

/** @returns the templates inside a tag, and those of the partial that it names literally. */
function readChildren(template: Template): readonly Template[] {
  try {
    return toValueSync(template.children?.(true, true) ?? [])
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'ENOENT') throw cause
    const problem = `${template.token.getText()} names a file that is not in the folder`
    throw new Error(`${locate(template)}: ${problem}.`, { cause })
  }
}

/**
 * @param isSkipped - selects the templates whose contents are left out.
 * @returns these templates, with everything inside them and inside the partials that they name.
 * @throws if such a partial is missing or invalid.
 */
export function checkPartials(
  templates: readonly Template[],
  isSkipped?: (template: Template) => boolean,
): ReadonlySet<Template> {
  // The loop also visits what it adds. Liquid caches parsed partials, so recursion adds nothing new.
  const reached = new Set(templates)
  for (const template of reached)
    if (!isSkipped?.(template)) for (const child of readChildren(template)) reached.add(child)
  return reached
}

export const isBranch = (template: Template): boolean =>
  [IfTag, UnlessTag, CaseTag].some((tag) => template instanceof tag)

/**
 * Looks at each template without its children, because Liquid's analysis overflows the stack on a recursive partial.
 * @param value - a path such as `site.menu`, which a use of `site` or `site.menu.size` also matches.
 */
export function usesValue(liquid: Liquid, templates: Iterable<Template>, value: string): boolean {
  const leaves = Array.from(templates, (template) => ({
    token: template.token,
    render: () => undefined,
    arguments: () => template.arguments?.() ?? [],
  }))
  return liquid
    .globalVariableSegmentsSync(leaves)
    .some((used) => value.split('.').every((key, at) => key === (used[at] ?? key)))
}
