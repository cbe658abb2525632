/** How the object of a violation changed. */

import type { Child, FC } from 'hono/jsx'

import { diffValues } from './difference.ts'
import { formatReplica } from '../model/replicas.ts'
import type { ObjectVersion } from '../world/replica-log.ts'
import { DataTable, Table } from './chart.tsx'
import type { Finding } from './findings.ts'
import { findParent, hasWord } from './overwrite.ts'
import { formatTime } from './text-report.ts'

const rowLinesMax = 60
const lineClasses: Readonly<Record<string, string>> = { '- ': 'removed', '+ ': 'added' }

export const Diff: FC<{ lines: readonly string[]; words: readonly string[] }> = ({
  lines,
  words,
}) => (
  <pre>
    {lines.map((line) => (
      <span class={lineClasses[line.slice(0, 2)]}>
        {line.split(/(w\d+x)/).map((part) => (words.includes(part) ? <mark>{part}</mark> : part))}
      </span>
    ))}
  </pre>
)

/** A version is compared with its parent, unless it has another base. */
type Selection = readonly [
  caption: string,
  version: ObjectVersion | undefined,
  base?: ObjectVersion,
]

/** The versions that explain a finding. */
function selectVersions(
  versions: readonly ObjectVersion[],
  finding: Finding | undefined,
): readonly Selection[] {
  const { words: [word = ''] = [], step, overwrite } = finding ?? {}
  if (overwrite?.object.versions === versions) {
    const { first, last, replacement } = overwrite
    const change = hasWord(first, word) && !hasWord(replacement, word) ? word : 'the change'
    return [
      [`First with ${change}`, first],
      // This shows the siblings of a writer that did not merge them.
      [`Last with ${change}`, last === first ? undefined : last, first],
      [`Replaced without ${change}`, replacement, last],
      ['Last version', versions.at(-1) === replacement ? undefined : versions.at(-1), replacement],
    ]
  }
  const first = versions.find((each) => hasWord(each, word))
  const final: Selection = ['Last version', versions.at(-1)]
  if (first !== undefined) return [[`First with ${word}`, first], final]
  if (step === undefined) return [final]
  return [[`At step ${step.label}`, versions.findLast(({ atMs }) => atMs <= step.atMs)], final]
}

export const ValueTables: FC<{
  name: string
  versions: readonly ObjectVersion[]
  findings: readonly Finding[]
}> = ({ name, versions, findings }) => {
  const words = findings.flatMap((finding) => finding.words)
  const head = ['Time', 'Node', 'Vector clock', 'Compared with', 'Difference']
  const toRow = (version: ObjectVersion, base = findParent(versions, version)): Child[] => {
    const lines = diffValues(base?.values ?? [], version.values, words, rowLinesMax)
    return [
      formatTime(version.atMs),
      version.node,
      formatReplica(version),
      base ? formatReplica(base) : 'no value',
      lines.length > 0 ? <Diff lines={lines} words={words} /> : 'none',
    ]
  }
  const selected = selectVersions(versions, findings[0]).flatMap(([caption, version, base]) =>
    version ? [[<b>{caption}</b>, ...toRow(version, base)]] : [],
  )
  return (
    <>
      <Table title={`Changes to ${name}`} head={['Version', ...head]} rows={selected} />
      <DataTable title="All changes" head={head} rows={versions.map((each) => toRow(each))} />
    </>
  )
}
