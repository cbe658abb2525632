/** Compares the public surface with its snapshot. See `README.md`. */

import { expect, test } from 'vitest'

import { bundleDeclarations } from './declarations.ts'
import { surfaceNow } from './surface.ts'

test('the routes, API fields, commands, variables, metrics and formats match their snapshot', async () => {
  await expect(`${(await surfaceNow()).join('\n')}\n`).toMatchFileSnapshot('surface.txt')
})

test('the declarations of each entry point match their snapshot', async () => {
  for (const [name, text] of bundleDeclarations())
    await expect.soft(text).toMatchFileSnapshot(`${name}.d.ts.snap`)
}, 300_000)
