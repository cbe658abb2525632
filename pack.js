/**
 * Runs before and after `npm pack` to bundle basho-riak-client with the dependency versions that `overrides`
 * selects. npm ignores the `overrides` of an installed package, so users would otherwise get versions that have known
 * vulnerabilities or require a newer Node.js.
 *
 * `bundleDependencies` is added only while packing, because it makes `npm install` hang.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'

const file = 'package.json'
const backup = '.package.json'

// Restore the original, including after an interrupted run.
if (existsSync(backup)) renameSync(backup, file)
if (process.argv[2] === 'before') {
  const text = readFileSync(file, 'utf8')
  const manifest = JSON.parse(text)
  const bundleDependencies = Object.keys(manifest.overrides).filter(
    (name) => name in manifest.dependencies,
  )
  writeFileSync(backup, text)
  // Keep only the script that npm runs next. `prepare` would cause a warning when the package is installed.
  const scripts = { postpack: manifest.scripts.postpack }
  writeFileSync(file, `${JSON.stringify({ ...manifest, scripts, bundleDependencies }, null, 2)}\n`)
}
