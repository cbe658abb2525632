/**
 * `npm run freeze -- NAME [CHECKOUT]`: records the public surface of a release in `releases/NAME`.
 *
 * It never overwrites a record, because a regenerated record would hide breaking changes.
 */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

import { withDeclarations } from './declarations.ts'
import type * as Surface from './surface.ts'

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

/** The bundler drops the import of the English message catalog, which is internal. */
function withCatalogStub(bundle: string): string {
  return /typeof en\b/.test(bundle) ? `${bundle}declare const en: any;\n` : bundle
}

const [name = '', checkout = join(import.meta.dirname, '../..')] = process.argv.slice(2)
if (!/^\w[\w.-]*$/.test(name)) fail('Usage: npm run freeze -- NAME [CHECKOUT]')
const folder = join(import.meta.dirname, 'releases', name)
if (existsSync(folder))
  fail(`${folder} already exists. Records are never overwritten: use the name of a new release.`)

const root = resolve(checkout)
const { generateDtsBundle } = await import('dts-bundle-generator')
const files = withDeclarations(root, (entries) => {
  const output = { sortNodes: true, noBanner: true, exportReferencedTypes: false }
  const bundles = generateDtsBundle(
    [...entries.values()].map((filePath) => ({ filePath, output })),
    { preferredConfigPath: join(root, 'tsconfig.json') },
  )
  return new Map(
    [...entries.keys()].map((entry, at) => [`${entry}.d.ts`, withCatalogStub(bundles[at] ?? '')]),
  )
})
const { surfaceNow } = (await import(
  pathToFileURL(join(root, 'test/surface/surface.ts')).href
)) as typeof Surface
files.set('surface.txt', `${(await surfaceNow()).join('\n')}\n`)

mkdirSync(folder)
for (const [file, text] of files) writeFileSync(join(folder, file), text)
console.log(`Recorded ${folder}`)
