/**
 * Reads a Substack export: HTML bodies, with their metadata in a CSV file.
 *
 *     posts.csv      posts/123456.a-trip-to-porto.html
 *
 * Source: exports that people have published.
 */

import { parsedJson } from '../../kernel/json.ts'
import { escapeAttribute, escapeText, linkHtml } from '../html/escape-html.ts'
import { isElement, readHtml } from '../html/html-tree.ts'
import { csvRows } from '../text/csv.ts'
import { listOf, objectOf, stringOf } from '../text/json-values.ts'
import type { Site, SiteFolder } from './site.ts'
import { headWith } from '../front-matter/names.ts'

const named = /^posts\/(\d+)(?:\.([^/]+))?\.html$/

export async function openSubstack(folder: SiteFolder): Promise<Site | undefined> {
  if (!folder.files.some(({ path }) => named.test(path))) return undefined
  const table = await folder.readText('posts.csv')
  if (table.kind === 'odd') return undefined
  const [names = [], ...rows] = csvRows(table.text)
  const posts = new Map(
    rows.map((row) => {
      const post = new Map(names.map((name, at) => [name, row[at] ?? '']))
      return [(post.get('post_id') ?? '').split('.')[0], post]
    }),
  )
  return {
    seen: { origin: 'posts.csv', text: 'detected a Substack export' },
    readHead(html, path) {
      const [, id, slug = ''] = named.exec(path) ?? []
      const post = posts.get(id)
      if (id === undefined || post === undefined) return undefined
      const stated = (name: string): string => post.get(name) ?? ''
      const head = headWith({
        title: stated('title'),
        summary: stated('subtitle'),
        date: stated('post_date'),
        slug,
        aliases: slug === '' ? '' : `/p/${slug}`,
        published: stated('is_published'),
        access: stated('audience') === 'everyone' ? '' : 'members only',
        kind: stated('type') === 'page' ? 'page' : 'post',
      })
      const audio = escapeAttribute(stated('podcast_url'))
      const body = (audio === '' ? '' : `<audio src="${audio}"></audio>\n`) + withCards(html)
      return { kind: 'head', head, body }
    },
    place: ({ path, head }) =>
      head === undefined ? 'files that are not Substack posts' : { head, kind: 'post', path },
  }
}

/** Converts script-rendered elements from their data attribute, and unwraps images that link to themselves. */
function withCards(html: string): string {
  return (
    html
      .replace(/<a\b[^<>]*\shref="https:\/\/substackcdn\.com\/image\/fetch\/[^<>]*>/g, '')
      .replace(/<a\b[^<>]*\sclass="footnote-anchor"[^<>]*>\d+<\/a>/g, '<sup>$&</sup>')
      .replace(/(<a\b[^<>]*>\d+<\/a>)(<div class="footnote-content"><p>)/g, '$2$1 ')
      // Subscribe, share and comment buttons would not work here.
      .replace(/<p\b[^<>]*\sclass="button-wrapper"[^<>]*>[^]*?<\/p>/g, (button) =>
        /href="[^"]*(?:%%|\/subscribe\b|action=share|\/comments\b)/.test(button) ? '' : button,
      )
      .replace(/<div\b[^<>]*\sdata-attrs="[^"]*"[^<>]*>\s*<\/div>/g, (card) => {
        const [node] = readHtml(card) ?? []
        const packed = node !== undefined && isElement(node) ? node.attribs['data-attrs'] : ''
        const attributes = objectOf(parsedJson(packed ?? ''))
        const formula = stringOf(attributes['persistentExpression'])
        if (formula !== '') return `<p>$$${escapeText(formula)}$$</p>`
        const { images, caption } = objectOf(attributes['gallery'])
        const pictures = listOf(images).map(
          (image) => `<img src="${escapeAttribute(stringOf(objectOf(image)['src']))}" />`,
        )
        if (pictures.length > 0)
          return `<p>${pictures.join(' ')}</p><p>${escapeText(stringOf(caption))}</p>`
        const url = stringOf(attributes['canonical_url'] ?? attributes['url'])
        const words = stringOf(attributes['title'] ?? attributes['full_text'])
        return url === '' ? '' : `<p>${linkHtml(url, words)}</p>`
      })
  )
}
