/** Adapts commands to Commander actions: reads the environment and lazily loads the command's module. */

import type { Command } from 'commander'
import {
  findMistypedVariables,
  readEnvironment,
  type Environment,
} from '../../assembly/startup/environment.ts'
import type { Machine } from '../../assembly/startup/machine.ts'
import { tuneV8 } from '../startup/tune-v8.ts'
import type { Purpose } from '../../assembly/store/blog-guard.ts'
import type { StoreRequest, BlogCommand } from '../../assembly/store/open-store.ts'
import { systemTerminal, type Terminal } from '../../common/terminal/terminal.ts'

export interface CommandRuntime {
  readonly environment: Environment
  readonly machine: Machine
}

/** @param overrides - values from options, which take precedence over environment variables. */
export async function open(
  overrides: Readonly<Record<string, string | undefined>> = {},
  kind: 'server' | 'command' = 'command',
): Promise<CommandRuntime> {
  const given = Object.entries(overrides).filter(([, value]) => value !== undefined)
  const environment = readEnvironment({ ...process.env, ...Object.fromEntries(given) })
  for (const [given, suggestion] of findMistypedVariables(process.env)) {
    systemTerminal().printStderr(`ringpost: unknown variable ${given}: did you mean ${suggestion}?`)
  }
  const { systemMachine } = await import('../../assembly/startup/machine.ts')
  const { defaultLogLevel } = await import('../../common/adapters/system-ports.ts')
  const logLevel = environment.logLevel ?? defaultLogLevel(kind === 'server')
  return { environment, machine: systemMachine(logLevel, environment.memoryMb) }
}

/** A command receives its context, followed by the arguments and flags from Commander. */
type Run<Context, Args extends unknown[]> = (context: Context, ...given: Args) => Promise<void>
type ActionFactory<Code, Subject> = <Args extends unknown[]>(
  choose: (code: Code) => Run<Subject, Args>,
  /** Without one, the command fails unless the blog exists. */
  purpose?: Purpose,
) => (this: Command, ...given: Args) => Promise<void>

/** Creates Commander actions from one module's functions. */
interface Actions<Code> {
  /** For a command that opens the store itself. */
  readonly onStore: ActionFactory<Code, StoreRequest>
  /** The blog is open while this command runs. */
  readonly onBlog: ActionFactory<Code, BlogCommand>
}

export function createActions<Code>(terminal: Terminal, load: () => Promise<Code>): Actions<Code> {
  const onStore: Actions<Code>['onStore'] = (choose, purpose) =>
    async function (...args) {
      // `--site` overrides RINGPOST_SITE.
      const { site } = this.opts<{ readonly site?: string }>()
      const opened = await open({ RINGPOST_SITE: site })
      const firstSite = site === undefined ? undefined : readEnvironment().site
      const request = { ...opened, firstSite, purpose, program: fullCommandName(this), terminal }
      const code = await load()
      tuneV8('command', opened.machine.memory)
      await choose(code)(request, ...args)
    }
  const onBlog: Actions<Code>['onBlog'] = (choose, purpose) =>
    onStore(
      (code) =>
        async (request, ...args) => {
          const { withBlog } = await import('../../assembly/store/open-store.ts')
          await withBlog(request, (blog) => choose(code)({ ...request, blog }, ...args))
        },
      purpose,
    )
  return { onStore, onBlog }
}

/** Includes the parent commands, as in `ringpost token list`. */
export function fullCommandName(command: Command): string {
  const { parent } = command
  return parent === null ? command.name() : `${fullCommandName(parent)} ${command.name()}`
}
