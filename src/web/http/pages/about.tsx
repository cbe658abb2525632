/** `/about`: the page with that slug if it exists, otherwise the about text from the settings. */

import { raw } from 'hono/html'

import { isPublic } from '../../../../buckets/posts/fields/post-fields.ts'
import type { Page } from '../cache/cached-page.ts'
import { localiseHtml } from '../rendering/localize-html.ts'
import type { AppContext } from '../context/app-context.ts'
import { fill } from '../i18n/messages.ts'
import { rebase } from '../../../content/markdown/html-fragments.ts'
import { renderPostMarkdown } from '../../../content/markdown/markdown.ts'
import { missingPage } from './error-pages.tsx'
import { htmlPage } from './layout.tsx'
import { postPage } from './post.tsx'
import { Prose } from './entry.tsx'

export async function aboutPage(web: AppContext): Promise<Page> {
  const resolution = await web.blog.posts.bySlug('about')
  if (resolution.kind === 'post' && isPublic(resolution.post, web.clock.nowMs())) {
    const page = await postPage(web, resolution.post)
    return { ...page, dependsOn: [...page.dependsOn, 'slug:about'] }
  }
  return (await aboutPageFromSettings(web)) ?? missingPage(web, dependsOn)
}

const dependsOn = ['slug:about', 'settings']

/** @returns undefined if the settings have no about text or colophon. */
export async function aboutPageFromSettings(web: AppContext): Promise<Page | undefined> {
  const layout = await web.layoutCache.load()
  const { about, colophon, title } = layout.settings
  if (about === '' && colophon === '') return undefined
  const html = (text: string): string => rebase(renderPostMarkdown(text), '/about')
  const { messages } = layout.locale
  const heading = messages.layout.about
  return htmlPage(
    web,
    // Hide the same text in the sidebar.
    { ...layout, settings: { ...layout.settings, about: '', colophon: '' } },
    {
      title: heading,
      description: fill(messages.about.description, { site: title }),
      canonical: '/about',
    },
    <article class="post">
      <header>
        <h1 class="title">{heading}</h1>
      </header>
      <Prose html={html(about)} />
      {colophon === '' ? null : (
        <div class="prose" dir="auto">
          <h2>{messages.about.colophon}</h2>
          {raw(localiseHtml(layout.locale, html(colophon)))}
        </div>
      )}
    </article>,
    { dependsOn },
  )
}
