/** Folders of templates for tests. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'

export const exampleTemplates = 'examples/company-templates'

export type TemplateFiles = Readonly<Record<string, string | Uint8Array>>

/** @returns a folder that is removed after the test. */
export function writeTemplates(files: TemplateFiles): string {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-templates-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}
