/** `/subscribe`, and the same for one tag: how to follow the blog, in place of a feed's raw XML. */

import type { Child } from 'hono/jsx'

import type { Page } from '../cache/cached-page.ts'
import { tagPath } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import { fill, fillWith } from '../i18n/messages.ts'
import { htmlPage } from './layout.tsx'
import { SubscribeForm } from './subscription.tsx'

/** The page expires after this long, because another server may have turned the newsletter on or off. */
const newsletterStateTtlMs = 60_000

/** @param tag - omit it for the whole blog. */
export async function subscribePage(
  web: AppContext,
  tag?: { readonly key: string; readonly name: string },
): Promise<Page> {
  const layout = await web.layoutCache.loadOrThrow()
  const { title } = layout.settings
  const { messages } = layout.locale
  const { subscribe } = messages
  const base = tag === undefined ? '' : tagPath(tag.key)
  const what = tag === undefined ? title : fill(subscribe.tagOnSite, { tag: tag.name, site: title })
  const heading =
    tag === undefined ? messages.layout.subscribe : fill(subscribe.toTag, { tag: tag.name })
  const mayMail = tag === undefined && web.config.sendsMail === true
  const hasNewsletter = mayMail && (await web.blog.newsletter.read()).isOn
  const linkTo =
    (path: string) =>
    (text: string): Child => <a href={path}>{text}</a>
  return htmlPage(
    web,
    layout,
    {
      title: heading,
      description: fill(subscribe.description, { site: title }),
      canonical: `${base}/subscribe`,
      script: 'copyScript',
    },
    <>
      <h1 class="title listing-title">{heading}</h1>
      <div class="prose">
        {hasNewsletter ? (
          <>
            <h2>{messages.newsletter.title}</h2>
            <SubscribeForm />
            <h2>{subscribe.byFeed}</h2>
          </>
        ) : null}
        <p>{fillWith(subscribe.intro, { what: <bdi>{what}</bdi> })}</p>
        <div class="field">
          <label for="feed">{subscribe.feedUrl}</label>
          <div class="copying">
            <input
              id="feed"
              class="copied"
              type="text"
              readonly
              value={web.links.absolute(`${base}/feed.atom`)}
            />
          </div>
        </div>
        <p>{subscribe.readers}</p>
        <p class="hint">
          {fillWith(subscribe.formats, {
            rss: linkTo(`${base}/feed.rss`),
            json: linkTo(`${base}/feed.json`),
          })}{' '}
          {tag === undefined ? (
            fillWith(subscribe.tagFeeds, { tag: linkTo('/tags') })
          ) : (
            <a href="/subscribe">{subscribe.allPosts}</a>
          )}
        </p>
      </div>
    </>,
    {
      dependsOn: ['settings', ...(tag === undefined ? [] : [`listing:tag/${tag.key}`])],
      expiresAtMs: mayMail ? web.clock.nowMs() + newsletterStateTtlMs : undefined,
    },
  )
}
