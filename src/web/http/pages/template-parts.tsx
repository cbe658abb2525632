/** Marks the parts of a page that templates can replace, and replaces them. */

import type { Child } from 'hono/jsx'
import { raw } from 'hono/html'

import { noticeSlot } from '../cache/cached-page.ts'
import type { AppContext } from '../context/app-context.ts'
import type { PageQueries } from '../themes/page-queries.ts'
import type { TemplateValues } from '../themes/template-filters.ts'
import type { PartName, Templates } from '../themes/templates.ts'

/** `layout.liquid` gets these as values. They have no template of their own. */
const slotNames = ['content', 'toc', 'sidebar'] as const
type MarkedName = PartName | (typeof slotNames)[number]

const isPart = (name: MarkedName): name is PartName => !slotNames.some((slot) => slot === name)

/** Sanitised HTML has no comments, so a post cannot forge the markers. */
export function Part(props: { web: AppContext; name: MarkedName; children: Child }): Child {
  const { web, name, children } = props
  if (web.templates === undefined) return children
  // `style.css` hides the masthead and the widgets until an element follows them, which a template need not supply.
  const sibling = '<template></template>'
  const start = `${name === 'footer' ? sibling : ''}<!--part ${name}-->`
  const end = `${name === 'header' ? sibling : ''}<!--/part ${name}-->`
  return <>{[raw(start), children, raw(end)]}</>
}

const markedPart = /<!--part (\w+)-->([^]*?)<!--\/part \1-->/g

/** The content holds the forms and the place of the outage notice. */
function checkLayout(html: string): void {
  if (!html.includes(noticeSlot)) throw new Error('it must print {{ content }} or {{ default }}')
}

/**
 * Call this last, on HTML that has its base path: nothing may rewrite what a template's author wrote.
 *
 * @returns the HTML to add to the head, and the body with the templates' output.
 */
export function applyTemplates(
  templates: Templates,
  body: string,
  values: TemplateValues,
  queries: PageQueries,
): { readonly head: string; readonly body: string } {
  const shown: Partial<Record<MarkedName, string>> = {}

  function render(name: PartName, builtIn: string): string {
    const all = { ...values, default: templates.trustHtml(builtIn) }
    return templates.render(name, { values: all, queries, builtIn })
  }

  function renderLayout(builtIn: string): string {
    const { header = '', footer = '', toc = '', sidebar = '', content = '' } = shown
    const slots = { default: builtIn, header, footer, toc, sidebar, content: noticeSlot + content }
    const reads: string[] = []
    const all = { ...values }
    for (const [name, html] of Object.entries(slots)) {
      const get = (): unknown => {
        reads.push(html)
        return templates.trustHtml(html)
      }
      Object.defineProperty(all, name, { get, enumerable: true })
    }
    const html = templates.render('layout', { values: all, queries, builtIn, check: checkLayout })
    // A filter may have removed the markers from one of the copies.
    for (const block of queries.blocks)
      block.hasLeaked ||= reads.filter((read) => read.includes(block.markers[0])).length > 1
    return html
  }

  // Inner parts come first. Only built-in HTML is searched for markers.
  function expand(html: string): string {
    return html.replace(markedPart, (_all, name: MarkedName, inner: string) => {
      const builtIn = expand(inner)
      if (name === 'layout') return renderLayout(builtIn)
      return (shown[name] = isPart(name) ? render(name, builtIn) : builtIn)
    })
  }

  return {
    // The tag changes the ETag with `origins.txt`, because a proxy keeps its old CSP after a 304.
    head: `${render('head', '')}<!--templates ${templates.tag}-->`,
    body: expand(body),
  }
}
