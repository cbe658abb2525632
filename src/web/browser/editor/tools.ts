/** The formatting commands, each with its implementation for both modes. */

import { setBlockType } from 'prosemirror-commands'
import type { Command } from 'prosemirror-state'

import * as markdown from '../markdown/commands.ts'
import { editEmbed, editFormula } from '../rich-text/content/dialogs.ts'
import * as richText from '../rich-text/editing/commands.ts'
import { calloutTypes, marks, nodes, type CalloutType } from '../rich-text/schema.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'
import { editLink } from './link-dialog.ts'
import { chooseFromLibrary } from './media-picker.ts'
import { showHint } from './status.ts'
import { insertFile } from './uploads.ts'

export interface Tool {
  readonly label: string
  /** An SVG path on a 16 × 16 grid. */
  readonly icon?: string
  /** Pressed together with Ctrl or ⌘. */
  readonly key?: string
  readonly tooltip?: string
  /** The button appears pressed while this is active. */
  readonly format?: string
  /** On a narrow screen, it moves from the toolbar to the Insert menu. */
  readonly isSecondary?: boolean
  /** Other names by which the `/` menu finds it, in any interface language. */
  readonly keywords?: string
  readonly run: () => void
}

const labels = messages.editorScript

function inEitherMode(richTextCommand: Command, markdownCommand: markdown.MarkdownCommand) {
  return (): void => {
    const view = body.view.richText
    if (view === undefined) {
      const { changes, selection } = markdownCommand(body.text.toJSON(), body.selectedRange)
      body.edit(changes, selection)
      body.view.scrollToCaret()
    } else if (!richTextCommand(view.state, view.dispatch, view)) showHint(labels.formatUnavailable)
  }
}

const setParagraph: Command = (state, dispatch) =>
  setBlockType(nodes.paragraph)(state, dispatch) ||
  state.selection.$from.parent.type === nodes.paragraph

/** The post's title is the first level. */
export const headingTools: readonly Tool[] = [
  {
    label: labels.paragraph,
    format: 'paragraph',
    run: inEitherMode(setParagraph, markdown.togglePrefix('')),
  },
  ...[2, 3, 4].map((level) => ({
    label: `${labels.heading} ${level.toLocaleString(document.documentElement.lang)}`,
    format: `heading${level}`,
    keywords: `h${level}`,
    run: inEitherMode(
      richText.toggleHeading(level),
      markdown.togglePrefix(`${'#'.repeat(level)} `),
    ),
  })),
]

export const formatTools: readonly Tool[] = [
  {
    label: labels.bold,
    icon: 'M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10h5a2.5 2.5 0 0 0 0-5z',
    key: 'B',
    format: 'strong',
    run: inEitherMode(richText.toggleInline(marks.strong), markdown.toggleDelimiter('**')),
  },
  {
    label: labels.italic,
    icon: 'M7 3h5M4 13h5M9.5 3l-3 10',
    key: 'I',
    format: 'em',
    run: inEitherMode(richText.toggleInline(marks.em), markdown.toggleDelimiter('*')),
  },
  {
    label: labels.strikethrough,
    icon: 'M2.5 8h11M11 4.6C10.2 2.3 5 2.4 5 5.4M4.8 11.2c.8 2.6 6.4 2.4 6.4-.7',
    key: 'Shift+X',
    format: 'del',
    isSecondary: true,
    run: inEitherMode(richText.toggleInline(marks.del), markdown.toggleDelimiter('~~')),
  },
  {
    label: labels.code,
    icon: 'M5 4L1.5 8 5 12M11 4l3.5 4-3.5 4',
    key: 'E',
    format: 'code',
    isSecondary: true,
    run: inEitherMode(richText.toggleCode, markdown.toggleCode),
  },
  {
    label: labels.link,
    icon: 'M6.4 9.6l3.2-3.2M7 4.6l1.3-1.3a2.9 2.9 0 0 1 4.4 4.4L11.4 9M9 11.4l-1.3 1.3a2.9 2.9 0 0 1-4.4-4.4L4.6 7',
    key: 'K',
    run: editLink,
  },
  {
    label: labels.list,
    icon: 'M6 4h8M6 8h8M6 12h8M2.5 4v0M2.5 8v0M2.5 12v0',
    key: 'Shift+8',
    format: 'bullets',
    keywords: 'bulleted ul',
    run: inEitherMode(richText.toggleList('bullets'), markdown.togglePrefix('- ')),
  },
  {
    label: labels.numberedList,
    icon: 'M7 4h7M7 8h7M7 12h7M2 3l1-.7v3.4M1.8 10.3c.2-1 2-1 1.9.1-.1.8-1.9 1.6-1.9 2.3h2',
    key: 'Shift+7',
    format: 'numbers',
    keywords: 'ol',
    isSecondary: true,
    run: inEitherMode(richText.toggleList('numbers'), markdown.togglePrefix('1. ')),
  },
  {
    label: labels.quote,
    icon: 'M3 11.5c2 0 3-1.5 3-4v-3H2.5V8H6M10 11.5c2 0 3-1.5 3-4v-3H9.5V8H13',
    key: 'Shift+.',
    format: 'quote',
    isSecondary: true,
    run: inEitherMode(richText.toggleQuote, markdown.togglePrefix('> ')),
  },
]

