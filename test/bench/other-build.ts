/** Builds another revision in a temporary folder. */

import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type Folder, freshFolder, root } from './program.ts'

interface Lock {
  readonly packages: Readonly<
    Record<string, { readonly version?: string; readonly dependencies?: Record<string, string> }>
  >
}

/**
 * @param revision - a git revision, or the folder of a built checkout.
 * @throws if the revision does not exist or fails to build.
 */
export function buildOther(revision: string, logProgress: (text: string) => void): Folder {
  if (existsSync(join(revision, 'bin/ringpost.js'))) {
    return { path: resolve(revision), remove: () => undefined }
  }
  const found = spawnSync('git', ['rev-parse', '--verify', '--quiet', `${revision}^{commit}`], {
    cwd: root,
    encoding: 'utf8',
  })
  if (found.status !== 0) throw new Error(`--against ${revision}: unknown git revision`)
  const folder = freshFolder('against')
  try {
    logProgress(`building ${revision}`)
    const files = execFileSync('git', ['archive', found.stdout.trim()], {
      cwd: root,
      maxBuffer: 2 ** 30,
    })
    execFileSync('tar', ['-x', '-C', folder.path], { input: files })
    // Share node_modules if the dependency versions match, so that only our code differs.
    if (hasSameLibraries(folder.path)) {
      symlinkSync(join(root, 'node_modules'), join(folder.path, 'node_modules'))
    } else run(folder.path, 'npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'])
    run(folder.path, process.execPath, ['build.js'])
    return folder
  } catch (error) {
    folder.remove()
    throw error
  }
}

function hasSameLibraries(other: string): boolean {
  const [currentLock, otherLock] = [root, other].map(
    (folder) => JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8')) as Lock,
  )
  return Object.keys(otherLock?.packages['']?.dependencies ?? {}).every((name) => {
    const at = `node_modules/${name}`
    return currentLock?.packages[at]?.version === otherLock?.packages[at]?.version
  })
}

function run(cwd: string, command: string, args: readonly string[]): void {
  const { status } = spawnSync(command, args, { cwd, stdio: ['ignore', 2, 2] })
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} failed in ${cwd}`)
}
