/**
 * The stored theme. A write replaces all of it or only some keys, and for each key the latest write wins. Pure.
 *
 * A write of some keys needs no knowledge of the others, so it loses nothing if they are unreachable.
 */

import { z } from 'zod'

import { clockSchema, registerSchema } from '../bucket.ts'
import { later, sortedUnique, type Register } from '../lattice.ts'
import type { Merge } from '../merge-rules.ts'
import { themeSettingsSchema, type ThemeSettings } from './theme.ts'

interface KeyClocks {
  /** The clock of the last write of the whole theme, or 0. */
  readonly whole: number
  /** The clock of each key that was set or removed since. */
  readonly keys: Readonly<Record<string, number>>
}

export interface ThemeRegister extends Register<ThemeSettings> {
  readonly clocks?: KeyClocks
}

const clocksSchema = z.object({ whole: clockSchema, keys: z.record(z.string(), clockSchema) })

export const themeRegisterSchema: z.ZodType<ThemeRegister> = registerSchema(
  themeSettingsSchema,
).and(z.looseObject({ clocks: clocksSchema.exactOptional() }))

/** Makes a write apply to only these keys. There must be at least one. */
export function limitToKeys<T>(
  write: Register<T>,
  names: readonly string[],
): Register<T> & Pick<ThemeRegister, 'clocks'> {
  const keys = Object.fromEntries(names.map((name) => [name, write.clock]))
  return { ...write, clocks: { whole: 0, keys } }
}

function splitRegister({ value, clocks, ...write }: ThemeRegister) {
  // A repeated import advances only `clock` (`rebaseImportedWrite`), and then replaces the whole theme.
  const isLimited = clocks !== undefined && Object.values(clocks.keys).includes(write.clock)
  const { whole, keys } = isLimited ? clocks : { whole: write.clock, keys: {} }
  const values = new Map<string, unknown>(Object.entries(value))
  const keyClocks = new Map(Object.entries<number>(keys))
  return {
    write,
    whole,
    names: [...values.keys(), ...keyClocks.keys()],
    read: (name: string) => ({
      clock: keyClocks.get(name) ?? whole,
      ...(values.has(name) && { value: values.get(name) }),
    }),
  }
}

export const mergeThemes: Merge<ThemeRegister> = (one, other) => {
  const [a, b] = [splitRegister(one), splitRegister(other)]
  const whole = Math.max(a.whole, b.whole)
  const latest = sortedUnique([...a.names, ...b.names]).map((name) => ({
    name,
    ...later(a.read(name), b.read(name)),
  }))
  const values = latest.filter((key) => 'value' in key).map(({ name, value }) => [name, value])
  const keys = latest.filter(({ clock }) => clock > whole).map(({ name, clock }) => [name, clock])
  return {
    ...later(a.write, b.write),
    value: Object.fromEntries(values) as ThemeSettings,
    ...(keys.length > 0 && {
      clocks: { whole, keys: Object.fromEntries(keys) as KeyClocks['keys'] },
    }),
  }
}
