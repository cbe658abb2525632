/** Marks the parts of a page that templates can replace, and gives templates their values. */

import type { Child } from 'hono/jsx'
import { raw } from 'hono/html'

import { pickPublicData } from '../../../../buckets/posts/fields/declared-fields.ts'
import { tagDisplayNames } from '../../../../buckets/names.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { addBasePath, addBasePathToHtml } from '../../../common/blog/base-path.ts'
import { normaliseUrlOrPath } from '../../../common/encoding/text.ts'
import { withPunctuation } from '../../../content/markdown/punctuation.ts'
import { omitUnfitting } from '../../../store/blog/input/custom-fields.ts'
import type { AppContext } from '../context/app-context.ts'
import type { LayoutData } from '../page-data/layout-data.ts'
import { getPostLanguage } from '../page-data/related-posts.ts'
import { localiseDescription, localiseHtml } from '../rendering/localize-html.ts'
import type { RenderedPost } from '../rendering/rendered-posts.ts'
import type { PartName } from '../themes/templates.ts'
import { postPath } from '../urls/links.ts'
import { findCoverUrl } from './covers.ts'

/** Sanitised HTML has no comments, so a post cannot forge the markers. */
export function Part(props: { web: AppContext; name: PartName; children: Child }): Child {
  const { web, name, children } = props
  if (web.templates === undefined) return children
  // `style.css` hides the masthead and the widgets until an element follows them, which a template need not supply.
  const sibling = '<template></template>'
  const start = `${name === 'footer' ? sibling : ''}<!--part ${name}-->`
  return <>{[raw(start), children, raw(`${name === 'header' ? sibling : ''}<!--/part-->`)]}</>
}

const markedPart = /<!--part (\w+)-->([^]*?)<!--\/part-->/g

export interface PostContent {
  readonly post: PostFields
  readonly rendered: RenderedPost
}

/** The fields of the API that a preview has too. */
function toTemplatePost(web: AppContext, layout: LayoutData, { post, rendered }: PostContent) {
  const { title, slug, summary, author, publishedAt, kind, tags, type = '' } = post
  // defence: template-undeclared-fields
  const publicData = pickPublicData(post, web.blog.declaredFields())
  const data = omitUnfitting(
    publicData,
    layout.settings.kinds.find(({ name }) => name === type),
  )
  const url = web.links.absolute(postPath(post))
  // Punctuation is converted only inside an article.
  const start = `<article class="post" lang="${getPostLanguage(post) ?? layout.settings.language}">`
  const article = start + localiseHtml(layout.locale, rendered.html)
  const html = withPunctuation(article, layout.settings).slice(start.length)
  return {
    ...{ title, slug, summary, author, publishedAt, kind, tags, type, data, url },
    tagNames: tagDisplayNames(post),
    language: post.language ?? '',
    canonicalUrl: post.canonicalUrl ?? '',
    html: addBasePathToHtml(web.links.basePath, html),
    excerpt: localiseDescription(layout.locale, rendered),
    cover: findCoverUrl(rendered, url) ?? null,
  }
}

/**
 * Call this last, on HTML that has its base path: nothing may rewrite what a template's author wrote.
 *
 * @returns the HTML to add to the head, and the body with the templates' output.
 */
export function applyTemplates(
  web: AppContext,
  layout: LayoutData,
  body: string,
  about: {
    readonly title: string | undefined
    readonly path: string | undefined
    readonly isHome: boolean
    readonly content: PostContent | undefined
  },
): { readonly head: string; readonly body: string } {
  const { templates, links } = web
  if (templates === undefined) return { head: '', body }
  const { basePath } = links
  const toLink = (url = ''): string | undefined => {
    const link = normaliseUrlOrPath(url)
    return link && addBasePath(basePath, link)
  }
  const { title, tagline, language, timeZone, look } = layout.settings
  const menu = layout.menu.map(({ name, url }) => ({ name, url: toLink(url) }))
  const { content, path, ...page } = about
  const values = {
    site: { title, tagline, language, timeZone, menu, look: { logo: toLink(look.logo) } },
    page: { ...page, basePath, path: path && basePath + path, url: path && links.absolute(path) },
    post: content && toTemplatePost(web, layout, content),
  }
  const render = (name: PartName, html: string): string =>
    templates.render(name, { ...values, default: html })
  return {
    // The tag changes the ETag with `origins.txt`, because a proxy keeps its old CSP after a 304.
    head: `${render('head', '')}<!--templates ${templates.tag}-->`,
    body: body.replace(markedPart, (_all, name: PartName, html: string) => render(name, html)),
  }
}
