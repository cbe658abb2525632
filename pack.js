/**
 * Rewrites package.json for the duration of `npm pack`. The package then:
 *
 * - omits the modules and dependencies that `dist/program` and `dist/browser` already contain;
 * - includes the files that the docs link to;
 * - bundles basho-riak-client with the dependency versions that `overrides` selects. npm ignores the `overrides` of an
 *   installed package, so users would otherwise get versions that have known vulnerabilities or require a newer
 *   Node.js. `bundleDependencies` is added only while packing, because it makes `npm install` hang.
 */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path/posix'
import { setTimeout } from 'node:timers/promises'

const file = 'package.json'
const backup = '.package.json'

/** The dependencies that are installed with the package. It lists the others as dev dependencies. */
const installedDependencies = new Set([
  // `build.js` leaves these out of the bundle.
  '@jitl/quickjs-wasmfile-release-sync',
  '@opensearch-project/opensearch',
  'classic-level',
  'hono',
  'quickjs-emscripten-core',
  'yjs',
  // Loaded with `createRequire`.
  '@orama/stemmers',
  'akismet-api',
  'basho-riak-client',
  'highlight.js',
  'temml',
  // Imported by the declarations.
  'zod',
  // Imported by the examples in the docs.
  '@hono/node-server',
  'standardwebhooks',
  // Bundled, but small, and declared as the basis of rendering, merging, the protocol and the CLI.
  'cli-progress',
  'commander',
  'diff',
  'marked',
  'protobufjs',
])

/** The only modules that run outside the bundle. See `prepareSimulator` in `build.js`. */
const unbundledModules = [
  'dist/src/testing/simulation-worker.js',
  'dist/src/testing/simulator/world/synchronous-zlib.js',
]

const [step, npmPid] = process.argv.slice(2)
if (step === 'watch') await restoreAfterExit(Number(npmPid))
else restore()
if (step === 'before') {
  const original = readFileSync(file, 'utf8')
  writeFileSync('dist/third-party-licenses.txt', collectLicenses())
  const packed = toPackedManifest(JSON.parse(original))
  writeFileSync(backup, original)
  // npm skips `postpack` if it fails or is interrupted. It is our parent, because `prepack` uses `exec`.
  const args = [process.argv[1], 'watch', String(process.ppid)]
  spawn(process.execPath, args, { detached: true, stdio: 'ignore' }).unref()
  writeFileSync(file, `${JSON.stringify(packed, null, 2)}\n`)
}

function restore() {
  if (existsSync(backup)) renameSync(backup, file)
}

async function restoreAfterExit(pid) {
  while (existsSync(backup)) {
    try {
      process.kill(pid, 0)
    } catch {
      restore()
    }
    await setTimeout(50)
  }
}

function toPackedManifest(manifest) {
  const dependencies = {}
  const devDependencies = { ...manifest.devDependencies }
  for (const [name, range] of Object.entries(manifest.dependencies)) {
    const group = installedDependencies.has(name) ? dependencies : devDependencies
    group[name] = range
  }
  const files = [
    ...followLinks(['README.md', ...manifest.files]).filter((path) => path !== 'dist'),
    ...listRuntimeFiles('dist'),
    ...followImports(Object.values(manifest.exports).map(({ types }) => join(types))),
  ]
  // `prepare` would cause a warning when the package is installed.
  const scripts = { prepack: manifest.scripts.prepack, postpack: manifest.scripts.postpack }
  const bundleDependencies = Object.keys(manifest.overrides).filter((name) => name in dependencies)
  return { ...manifest, files, scripts, dependencies, devDependencies, bundleDependencies }
}

/** @returns the bundles and static files under a path, without the compiler's output. */
function listRuntimeFiles(path) {
  const isComplete = /^dist\/(?:browser|locales|program|mapreduce\/javascript)$|\/assets$/.test(
    path,
  )
  if (isComplete || unbundledModules.includes(path)) return [path]
  if (!statSync(path).isDirectory()) return /\.(?:js|map|ts)$/.test(path) ? [] : [path]
  return readdirSync(path).flatMap((name) => listRuntimeFiles(join(path, name)))
}

/** @returns the declaration files, and those that they import, directly or indirectly. */
function followImports(paths) {
  const files = new Set(paths)
  for (const path of files) {
    const imports = readFileSync(path, 'utf8').matchAll(
      /(?:from |import[ (])['"](\.[^'"]*)\.[jt]sx?['"]/g,
    )
    for (const [, name] of imports) files.add(join(dirname(path), `${name}.d.ts`))
  }
  return files
}

/** @returns the version and licence of every package that the bundles can contain. */
function collectLicenses() {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'))
  return Object.entries(packages)
    .filter(([folder, { dev, optional }]) => !dev && !optional && existsSync(folder))
    .flatMap(([folder, { version, license = 'see its repository' }]) => [
      `===== ${folder.split('node_modules/').at(-1)} ${version} (${license})`,
      ...readdirSync(folder, { withFileTypes: true })
        .filter((entry) => entry.isFile() && /licen[cs]e|copying|notice/i.test(entry.name))
        .map(({ name }) => readFileSync(join(folder, name), 'utf8')),
    ])
    .join('\n\n')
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
