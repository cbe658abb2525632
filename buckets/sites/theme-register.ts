/**
 * The stored theme. A write replaces all of it or only some keys, and for each key the latest write wins. Pure.
 *
 * A write of some keys needs no knowledge of the others, so it loses nothing if they are unreachable.
 */

import { z } from 'zod'

import { sortedEntries } from '../../src/common/encoding/text.ts'
import { registerSchema } from '../bucket.ts'
import { later, type Register } from '../lattice.ts'
import type { Merge } from '../merge-rules.ts'
import { themeSettingsSchema, type ThemeSettings } from './theme.ts'

type ThemeWrite = Register<ThemeSettings>

interface Parts {
  /** The last write of the whole theme. */
  readonly whole?: ThemeWrite
  /** The last write of each key since then. Its value has only that key, or is empty for a removal. */
  readonly keys: Readonly<Record<string, ThemeWrite>>
}

export interface ThemeRegister extends ThemeWrite {
  /** The writes of which `value` is the result. Absent if the last one replaced the whole theme. */
  readonly parts?: Parts
}

const writeSchema = registerSchema(themeSettingsSchema)
const partsSchema = z.object({
  whole: writeSchema.exactOptional(),
  keys: z.record(z.string(), writeSchema),
})

export const themeRegisterSchema: z.ZodType<ThemeRegister> = writeSchema.and(
  z.looseObject({ parts: partsSchema.exactOptional() }),
)

const pickKeys = (
  { value }: ThemeWrite,
  isPicked: (name: string) => boolean,
): [string, unknown][] => Object.entries(value).filter(([name]) => isPicked(name))

/** Makes a write apply to only these keys. There must be at least one. */
export function limitToKeys(write: ThemeWrite, names: readonly string[]): ThemeRegister {
  const keys = names.map((name) => {
    const value = Object.fromEntries(pickKeys(write, (each) => each === name))
    return [name, { ...write, value }] as const
  })
  return { ...write, parts: { keys: Object.fromEntries(keys) } }
}

function split({ parts, ...write }: ThemeRegister): Parts {
  // A repeated import advances only `clock` (`rebaseImportedWrite`), and then replaces the whole theme.
  const isLimited = Object.values(parts?.keys ?? {}).some(({ clock }) => clock === write.clock)
  return parts && isLimited ? parts : { whole: write, keys: {} }
}

export const mergeThemes: Merge<ThemeRegister> = (one, other) => {
  const [a, b] = [split(one), split(other)]
  const whole = a.whole && b.whole ? later(a.whole, b.whole) : (a.whole ?? b.whole)
  const keys = new Map<string, ThemeWrite>()
  for (const [name, write] of [a, b].flatMap((parts) => Object.entries(parts.keys))) {
    if (write.clock > (whole?.clock ?? -1)) keys.set(name, later(keys.get(name) ?? write, write))
  }
  if (whole && keys.size === 0) return whole
  const writes = [...keys.values()]
  const { clock, by } = writes.reduce((x, y) => later(x, y))
  const kept = whole ? pickKeys(whole, (name) => !keys.has(name)) : []
  const entries = [...kept, ...writes.flatMap((each) => Object.entries(each.value))]
  // Parsing orders the keys as a read does, so that every server sends the same bytes.
  const value = themeSettingsSchema.parse(Object.fromEntries(sortedEntries(entries)))
  return { value, clock, by, parts: { ...(whole && { whole }), keys: Object.fromEntries(keys) } }
}
