/**
 * Runs before and after `npm pack` to bundle basho-riak-client with the dependency versions that `overrides`
 * selects. npm ignores the `overrides` of an installed package, so users would otherwise get versions that have known
 * vulnerabilities or require a newer Node.js.
 *
 * `bundleDependencies` is added only while packing, because it makes `npm install` hang.
 *
 * It also adds the files that the docs link to.
 */
import { existsSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path/posix'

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
  const files = followLinks(['README.md', ...manifest.files])
  writeFileSync(
    file,
    `${JSON.stringify({ ...manifest, files, scripts, bundleDependencies }, null, 2)}\n`,
  )
}

/** @returns the paths, and every file that their Markdown links to, directly or indirectly. */
function followLinks(paths) {
  const files = new Set(paths.flatMap(listMarkdown))
  for (const page of files) {
    if (!page.endsWith('.md')) continue
    const links = readFileSync(page, 'utf8').matchAll(
      /(?:\]\(|(?:src|srcset|href)=")([\w.][^\s#)"]*)/g,
    )
    for (const target of [...links]
      .map(([, link]) => join(dirname(page), link))
      .filter(existsSync)) {
      // A linked folder is represented by its documentation, if it has any.
      const pages = listMarkdown(target)
      for (const path of pages.length > 0 ? pages : [target]) files.add(path)
    }
  }
  const isListed = (linked) => paths.some((path) => `${linked}/`.startsWith(`${path}/`))
  return [...paths, ...[...files].filter((linked) => !isListed(linked))]
}

function listMarkdown(path) {
  if (!existsSync(path) || /(?:^|\/)(?:dist|node_modules)$/.test(path)) return []
  if (!statSync(path).isDirectory()) return path.endsWith('.md') ? [path] : []
  return readdirSync(path).flatMap((name) => listMarkdown(join(path, name)))
}
