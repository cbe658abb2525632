/** Lists what programs, scripts and bookmarks rely on, one item per line. */

import { z } from 'zod'
import { schemaVersion } from '../../buckets/bucket.ts'
import { environmentVariables } from '../../src/assembly/startup/environment.ts'
import { diskFormat } from '../../src/embedded/objects/meta-keys.ts'
import { exportFormat } from '../../src/import-export/export/format.ts'
import { schemaLines } from './api.ts'
import { ringpostLines, riakAdminLines } from './commands.ts'
import { httpLines } from './http.ts'

export async function surfaceNow(): Promise<readonly string[]> {
  const { addresses, api, metrics } = await httpLines()
  const parts = {
    address: addresses,
    api,
    command: [...ringpostLines(), ...(await riakAdminLines())],
    environment: environmentLines(),
    format: [
      `data folder ${diskFormat}`,
      `export ${exportFormat}`,
      `stored values: schema ${schemaVersion}`,
    ],
    metric: metrics,
  }
  const lines = Object.entries(parts).flatMap(([part, all]) => all.map((line) => `${part} ${line}`))
  return [...new Set(lines)].sort()
}

function environmentLines(): readonly string[] {
  return Object.entries(environmentVariables).flatMap(([name, schema]) => {
    const unset = schema.safeParse(undefined).data
    return [
      ...schemaLines(name, { ...z.toJSONSchema(schema, { io: 'input' }), default: unset }),
      ...(unset === undefined ? [`${name}: may be unset`] : []),
    ]
  })
}
