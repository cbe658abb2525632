import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'

import type { Summary } from '../../src/testing/simulator/model/outcome.ts'

export function ringpost(
  args: readonly string[],
  env = {},
): Promise<{ code: unknown; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      ['bin/ringpost.js', ...args],
      { env: { ...process.env, ...env } },
      (error, stdout, stderr) =>
        resolve({ code: error?.code ?? error?.signal ?? 0, stdout, stderr }),
    )
  })
}

export function createTemporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

type Run = Summary & { name: string; seed: number; ok: boolean; trace: string; replay: string }

export async function simulate(...args: string[]) {
  const { code, stdout, stderr } = await ringpost(['simulate', '--json', ...args])
  expect(stdout, stderr).not.toBe('')
  return {
    code,
    ...(JSON.parse(stdout) as Summary & {
      runs: (Run & { steps: number })[]
      failure: Run & { steps: unknown[] }
    }),
  }
}
