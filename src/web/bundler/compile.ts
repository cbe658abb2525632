/** Defines the scripts and stylesheets that browsers load, and compiles them with esbuild. */

import { join } from 'node:path'
import type { BuildOptions, buildSync } from 'esbuild'

/** Passed in by the caller, because esbuild is not installed in production. */
export interface Esbuild {
  readonly buildSync: typeof buildSync
}

/** Returns a bundle's build options, given the repository root. */
type Bundle = (root: string) => BuildOptions

const assets = 'src/web/http/assets'

/** Public pages load classic scripts (`iife`); the admin pages and the Lab load modules (`esm`). */
function script(name: string, format: 'iife' | 'esm'): Bundle {
  return () => ({ entryPoints: [`src/web/browser/entries/${name}.ts`], format })
}

function stylesheet(...names: readonly string[]): Bundle {
  const contents = names.map((name) => `@import './${name}.css';`).join('')
  return (root) => ({ stdin: { contents, resolveDir: join(root, assets), loader: 'css' } })
}

const bundles: Readonly<Record<string, Bundle>> = {
  'code.js': script('code', 'iife'),
  'comments.js': script('comments', 'iife'),
  'copy.js': script('copy', 'iife'),
  'appearance.js': script('appearance', 'esm'),
  'import.js': script('import', 'esm'),
  'media.js': script('media', 'esm'),
  'passkey.js': script('passkey', 'esm'),
  'picture.js': script('picture', 'esm'),
  'publish-step.js': script('publish-step', 'esm'),
  'unsaved-text.js': script('unsaved-text', 'esm'),
  'setup.js': script('setup', 'esm'),
  'lab.js': script('lab', 'esm'),
  'lab-collaboration.js': script('lab-collaboration', 'esm'),
  'editor.js': script('editor', 'esm'),
  'markdown-mode.js': script('markdown-mode', 'esm'),
  'listing.js': script('listing', 'esm'),
  'style.css': stylesheet('palette', 'math', 'style'),
  'essential.css': stylesheet('math', 'essential'),
  'admin.css': stylesheet(
    'palette',
    'admin',
    'controls',
    'dashboard',
    'moderation',
    'post-list',
    'editor',
    'editor-modes',
    'editor-text',
    'math',
    'editor-content',
    'editor-dialogs',
    'chip-field',
    'merging',
    'media',
    'people',
    'publishing',
    'cluster',
    'docs',
    'appearance',
    'views',
  ),
  'theme-front.css': stylesheet('looks/front'),
  'theme-home.css': stylesheet('looks/home'),
  'theme-letter.css': stylesheet('looks/letter'),
  'theme-logo.css': stylesheet('looks/logo'),
  'theme-magazine.css': stylesheet('looks/magazine'),
  'theme-poster.css': stylesheet('looks/poster'),
  'theme-workshop.css': stylesheet('looks/workshop'),
}

/** @public Used by `build.js`. */
export const bundleNames: readonly string[] = Object.keys(bundles)

export function compileBundle(esbuild: Esbuild, root: string, name: string): string {
  const bundle = bundles[name]
  if (bundle === undefined) throw new Error(`Unknown browser bundle: ${name}`)
  const { outputFiles } = esbuild.buildSync({
    ...bundle(root),
    absWorkingDir: root,
    alias: {
      'entities/decode': './src/web/browser/shared/entities.ts',
      'lib0/logging': './src/web/browser/shared/yjs-logging.ts',
    },
    // Fail if an updated dependency uses an export that its replacement lacks.
    logOverride: { 'import-is-undefined': 'error' },
    bundle: true,
    minify: true,
    target: 'es2022',
    write: false,
  })
  return outputFiles.map(({ text }) => text.trimEnd()).join('')
}
