/**
 * The variables in the search titles and descriptions of WordPress's SEO plugins.
 * Source: Yoast's inc/class-wpseo-replace-vars.php, Rank Math's includes/replace-variables.
 */

/** The values of a post's variables. One that is empty is unknown. */
type Values = Readonly<
  Record<'title' | 'sitename' | 'sitedesc' | 'excerpt' | 'category' | 'name', string>
>

const synonyms = new Map([
  ['excerpt_only', 'excerpt'],
  ['primary_category', 'category'],
  ['primary_taxonomy_terms', 'category'],
  ['post_author', 'name'],
])

/**
 * Expands Yoast's `%%title%%` and Rank Math's `%title%`.
 * @returns undefined if a variable is unknown, or changes with time.
 */
export function expandVariables(template: string, values: Values): string | undefined {
  // An export lacks the separator, and both plugins default to a dash.
  const known = new Map([
    ...Object.entries(values).filter(([, value]) => value),
    ['sep', '-'],
    ['page', ''],
  ])
  // Every second part is the name of a variable.
  const parts = template
    .split(/%%?([a-z][\w-]{2,80}(?:\([^%]{0,200}\))?)%%?/)
    .map((part, at) => (at % 2 === 0 ? part : known.get(synonyms.get(part) ?? part)))
  return parts.includes(undefined) ? undefined : parts.join('').replace(/\s+/g, ' ').trim()
}
