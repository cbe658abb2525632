/** Runs html-validate with the same rules for public and admin pages. */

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
  return report.results.flatMap(({ messages }) =>
    messages.map((error) => `${error.ruleId}: ${error.message} (${error.selector ?? ''})`),
  )
}
