/**
 * The newsletter's design, derived from the blog's theme. The inline styles are complete on their own. The stylesheet
 * adds dark mode and the phone layout in clients that support it.
 */

import type { ThemeSettings } from '../../../../buckets/sites/theme.ts'
import { buildPalette, hasSerifText } from '../themes/themes.ts'

export const emailWidth = 600

/** Declarations by selector. `parent>element` replaces `element`, and `.class` is added to either. */
export type EmailStyles = Readonly<Record<string, string>>

// Outlook falls back to Times New Roman if it lacks the first font.
const sans = 'font-family:Arial,Helvetica,sans-serif'
const serif = 'font-family:Georgia,serif'
const mono = 'font-family:Consolas,Menlo,monospace'

/** Code blocks are dark in both colour schemes, so one set of token colours is enough. */
const codeBlock = `background:#22252b;color:#e6e3dc;${mono};font-size:13px;direction:ltr;text-align:left`
const tokensByColour = {
  '#e9a0c8': 'keyword literal selector-tag doctag section',
  '#a9ca86': 'string regexp symbol char link addition',
  '#8bbce4': 'number attr attribute variable template-variable bullet',
  '#9dbdff': 'title name type built_in selector-id selector-class',
  '#b0aa9c': 'comment quote meta',
  '#f19a90': 'deletion',
}

export const syntaxStyles: EmailStyles = Object.fromEntries(
  Object.entries(tokensByColour).flatMap(([colour, tokens]) =>
    tokens.split(' ').map((token) => [`.hljs-${token}`, `color:${colour}`]),
  ),
)

export function buildEmailStyles(theme: ThemeSettings, isRightToLeft: boolean): EmailStyles {
  const { paper, raised, ink, soft, line, link } = buildPalette(theme, 'light')
  const [start, end] = isRightToLeft ? ['right', 'left'] : ['left', 'right']
  const block = 'margin:0 0 24px'
  const small = `${sans};font-size:13px;color:${soft}`
  const heading = (px: number): string => `margin:36px 0 12px;font-size:${px}px;line-height:1.25`
  const cell = `padding:8px;border-bottom:1px solid ${line}`
  const list = `${block};padding-${start}:28px`
  const code = `${mono};font-size:85%;padding:2px 4px;border-radius:4px;background:${raised}`
  const pre = `${block};padding:16px;${codeBlock};line-height:1.6;white-space:pre-wrap;word-wrap:break-word`
  const plainLink = `color:${ink};text-decoration:none`
  return {
    '.page': `background:${paper};border-top:5px solid ${link}`,
    '.content': `${hasSerifText(theme) ? serif : sans};font-size:18px;line-height:1.6;color:${ink};text-align:${start};word-wrap:break-word`,
    '.masthead': `margin:0 0 36px;padding:28px 0 24px;border-bottom:1px solid ${line};text-align:center`,
    '.site': 'font-size:24px;font-weight:bold',
    '.site>a': plainLink,
    '.logo': `height:48px;object-fit:contain;background:${paper}`,
    '.title>a': plainLink,
    '.summary': `margin-bottom:16px;font-size:20px;line-height:1.4;color:${soft}`,
    '.meta': small,
    '.meta>a': `color:${soft}`,
    '.footer': `margin:40px 0 0;padding:24px 0 40px;border-top:1px solid ${line};text-align:center`,
    // Borders enlarge the button, because Outlook ignores padding on links.
    '.action>a': `display:inline-block;border:solid ${link};border-width:10px 22px;border-radius:6px;background:${link};color:#ffffff;${sans};font-size:15px;font-weight:bold;text-decoration:none`,
    a: `color:${link}`,
    p: block,
    h1: 'margin:0 0 14px;font-size:36px;line-height:1.15',
    h2: heading(25),
    h3: heading(21),
    h4: heading(18),
    ul: list,
    ol: list,
    '.task-item': 'list-style:none',
    hr: `margin:32px 0;border:0;border-top:1px solid ${line}`,
    sup: 'line-height:0',
    blockquote: `${block};padding:0 18px;border-${start}:3px solid ${link}`,
    '.alert': `padding:10px 18px;background:${raised};${sans};font-size:15px`,
    '.alert>p': 'margin:6px 0',
    '.alert-title': 'font-weight:bold',
    '.footnotes': 'font-size:15px',
    figure: block,
    figcaption: `padding:8px 0;${sans};font-size:13px;text-align:center`,
    summary: 'font-weight:bold',
    img: 'max-width:100%;height:auto;border:0;border-radius:6px;vertical-align:middle',
    // Only Outlook uses the `width` of an image whose size is unknown.
    '.unsized': 'width:auto',
    code,
    kbd: code,
    pre: `${pre};border-radius:6px`,
    'pre>code': mono,
    '.code>figcaption': `padding:8px 16px;border-bottom:1px solid #454a54;border-radius:6px 6px 0 0;${codeBlock}`,
    '.code>pre': `${pre};border-radius:0 0 6px 6px`,
    '.line': 'background:#383d47;color:#e6e3dc',
    '.scroll': 'overflow-x:auto',
    table: `${block};width:100%;border-collapse:collapse;${sans};font-size:14px;line-height:1.45`,
    th: `${cell};background:${raised};text-align:${start}`,
    td: `${cell};word-break:break-word`,
    '.to-center': 'text-align:center',
    '.to-right': `text-align:${end}`,
    '.label': 'display:none;mso-hide:all',
  }
}

/** Returns two style elements, because Gmail discards a whole element if it rejects one of its rules. */
export function buildEmailStylesheets(theme: ThemeSettings, isRightToLeft: boolean): string {
  const { paper, raised, ink, soft, line, link } = buildPalette(theme, 'dark')
  const start = isRightToLeft ? 'right' : 'left'
  const phone = {
    h1: 'font-size:28px',
    '.content': 'font-size:17px',
    '.stacked thead': 'display:none',
    '.stacked tr': 'display:block;padding:8px 0;border-top:1px solid #999999',
    '.stacked td,.stacked th': `display:block;overflow:hidden;padding:3px 0;padding-${start}:120px;border:0;text-align:${start}`,
    '.label': `display:block;float:${start};width:110px;margin-${start}:-120px`,
  }
  const dark = {
    'body,.page': `background:${paper}`,
    '.content,.site a,.title a': `color:${ink}`,
    '.summary,.meta,.meta a': `color:${soft}`,
    a: `color:${link}`,
    '.page,blockquote': `border-color:${link}`,
    '.masthead,.footer,hr,th,td,.stacked tr': `border-color:${line}`,
    'code,kbd,th,.alert': `background:${raised}`,
    'pre code': 'background:none',
    '.action a': `border-color:${link};background:${link};color:${paper}`,
  }
  return mediaRules('max-width:520px', phone) + mediaRules('prefers-color-scheme:dark', dark)
}

/** Every declaration is `!important`, to override the inline styles. */
function mediaRules(query: string, rules: Readonly<Record<string, string>>): string {
  const css = Object.entries(rules).map(
    ([selector, declarations]) => `${selector}{${declarations.replace(/;|$/g, ' !important;')}}`,
  )
  return `<style>@media (${query}){\n${css.join('\n')}\n}</style>`
}
