/** Newsletter emails in HTML and plain text. They contain no open tracking. */

import { sha256 } from '../../kernel/ids.ts'
import type { SubscriberTemplates } from '../../mail/email-message.ts'
import type { Blog, PostView, SiteSettings } from '../../store/blog/blog.ts'
import { subscriptionLink } from '../comments/mail-link.ts'
import { postPath } from '../urls/links.ts'
import { localiseDescription } from '../markdown/localize-html.ts'
import { escapeHtml } from '../../kernel/text.ts'
import { rebase } from '../markdown/html-fragments.ts'
import type { RenderedPosts } from '../markdown/rendered-posts.ts'
import { withCustomFields } from '../pages/custom-fields.tsx'
import { formatPlural, loadLocale, type Locale } from '../i18n/locale.ts'
import { fill } from '../i18n/messages.ts'
import { emailFont, toEmailHtml, toEmailText, emailWidth } from './email-markup.ts'

/** Gmail clips emails at about 100 kB, which would hide the unsubscribe link. Longer posts are sent as excerpts. */
const postBytesMax = 80_000

interface EmailContext {
  readonly settings: SiteSettings
  readonly locale: Locale
}

const link = (href: string, words: string): string =>
  `<a href="${escapeHtml(href)}">${escapeHtml(words)}</a>`

/** Uses tables because Outlook lacks `max-width`. Other clients ignore the conditional comments. */
function renderDocument({ settings, locale }: EmailContext, subject: string, body: string): string {
  const dir = locale.isRightToLeft ? 'rtl' : 'ltr'
  const table = '<table role="presentation" cellpadding="0" cellspacing="0" border="0"'
  return `<!DOCTYPE html>
<html lang="${escapeHtml(settings.language)}" dir="${dir}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${escapeHtml(subject)}</title></head>
<body style="margin:0;padding:16px">
<!--[if mso]>${table} align="center" width="${emailWidth}"><tr><td><![endif]-->
${table} align="center" width="100%" style="max-width:${emailWidth}px;table-layout:fixed"><tr>
<td dir="${dir}" style="${emailFont};word-wrap:break-word">${body}</td></tr></table>
<!--[if mso]></td></tr></table><![endif]-->
</body></html>
`
}

export function createSubscriberEmails(options: {
  readonly blog: Pick<Blog, 'settings'>
  readonly rendered: RenderedPosts
  /** The blog's public URL. */
  readonly url: string
  /** Signs the links. */
  readonly secret: string
}): SubscriberTemplates {
  const { blog, url, secret } = options

  const loadContext = async (): Promise<EmailContext> => {
    const settings = await blog.settings()
    return { settings, locale: await loadLocale(settings.language, settings.timeZone) }
  }

  const renderAll = async (posts: readonly PostView[], context: EmailContext): Promise<string> => {
    const { settings, locale } = context
    const parts: string[] = []
    for (const post of posts) {
      const href = url + postPath(post)
      const rendered = await options.rendered.render(post)
      const fullHtml = rebase(withCustomFields(rendered.html, post, settings, locale), href)
      const isFullPost =
        posts.length === 1 && Buffer.byteLength(toEmailHtml(fullHtml)) <= postBytesMax
      const day = locale.dates.longDate(post.publishedAt ?? post.updatedAt)
      const by = post.author === '' ? [] : [fill(locale.messages.post.by, { author: post.author })]
      parts.push(
        `<h2>${link(href, post.title || day)}</h2>`,
        `<p><small>${escapeHtml([day, ...by].join(locale.comma))}</small></p>`,
        isFullPost ? fullHtml : `<p>${escapeHtml(localiseDescription(locale, rendered))}</p>`,
        isFullPost ? '' : `<p>${link(href, locale.messages.list.readOn)}</p>`,
      )
    }
    return toEmailHtml(parts.join('\n'))
  }

  return {
    async confirmation({ reader, askedMs }) {
      const context = await loadContext()
      const { title } = context.settings
      const { newsletter } = context.locale.messages
      const unsubscribeUrl = url + subscriptionLink(reader, secret)
      const subject = fill(newsletter.question, { site: title })
      const body = `<p>${escapeHtml(subject)}</p><p><strong>${link(unsubscribeUrl, newsletter.confirm)}</strong></p><p>${escapeHtml(newsletter.notAsked)}</p>`
      return {
        id: `subscribe.${sha256(`${unsubscribeUrl} ${askedMs}`).slice(0, 32)}`,
        blog: title,
        subject,
        text: `${subject}\n\n${newsletter.confirm}\n${unsubscribeUrl}\n\n${newsletter.notAsked}\n`,
        html: renderDocument(context, subject, toEmailHtml(body)),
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
      const content = await renderAll(posts, context)
      const text = toEmailText(content)
      const ids = posts.map(({ id }) => id).join(' ')
      return (reader) => {
        const unsubscribeUrl = url + subscriptionLink(reader, secret)
        const footer = `<hr><p style="font-size:14px">${link(`${url}/`, settings.title)}<br>${link(unsubscribeUrl, newsletter.change)}</p>`
        return {
          id: `posts.${sha256(`${unsubscribeUrl} ${ids}`).slice(0, 32)}`,
          blog: settings.title,
          subject,
          text: `${text}\n\n-- \n${settings.title}\n${newsletter.change}\n${unsubscribeUrl}\n`,
          html: renderDocument(context, subject, content + footer),
          leave: unsubscribeUrl,
        }
      }
    },
  }
}
