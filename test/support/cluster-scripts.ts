/** Runs the shell scripts in `cluster/` against mock commands. */

import { spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { ringpost, riakAdmin } from './program.ts'

export type ClusterScript =
  | 'backup'
  | 'bucket-types'
  | 'check-machines'
  | 'compose-join'
  | 'grants'
  | 'health'
  | 'install-module'
  | 'refill-node'
  | 'repair-restore'
  | 'send-all'
  | 'wait-settled'

export interface ScriptRun {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

export const clusterFolder: string = fileURLToPath(new URL('../../cluster/', import.meta.url))

/** Mock commands that come first on `PATH`. */
export interface MockCommands {
  readonly folder: string
  /** Runs `cluster/NAME.sh` with only `PATH` and the given environment. */
  readonly run: (
    script: ClusterScript,
    env: Readonly<Record<string, string>>,
    options?: { readonly args?: readonly string[]; readonly input?: string },
  ) => ScriptRun
  /** Runs a command line in the project root. */
  readonly shell: (commandLine: string, env: Readonly<Record<string, string>>) => ScriptRun
  /** Installs a shell script as a command. */
  readonly add: (name: string, text: string) => string
}

export function createMockCommands(folder: string): MockCommands {
  const bin = join(folder, 'bin')
  mkdirSync(bin, { recursive: true })
  const call = (args: readonly string[], env: Readonly<Record<string, string>>, input: string) => {
    const { status, stdout, stderr } = spawnSync('sh', args, {
      cwd: join(clusterFolder, '..'),
      encoding: 'utf8',
      input,
      // A generous timeout, so that a stuck command fails the test instead of hanging it.
      timeout: 100_000,
      env: { PATH: `${bin}${delimiter}${process.env['PATH'] ?? ''}`, ...env },
    })
    return { code: status, stdout, stderr }
  }
  const commands: MockCommands = {
    folder,
    run: (script, env, { args = [], input = '' } = {}) =>
      call([join(clusterFolder, `${script}.sh`), ...args], env, input),
    shell: (commandLine, env) => call(['-c', commandLine], env, ''),
    add: (name, text) => {
      const path = join(bin, name)
      writeFileSync(path, `#!/bin/sh\n${text}`)
      chmodSync(path, 0o755)
      return path
    },
  }
  addDocker(commands)
  addSsh(commands)
  return commands
}

/** Mocks `docker exec [-it] CONTAINER ARGS…`, which passes arguments unchanged but not the environment. */
function addDocker(commands: MockCommands): void {
  commands.add(
    'docker',
    'shift\ncase $1 in -*) shift ;; esac\nshift\nunset USE_NODETOOL\nexec "$@"\n',
  )
}

/** Mocks `ssh HOST ARGS…`, which joins the arguments with spaces for the remote shell to parse again. */
function addSsh(commands: MockCommands): void {
  commands.add('ssh', 'shift\nunset USE_NODETOOL\nexec sh -c "$*"\n')
}

/** Installs `npx ringpost` and the embedded node's `riak-admin` and `riak admin`. */
export function addEmbeddedAdmin(commands: MockCommands): void {
  const call = `exec '${process.execPath}' '${riakAdmin}' "$@"\n`
  commands.add('riak-admin', call)
  commands.add(
    'riak',
    `[ "$1" = admin ] || { echo "riak: no command $1" && exit 1; }\nshift\n${call}`,
  )
  // Avoids the one-second startup of the real npx.
  commands.add('npx', `shift\nexec '${process.execPath}' '${ringpost}' "$@"\n`)
}

/** Output by argument list. Array entries are printed on successive calls, and the last one repeats. */
export type CommandOutputs = Readonly<Record<string, string | readonly string[]>>

export interface FakeAdmin {
  /** One line per call: the value of USE_NODETOOL or `-`, then the arguments. */
  readonly asked: () => readonly string[]
}

/** Installs a `riak-admin` and `riak admin` that print only the given output and always exit with 0. */
export function addFakeAdmin(
  commands: MockCommands,
  outputs: CommandOutputs,
  evaluate = '',
): FakeAdmin {
  const folder = join(commands.folder, 'answers')
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  for (const [args, texts] of Object.entries(outputs)) {
    const name = join(folder, args.replaceAll(/[ /]/g, '_'))
    for (const [at, text] of [texts].flat().entries()) writeFileSync(`${name}.${at}`, text)
  }
  const log = join(commands.folder, 'asked')
  writeFileSync(log, '')
  commands.add(
    'riak-admin',
    [
      `echo "\${USE_NODETOOL:--} $*" >>'${log}'`,
      `name='${folder}/'$(printf '%s' "$*" | tr ' /' '__')`,
      'told=$(cat "$name.told" 2>/dev/null || echo 0)',
      '[ ! -e "$name.$told" ] || cat "$name.$told"',
      '[ ! -e "$name.$((told + 1))" ] || echo $((told + 1)) >"$name.told"',
      'exit 0\n',
    ].join('\n'),
  )
  commands.add(
    'riak',
    `case $1 in\n  admin) shift; exec riak-admin "$@" ;;\n  eval) ${evaluate}\n  ;;\nesac\n`,
  )
  return { asked: () => readFileSync(log, 'utf8').split('\n').slice(0, -1) }
}
