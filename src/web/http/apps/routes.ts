/** Routes for IndieAuth, Micropub and MetaWeblog. Each protocol is loaded on its first request. */

import type { Hono } from 'hono'

import { appPaths as paths } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import type { Env } from '../request/env.ts'

export function routeApps(app: Hono<Env>, web: AppContext): void {
  const micropub = () => import('./micropub/micropub.ts')
  app.get(paths.micropub, async (c) => (await micropub()).query(web, c))
  app.post(paths.micropub, async (c) => (await micropub()).write(web, c))
  app.post(paths.media, async (c) => (await micropub()).upload(web, c))

  const indieAuth = () => import('./indieauth/indieauth.ts')
  app.get(paths.metadata, async () => (await indieAuth()).metadata(web))
  app.get(paths.authorize, (c) => c.redirect(paths.consent + new URL(c.req.url).search, 303))
  app.post(paths.authorize, async (c) => (await indieAuth()).redeemForProfile(web, c))
  app.get(paths.token, async (c) => (await indieAuth()).describeToken(web, c))
  app.post(paths.token, async (c) => (await indieAuth()).redeemForToken(web, c))
  app.post(paths.revoke, async (c) => (await indieAuth()).revoke(web, c))

  const metaWeblog = () => import('./metaweblog/metaweblog.ts')
  app.get(paths.rsd, async () => (await metaWeblog()).rsd(web))
  app.get('/wlwmanifest.xml', async () => (await metaWeblog()).manifest())
  app.post(paths.xmlRpc, async (c) => (await metaWeblog()).call(web, c))
}
