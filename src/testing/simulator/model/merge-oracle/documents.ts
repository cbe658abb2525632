/** Generated documents in which every line and sentence has an identity. */

import type { Choices } from '../choices.ts'

/** A sentence of prose, or a line of any other text. */
export interface Item {
  readonly id: string
  /** Text with placeholders: `{name}` is a value from the vocabulary, and `{#}` is the item's number. */
  readonly template: string
  readonly values: readonly string[]
  readonly number: number
  /** Items of one paragraph, section or function have the same block id. */
  readonly block: string
}

export interface Genre {
  readonly name: 'prose' | 'wrapped prose' | 'lists' | 'tables' | 'code' | 'CJK'
  readonly header?: string
  /** The whitespace between the items of a block, and between blocks. */
  readonly gaps: readonly [inside: string, between: string]
  readonly templates: readonly string[]
  /** The first and last items of every block. */
  readonly opening?: readonly string[]
  readonly closing?: readonly string[]
}

const vocabulary: Readonly<Record<string, string>> = {
  who: 'baker clerk mayor pilot nurse judge tailor farmer porter editor driver miner tenant weaver sailor vicar',
  did: 'checked painted sold moved measured repaired opened ordered described cleaned found lost rented insured',
  do: 'check paint sell move measure repair open order describe clean find rent insure return',
  how: 'old narrow heavy damp spare broken northern wooden empty costly second famous quiet green',
  thing:
    'bridge ladder kettle archive fence boiler ferry ledger roof garden piano cellar wagon lantern barn clock mill pump gate tent',
  city: 'Oslo Lima Cork Graz Pune Kobe Bern Riga Faro Gent Turku Split Perth Quito Accra Hanoi Leeds Nice Baku Brno',
  amount: '1.5 2.5 1.75 2.75 10.5 10.25 1,200 3,200 1,450 0.5',
  date: '2026-03-28 2026-02-28 2026-03-31 2025-03-28 2026-11-02 2027-11-30',
  url: 'https://example.org/a/1 https://example.org/b/1 https://example.org/a/2 https://example.net/a/1',
  state: 'open closed paid unpaid',
  box: '[_] [x]',
  人: '店长 店员 市长 船长 船员 医生 学生 记者 作者 司机 邻居 房东',
  动: '检查了 修好了 卖掉了 找到了 租下了 清理了 参观了 搬走了',
  物: '旧桥 梯子 水壶 仓库 渡船 屋顶 花园 钢琴 灯笼 磨坊 帐篷 大门',
  时: '昨天上午 昨天晚上 今天上午 去年冬天 三月初 周末 开会之前 雨停以后',
}

const sentences = [
  'The {who} {did} the {how} {thing} in {city}.',
  'On {date}, a {who} from {city} {did} our {thing}.',
  'Nobody knew that the {thing} weighed {amount} kg, not even the {who}.',
  'See {url} for the {how} {thing} that we {did}.',
  'Why would a {who} {do} such a {how} {thing}?',
  'It is {how}, so {do} the {thing} before the {who} arrives.',
]

export const genres: readonly Genre[] = [
  { name: 'prose', gaps: [' ', '\n\n'], templates: sentences },
  { name: 'prose', gaps: ['\n', '\n\n'], templates: sentences },
  { name: 'lists', gaps: ['\n', '\n'], templates: ['- {box} {do} the {thing}'] },
  { name: 'lists', gaps: ['\n', '\n'], templates: ['{#}. {do} the {how} {thing}'] },
  {
    name: 'lists',
    gaps: ['\n', '\n\n'],
    opening: ['## The {thing} in {city}', 'Status: {state}'],
    templates: ['- {do} the {how} {thing}'],
  },
  {
    name: 'tables',
    header: '| No. | Branch | Item | Cost | State |\n|---|---|---|---|---|\n',
    gaps: ['\n', '\n'],
    templates: ['| {#} | {city} | {thing} | {amount} | {state} |'],
  },
  {
    name: 'code',
    gaps: ['\n', '\n\n'],
    opening: ['function {do}_{thing}(input, {who}) {'],
    templates: ['  const {thing} = {do}(input, {amount})', '  if ({thing}.{how}) notify({who})'],
    closing: ["  return '{state}'", '}'],
  },
  {
    name: 'CJK',
    gaps: ['', '\n\n'],
    templates: ['{时}，{人}{动}{物}。', '{人}说，{物}很贵，所以{人}{动}{物}。'],
  },
]

const placeholder = /\{([^{}#]+)\}/g

/** The possible values of each placeholder. */
export function listOptions(template: string): readonly (readonly string[])[] {
  return [...template.matchAll(placeholder)].map(
    ([, name = '']) => vocabulary[name]?.split(' ') ?? [],
  )
}

export const createId = (choose: Choices): string => String(choose.below(2 ** 32))

export function createItem(choose: Choices, template: string, block: string): Item {
  const values = listOptions(template).map((options) => choose.one(options))
  return { id: createId(choose), template, values, number: 0, block }
}

/** In a flat list or a table, each line is a block. */
export const isFlat = ({ gaps }: Genre): boolean => gaps[0] === gaps[1]

export function createBlock(choose: Choices, genre: Genre): Item[] {
  const { opening = [], templates, closing = [] } = genre
  const length = isFlat(genre) ? 1 : 1 + choose.below(3)
  const body = Array.from({ length }, () => choose.one(templates))
  const block = createId(choose)
  return [...opening, ...body, ...closing].map((template) => createItem(choose, template, block))
}

export const renumber = (items: readonly Item[]): Item[] =>
  items.map((item, at) => ({ ...item, number: at + 1 }))

export function renderItem({ template, values, number }: Item): string {
  let next = 0
  return template
    .replace(placeholder, () => values[next++] ?? '')
    .replace('{#}', String(number))
    .replace('[_]', '[ ]')
}

export const gapBetween = ({ gaps }: Genre, left: Item, right: Item): string =>
  gaps[left.block === right.block ? 0 : 1]

export function render(genre: Genre, items: readonly Item[]): string {
  const parts = items.map((item, at) => {
    const next = items[at + 1]
    return renderItem(item) + (next ? gapBetween(genre, item, next) : '\n')
  })
  return (genre.header ?? '') + parts.join('')
}

/** Breaks lines at the last space that fits the width. */
export const wrap = (text: string, width: number): string =>
  text.replace(new RegExp(`(.{1,${width}})(?: |\n)`, 'g'), '$1\n')

export const unwrap = (text: string): string => text.replace(/(?<=.)\n(?=.)/g, ' ')
