import { execFileSync } from 'node:child_process'
import { copyFileSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { generateDtsBundle } from 'dts-bundle-generator'

import manifest from '../../package.json' with { type: 'json' }
import { freshFolder } from '../support/program.ts'

const root = join(import.meta.dirname, '../..')

/** @returns the type declarations of each entry point (`index`, `riak`, `testing`), without comments. */
export function bundleDeclarations(): ReadonlyMap<string, string> {
  const { path: folder, remove } = freshFolder('declarations')
  try {
    copyFileSync(join(root, 'package.json'), join(folder, 'package.json'))
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))
    const tsc = join(root, 'node_modules/typescript-7/bin/tsc')
    const flags = ['--noCheck', '--emitDeclarationOnly', '--removeComments']
    execFileSync(process.execPath, [tsc, '-p', root, ...flags, '--outDir', join(folder, 'dist')], {
      stdio: 'inherit',
    })
    const entries = Object.entries(manifest.exports)
    const output = { sortNodes: true, noBanner: true, exportReferencedTypes: false }
    const bundles = generateDtsBundle(
      entries.map(([, { types }]) => ({ filePath: join(folder, types), output })),
      { preferredConfigPath: join(root, 'tsconfig.json') },
    )
    return new Map(
      entries.map(([path], at) => [path === '.' ? 'index' : basename(path), bundles[at]!]),
    )
  } finally {
    remove()
  }
}
