/** Ringpost's own Liquid filters. */

import { TypeGuards, Value, type Context, type Liquid, type Template } from 'liquidjs'

import type { ThemeSettings } from '../../../../buckets/sites/theme.ts'
import { addBasePath } from '../../../common/blog/base-path.ts'
import { escapeHtml, unescapeHtml } from '../../../common/encoding/text.ts'
import { errorMessage } from '../../../common/errors.ts'
import { punctuateFragment } from '../../../content/markdown/punctuation.ts'
import { createEnglishLocale, type Locale } from '../i18n/locale.ts'
import { toResizedUrl } from '../rendering/image-srcset.ts'
import { tagPath } from '../urls/links.ts'
import { locate } from './liquid-engine.ts'
import { templateAssetPath, type TemplateAssets } from './template-assets.ts'
import { toText } from './template-escaping.ts'
import { formatLabel } from './template-labels.ts'

/** A symbol, which templates cannot read. */
export const localeKey: unique symbol = Symbol('locale')

/** The values that a template gets. This type lists only those that filters read. */
export interface TemplateValues {
  readonly [localeKey]: Locale
  readonly site: {
    readonly language: string
    readonly timeZone: string
    readonly look: ThemeSettings
  }
  readonly page: { readonly basePath: string }
}

export function registerFilters(liquid: Liquid, assets: TemplateAssets): void {
  const register = (
    name: string,
    convert: (text: string, values: TemplateValues, argument: unknown) => string,
  ): void =>
    liquid.registerFilter(name, function (this: { context: Context }, value: unknown, argument) {
      const text = toText(value)
      if (typeof text === 'string')
        return convert(text, this.context.globals as TemplateValues, argument)
      if (value === undefined || value === null) return undefined
      throw new Error(`${name} needs text, such as post.cover or post.tags.first`)
    })
  register('asset_url', (name, { page }) => page.basePath + templateAssetPath(assets, name))
  register('tag_url', (tag, { page }) => page.basePath + tagPath(tag))
  register('image_url', (url, { page }, width) =>
    addBasePath(page.basePath, toResizedUrl(url, Number(width))),
  )
  register('t', (name, values, value) =>
    formatLabel(values[localeKey], name, (toText(value) ?? '') as string | number),
  )
  register('smartify', (text, { site }, language) => {
    const own = typeof language === 'string' && language !== '' ? escapeHtml(language) : undefined
    return unescapeHtml(punctuateFragment(escapeHtml(text), own, site))
  })
}

/** @throws if `asset_url` or `t` gets an unknown quoted name, or `image_url` a number that is not a valid width. */
export function checkFilters(templates: Iterable<Template>, assets: TemplateAssets): void {
  for (const template of templates)
    for (const value of template.arguments?.() ?? []) {
      try {
        if (value instanceof Value) checkLiterals(value, assets)
      } catch (cause) {
        throw new Error(`${locate(template)}: ${errorMessage(cause)}.`, { cause })
      }
    }
}

function checkLiterals({ initial, filters }: Value, assets: TemplateAssets): void {
  const [input] = initial.postfix
  if (filters[0]?.name === 'asset_url' && TypeGuards.isQuotedToken(input))
    templateAssetPath(assets, input.content)
  if (filters[0]?.name === 't' && TypeGuards.isQuotedToken(input))
    formatLabel(createEnglishLocale('UTC'), input.content)
  for (const { name, args } of filters)
    if (name === 'image_url' && TypeGuards.isNumberToken(args[0])) toResizedUrl('', args[0].content)
}
