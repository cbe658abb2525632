/** Builds the type declarations of a checkout's package entry points. */

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'

interface Manifest {
  readonly exports: Readonly<Record<string, { readonly types: string }>>
}

/** @param use - receives the declaration file of each entry point (`index`, `riak`). The files are deleted afterwards. */
export function withDeclarations<T>(
  root: string,
  use: (entries: ReadonlyMap<string, string>) => T,
): T {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-declarations-'))
  try {
    const manifest = readFileSync(join(root, 'package.json'), 'utf8')
    writeFileSync(join(folder, 'package.json'), manifest)
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))
    const tsc = join(root, 'node_modules/typescript-7/bin/tsc')
    const flags = ['--noCheck', '--emitDeclarationOnly', '--removeComments']
    execFileSync(process.execPath, [tsc, '-p', root, ...flags, '--outDir', join(folder, 'dist')], {
      stdio: 'inherit',
    })
    const entries = Object.entries((JSON.parse(manifest) as Manifest).exports)
    return use(
      new Map(
        entries.map(([path, { types }]) => [
          path === '.' ? 'index' : basename(path),
          join(folder, types),
        ]),
      ),
    )
  } finally {
    rmSync(folder, { recursive: true })
  }
}
