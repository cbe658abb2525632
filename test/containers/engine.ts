/**
 * Provides a container engine for testcontainers: a running Docker daemon, or otherwise podman's Docker-compatible
 * service on a private socket.
 *
 * The suite builds its image from the local Node.js instead of the Dockerfile, so it needs no registry.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freshFolder, until } from '../support/program.ts'

export interface Engine {
  readonly image: string
  /** A named volume that is removed with the engine. */
  volume(name: string): string
  stop(): Promise<void>
}

/** Provides Ringpost to a container. Copying `node_modules` into the image would take ten times as long as the test. */
export const checkoutMount = {
  source: fileURLToPath(new URL('../..', import.meta.url)),
  target: '/srv/ringpost',
  mode: 'ro',
} as const

const image = 'localhost/ringpost-under-test:latest'
const quiet = { stdio: ['ignore', 'pipe', 'pipe'] as ['ignore', 'pipe', 'pipe'] }

function commandSucceeds(command: string, args: readonly string[]): boolean {
  try {
    execFileSync(command, args, quiet)
    return true
  } catch {
    return false
  }
}

/** Builds a root file system with Node.js and its shared libraries. */
function makeRootFileSystem(into: string): void {
  const runtime = realpathSync(process.execPath)
  const libraries = execFileSync('ldd', [runtime], { encoding: 'utf8' }).match(/\/[^\s]+/g) ?? []
  for (const folder of ['tmp', 'data', 'etc', 'usr/bin'])
    mkdirSync(join(into, folder), { recursive: true })
  // Node.js keeps its path, because it may locate libraries relative to itself.
  for (const file of [...libraries, runtime]) {
    mkdirSync(join(into, dirname(file)), { recursive: true })
    copyFileSync(file, join(into, file))
  }
  if (runtime !== '/usr/bin/node') symlinkSync(runtime, join(into, 'usr/bin/node'))
  writeFileSync(join(into, 'etc/passwd'), 'root:x:0:0:root:/:/bin/false\n')
}

/** Tracks the volumes and image to remove after the containers stop. */
function trackResources(
  command: string,
  env: NodeJS.ProcessEnv,
): { volume: (name: string) => string; clean: () => void } {
  const volumes: string[] = []
  return {
    volume: (name) => {
      const full = `ringpost-${name}-${process.pid}`
      volumes.push(full)
      return full
    },
    clean: () => {
      for (const name of volumes)
        execFileSync(command, ['volume', 'rm', '-f', name], { ...quiet, env })
      execFileSync(command, ['rmi', '-f', image], { ...quiet, env })
    },
  }
}

/**
 * An installed engine may still be unable to start containers, as podman is inside an unprivileged container.
 *
 * @returns the engine's error, or undefined if a container ran.
 */
function importAndRun(command: string, env: NodeJS.ProcessEnv, tar: string): string | undefined {
  try {
    execFileSync(command, ['import', tar, image], { ...quiet, env })
    execFileSync(command, ['run', '--rm', image, '/usr/bin/node', '--version'], { ...quiet, env })
    return undefined
  } catch (error) {
    spawnSync(command, ['rmi', '-f', image], { env })
    return String(error).trim()
  }
}

function configurePodman(work: string): NodeJS.ProcessEnv {
  const conf = join(work, 'containers.conf')
  // Limits that an engine may set without CAP_SYS_RESOURCE; runc because crun refuses cgroups v1.
  const runtime = commandSucceeds('runc', ['--version']) ? '[engine]\nruntime = "runc"\n' : ''
  writeFileSync(
    conf,
    `[containers]\ndefault_ulimits = ["nofile=8192:8192", "nproc=4096:4096"]\n${runtime}`,
  )
  return { ...process.env, CONTAINERS_CONF: conf }
}

/** @returns a function that stops the service. */
async function startPodmanService(
  work: string,
  env: NodeJS.ProcessEnv,
): Promise<() => Promise<void>> {
  const socket = join(work, 'podman.sock')
  const service = spawn('podman', ['system', 'service', '--time=0', `unix://${socket}`], {
    env,
    stdio: 'ignore',
  })
  const ended = new Promise((resolve) => service.once('close', resolve))
  await until("podman's socket exists", 30_000, () => existsSync(socket))
  process.env['DOCKER_HOST'] = `unix://${socket}`
  return async () => {
    service.kill('SIGTERM')
    await ended
  }
}

/** @returns the engine, or the reason why this machine cannot run containers. */
export async function startEngine(): Promise<Engine | string> {
  const command = commandSucceeds('docker', ['info']) ? 'docker' : 'podman'
  if (!commandSucceeds(command, ['--version']))
    return 'no container engine: start a Docker daemon, or install podman and runc (.ci/install does)'
  if (!existsSync(new URL('../../dist/src/main.js', import.meta.url))) {
    throw new Error('dist is missing: run `npm run build` first')
  }
  const { path: work, remove } = freshFolder('engine')
  process.env['TESTCONTAINERS_RYUK_DISABLED'] = 'true'
  const tar = join(work, 'image.tar')
  const rootFs = join(work, 'root')
  makeRootFileSystem(rootFs)
  execFileSync('tar', ['-C', rootFs, '-cf', tar, '.'], quiet)
  rmSync(rootFs, { recursive: true, force: true })

  const env = command === 'podman' ? configurePodman(work) : process.env
  const failure = importAndRun(command, env, tar)
  if (failure !== undefined) {
    remove()
    return `${command} cannot start a container here: ${failure}`
  }
  const stopService = command === 'podman' ? await startPodmanService(work, env) : undefined
  const { volume, clean } = trackResources(command, env)
  return {
    image,
    volume,
    stop: async () => {
      clean()
      await stopService?.()
      remove()
    },
  }
}
