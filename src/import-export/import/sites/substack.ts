/**
 * Reads a Substack export: HTML bodies, with their metadata in a CSV file.
 *
 *     posts.csv      posts/123456.a-trip-to-porto.html
 *
 * Source: publicly available exports.
 */

import { tryParseJson } from '../../../common/encoding/json.ts'
import { escapeAttribute, escapeText, linkHtml } from '../html/escape-html.ts'
import { isElement, parseHtml } from '../html/html-tree.ts'
import { linkError } from '../source/source-folder.ts'
import { parseCsv } from '../text/csv.ts'
import { asArray, asObject, asString } from '../text/json-values.ts'
import type { Site, SiteFolder } from './site.ts'
import { createMetadata } from '../front-matter/accessors.ts'

const postFile = /^posts\/(\d+)(?:\.([^/]+))?\.html$/

export async function openSubstack(folder: SiteFolder): Promise<Site | undefined> {
  if (!folder.files.some(({ path }) => postFile.test(path))) return undefined
  const table = await folder.readData('posts.csv')
  if (table === undefined && folder.isLink?.('posts.csv') === true) throw linkError('posts.csv')
  if (table === undefined) return undefined
  const [names = [], ...rows] = parseCsv(table)
  const posts = new Map(
    rows.map((row) => {
      const post = new Map(names.map((name, at) => [name, row[at] ?? '']))
      return [(post.get('post_id') ?? '').split('.')[0], post]
    }),
  )
  return {
    detection: { origin: 'posts.csv', text: 'detected a Substack export' },
    readMetadata(html, path) {
      const [, id, slug = ''] = postFile.exec(path) ?? []
      const post = posts.get(id)
      if (id === undefined || post === undefined) return undefined
      const field = (name: string): string => post.get(name) ?? ''
      const metadata = createMetadata({
        title: field('title'),
        summary: field('subtitle'),
        date: field('post_date'),
        slug,
        aliases: slug === '' ? '' : `/p/${slug}`,
        published: field('is_published'),
        access: field('audience') === 'everyone' ? '' : 'members only',
        kind: field('type') === 'page' ? 'page' : 'post',
      })
      const audio = escapeAttribute(field('podcast_url'))
      const body = (audio === '' ? '' : `<audio src="${audio}"></audio>\n`) + convertEmbeds(html)
      return { kind: 'metadata', metadata, body }
    },
    classify: ({ path, metadata }) =>
      metadata === undefined
        ? 'files that are not Substack posts'
        : { metadata, kind: 'post', path },
  }
}

/** Converts script-rendered elements from their data attribute, and unwraps images that link to themselves. */
function convertEmbeds(html: string): string {
  return html
    .replace(/<a\b(?=[^<>]*\shref="https:\/\/substackcdn\.com\/image\/fetch\/)[^<>]*>/g, '')
    .replace(/<a\b(?=[^<>]*\sclass="footnote-anchor")[^<>]*>\d+<\/a>/g, '<sup>$&</sup>')
    .replace(/(<a\b[^<>]*>\d+<\/a>)(<div class="footnote-content"><p>)/g, '$2$1 ')
    // Subscribe, share and comment buttons would not work here.
    .replace(/<p\b(?=[^<>]*\sclass="button-wrapper")[^<>]*>(?:(?!<p\b)[^])*?<\/p>/g, (button) =>
      /href="[^"]*(?:%%|\/subscribe\b|action=share|\/comments\b)/.test(button) ? '' : button,
    )
    .replace(/<div\b(?:(?!\sdata-attrs=)[^<>])*?\sdata-attrs="[^"]*"[^<>]*>\s*<\/div>/g, (card) => {
      const [node] = parseHtml(card) ?? []
      const json = node !== undefined && isElement(node) ? node.attribs['data-attrs'] : ''
      const attributes = asObject(tryParseJson(json ?? ''))
      const formula = asString(attributes['persistentExpression'])
      if (formula !== '') return `<p>$$${escapeText(formula)}$$</p>`
      const { images, caption } = asObject(attributes['gallery'])
      const imageTags = asArray(images).map(
        (image) => `<img src="${escapeAttribute(asString(asObject(image)['src']))}" />`,
      )
      if (imageTags.length > 0)
        return `<p>${imageTags.join(' ')}</p><p><em>${escapeText(asString(caption))}</em></p>`
      const url = asString(attributes['canonical_url'] ?? attributes['url'])
      const label = asString(attributes['title'] ?? attributes['full_text'])
      return url === '' ? '' : `<p>${linkHtml(url, label)}</p>`
    })
}
