// A webhook receiver that empties nginx's page cache. See docs/shared-cache.md.
//
// Stock nginx has no purge command, but treats a deleted cache file as a miss. All pages are purged, because a post also
// appears in listings, feeds and sidebars.

import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'

import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { Webhook } from 'standardwebhooks'

/** A server that has not seen the change yet can put the old page back, so the purge is repeated. */
const repeatDelaysMs = [3_000, 20_000]
const cacheFileName = /^[0-9a-f]{32}$/

const [folder] = process.argv.slice(2)
const { WEBHOOK_SECRETS = '', HOST = '127.0.0.1', PORT = '9000' } = process.env
if (folder === undefined || WEBHOOK_SECRETS === '') {
  process.stderr.write(
    'Usage: WEBHOOK_SECRETS=whsec_…[,whsec_…] node purge-cache.js CACHE_FOLDER\n',
  )
  process.exit(2)
}
const webhooks = WEBHOOK_SECRETS.split(',').map((secret) => new Webhook(secret.trim()))

function isSignedBy(webhook, body, headers) {
  try {
    webhook.verify(body, headers)
    return true
  } catch {
    return false
  }
}

/** @returns whether it succeeded. */
async function purge() {
  try {
    for (const file of await readdir(folder, { recursive: true, withFileTypes: true })) {
      if (cacheFileName.test(file.name)) await rm(join(file.parentPath, file.name), { force: true })
    }
    return true
  } catch (error) {
    process.stderr.write(`Cannot purge ${folder}; run this as nginx's user. ${error.message}\n`)
    return false
  }
}

let repeats = []
const app = new Hono().post('*', bodyLimit({ maxSize: 65_536 }), async (c) => {
  const body = await c.req.text()
  if (!webhooks.some((webhook) => isSignedBy(webhook, body, c.req.header())))
    return c.text('The signature matches none of WEBHOOK_SECRETS.', 401)
  repeats.forEach(clearTimeout)
  repeats = repeatDelaysMs.map((ms) => setTimeout(() => void purge(), ms))
  return c.body(null, (await purge()) ? 204 : 500)
})

serve({ fetch: app.fetch, hostname: HOST, port: Number(PORT) }, ({ port }) => {
  process.stdout.write(`Listening on http://${HOST}:${port}\n`)
})
