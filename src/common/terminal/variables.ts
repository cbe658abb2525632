/**
 * Reads environment variables. An empty variable counts as unset. All invalid ones are reported together, with their values
 * unless they are secret, and the program ends with code 2.
 */

import { z } from 'zod'
import { CommandError } from './command-error.ts'

/** The default data folder, relative to the working directory. */
export const defaultDataFolder = './data'

/** RINGPOST_DATA, if it is set. */
export function getConfiguredDataFolder(): string | undefined {
  const text = process.env['RINGPOST_DATA']?.trim() ?? ''
  return text === '' ? undefined : text
}

export const integerVariable = (
  from: number,
  to: number,
  expected: string,
): z.ZodType<number, string> =>
  z
    .string()
    .regex(/^\d{1,6}$/, expected)
    .transform(Number)
    .refine((number) => number >= from && number <= to, expected)

export const port: z.ZodType<number, string> = integerVariable(
  0,
  65_535,
  'a port number from 0 to 65535',
)

const logLevels = ['debug', 'info', 'warn', 'error'] as const

/** The variables of an embedded node. */
export const nodeVariables: {
  readonly RINGPOST_DATA: z.ZodDefault<z.ZodString>
  readonly RINGPOST_PB_PORT: z.ZodDefault<typeof port>
  readonly RINGPOST_RIAK_HTTP_PORT: z.ZodDefault<typeof port>
  readonly LOG_LEVEL: z.ZodOptional<z.ZodType<(typeof logLevels)[number], string>>
} = {
  RINGPOST_DATA: z.string().default(defaultDataFolder),
  RINGPOST_PB_PORT: port.default(8087),
  RINGPOST_RIAK_HTTP_PORT: port.default(8098),
  LOG_LEVEL: z.enum(logLevels, 'one of debug, info, warn, error').optional(),
}

/** @throws CommandError (2) that names each invalid variable. */
export function readVariables<Variables extends z.ZodRawShape>(
  variables: Variables,
  from: Readonly<Record<string, string | undefined>>,
  secrets: ReadonlySet<string> = new Set(),
): z.infer<z.ZodObject<Variables>> {
  const values = Object.fromEntries(
    Object.keys(variables).flatMap((name) => {
      const text = from[name]?.trim() ?? ''
      return text === '' ? [] : [[name, text]]
    }),
  )
  const result = z.object(variables).safeParse(values)
  if (result.success) return result.data
  const messages = new Map<string, string>()
  for (const issue of result.error.issues) {
    const name = String(issue.path[0])
    const value = secrets.has(name) ? 'invalid' : `"${(values[name] ?? '').slice(0, 100)}"`
    messages.getOrInsert(name, `${name} is ${value}: expected ${issue.message}`)
  }
  throw new CommandError([...messages.values()].join('\n'), 2)
}
