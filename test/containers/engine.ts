/**
 * Provides a container engine for testcontainers: a running Docker daemon, or otherwise podman's Docker-compatible
 * service on a private socket.
 *
 * The suite builds its image from the local Node.js instead of the Dockerfile, so it needs no registry.
 */
import { execFileSync, spawn } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { until } from '../support/program.ts'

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
  for (const file of [...libraries.filter((path) => path !== runtime), runtime]) {
    const target = file === runtime ? join(into, 'usr/bin/node') : join(into, file)
    mkdirSync(dirname(target), { recursive: true })
    cpSync(file, target, { dereference: true })
  }
  for (const folder of ['tmp', 'data', 'etc']) mkdirSync(join(into, folder), { recursive: true })
  writeFileSync(join(into, 'etc/passwd'), 'root:x:0:0:root:/:/bin/false\n')
}

/** Tracks the volumes and image to remove after the containers stop. */
function trackResources(
  command: string,
  env: NodeJS.ProcessEnv,
  image: string,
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

/** Why container tests must be skipped, or undefined if they can run. */
export function whyNoEngine(): string | undefined {
  if (commandSucceeds('docker', ['info']) || commandSucceeds('podman', ['--version']))
    return undefined
  return 'no container engine: install podman and runc, or start a Docker daemon (.ci/install does)'
}

export async function startEngine(): Promise<Engine> {
  if (!existsSync(new URL('../../dist/src/main.js', import.meta.url))) {
    throw new Error('dist is missing: run `npm run build` first')
  }
  const work = mkdtempSync(join(tmpdir(), 'ringpost-engine-'))
  process.env['TESTCONTAINERS_RYUK_DISABLED'] = 'true'
  const image = 'localhost/ringpost-under-test:latest'
  const tar = join(work, 'image.tar')
  const rootFs = join(work, 'root')
  makeRootFileSystem(rootFs)
  execFileSync('tar', ['-C', rootFs, '-cf', tar, '.'], quiet)
  rmSync(rootFs, { recursive: true, force: true })

  if (commandSucceeds('docker', ['info'])) {
    execFileSync('docker', ['import', tar, image], quiet)
    const { volume, clean } = trackResources('docker', process.env, image)
    return {
      image,
      volume,
      stop: () => {
        clean()
        rmSync(work, { recursive: true, force: true })
        return Promise.resolve()
      },
    }
  }

  const socket = join(work, 'podman.sock')
  const conf = join(work, 'containers.conf')
  // Limits that an engine may set without CAP_SYS_RESOURCE; runc because crun refuses cgroups v1.
  const runtime = commandSucceeds('runc', ['--version']) ? '[engine]\nruntime = "runc"\n' : ''
  writeFileSync(
    conf,
    `[containers]\ndefault_ulimits = ["nofile=8192:8192", "nproc=4096:4096"]\n${runtime}`,
  )
  const env = { ...process.env, CONTAINERS_CONF: conf }
  execFileSync('podman', ['import', tar, image], { ...quiet, env })
  const service = spawn('podman', ['system', 'service', '--time=0', `unix://${socket}`], {
    env,
    stdio: 'ignore',
  })
  await until("podman's socket exists", 30_000, () => existsSync(socket))
  process.env['DOCKER_HOST'] = `unix://${socket}`
  const { volume, clean } = trackResources('podman', env, image)
  return {
    image,
    volume,
    stop: async () => {
      clean()
      const ended = new Promise((resolve) => service.once('close', resolve))
      service.kill('SIGTERM')
      await ended
      rmSync(work, { recursive: true, force: true })
    },
  }
}
