/** Finds the `// defence: NAME` markers in the source. */

import { readdirSync, readFileSync } from 'node:fs'

export const markerPattern = /\/\/ defence: (\S+)\n\s*/g

/** @returns the file of each defence, by name. */
export function findMarkedDefences(): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  for (const root of ['src', 'buckets', 'mapreduce']) {
    for (const name of readdirSync(root, { recursive: true, encoding: 'utf8' })) {
      if (!/\.tsx?$/.test(name)) continue
      for (const [, defence = ''] of readFileSync(`${root}/${name}`, 'utf8').matchAll(
        markerPattern,
      )) {
        if (found.has(defence)) throw new Error(`duplicate defence name: ${defence}`)
        found.set(defence, `${root}/${name}`)
      }
    }
  }
  return found
}
