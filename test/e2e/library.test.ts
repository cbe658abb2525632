/** `openStore`, in a project that has the package's published files and its dependencies. */

import { execFile, execFileSync, spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { buildSync } from 'esbuild'
import { marked } from 'marked'
import { afterAll, beforeAll, expect, test } from 'vitest'

import manifest from '../../package.json' with { type: 'json' }
import { freshFolder, openNode, serve, stage, until } from '../support/program.ts'
import { metricsHeaders, metricsToken } from '../support/metrics-token.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const [example = '', resolution = ''] = readFileSync(`${root}/docs/library.md`, 'utf8').match(
  /(?<=```js\n)[^]*?(?=```)/g,
)!
const { path: project, remove } = freshFolder('library')
const installed = join(project, 'node_modules/ringpost')
const oldChunk = 'dist/program/chunk-OLD.js'
const { env, remember } = stage('library-server')

function listDependencies(): readonly string[] {
  const packed = JSON.parse(
    readFileSync(join(installed, 'package.json'), 'utf8'),
  ) as typeof manifest
  return Object.keys({ ...packed.dependencies, ...packed.optionalDependencies })
}

const listFiles = (folder: string, pattern: RegExp): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => pattern.test(name))
    .map((name) => join(folder, name))

beforeAll(() => {
  // Packs a copy without scripts, because they rebuild the `dist` that other tests are running.
  const checkout = join(project, 'checkout')
  const filter = (path: string) =>
    !/^(?:node_modules|data|lab|coverage|\.git|\.dist-.*)$/.test(relative(root, path))
  cpSync(root, checkout, { recursive: true, filter })
  writeFileSync(join(checkout, oldChunk), '')
  writeFileSync(
    join(checkout, 'package.json'),
    JSON.stringify({ ...manifest, scripts: {}, overrides: {} }),
  )
  symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'))
  execFileSync('node', ['pack.js', 'before'], { cwd: checkout })
  // Otherwise npm would read every dependency.
  unlinkSync(join(checkout, 'node_modules'))
  execFileSync('npm', ['pack', '--silent', '--no-update-notifier'], { cwd: checkout })
  mkdirSync(installed, { recursive: true })
  const tarball = join(checkout, `ringpost-${manifest.version}.tgz`)
  execFileSync('tar', ['-xzf', tarball, '--strip-components=1', '-C', installed])
  for (const name of [...listDependencies(), '@types/node', 'vitest']) {
    const link = join(project, 'node_modules', name)
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(join(root, 'node_modules', name), link)
  }
}, 300_000)
afterAll(remove)

function runNode(...args: readonly string[]): string {
  // The programs then compile the package only once.
  const variables = { ...process.env, NODE_COMPILE_CACHE: join(project, 'compile-cache') }
  const options = { cwd: project, env: variables, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync('node', args, options)
  expect(status, stdout + stderr).toBe(0)
  return stdout
}

const run = (program: string): string => runNode('--input-type=module', '--eval', program)

function compile(...args: readonly string[]): void {
  const flags = '--strict --module nodenext --types node --skipLibCheck'.split(' ')
  runNode(join(root, 'node_modules/typescript-7/bin/tsc'), ...flags, ...args)
}

test('every relative link in the packed Markdown resolves inside the package', () => {
  const paths = new Set(readdirSync(installed, { recursive: true, encoding: 'utf8' }))
  const pages = [...paths].filter((path) => path.endsWith('.md') && !path.startsWith('dist/'))
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'docs/library.md']))
  const broken = pages.flatMap((page) => {
    const html = marked(readFileSync(join(installed, page), 'utf8'), { async: false })
    return [...html.matchAll(/ (?:href|src|srcset)="(?!\w+:)([^"#]+)/g)]
      .map(([, link]) => link!.replace(/\/$/, ''))
      .filter((link) => !paths.has(join(dirname(page), link)))
      .map((link) => `${page}: ${link}`)
  })
  expect(broken).toEqual([])
})

test('the package omits the chunks of earlier builds', () => {
  expect(existsSync(join(installed, oldChunk))).toBe(false)
})

test('the package has the licences of its bundles, but no source maps or second copy of the program', () => {
  expect(listFiles(join(installed, 'dist'), /\.map$|^src\/store\/.*\.js$/)).toEqual([])
  const licenses = readFileSync(join(installed, 'dist/third-party-licenses.txt'), 'utf8')
  for (const name of ['prosemirror-view', 'postcss'])
    expect(licenses).toContain(readFileSync(join(root, 'node_modules', name, 'LICENSE'), 'utf8'))
})

