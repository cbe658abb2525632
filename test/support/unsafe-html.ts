/** Detects active content in HTML, using a parser instead of regular expressions. */

import { Parser } from 'htmlparser2'

import { loadAssets } from '../../src/web/http/files/assets.ts'

/** A page's only style element must start with exactly this CSS. Theme rules follow it. */
const baseStylesheet = loadAssets().stylesheet.bytes.toString()

/** Elements that must not appear, whatever the user input. */
const forbidden = new Set([
  ...['iframe', 'frame', 'frameset', 'object', 'embed', 'applet', 'base', 'style', 'svg', 'math'],
  ...['template', 'noscript', 'marquee', 'video', 'audio', 'source', 'portal', 'pwned', 'xmp'],
])
const urlAttributes = [
  'href',
  'src',
  'srcset',
  'action',
  'formaction',
  'xlink:href',
  'poster',
  'data',
  'cite',
]
const activeScheme = /^(?:javascript|vbscript|livescript|data|file|blob|about)(?::|&colon;)/i
const safeImage = /^data:image\/(?:png|jpe?g|gif|webp|avif|bmp|svg\+xml)[;,]/i

/** Removes control characters and whitespace, which browsers ignore in a URL scheme. */
function normaliseUrl(url: string): string {
  return url.replace(/[\u0000-\u0020\u007f-\u00a0\u2028\u2029\ufeff]/g, '')
}

function findUnsafeAttributes(
  element: string,
  attributes: Readonly<Record<string, string>>,
): readonly string[] {
  const findings: string[] = []
  for (const [name, value] of Object.entries(attributes)) {
    const where = `<${element} ${name}="${value.slice(0, 60)}">`
    if (/^on/i.test(name)) findings.push(`handler: ${where}`)
    if (/^(?:style|srcdoc|ping|background|pwned|is)$/i.test(name)) findings.push(`acts: ${where}`)
    if (/["'<>`=\s]/.test(name)) findings.push(`broken out: ${where}`)
    if (!urlAttributes.includes(name.toLowerCase())) continue
    for (const part of name === 'srcset' ? value.split(',') : [value]) {
      const url = normaliseUrl(part)
      const isSafeImage = element === 'img' && safeImage.test(url)
      if (activeScheme.test(url) && !isSafeImage) findings.push(`address: ${where}`)
    }
  }
  return findings
}

/**
 * @param options.isFragment - the HTML is user content, which must have no forms, scripts or head elements.
 * @returns a description of each finding.
 */
export function findUnsafeHtml(html: string, options: { readonly isFragment: boolean }): string[] {
  const findings: string[] = []
  let style: string | undefined
  const parser = new Parser(
    {
      ontext(text) {
        if (style !== undefined) style += text
      },
      onclosetag(name) {
        if (name === 'style' && style?.startsWith(baseStylesheet) !== true)
          findings.push('element: <style>')
        if (name === 'style') style = undefined
      },
      onopentag(name, attributes) {
        findings.push(...findUnsafeAttributes(name, attributes))
        if (name === 'style' && !options.isFragment) {
          style = ''
          return
        }
        if (forbidden.has(name)) findings.push(`element: <${name}>`)
        if (name === 'meta' && attributes['http-equiv'] !== undefined) findings.push('meta refresh')
        if (name === 'form') {
          const isSameOrigin = /^\/(?!\/)/.test(attributes['action'] ?? '/')
          if (options.isFragment || !isSameOrigin) findings.push(`form to ${attributes['action']}`)
        }
        const isTrustedScript =
          attributes['type'] === 'application/ld+json' ||
          /^\/assets\/[\w.-]+\.js$/.test(attributes['src'] ?? '')
        if (name === 'script' && (options.isFragment || !isTrustedScript))
          findings.push('element: <script>')
        const isPageOnly = ['link', 'meta', 'title', 'textarea', 'button', 'input'].includes(name)
        if (options.isFragment && isPageOnly) {
          // Task lists contain disabled checkboxes.
          const isTask = name === 'input' && attributes['disabled'] !== undefined
          if (!isTask) findings.push(`element: <${name}>`)
        }
        const loadsResource =
          name === 'link' && /stylesheet|preload|icon/.test(attributes['rel'] ?? '')
        if (loadsResource && !(attributes['href'] ?? '').startsWith('/assets/')) {
          findings.push(`loads ${attributes['href']}`)
        }
      },
    },
    { decodeEntities: true },
  )
  parser.end(html)
  return findings
}
