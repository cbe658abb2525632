/** The result of rendering a post, which the editor's preview and the import's content check both report. */

import { decodeUri, parseUrl } from '../../common/encoding/text.ts'

export interface RenderWarning {
  /** An invalid TeX formula, a removed HTML element, or a code block without a closing fence. */
  readonly kind: 'formula' | 'element' | 'fence'
  /** The start of what the author wrote. */
  readonly source: string
  /** In English. */
  readonly reason?: string
}

export interface Rendering {
  /** Sanitised. */
  readonly html: string
  /** Without duplicates. */
  readonly warnings: readonly RenderWarning[]
  /** Whether the source has parts that the HTML leaves out, as listed in `hidden-parts.ts`. */
  readonly hasHiddenParts: boolean
}

/** Identifies an element in a warning: `<script src="dice.js">`. */
export function describeElement(name: string, src?: string): string {
  return src === undefined ? `<${name}>` : `<${name} src="${src}">`
}

/**
 * Resolves a link as a browser on the post's page does.
 *
 * @returns the decoded path, or undefined for a link to another site or within the page.
 */
export function toLocalPath(href: string, postPath: string): string | undefined {
  if (/^\s*(?:[a-z][a-z\d+.-]*:|\/\/|[#?]|$)/i.test(href)) return undefined
  const url = parseUrl(href, `http://localhost${postPath}`)
  return url && decodeUri(url.pathname).normalize('NFC')
}
