/** The editor's Markdown mode, which `editor/modes.ts` loads on demand. */

export { createMarkdownView } from '../markdown/view.ts'
