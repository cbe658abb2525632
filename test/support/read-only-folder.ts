/** Makes folders read-only, even for root, with a bind mount. */

import { spawnSync } from 'node:child_process'
import { afterEach } from 'vitest'
import { freshFolder } from './program.ts'

const mounted = new Set<string>()

function mount(...args: string[]): void {
  const { status, stderr } = spawnSync('mount', args)
  if (status !== 0) throw new Error(String(stderr))
}

/** @returns a function that makes the folder writable again. This also happens when the test ends. */
export function readOnly(folder: string): () => void {
  mount('--bind', folder, folder)
  mounted.add(folder)
  mount('-o', 'remount,bind,ro', folder)
  return () => {
    // Unmount lazily, because files may still be open.
    spawnSync('umount', ['--lazy', folder])
    mounted.delete(folder)
  }
}

/** Whether the current user may create bind mounts. */
export function canMount(): boolean {
  const { path, remove } = freshFolder('mount')
  try {
    readOnly(path)()
    return true
  } catch {
    return false
  } finally {
    remove()
  }
}

afterEach(() => {
  for (const folder of mounted) spawnSync('umount', ['--lazy', folder])
  mounted.clear()
})
