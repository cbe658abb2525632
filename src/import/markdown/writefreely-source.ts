/**
 * Reads a write.as or WriteFreely JSON export as a folder of Markdown. Each collection is a blog, and posts outside any
 * collection are drafts.
 *
 *     {username, posts: [{id, title, body, …}], collections: [{alias, public, posts: [{slug, created, tags, …}]}]}
 *
 * Source: github.com/writefreely/writefreely (export.go, posts.go, collections.go).
 */

import { parsedJson, type JsonObject } from '../../kernel/json.ts'
import { markdownSource } from './markdown-source.ts'
import { SourceError, type ImportSource } from '../source/import-source.ts'
import { folderOfTexts } from '../source/source-folder.ts'
import { wholeText } from '../source/decode-text.ts'
import { listOf, objectOf, stringOf } from '../text/json-values.ts'

export async function openWriteFreely(path: string): Promise<ImportSource> {
  const whole = objectOf(parsedJson(await wholeText(path)))
  const drafts = listOf(whole['posts']).map((post) => textOfPost(objectOf(post), 'draft'))
  const posts = listOf(whole['collections']).flatMap((each) => {
    const { alias, posts: own, public: isPublic } = objectOf(each)
    // A blog that is not public may be for its author alone.
    const status = isPublic === true ? 'published' : 'private'
    return listOf(own).map((post) => textOfPost(objectOf(post), status, `${stringOf(alias)}/`))
  })
  const texts = new Map([...drafts, ...posts])
  if (texts.size === 0) throw new SourceError(`${path} is a write.as export with no posts`)
  return markdownSource(folderOfTexts(texts))
}

function textOfPost(
  post: JsonObject,
  status: string,
  folder = '',
): readonly [name: string, text: string] {
  const stated = (name: string): string => stringOf(post[name])
  const head = {
    title: stated('title'),
    slug: stated('slug'),
    date: stated('created'),
    updated: stated('updated'),
    tags: listOf(post['tags']).map(stringOf),
    status,
  }
  return [`${folder}${stated('id')}.md`, `---json\n${JSON.stringify(head)}\n---\n${stated('body')}`]
}
