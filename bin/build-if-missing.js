/** Builds a checkout that has no `dist` yet. The build output goes to stderr. */
import { existsSync } from 'node:fs'
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export function buildIfMissing() {
  if (existsSync(new URL('../dist/program/main.js', import.meta.url))) return
  console.error('ringpost: no build found. Building now, which takes about 30 seconds.')
  const build = fileURLToPath(new URL('../build.js', import.meta.url))
  const built = spawnSync(process.execPath, [build], { stdio: ['ignore', 2, 2] })
  if (built.status !== 0) process.exit(built.status ?? 1)
}
