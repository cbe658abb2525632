/**
 * Reads responses captured from Riak 3.2.3. Each `test/golden/captures/FOLDER.txt` holds many captures, each under a
 * heading with its name.
 *
 * The first line of a capture is the request. Each character is one byte. Control characters are stored as Unicode
 * control pictures (`␍`) so that diffs show them.
 */

import { readFileSync } from 'node:fs'

const folders = new Map<string, ReadonlyMap<string, string>>()

function readFolder(folder: string): ReadonlyMap<string, string> {
  const cached = folders.get(folder)
  if (cached !== undefined) return cached
  const file = new URL(`../golden/captures/${folder}.txt`, import.meta.url)
  const blocks = readFileSync(file, 'utf8')
    .split(/^#### /m)
    .slice(1)
  const captures = new Map(
    blocks.map((block): [string, string] => {
      const end = block.indexOf('\n')
      const text = block.slice(end + 1, -1)
      const bytes = text.replace(/[\u2400-\u241f]/g, (picture) =>
        String.fromCharCode(picture.charCodeAt(0) - 0x2400),
      )
      return [block.slice(0, end), bytes]
    }),
  )
  folders.set(folder, captures)
  return captures
}

/** @param path - e.g. `http/012-get-200` or `quorum/s0-all-up/pb`. @throws if the capture does not exist. */
export function readCapture(path: string): string {
  const slash = path.indexOf('/')
  const capture = readFolder(path.slice(0, slash)).get(path.slice(slash + 1))
  if (capture === undefined) throw new Error(`test/golden/captures has no ${path}`)
  return capture
}

/**
 * Lists capture names in order. @param path - e.g. `http` or `quorum/s0-all-up`. @param first - the required prefix of
 * the first line.
 */
export function captureNames(path: string, first: '# curl' | 'riak admin'): readonly string[] {
  const [folder = '', ...inner] = path.split('/')
  const prefix = inner.map((name) => `${name}/`).join('')
  const names = [...readFolder(folder)].flatMap(([name, text]) =>
    name.startsWith(prefix) && text.startsWith(first) ? [name.slice(prefix.length)] : [],
  )
  if (names.length === 0) throw new Error(`test/golden/captures has nothing under ${path}`)
  return names.toSorted()
}
