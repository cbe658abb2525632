/** Loads the module of `--scenario`. `src/testing/user-scenario.ts` runs it. */

import { pathToFileURL } from 'node:url'
import { z } from 'zod'

import { CommandError } from '../../common/terminal/command-error.ts'
import { customTypesSchema, type CustomTypes } from './world/bucket-types.ts'

export type ScenarioFunction = (context: object, state?: unknown) => unknown

export interface ScenarioModule {
  readonly servers?: number | undefined
  readonly bucketTypes: CustomTypes
  readonly newsletter?: boolean | undefined
  readonly setUp?: ScenarioFunction | undefined
  readonly operations: Readonly<Record<string, ScenarioFunction>>
  readonly check?: ScenarioFunction | undefined
}

const callback = z.custom<ScenarioFunction>(
  (value) => typeof value === 'function',
  'Expected a function',
)

const moduleSchema = z.object({
  default: z.strictObject({
    servers: z.int().min(0).max(8).optional(),
    bucketTypes: customTypesSchema.default({}),
    newsletter: z.boolean().optional(),
    setUp: callback.optional(),
    operations: z
      .record(z.string(), callback)
      .refine(
        (all) =>
          Object.keys(all).length > 0 && Object.keys(all).every((name) => /^\w+$/.test(name)),
        'Expected one or more functions, named with letters, digits and underscores',
      ),
    check: callback.optional(),
  }),
})

let loads = 0

/** Evaluates the module again on every call, so that its variables do not carry over from another run. */
export async function loadScenario(file: string): Promise<ScenarioModule> {
  try {
    return moduleSchema.parse(await import(`${pathToFileURL(file).href}?${loads++}`)).default
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : String(error)
    throw new CommandError(
      `cannot load the scenario ${file}. It must be an ES module with "export default { setUp, operations, check }":\n${reason}`,
      2,
    )
  }
}