test('the package depends on everything that its code loads', () => {
  // This also fails if a relative import is missing.
  const { metafile } = buildSync({
    entryPoints: listFiles(join(installed, 'dist'), /^(?:program|src)\/.*\.js$/),
    bundle: true,
    splitting: true,
    format: 'esm',
    packages: 'external',
    outdir: project,
    metafile: true,
    write: false,
    logLevel: 'silent',
  })
  const imported = Object.values(metafile.inputs)
    .flatMap(({ imports }) => imports)
    .filter(({ external, path }) => external && !isBuiltin(path) && path !== '<runtime>')
    .map(({ path }) => path.replace(/^((?:@[^/]+\/)?[^/]+).*/, '$1'))
  const requiringCode = listFiles(join(root, 'dist/src'), /\.js$/)
    .map((path) => readFileSync(path, 'utf8'))
    .filter((code) => code.includes('createRequire'))
    .join('')
  const required = Object.keys(manifest.dependencies).filter((name) =>
    new RegExp(`\\(.${name}['"/]`).test(requiringCode),
  )
  const loaded = [...imported, ...required]
  expect(loaded).toEqual(expect.arrayContaining(['classic-level', 'temml']))
  const declared = listDependencies()
  expect(loaded.filter((name) => !declared.includes(name))).toEqual([])
})

test('the declarations of every entry point resolve their imports', () => {
  const entries = Object.values(manifest.exports).map(({ types }) => join(installed, types))
  compile('--noEmit', '--skipLibCheck', 'false', ...entries)
})

test('every worker thread is bundled, and started from the bundle', () => {
  const workers = listFiles(join(root, 'src'), /(?<!simulation)-worker\.ts$/)
    .filter((path) => readFileSync(path, 'utf8').includes('parentPort'))
    .map((path) => basename(path, '.ts'))
  expect(workers).toContain('render-worker')
  const code = listFiles(join(installed, 'dist/program'), /\.js$/)
    .map((path) => readFileSync(path, 'utf8').replace(/\\?\n/g, ''))
    .join('')
  for (const name of workers) {
    expect(readdirSync(join(installed, 'dist/program'))).toContain(`${name}.js`)
    const relativeToChunk = new RegExp(`\\./${name}(?:\\.js"|[^,]*\`),import\\.meta\\.url\\)`)
    expect(relativeToChunk.test(code), name).toBe(true)
  }
})

test('the bundled password worker rejects a common password', () => {
  const args = [join(installed, 'bin/ringpost.js'), 'author', 'add', 'ann', '--role', 'admin']
  const options = { env: env(), input: 'password123456', encoding: 'utf8' } as const
  expect(spawnSync(process.execPath, args, options).stderr).toContain('commonly used password')
})

test('the example passes a strict type check, merges both edits and exits', () => {
  writeFileSync(join(project, 'boats.mts'), example)
  compile('boats.mts')
  expect(runNode('boats.mjs')).toBe('Blue boats sail at noon.\n')
})

test('a post that is created while the store closes is listed after reopening', () => {
  const printed = run(`
    import { openStore } from 'ringpost'
    const first = await openStore({ data: 'twice' })
    void first.posts.create({ title: 'Late', tags: ['sea'], status: 'published' })
    await first.close()
    const second = await openStore({ data: 'twice' })
    console.log((await second.posts.list({ tag: 'sea' })).posts[0].title)
    await second.close()`)
  expect(printed).toBe('Late\n')
})

test('the Hono site passes a strict type check and its partition test', () => {
  cpSync(join(project, 'node_modules/ringpost/examples/hono-site'), join(project, 'site'), {
    recursive: true,
  })
  compile(
    '--noEmit',
    '--noUncheckedIndexedAccess',
    '--exactOptionalPropertyTypes',
    '--allowImportingTsExtensions',
    '--erasableSyntaxOnly',
    'site/main.mts',
    'site/site.test.mts',
  )
  runNode('node_modules/vitest/vitest.mjs', 'run', '--root', 'site')
}, 180_000)

test('the example writes to a running server, through its folder or its open node', async () => {
  const server = remember(await serve(env(), openNode))
  const [, node] = /^Riak +(\S+)/m.exec(server.output()) ?? []
  for (const options of [{ data: server.env['RINGPOST_DATA'] }, { nodes: [node] }])
    run(example.replace("{ data: './data' }", JSON.stringify(options)))
  await until('the server has the second post', 30_000, async () =>
    (await (await fetch(`${server.url}/posts/boats-2`)).text()).includes(
      'Blue boats sail at noon.',
    ),
  )
})

test('the commands of the README’s "How it works" print the output shown there', async () => {
  const server = remember(await serve({ ...env(), RINGPOST_METRICS_TOKEN: metricsToken }))
  const { RINGPOST_DATA: data, RINGPOST_RIAK_HTTP_PORT: port = '' } = server.env
  run(example.replace("'./data'", JSON.stringify(data)))
  // A sweep would repair the deleted index before the command does. The next one is a minute later.
  await until('the first sweep has finished', 30_000, async () => {
    const metrics = await (await fetch(`${server.url}/metrics`, { headers: metricsHeaders })).text()
    return /name="repair-changes",outcome="succeeded"} [1-9]/.test(metrics)
  })
  const [section = ''] = /^## How it works$[^]*?^## /m.exec(readFileSync('README.md', 'utf8')) ?? []
  const readBlocks = (language: string): string[] =>
    section.match(new RegExp(`(?<=\`\`\`${language}\n)[^]*?(?=\`\`\`)`, 'g')) ?? []
  // `echo` ends the line of a response.
  const script = readBlocks('sh').join('echo\n').replace('8098', port)
  const { stdout } = await promisify(execFile)('sh', ['-ec', `exec 2>&1\n${script}`], {
    cwd: installed,
    env: { ...process.env, RINGPOST_DATA: data, npm_config_cache: join(project, 'npm-cache') },
  })
  const lines = readBlocks('text').join('').trimEnd().split('\n')
  const patterns = lines.map((line) => line.replaceAll(/[[\]{}().]/g, '\\$&').replaceAll('…', '.*'))
  expect(lines).toHaveLength(8)
  expect(stdout).toMatch(new RegExp(patterns.map((line) => `^${line}$`).join('[^]*'), 'm'))
})

