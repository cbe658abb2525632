/** Validates public and admin pages with the same rules: those of html-validate, and one for versioned forms. */

import { HtmlValidate, StaticConfigLoader } from 'html-validate'

const loader = new StaticConfigLoader({
  root: true,
  extends: ['html-validate:recommended', 'html-validate:document', 'html-validate:a11y'],
  rules: {
    'heading-level': 'error',
    // hono/jsx writes `required=""`, which is equivalent in HTML.
    'attribute-boolean-style': 'off',
    // Code blocks may have trailing spaces.
    'no-trailing-whitespace': 'off',
    // Heading ids follow GitHub's and may start with a digit, which HTML allows.
    'valid-id': ['error', { relaxed: true }],
    // All resources are same-origin, so subresource integrity adds nothing.
    'require-sri': 'off',
  },
})
// By default the configuration is resolved for every page, which costs almost as much as validating it.
const config = loader.getConfigFor('inline')
loader.getConfigFor = () => config
const validator = new HtmlValidate(loader)

/** Returns each error as `rule: message (selector)`. */
export async function findHtmlErrors(html: string): Promise<string[]> {
  const report = await validator.validateString(html)
  const errors = report.results.flatMap(({ messages }) =>
    messages.map((error) => `${error.ruleId}: ${error.message} (${error.selector ?? ''})`),
  )
  return [...errors, ...findRestorableVersions(html)]
}

/** The hidden fields of the forms that browsers may restore. Any other is assumed to be a version. */
const unversionedFields: ReadonlySet<string> = new Set([
  ...['next', 'username', 'key', 'token', 'zone'], // Signing in and setting a password.
  ...['ticket', 'stamp', 'parent', 'author', 'status', 'find', 'cursor'], // Comments and replies.
])

/** Finds forms in which Back would restore old values beside a current version. */
function findRestorableVersions(html: string): string[] {
  return [...html.matchAll(/(<form [^>]*method="post"[^>]*>)(.*?)<\/form>/gs)]
    .filter(([, tag = '']) => !tag.includes('autocomplete="off"'))
    .flatMap(([, tag = '', content = '']) =>
      [...content.matchAll(/<input(?=[^>]* type="hidden")[^>]* name="([^"]*)"/g)]
        .filter(([, name = '']) => !unversionedFields.has(name))
        .map(([, name]) => `restorable-version: "${name}" needs autocomplete="off" (${tag})`),
    )
}
