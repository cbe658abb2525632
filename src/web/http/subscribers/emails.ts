/** Newsletter emails in HTML and plain text. They contain no open tracking. */

import { unquoteByline } from '../../../../buckets/names.ts'
import { sha256 } from '../../../common/encoding/ids.ts'
import type { SubscriberTemplates } from '../../../deliveries/mail/email-message.ts'
import { withoutMediaPrefixes } from '../../../store/blog/actions/media-prefixes.ts'
import type { Blog, PostView } from '../../../store/blog/blog.ts'
import { subscriptionLink } from '../comments/mail-link.ts'
import { postPath } from '../urls/links.ts'
import { localiseDescription, localiseHtml } from '../rendering/localize-html.ts'
import { escapeHtml } from '../../../common/encoding/text.ts'
import { rebase } from '../../../content/markdown/html-fragments.ts'
import type { RenderedPost, RenderedPosts } from '../rendering/rendered-posts.ts'
import { withCustomFields } from '../pages/custom-fields.tsx'
import { getPostLanguage } from '../page-data/related-posts.ts'
import { formatPlural, loadLocale } from '../i18n/locale.ts'
import { fill, isRightToLeft } from '../i18n/messages.ts'
import { localiseDefaults } from '../page-data/layout-data.ts'
import { button, createLayout, link, type EmailContext } from './email-layout.ts'
import { inlineStyles, simplifyForEmail } from './email-markup.ts'
import { buildEmailStyles, syntaxStyles } from './email-styles.ts'
import { toEmailText } from './email-text.ts'

/** Gmail clips emails at about 100 kB, which would hide the unsubscribe link. Longer posts are sent as excerpts. */
const postBytesMax = 80_000

interface Article {
  readonly post: PostView
  readonly rendered: RenderedPost
}

interface Content {
  readonly html: string
  readonly text: string
}

function withLanguage(post: PostView, html: string): string {
  const language = getPostLanguage(post)
  if (language === undefined) return html
  return `<div lang="${escapeHtml(language)}" dir="${isRightToLeft(language) ? 'rtl' : 'ltr'}">${html}</div>`
}

function renderTitle(
  { url, locale }: EmailContext,
  post: PostView,
  tag: 'h1' | 'h2',
  summary = '',
): string {
  const day = locale.dates.longDate(post.publishedAt ?? post.updatedAt)
  const by =
    post.author === ''
      ? []
      : [fill(locale.messages.post.by, { author: unquoteByline(post.author) })]
  return [
    `<${tag} class="title">${link(url + postPath(post), post.title || day)}</${tag}>`,
    summary === '' || summary === post.title ? '' : `<p class="summary">${escapeHtml(summary)}</p>`,
    `<p class="meta">${escapeHtml([day, ...by].join(locale.comma))}</p>`,
  ].join('\n')
}

/** @returns undefined if the post is too long, even without syntax highlighting. */
function renderFullPost(context: EmailContext, { post, rendered }: Article): Content | undefined {
  const { url, settings, locale, styles } = context
  const href = url + postPath(post)
  const body = withCustomFields(localiseHtml(locale, rendered.html), post, settings, locale)
  const source = withLanguage(
    post,
    renderTitle(context, post, 'h1', rendered.standfirst) + simplifyForEmail(rebase(body, href)),
  )
  const action = button(href, locale.messages.newsletter.viewOnline)
  for (const candidate of [{ ...styles, ...syntaxStyles }, styles]) {
    const html = inlineStyles(source + action, candidate)
    if (Buffer.byteLength(html) <= postBytesMax) return { html, text: toEmailText(source) }
  }
  return undefined
}

function renderExcerpts(context: EmailContext, articles: readonly Article[]): Content {
  const { url, locale, styles } = context
  const source = articles
    .map(
      ({ post, rendered }) =>
        withLanguage(
          post,
          renderTitle(context, post, articles.length === 1 ? 'h1' : 'h2') +
            `<p>${escapeHtml(localiseDescription(locale, rendered))}</p>`,
        ) + `<p>${link(url + postPath(post), locale.messages.list.continueReadingShort)}</p>`,
    )
    .join('\n<hr>')
  return { html: inlineStyles(source, styles), text: toEmailText(source) }
}

export function createSubscriberEmails(options: {
  readonly blog: Pick<Blog, 'settings' | 'media'>
  readonly rendered: RenderedPosts
  /** The blog's public URL. */
  readonly url: string
  /** Signs the links. */
  readonly secret: string
}): SubscriberTemplates {
  const { blog, url, secret } = options

  const loadContext = async (): Promise<EmailContext> => {
    const stored = await blog.settings()
    const settings = { ...stored, look: await withoutMediaPrefixes(blog.media, stored.look) }
    const locale = await loadLocale(settings.language, settings.timeZone)
    const styles = buildEmailStyles(settings.look, locale.isRightToLeft)
    return { url, settings: localiseDefaults(settings, locale), locale, styles }
  }

  return {
    async confirmation({ reader, askedMs }) {
      const context = await loadContext()
      const { title } = context.settings
      const { newsletter } = context.locale.messages
      const unsubscribeUrl = url + subscriptionLink(reader, secret)
      const subject = fill(newsletter.confirmSubject, { site: title })
      const body = inlineStyles(
        `<h1>${escapeHtml(subject)}</h1>${button(unsubscribeUrl, newsletter.confirm)}`,
        context.styles,
      )
      return {
        id: `subscribe.${sha256(`${unsubscribeUrl} ${askedMs}`).slice(0, 32)}`,
        blog: title,
        subject,
        text: `${subject}\n\n${newsletter.confirm}\n${unsubscribeUrl}\n\n${newsletter.notRequested}\n`,
        html: createLayout(context, { subject, body })(escapeHtml(newsletter.notRequested)),
        leave: unsubscribeUrl,
      }
    },

    async posts(posts) {
      const context = await loadContext()
      const { settings, locale } = context
      const { newsletter } = locale.messages
      const postTitle = posts.length === 1 ? posts[0]?.title : undefined
      const subject =
        postTitle || formatPlural(locale, newsletter.posts, posts.length, { site: settings.title })
      const articles: Article[] = []
      for (const post of posts)
        articles.push({ post, rendered: await options.rendered.render(post) })
      const only = articles.length === 1 ? articles[0] : undefined
      const { html: body, text } =
        (only && renderFullPost(context, only)) ?? renderExcerpts(context, articles)
      const preheader = only
        ? localiseDescription(locale, only.rendered)
        : locale.list(posts.slice(0, 3).map(({ title }) => title))
      const withFooter = createLayout(context, { subject, preheader, body })
      const ids = posts.map(({ id }) => id).join(' ')
      return (reader) => {
        const unsubscribeUrl = url + subscriptionLink(reader, secret)
        return {
          id: `posts.${sha256(`${unsubscribeUrl} ${ids}`).slice(0, 32)}`,
          blog: settings.title,
          subject,
          text: `${text}\n\n-- \n${settings.title}\n${newsletter.change}\n${unsubscribeUrl}\n`,
          html: withFooter(link(unsubscribeUrl, newsletter.change)),
          leave: unsubscribeUrl,
        }
      }
    },
  }
}
