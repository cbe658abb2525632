/** The values that the object of a violation held. */

import type { Child, FC } from 'hono/jsx'

import { descends, formatReplica } from '../model/replicas.ts'
import { findMarkersInJson } from '../model/text.ts'
import type { ObjectVersion } from '../world/replica-log.ts'
import { DataTable, Table } from './chart.tsx'
import type { Finding } from './findings.ts'
import { formatTime } from './text-report.ts'

const valueCharsMax = 1_200

const Value: FC<{ text: string; words: readonly string[] }> = ({ text, words }) => {
  const start =
    text.length > valueCharsMax ? Math.max(0, text.indexOf(words[0] ?? '') - valueCharsMax / 2) : 0
  const end = start + valueCharsMax
  const excerpt = `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`
  return (
    <pre>
      {excerpt
        .split(/(w\d+x|,)/)
        .map((part) =>
          words.includes(part) ? <mark>{part}</mark> : [part, part === ',' && <wbr />],
        )}
    </pre>
  )
}

/** The versions that explain a finding, by their captions. */
function selectVersions(
  versions: readonly ObjectVersion[],
  finding: Finding | undefined,
): Readonly<Record<string, ObjectVersion | undefined>> {
  const { words: [word = ''] = [], step } = finding ?? {}
  const hasWord = ({ values }: ObjectVersion): boolean =>
    findMarkersInJson(values.join()).includes(word)
  const first = versions.find(hasWord)
  const last = { 'Last version': versions.at(-1) }
  if (first !== undefined) {
    const overwrite = versions.find(
      (each) => each.atMs >= first.atMs && descends(each, first) && !hasWord(each),
    )
    // This shows the siblings of a writer that did not merge them.
    const replaced =
      overwrite &&
      versions.findLast(
        (each) => each.atMs <= overwrite.atMs && descends(overwrite, each) && hasWord(each),
      )
    return {
      [`First with ${word}`]: first,
      [`Last with ${word}`]: replaced === first ? undefined : replaced,
      [`Replaced without ${word}`]: overwrite,
      ...last,
    }
  }
  if (step === undefined) return last
  return { [`At step ${step.label}`]: versions.findLast(({ atMs }) => atMs <= step.atMs), ...last }
}

export const ValueTables: FC<{
  name: string
  versions: readonly ObjectVersion[]
  findings: readonly Finding[]
}> = ({ name, versions, findings }) => {
  const words = findings.flatMap((finding) => finding.words)
  const head = ['Time', 'Node', 'Vector clock', 'Value or siblings']
  const toRow = (version: ObjectVersion): Child[] => [
    formatTime(version.atMs),
    version.node,
    formatReplica(version),
    version.values.map((text) => <Value text={text} words={words} />),
  ]
  const selected = Object.entries(selectVersions(versions, findings[0])).flatMap(
    ([caption, version]) => (version ? [[<b>{caption}</b>, ...toRow(version)]] : []),
  )
  return (
    <>
      <Table title={`Values of ${name}`} head={['Version', ...head]} rows={selected} />
      <DataTable title="All values" head={head} rows={versions.map(toRow)} />
    </>
  )
}
