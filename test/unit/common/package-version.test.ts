import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { packageVersion } from '../../../src/common/package-version.ts'

test('src/common/package-version.ts has the version of package.json', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8'))).toMatchObject({
    version: packageVersion,
  })
})