const createCalloutTool = (type: CalloutType, label: string): Tool => ({
  label,
  icon: 'M1.5 2.5h13v11h-13zM8 5.2v3.3M8 10.8v0',
  run: inEitherMode(richText.insertCallout(type), markdown.insertCallout(type)),
})

export const calloutTools: readonly Tool[] = calloutTypes.map((type) =>
  createCalloutTool(type, `${labels.callout}: ${messages.markdownLabels[type]}`),
)

export const insertTools: readonly Tool[] = [
  {
    label: labels.mediaLibrary,
    icon: 'M4.5 2.5h10v8h-10zM1.5 5.5v8h10M5 9.5l3-3 4 4M11.5 5v0',
    run: () => chooseFromLibrary('files', insertFile),
  },
  {
    label: labels.taskList,
    keywords: 'todo checklist',
    icon: 'M2.5 2.5h11v11h-11zM5.3 8.2l2 2 3.4-4.2',
    run: inEitherMode(richText.toggleList('tasks'), markdown.togglePrefix('- [ ] ')),
  },
  createCalloutTool('note', labels.callout),
  {
    label: labels.codeBlock,
    icon: 'M1.5 2.5h13v11h-13zM4.5 6l2 2-2 2M8.5 10h3',
    run: inEitherMode(richText.insertCodeBlock(''), markdown.wrapInBlock('```\n', '\n```')),
  },
  {
    label: labels.table,
    icon: 'M2 3h12v10H2zM2 6.5h12M2 10h12M8 3v10',
    run: inEitherMode(
      richText.insertTable,
      markdown.wrapInBlock('| ', ' |  |\n| --- | --- |\n|  |  |'),
    ),
  },
  {
    label: labels.divider,
    keywords: 'hr',
    icon: 'M2 8h12',
    run: inEitherMode(richText.insertDivider, markdown.wrapInBlock('---\n\n', '')),
  },
  {
    label: labels.embed,
    keywords: 'video youtube',
    icon: 'M1.5 3h13v10h-13zM6.5 5.8v4.4L10.2 8z',
    run: inEitherMode(editEmbed, markdown.wrapInBlock('![](', ')')),
  },
  {
    label: labels.formula,
    keywords: 'math latex',
    icon: 'M12 4.5V3H4l4.5 5L4 13h8v-1.5',
    run: inEitherMode(editFormula, markdown.toggleDelimiter('$$')),
  },
  {
    label: labels.footnote,
    icon: 'M2 13l3.5-8L9 13M3.2 10.5h4.6M11.5 3.5l1.5-1V7',
    run: inEitherMode(richText.insertFootnote, markdown.insertFootnote),
  },
  {
    label: 'HTML',
    icon: 'M4 5L1.5 8 4 11M12 5l2.5 3-2.5 3M9.2 3.5l-2.4 9',
    run: inEitherMode(richText.insertSource, markdown.wrapInBlock('<div>\n', '\n</div>')),
  },
]

/** By the key names that ProseMirror and CodeMirror share. */
export const shortcuts: Readonly<Record<string, () => boolean>> = Object.fromEntries(
  formatTools.map(({ key = '', run }) => [
    `Mod-${key.replace('+', '-').toLowerCase()}`,
    () => {
      run()
      return true
    },
  ]),
)
