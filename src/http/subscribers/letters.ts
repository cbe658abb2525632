/** Newsletter emails in HTML and plain text. They contain no open tracking. */

import { sha256 } from '../../kernel/ids.ts'
import type { SubscriberTemplates } from '../../mail/email-message.ts'
import type { Blog, PostView, SiteSettings } from '../../store/blog/blog.ts'
import { subscriptionLink } from '../comments/mail-link.ts'
import { postPath } from '../urls/links.ts'
import { descriptionIn } from '../markdown/localize-html.ts'
import { escapeHtml } from '../../kernel/text.ts'
import { rebase } from '../markdown/html-cuts.ts'
import type { RenderedPosts } from '../markdown/rendered-posts.ts'
import { withKindFields } from '../pages/kind-fields.tsx'
import { counted, speechFor, type Speech } from '../words/speech.ts'
import { fill } from '../words/words.ts'
import { letterFont, letterHtml, letterText, letterWidth } from './letter-markup.ts'

/** Gmail clips emails at about 100 kB, which would hide the unsubscribe link. Longer posts are sent as excerpts. */
const postBytesMax = 80_000

interface Voice {
  readonly settings: SiteSettings
  readonly speech: Speech
}

const link = (address: string, words: string): string =>
  `<a href="${escapeHtml(address)}">${escapeHtml(words)}</a>`

/** Uses tables because Outlook lacks `max-width`. Other clients ignore the conditional comments. */
function letterDocument({ settings, speech }: Voice, subject: string, body: string): string {
  const dir = speech.isRightToLeft ? 'rtl' : 'ltr'
  const table = '<table role="presentation" cellpadding="0" cellspacing="0" border="0"'
  return `<!DOCTYPE html>
<html lang="${escapeHtml(settings.language)}" dir="${dir}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${escapeHtml(subject)}</title></head>
<body style="margin:0;padding:16px">
<!--[if mso]>${table} align="center" width="${letterWidth}"><tr><td><![endif]-->
${table} align="center" width="100%" style="max-width:${letterWidth}px;table-layout:fixed"><tr>
<td dir="${dir}" style="${letterFont};word-wrap:break-word">${body}</td></tr></table>
<!--[if mso]></td></tr></table><![endif]-->
</body></html>
`
}

export function createSubscriberLetters(options: {
  readonly blog: Pick<Blog, 'settings'>
  readonly rendered: RenderedPosts
  /** The blog's public URL. */
  readonly url: string
  /** Signs the links. */
  readonly secret: string
}): SubscriberTemplates {
  const { blog, url, secret } = options

  const blogVoice = async (): Promise<Voice> => {
    const settings = await blog.settings()
    return { settings, speech: await speechFor(settings.language, settings.timeZone) }
  }

  const renderAll = async (posts: readonly PostView[], voice: Voice): Promise<string> => {
    const { settings, speech } = voice
    const parts: string[] = []
    for (const post of posts) {
      const address = url + postPath(post)
      const rendered = await options.rendered.render(post)
      const whole = rebase(withKindFields(rendered.html, post, settings, speech), address)
      const isWhole = posts.length === 1 && Buffer.byteLength(letterHtml(whole)) <= postBytesMax
      const day = speech.dates.longDate(post.publishedAt ?? post.updatedAt)
      const by = post.author === '' ? [] : [fill(speech.words.post.by, { author: post.author })]
      parts.push(
        `<h2>${link(address, post.title || day)}</h2>`,
        `<p><small>${escapeHtml([day, ...by].join(speech.comma))}</small></p>`,
        isWhole ? whole : `<p>${escapeHtml(descriptionIn(speech, rendered))}</p>`,
        isWhole ? '' : `<p>${link(address, speech.words.list.readOn)}</p>`,
      )
    }
    return letterHtml(parts.join('\n'))
  }

  return {
    async question({ reader, askedMs }) {
      const voice = await blogVoice()
      const { title } = voice.settings
      const { newsletter: words } = voice.speech.words
      const leave = url + subscriptionLink(reader, secret)
      const subject = fill(words.question, { site: title })
      const body = `<p>${escapeHtml(subject)}</p><p><strong>${link(leave, words.confirm)}</strong></p><p>${escapeHtml(words.notAsked)}</p>`
      return {
        id: `subscribe.${sha256(`${leave} ${askedMs}`).slice(0, 32)}`,
        blog: title,
        subject,
        text: `${subject}\n\n${words.confirm}\n${leave}\n\n${words.notAsked}\n`,
        html: letterDocument(voice, subject, letterHtml(body)),
        leave,
      }
    },

    async posts(posts) {
      const voice = await blogVoice()
      const { settings, speech } = voice
      const { newsletter: words } = speech.words
      const own = posts.length === 1 ? posts[0]?.title : undefined
      const subject = own || counted(speech, words.posts, posts.length, { site: settings.title })
      const content = await renderAll(posts, voice)
      const text = letterText(content)
      const ids = posts.map(({ id }) => id).join(' ')
      return (reader) => {
        const leave = url + subscriptionLink(reader, secret)
        const foot = `<hr><p style="font-size:14px">${link(`${url}/`, settings.title)}<br>${link(leave, words.change)}</p>`
        return {
          id: `posts.${sha256(`${leave} ${ids}`).slice(0, 32)}`,
          blog: settings.title,
          subject,
          text: `${text}\n\n-- \n${settings.title}\n${words.change}\n${leave}\n`,
          html: letterDocument(voice, subject, content + foot),
          leave,
        }
      }
    },
  }
}
