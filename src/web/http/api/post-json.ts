/** Converts posts to the JSON that `post-schemas.ts` describes. */

import { getSection, tagDisplayNames, type Tagged } from '../../../../buckets/names.ts'
import {
  pickEditableFields,
  type PostFields,
} from '../../../../buckets/posts/fields/post-fields.ts'
import { addBasePathToHtml } from '../../../common/blog/base-path.ts'
import { resolveRelativeUrls } from '../../../content/markdown/html-fragments.ts'
import type { PostView } from '../../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'
import { findCoverUrl } from '../pages/covers.ts'
import { resolveImageUrl, splitFeaturedImage } from '../rendering/featured-image.ts'
import type { RenderedPost } from '../rendering/rendered-posts.ts'
import { listAuthorLinks, postPath } from '../urls/links.ts'
import type { HtmlOptions, PostEntryJson, PostJson } from './post-schemas.ts'

/** @param preview - the rendering of unsaved text, which must not be cached under the post's revision. */
export async function serializePost(
  web: AppContext,
  post: PostView,
  { urls = 'relative', featuredImage }: HtmlOptions = {},
  preview?: RenderedPost,
): Promise<PostJson> {
  const rendered = preview ?? (await web.rendered.render(post))
  const { conflicts, ...source } = serializeSource(web, post)
  const { image, remainingHtml } = splitFeaturedImage(rendered.html)
  const toAbsolute = (html: string) => resolveRelativeUrls(html, source.url, urls === 'media')
  const resolve = (html: string): string =>
    urls === 'relative' ? addBasePathToHtml(web.links.basePath, html) : toAbsolute(html)
  return {
    ...source,
    html: resolve(featuredImage === 'separate' ? remainingHtml : rendered.html),
    excerpt: rendered.description,
    minutes: rendered.minutes,
    cover: findCoverUrl(rendered, source.url) ?? null,
    featuredImage: image && {
      ...image,
      url: resolveImageUrl(image, source.url),
      caption: toAbsolute(image.caption),
      html: resolve(image.html),
    },
    conflicts,
  }
}

/** The fields for which the body must be rendered. */
export const renderedFieldNames = ['html', 'excerpt', 'minutes', 'cover', 'featuredImage'] as const

export function serializeSource(
  web: AppContext,
  post: PostView,
): Omit<PostJson, (typeof renderedFieldNames)[number]> {
  const { aliases: _aliases, ...fields } = pickEditableFields(post)
  return {
    ...fields,
    section: getSection(post),
    ...serializeEntry(web, post),
    ...(post.webOnly && { webOnly: true }),
    conflicts: post.conflicts,
  }
}

/** An entry of a listing. Without a status it is published. */
type Listed = Omit<PostEntryJson, 'status' | 'tagNames' | 'url' | 'unlisted' | 'authors'> &
  Tagged &
  Partial<Pick<PostFields, 'status' | 'unlisted'>>

export function serializeEntry({ links }: AppContext, post: Listed): PostEntryJson {
  return {
    id: post.id,
    slug: post.slug,
    url: links.absolute(postPath(post)),
    unlisted: post.unlisted === true,
    title: post.title,
    summary: post.summary,
    tags: post.tags,
    tagNames: tagDisplayNames(post),
    status: post.status ?? 'published',
    kind: post.kind,
    author: post.author,
    authors: listAuthorLinks(links, post),
    publishedAt: post.publishedAt,
    updatedAt: post.updatedAt,
    revision: post.revision,
  }
}
