/**
 * The modules that a browser loads when two people meet in an editor: ours of `assets/together`, and Yjs as npm installed
 * it. So no bundler is needed. Read when they are first asked for.
 */

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { hashTag } from '../../kernel/ids.ts'

export interface Modules {
  /** Path of the one that imports the others. */
  readonly entry: string
  readonly sources: ReadonlyMap<string, string>
}

export const modulesPrefix = '/assets/together-'

const imports = /^((?:(?:import|export)\b[^'\n]*|\} )from )'([^']+)'/gm

function folderOf(name: string, from: string): string {
  return dirname(createRequire(from).resolve(`${name}/package.json`))
}

function readModules(): Modules {
  const yjs = join(folderOf('yjs', import.meta.url), 'dist', 'yjs.mjs')
  const lib0 = folderOf('lib0', yjs)
  const fileOf = (specifier: string, importer: string): string => {
    if (specifier === 'yjs') return yjs
    if (specifier.startsWith('.')) return join(dirname(importer), specifier)
    return join(lib0, `${specifier.slice('lib0/'.length)}.js`)
  }
  const files = [fileURLToPath(new URL('../assets/together/shared-text.js', import.meta.url))]
  const sources: string[] = []
  // The list grows while it is read.
  for (const file of files) {
    const source = readFileSync(file, 'utf8')
      .replace(/^[ \t]*(?:\/\*[\s\S]*?\*\/|\/\/.*)/gm, '')
      .replace(/^\s+/gm, '')
      .replace(imports, (_all, start: string, specifier: string) => {
        const imported = fileOf(specifier, file)
        if (!files.includes(imported)) files.push(imported)
        return `${start}'${modulesPrefix}${files.indexOf(imported)}.js'`
      })
    sources.push(source)
  }
  const hash = hashTag(Buffer.from(sources.join())).slice(0, 12)
  const pathOf = (at: number | string): string => `${modulesPrefix}${at}.${hash}.js`
  const named = new RegExp(`${modulesPrefix}(\\d+)\\.js`, 'g')
  const linked = sources.map((source) => source.replace(named, (_all, at: string) => pathOf(at)))
  return { entry: pathOf(0), sources: new Map(linked.map((source, at) => [pathOf(at), source])) }
}

let modules: Modules | undefined

export function sharedTextModules(): Modules {
  return (modules ??= readModules())
}
