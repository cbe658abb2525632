/**
 * Builds `dist`: compiled TypeScript, and the few files that are read as they are.
 *
 * It is made aside and put in place when it is whole, so that a server that runs from the old one misses no file.
 */
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const dist = at('dist')
/** Beside `dist`, as deep as it: source maps lead from there to the sources. */
const asidePrefix = '.dist-'

/** Packages that read files of their own: Node.js finds them where npm has put them. */
const external = [
  '@jitl/quickjs-wasmfile-release-sync',
  'classic-level',
  'quickjs-emscripten-core',
  'sharp',
]

// The first `npx ringpost` of a checkout prepares it again. It is built already; if not, `bin` says so and does it.
const { npm_command: command, npm_lifecycle_event: event } = process.env
// An installed package has no sources, and is built.
const hasSources = existsSync(at('tsconfig.json'))
if (hasSources && !(command === 'exec' && event === 'prepare')) await build()

async function build() {
  removeLeftovers()
  const aside = at(`${asidePrefix}${process.pid}`)
  const compiled = compile(aside)
  if (compiled.status !== 0) {
    rmSync(aside, { recursive: true, force: true })
    process.exit(compiled.status ?? 1)
  }
  // The JavaScript pieces are taken as text; the Erlang module is compiled by operators for their cluster.
  const assets = [
    'src/http/assets',
    'src/http/locales',
    'src/embedded/laboratory/assets',
    'mapreduce/javascript',
    'mapreduce/ringpost_mapreduce.erl',
  ]
  for (const asset of assets) {
    if (existsSync(at(asset))) cpSync(at(asset), `${aside}/${asset}`, { recursive: true })
  }
  await bundle(aside)
  putInPlace(aside)
}

function compile(aside) {
  const options = { cwd: at('.'), stdio: 'inherit' }
  const tsc = at('node_modules/typescript-7/bin/tsc')
  const args = ['-p', '.', '--outDir', aside]
  if (existsSync(tsc)) return spawnSync(process.execPath, [tsc, ...args], options)
  // After `npm ci --omit=dev`: npm fetches the compiler for this once. What it would check types with is not there.
  const { devDependencies } = JSON.parse(readFileSync(at('package.json'), 'utf8'))
  const compiler = devDependencies['typescript-7'].replace('npm:', '')
  const unchecked = [...args, '--noCheck', '--types', '']
  const compiled = spawnSync(
    'npm',
    ['exec', '--yes', `--package=${compiler}`, '--', 'tsc', ...unchecked],
    options,
  )
  if (compiled.status !== 0) {
    console.error(
      'ringpost: nothing was built, as TypeScript is not installed: npm ci --include=dev',
    )
  }
  return compiled
}

/**
 * `dist/program`: the program, the Riak for tests and their libraries in few files, which start in half the time. Threads,
 * and programs that import the blog's functions, load `dist/src`.
 */
async function bundle(aside) {
  const entries = { main: 'main', 'main-admin': 'main-admin', riak: 'embedded/testing/index' }
  const named = Object.entries(entries).filter(([, source]) =>
    existsSync(`${aside}/src/${source}.js`),
  )
  const program = join(aside, 'program')
  const esbuild = await import('esbuild').catch(() => undefined)
  if (esbuild === undefined) {
    mkdirSync(program)
    for (const [name, source] of named) {
      writeFileSync(`${program}/${name}.js`, `export * from '../src/${source}.js'\n`)
    }
    return
  }
  await esbuild.build({
    entryPoints: named.map(([name, source]) => ({ in: `${aside}/src/${source}.js`, out: name })),
    // The names of files tell paths, too: seen from here, they are those of the last build.
    absWorkingDir: aside,
    outdir: program,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    external,
    // sanitize-html would bring a second copy of it, in CommonJS.
    alias: { htmlparser2: fileURLToPath(import.meta.resolve('htmlparser2')) },
    // V8 reads every character before the first page. Lines end, so that a stack names more than a file.
    minifyWhitespace: true,
    lineLimit: 160,
    sourcemap: true,
    sourcesContent: false,
    logLevel: 'warning',
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
    },
    plugins: [{ name: 'modules', setup: prepareModules(program) }],
  })
}

/** Files that a module names by its own place are still found from `program`, and V8 reads the rest sooner. */
function prepareModules(program) {
  return (build) => {
    build.onLoad({ filter: /[\\/]\.dist-\d+[\\/].*\.js$/ }, ({ path }) => {
      const place = JSON.stringify(relative(program, path).replaceAll('\\', '/'))
      const own = `new URL(${place}, import.meta.url).href`
      const contents = readFileSync(path, 'utf8')
        .replaceAll('import.meta.url', own)
        // esbuild drops the unused parts of a namespace import: half of zod.
        .replace("import { z } from 'zod'", "import * as z from 'zod'")
        // Node 20 makes a new hidden class for every `{ ...a, b }` whose `a` has no `b`, unless the spread is not the first:
        // 8 µs instead of 0.2, and a tenth of an import's CPU time. `test/tidy.test.ts` keeps the pattern out of strings.
        .replace(/\{\s+\.\.\./g, '$&null, ...')
        // One character beyond Latin-1, and V8 keeps the whole file with two bytes for each.
        .replace(/[^\0-\x7f]/g, escaped)
      return { contents }
    })
  }
}

function escaped(unit) {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
}

/** File by file over those of before: at no moment one is missing. */
function putInPlace(aside) {
  try {
    renameSync(aside, dist)
    return
  } catch (error) {
    if (!['ENOTEMPTY', 'EEXIST'].includes(error.code)) throw error
  }
  const made = new Set(readdirSync(aside, { recursive: true }))
  for (const name of made) {
    if (statSync(join(aside, name)).isDirectory()) mkdirSync(join(dist, name), { recursive: true })
    else renameSync(join(aside, name), join(dist, name))
  }
  const yesterdayMs = Date.now() - 86_400_000
  for (const name of readdirSync(dist, { recursive: true })) {
    // Their names change with what is in them: a server that runs may still want them.
    if (name.startsWith('program') && statSync(join(dist, name)).mtimeMs > yesterdayMs) continue
    if (!made.has(name)) rmSync(join(dist, name), { recursive: true, force: true })
  }
  rmSync(aside, { recursive: true, force: true })
}

/** Removes the folders of builds that were killed. */
function removeLeftovers() {
  for (const name of readdirSync(at('.'))) {
    const [, pid] = /^\.dist-(\d+)/.exec(name) ?? []
    if (pid !== undefined && !isAlive(Number(pid)))
      rmSync(at(name), { recursive: true, force: true })
  }
}

function isAlive(pid) {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return error.code === 'EPERM'
  }
}
