// A site that gets its content from a Ringpost blog's API. See docs/front-end.md in the Ringpost manual.

import { serve } from '@hono/node-server'

import { createApi } from './client.mts'
import { createSite } from './site.mts'

const { BLOG_URL, BLOG_TOKEN, PORT = '4000', BEHIND_PROXY } = process.env
if (!BLOG_URL || !BLOG_TOKEN)
  throw new Error('Set BLOG_URL to the URL of the blog, and BLOG_TOKEN to a read token.')

const site = createSite(createApi(BLOG_URL), BLOG_TOKEN)

serve(
  {
    hostname: '127.0.0.1',
    port: Number(PORT),
    fetch(request, { incoming }) {
      // The proxy appends its client's IP address. Earlier entries can be forged.
      const forwarded = request.headers.get('x-forwarded-for')?.split(',').at(-1)?.trim()
      return site.fetch(request, {
        ip: BEHIND_PROXY === '1' ? forwarded : incoming.socket.remoteAddress,
      })
    },
  },
  ({ port }) => {
    console.log(`Open http://127.0.0.1:${port}`)
  },
)
