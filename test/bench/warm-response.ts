/** Records a server's steady-state response, after background compression has finished. */

import { request } from 'node:http'
import { readersBeforeBrotli } from '../../src/web/http/cache/cached-page.ts'
import type { RecordedResponse } from './hono-floor.ts'

/** A page is compressed with Brotli once, after several requests. Trigger that during warm-up. */
export async function warmUpPage(url: string, headers: Record<string, string>): Promise<void> {
  for (let reader = 0; reader <= readersBeforeBrotli; reader++) await fetchRaw(url, headers)
}

export async function recordWarmResponse(
  url: string,
  headers: Record<string, string>,
): Promise<RecordedResponse> {
  await warmUpPage(url, headers)
  await new Promise((resolve) => setTimeout(resolve, 300))
  return fetchRaw(url, headers)
}

/** Fetches the undecoded body and the headers set by the app. */
function fetchRaw(url: string, headers: Record<string, string>): Promise<RecordedResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request(url, { headers }, (response) => {
      const chunks: Buffer[] = []
      response.on('data', (chunk: Buffer) => chunks.push(chunk))
      response.on('error', reject)
      response.on('end', () => {
        if (response.statusCode !== 200)
          reject(new Error(`${url} responded with ${response.statusCode}`))
        const all = Object.entries(response.headers).filter(([name]) => !automaticHeaders.has(name))
        resolve({
          headers: Object.fromEntries(all.map(([name, value]) => [name, String(value)])),
          body: Buffer.concat(chunks).toString('base64'),
        })
      })
    })
    outgoing.on('error', reject)
    outgoing.end()
  })
}

/** Headers that Node's HTTP server adds for both the app and the baseline. */
const automaticHeaders = new Set(['date', 'connection', 'keep-alive', 'transfer-encoding'])
