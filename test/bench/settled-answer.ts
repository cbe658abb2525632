/** Records a server's steady-state response, after background compression has finished. */

import { request } from 'node:http'
import { readersBeforeBrotli } from '../../src/http/cache/cached-page.ts'
import type { Answer } from './hono-floor.ts'

/** A page is compressed with Brotli once, after several requests. Trigger that during warm-up. */
export async function askUntilCompressed(
  url: string,
  headers: Record<string, string>,
): Promise<void> {
  for (let reader = 0; reader <= readersBeforeBrotli; reader++) await answerOf(url, headers)
}

export async function settledAnswer(url: string, headers: Record<string, string>): Promise<Answer> {
  await askUntilCompressed(url, headers)
  await new Promise((resolve) => setTimeout(resolve, 300))
  return answerOf(url, headers)
}

/** Fetches the undecoded body and the headers set by the app. */
function answerOf(url: string, headers: Record<string, string>): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { headers }, (answer) => {
      const chunks: Buffer[] = []
      answer.on('data', (chunk: Buffer) => chunks.push(chunk))
      answer.on('error', reject)
      answer.on('end', () => {
        if (answer.statusCode !== 200)
          reject(new Error(`${url} responded with ${answer.statusCode}`))
        const all = Object.entries(answer.headers).filter(([name]) => !ofTheServer.has(name))
        resolve({
          headers: Object.fromEntries(all.map(([name, value]) => [name, String(value)])),
          body: Buffer.concat(chunks).toString('base64'),
        })
      })
    })
    sent.on('error', reject)
    sent.end()
  })
}

/** Headers that Node's HTTP server adds for both the app and the baseline. */
const ofTheServer = new Set(['date', 'connection', 'keep-alive', 'transfer-encoding'])
