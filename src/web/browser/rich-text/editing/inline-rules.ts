/** Markdown that is typed within a line. The rules are stricter than Markdown, so that `2*3*4` stays text. */

import type { InputRule } from 'prosemirror-inputrules'
import type { Mark, MarkType } from 'prosemirror-model'
import type { Transaction } from 'prosemirror-state'

import { containsTex, findFormulas } from '../../../../content/syntax/tex.ts'
import { canAddCaptions, convertToFigures } from '../content/figures.ts'
import { specialName } from '../content/special-names.ts'
import { marks, nodes, schema } from '../schema.ts'
import { addReference } from './footnotes.ts'
import { createRule, type RuleEdit } from './rule.ts'

/** Chinese, Japanese and Thai have no spaces between words. */
const wordStart = String.raw`(?<=^|[\s\ufffc"'*_~>|¿¡\p{Ps}\p{Pi}\p{Pd}\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{sc=Thai}，：；！？])`
const linkTarget = String.raw`\(((?:[^\s()\ufffc]|\([^\s()\ufffc]*\))+)(?: ["“]([^"”\ufffc]*)["”])?\)$`

/** What is between the asterisks of `(*,*)`, `*.js,*.css` and `(*a)^*`. */
const notProse = /^\p{P}+$|^\.\w.*[,;|]$|[(^]$/u

const readBefore = ({ input = '', index }: RegExpMatchArray): string => input.slice(0, index)

/** Such a rule does not apply after a backslash, or in code whose closing backtick is still to come. */
function createInlineRule(pattern: RegExp, edit: RuleEdit): InputRule {
  return createRule(pattern, (tr, match, from, to) => {
    const before = readBefore(match)
    const opening = before.search(/(?<![\p{Ll}\p{Lu}\d])`(?!\s)[^`]*$/u)
    const at = from - before.length + opening
    const isInCode = opening >= 0 && !tr.doc.rangeHasMark(at, at + 1, marks.code)
    return !isInCode && !before.endsWith('\\') && edit(tr, match, from, to)
  })
}

/** Replaces the syntax around the text, which ends at the caret, with marks. Further typing does not get them. */
function formatText(
  tr: Transaction,
  from: number,
  opening: string,
  text: string,
  added: readonly Mark[],
): true {
  const active = tr.selection.$from.marks()
  tr.delete(from + opening.length + text.length, tr.selection.from).delete(
    from,
    from + opening.length,
  )
  for (const mark of added) tr.addMark(from, from + text.length, mark)
  tr.setStoredMarks(active)
  return true
}

function createEmphasisRule(character: string, count: number, ...types: MarkType[]): InputRule {
  const delimiter = `[${character}]{${count}}`
  // Two asterisks may also format part of a word.
  const start =
    character !== '_' && count > 1
      ? String.raw`(?:${wordStart}|(?=${delimiter}\p{L}{2,}${delimiter}))`
      : wordStart
  const content = String.raw`(?![\s${character}])(?:(?!${delimiter}).)+(?<![\s\\/${character}])`
  const pattern = new RegExp(
    `(?=${delimiter})${start}(?<![${character}])(${delimiter})(${content})\\1$`,
    'u',
  )
  return createInlineRule(pattern, (tr, match, from) => {
    const [source, opening = '', text = ''] = match
    const isInUrl = /(?::\/\/|\]\()\S*$/.test(readBefore(match))
    if (isInUrl || specialName.test(source) || notProse.test(text)) return false
    return formatText(
      tr,
      from,
      opening,
      text,
      types.map((type) => type.create()),
    )
  })
}

const convertCode: RuleEdit = (tr, match, from) => {
  const [, opening = '', text = ''] = match
  // Some people type apostrophes as backticks.
  const isApostrophe = /[\p{Ll}\p{Lu}\d]$/u.test(readBefore(match)) && /\s/.test(text)
  return !isApostrophe && formatText(tr, from, opening, text, [marks.code.create()])
}

const convertLink: RuleEdit = (tr, match, from) => {
  const [, text = '', url = '', title = ''] = match
  // `handlers[0](event)` is a function call.
  if (/[\w\])]$/.test(readBefore(match)) && !/[/#:]/.test(url)) return false
  const href = url.startsWith('www.') ? `https://${url}` : url
  return formatText(tr, from, '[', text, [marks.link.create({ href, title })])
}

const isInCaption = ({ selection }: Transaction): boolean =>
  selection.$from.parent.type === nodes.figure

const convertImage: RuleEdit = (tr, [, alt, src, title = ''], from, to) => {
  if (isInCaption(tr)) return false
  const { $from } = tr.replaceWith(from, to, nodes.image.create({ src, alt, title })).selection
  if (title !== '' && canAddCaptions($from)) convertToFigures(tr, $from)
  return true
}

const convertFormula: RuleEdit = (tr, [typed], from, to) => {
  const [formula] = findFormulas(typed, true)
  if (formula?.start !== 0 || formula.end !== typed.length) return false
  const isUnambiguous = containsTex(typed) || typed.startsWith('$$')
  // The second sign may belong to a variable or a currency: `$foo$bar`, `$5, US$7`.
  if (!isUnambiguous && /\p{L}{3}|\d.*[A-Z]\$$/u.test(typed)) return false
  // `$2n$` would not turn on the Math setting, but `$$2n$$` does not need it.
  const source = isUnambiguous ? typed : `$$${formula.tex}$$`
  return tr.replaceWith(
    from,
    to,
    nodes.formula.create({ source }, null, tr.selection.$from.marks()),
  ).docChanged
}

const convertTags: RuleEdit = (tr, [, name = ''], from, to) => {
  const opening = `<${name}>`
  const closing = `</${name}>`
  tr.addMark(from, to, schema.mark(name))
  return tr.delete(to - closing.length, to).delete(from, from + opening.length).docChanged
}

export const inlineRules: readonly InputRule[] = [
  ...['*', '_'].flatMap((character) => [
    createEmphasisRule(character, 3, marks.strong, marks.em),
    createEmphasisRule(character, 2, marks.strong),
    createEmphasisRule(character, 1, marks.em),
  ]),
  createEmphasisRule('~', 2, marks.del),
  createInlineRule(/(?<!`)(`{1,3})(?![`\s])((?:(?!\1)[^\ufffc])+)(?<!`)\1$/, convertCode),
  createInlineRule(new RegExp(String.raw`!\[([^[\]\ufffc]*)\]${linkTarget}`), convertImage),
  createInlineRule(new RegExp(String.raw`\[((?:[^[\]]|\[[^[\]]*\])+)\]${linkTarget}`), convertLink),
  createInlineRule(/(?<![\w$])\$(?!\s)[^$\ufffc]*[\p{L}\d)\]}|'!*]\$$/u, convertFormula),
  createInlineRule(
    /(?<![\w$])(?:\$\$[^$\ufffc]+\$\$|\\\([^\ufffc]+\\\)|\\\[[^\ufffc]+\\\])$/,
    convertFormula,
  ),
  // `[^a-z]` is a regular expression.
  createInlineRule(
    /\[\^(\d+|\w{2,}(?:-\w+)*)\]$/,
    (tr, [, label = ''], from, to) => !isInCaption(tr) && addReference(tr, from, to, label),
  ),
  createInlineRule(/<(kbd|sub|sup|mark|small|u)>[^<]+<\/\1>$/, convertTags),
]
