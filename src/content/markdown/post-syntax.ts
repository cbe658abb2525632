/** The Markdown dialect of posts. The page and the rich-text editor both read it, so this also runs in browsers. */

import { Tokenizer, type MarkedExtension } from 'marked'

import { attributeLists } from './attribute-lists.ts'
import { autolinks } from './autolinks.ts'
import { eastAsian } from './east-asian.ts'
import { embedLines } from './embeds.ts'
import { ifUsed, lineStart } from './extensions.ts'
import { knownTags } from '../syntax/html-elements.ts'
import { abbreviations, definitionLists, type Footnotes } from './markdown-extra.ts'

/** `<AlertBox level="warning">`, `</AlertBox>`, `<Figure … />` alone on a line (MDX). */
const componentLine = /^ {0,3}<\/?[A-Z][\w.]*(?:\s[^<>\n]*)?\/?>[ \t]*(?:\n+|$)/
/** `import X from '…'` and `export …` at the head of an MDX file. */
const moduleLine =
  /^(?:import\s[^\n]*\sfrom\s+['"][^'"\n]+['"]|import\s+['"][^'"\n]+['"]);?[ \t]*(?:\n+|$)/

/** Drops MDX component tags and renders their children as Markdown. */
const componentTags: MarkedExtension = {
  extensions: [
    {
      name: 'componentLine',
      level: 'block',
      start: (source) => lineStart(source, /\n {0,3}<\/?[A-Z]/),
      tokenizer(source) {
        const match = componentLine.exec(source) ?? moduleLine.exec(source)
        if (match === null) return undefined
        const [raw] = match
        // `<TABLE>` is HTML, whereas `<Table>` is a component.
        const name = /^ *<\/?([A-Z\d]+)[\s/>]/.exec(raw)?.[1]?.toLowerCase() ?? ''
        if (!knownTags.has(name)) return { type: 'componentLine', raw }
        return name === 'pre' ? undefined : { type: 'html', raw, text: raw, block: true }
      },
      renderer: () => '',
    },
  ],
}

/** The marker of a GitHub alert, such as `> [!NOTE]`. */
export const alertMark: RegExp = /^\[!(NOTE|TIP|IMPORTANT|WARNING|CAUTION)\][ \t]*\n?/i

/** A single tilde is literal, as in `5~10 minutes`. Two start a strikethrough after any character. */
export const strikethrough: MarkedExtension = {
  tokenizer: {
    del(source, masked) {
      return source.startsWith('~~')
        ? Tokenizer.prototype.del.call(this, source, masked)
        : undefined
    },
  },
}

/** CommonMark allows tabs in a link reference definition, but marked accepts only spaces. */
const tabsInDefinitions: MarkedExtension = {
  tokenizer: {
    def(source) {
      const [line = ''] = /^ {0,3}\[.*/.exec(source) ?? []
      return line.includes('\t') && Tokenizer.prototype.def.call(this, line.replaceAll('\t', ' '))
    },
  },
}

const phpTag = /^ {0,3}<\?(?:php\b|=)/i

/** Treats `<?php` as text. As HTML it would hide everything up to `?>`, or the rest of the post. */
const phpCode: MarkedExtension = {
  tokenizer: {
    html: (source) => (phpTag.test(source) ? undefined : false),
    tag: (source) => (phpTag.test(source) ? undefined : false),
  },
}

/** The first blank line at or after `from` that is outside a `<pre>` element. An unclosed one does not count. */
function findHtmlBlockEnd(source: string, from: number): number {
  let isInPre = false
  for (const { 0: match, index } of source.matchAll(/<\/?pre(?=[\s>])|\n[ \t]*\n|$/gi)) {
    if (match.startsWith('</')) isInPre = false
    else if (match.startsWith('<')) {
      if (isInPre) break
      isInPre = true
    } else if (!isInPre && index >= from) return index
  }
  return from
}

/**
 * CommonMark allows blank lines in `<pre>` only if it starts the HTML block. HTML editors put it directly after other
 * elements, and the rest of the code would be parsed as Markdown.
 */
const nestedPre: MarkedExtension = {
  tokenizer: {
    html(source) {
      const token = Tokenizer.prototype.html.call(this, source)
      if (token === undefined || /^\s*<(?:!|script|style|textarea)/i.test(token.raw)) return token
      const lastTag = token.raw.match(/<\/?pre(?=[\s>])/gi)?.at(-1)
      if (lastTag?.toLowerCase() !== '<pre') return token
      const raw = source.slice(0, findHtmlBlockEnd(source, token.raw.length))
      return { ...token, raw, text: raw }
    },
  },
}

/**
 * @param markdown - with placeholders instead of formulas.
 * @returns the extensions that it needs.
 */
export function postSyntax(markdown: string, footnotes: Footnotes): readonly MarkedExtension[] {
  return [
    ...ifUsed(markdown, /<pre/i, nestedPre),
    ...ifUsed(markdown, /\t/, tabsInDefinitions),
    ...ifUsed(markdown, /~/, strikethrough),
    ...ifUsed(markdown, /<\/?[A-Z]|import\s/, componentTags),
    ...ifUsed(markdown, /<\?/, phpCode),
    ...eastAsian(markdown),
    ...autolinks(markdown),
    embedLines,
    ...ifUsed(markdown, /\{/, attributeLists),
    ...ifUsed(markdown, /[\s>]:[ \t]/, definitionLists),
    ...ifUsed(markdown, /\*\[/, abbreviations()),
    ...ifUsed(markdown, /\[\^/, footnotes.extension),
  ]
}