test('the documented resolution of a conflict replaces only its lines', () => {
  const printed = run(`
    import { openStore } from 'ringpost'
    const store = await openStore({ data: 'conflict' })
    const base = await store.posts.create({ title: 'T', body: '- tea\\n- milk' })
    for (const body of ['- tea\\n- oat milk', '- tea']) await store.posts.update(base, { body })
    const postId = base.id
    ${resolution}
    const { body, conflicts } = await store.posts.get(postId)
    console.log(body, conflicts.length)
    await store.close()`)
  expect(printed).toBe('- tea\n- oat milk 0\n')
})

test('posts are listed as soon as the store is reopened after an exit without close', () => {
  const open = `const store = await (await import('ringpost')).openStore({ data: 'exited' })`
  run(`${open}
    const create = (_, n) => store.posts.create({ title: 'Post ' + n, status: 'published' })
    await Promise.all(Array.from({ length: 90 }, create))
    process.exit()`)
  const printed = run(`${open}
    console.log((await store.posts.list({ limit: 100 })).posts.length)
    await store.close()`)
  expect(printed).toBe('90\n')
})

test('an open store keeps the process alive until it is closed, even after its node has stopped', () => {
  const printed = run(`
    import { openStore } from 'ringpost'
    import { startRiak } from 'ringpost/riak'
    import { bucketTypes } from 'ringpost/testing'
    const node = await startRiak({ bucketTypes })
    const store = await openStore({ nodes: ['127.0.0.1:' + node.pbPort] })
    await node.stop()
    await store.posts.create({ title: 'T' }).catch((error) => console.log(error.code))
    await new Promise((resolve) => setTimeout(resolve, 50).unref())
    await store.close()`)
  expect(printed).toBe('BLOG_UNAVAILABLE\n')
})

test('an app searches and resizes images, and lets the process exit after close', () => {
  const printed = run(`
    import sharp from 'sharp'
    import { createApp, openStore } from 'ringpost'
    const store = await openStore({ data: 'app' })
    const create = { width: 2000, height: 1000, channels: 3, background: 'teal', noise: { type: 'gaussian', mean: 128, sigma: 30 } }
    const { url } = await store.media.upload({ name: 'sea.jpg', bytes: await sharp({ create }).jpeg().toBuffer() })
    await store.posts.create({ title: 'Otters', body: '![Sea](' + url + ')', status: 'published' })
    const app = await createApp(store, { publicUrl: 'https://blog.example', secret: 's'.repeat(32) })
    const get = (path) => app.fetch(new Request('https://blog.example' + path))
    await store.search({ q: 'otter' })
    console.log((await (await get('/api/search?q=otter')).json()).posts[0].slug)
    const [, path, width] = /srcset="(\\S+) (\\d+)w/.exec(await (await get('/posts/otters')).text())
    console.log((await sharp(await (await get(path)).arrayBuffer()).metadata()).width === Number(width))
    await app.close()
    await store.close()`)
  expect(printed).toBe('otters\ntrue\n')
})

test('search, rendering and media load on first use, and let the process exit after close', () => {
  // Modules are recognised by a log message, because bundling renames their files. It also wraps long strings.
  const printed = run(`
    import { Session } from 'node:inspector'
    import { readFileSync } from 'node:fs'
    import { openStore } from 'ringpost'
    const sources = []
    const session = new Session()
    session.connect()
    session.on('Debugger.scriptParsed', ({ params: { url } }) => {
      if (url.includes('/ringpost/dist/')) sources.push(readFileSync(new URL(url, 'file:'), 'utf8').replaceAll('\\\\\\n', ''))
    })
    session.post('Debugger.enable')
    const messages = ['finished building the search index', 'a post is shown unrendered', 'failed to resize an image']
    const countLoaded = () => messages.filter((text) => sources.some((source) => source.includes(text))).length

    const store = await openStore({ data: 'lazy' })
    await store.posts.create({ title: 'Otters', status: 'published' })
    console.log(countLoaded(), (await store.search({ q: 'otter' })).total)
    console.log((await store.posts.render({ body: 'Long enough for a worker. '.repeat(9000) })).html.slice(0, 7))
    await store.media.list()
    console.log(countLoaded())
    void store.changes.watch({ since: 'now' }).next()
    await store.close()`)
  expect(printed).toBe('0 1\n<p>Long\n3\n')
})
