/** The document around a newsletter email's content: the blog's masthead, a centred column and the footer. */

import { toAbsoluteUrl } from '../../../common/blog/base-path.ts'
import { escapeHtml } from '../../../common/encoding/text.ts'
import type { SiteSettings } from '../../../store/blog/blog.ts'
import type { Locale } from '../i18n/locale.ts'
import { inlineStyles } from './email-markup.ts'
import { buildEmailStylesheets, emailWidth, type EmailStyles } from './email-styles.ts'

export interface EmailContext {
  /** The blog's public URL. */
  readonly url: string
  readonly settings: SiteSettings
  readonly locale: Locale
  readonly styles: EmailStyles
}

export const link = (href: string, label: string): string =>
  `<a href="${escapeHtml(href)}">${escapeHtml(label)}</a>`

export const button = (href: string, label: string): string =>
  `<p class="action">${link(href, label)}</p>`

function renderMasthead({ url, settings: { title, tagline, look }, styles }: EmailContext): string {
  const { logo = '' } = look
  // Only these formats work in all clients.
  const name = /^\/.*\.(?:png|jpe?g|gif)$/i.test(logo)
    ? `<img class="logo" src="${escapeHtml(toAbsoluteUrl(url, logo))}" alt="${escapeHtml(title)}" height="48">`
    : escapeHtml(title)
  const site = `<div class="site"><a href="${escapeHtml(url)}/">${name}</a></div>`
  return inlineStyles(
    `<div class="masthead">${site}<div class="meta">${escapeHtml(tagline)}</div></div>`,
    styles,
  )
}

/**
 * Uses tables because Outlook lacks `max-width`. Other clients ignore the conditional comments.
 *
 * @param email.preheader - text that inboxes show after the subject.
 * @param email.body - HTML with inline styles.
 * @returns a function that completes the document with one recipient's footer, given as HTML.
 */
export function createLayout(
  context: EmailContext,
  email: { readonly subject: string; readonly preheader?: string; readonly body: string },
): (footer: string) => string {
  const { url, settings, locale, styles } = context
  const dir = locale.isRightToLeft ? 'rtl' : 'ltr'
  const language = `lang="${escapeHtml(settings.language)}" dir="${dir}"`
  const table = '<table role="presentation" cellpadding="0" cellspacing="0" border="0"'
  const styled = (name: string): string => `class="${name}" style="${styles[`.${name}`] ?? ''}"`
  const start = `<!DOCTYPE html>
<html ${language}><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>${escapeHtml(email.subject)}</title>${buildEmailStylesheets(settings.look, locale.isRightToLeft)}</head>
<body style="margin:0;padding:0;-webkit-text-size-adjust:100%">
<div style="display:none;mso-hide:all">${escapeHtml(email.preheader ?? '')}</div>
<div role="main" ${language}>${table} width="100%" ${styled('page')}><tr><td style="padding:0 20px">
<!--[if mso]>${table} align="center" width="${emailWidth}"><tr><td><![endif]-->
${table} align="center" width="100%" style="max-width:${emailWidth}px;table-layout:fixed"><tr>
<td dir="${dir}" ${styled('content')}>${renderMasthead(context)}
${email.body}
`
  const end = `</td></tr></table>
<!--[if mso]></td></tr></table><![endif]-->
</td></tr></table></div></body></html>
`
  const home = link(`${url}/`, settings.title)
  return (footer) =>
    start + inlineStyles(`<div class="footer meta">${home}<br>${footer}</div>`, styles) + end
}
