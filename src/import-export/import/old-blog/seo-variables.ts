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
  let isComplete = true
  const text = template.replace(
    /%%?([a-z][\w-]{2,80}(?:\([^%]{0,200}\))?)%%?/g,
    (_, name: string) => {
      const value = known.get(synonyms.get(name) ?? name)
      isComplete &&= value !== undefined
      return value ?? ''
    },
  )
  return isComplete ? text.replace(/\s+/g, ' ').trim() : undefined
}
