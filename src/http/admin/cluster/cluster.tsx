/** `/admin/cluster`: the nodes that store the blog, and their state. */

import type { Child } from 'hono/jsx'

import { ignoreStoreError } from '../../../kernel/errors.ts'
import { formatMs, compareText } from '../../../kernel/text.ts'
import type { RingState } from '../../../store/blog/blog.ts'
import type { AnswerTimes, ClusterReport, ReportedNode } from '../../context/app-context.ts'
import { useAdminWords, counted, useSpeech, type Speech } from '../../words/speech.ts'
import { type AdminWords, fill, fillWith } from '../../words/words.ts'
import { adminPage, type AdminContext } from '../common/admin-page.tsx'
import { Figures, InEnglish, Svg } from '../common/parts.tsx'
import { groupBy } from '../../../kernel/group-by.ts'

interface RingShare {
  readonly node: string
  readonly count: number
  /** The colour of the node. */
  readonly hue: string
}

type Owners = ClusterReport['owners']

const hues = 8

/** Sorted by name, so that nodes keep their colours. */
function sharesOf(owners: Owners): readonly RingShare[] {
  const known = owners.filter((owner) => owner !== undefined)
  return [...groupBy(known, (owner) => owner)]
    .sort(([a], [b]) => compareText(a, b))
    .map(([node, { length: count }], index) => ({ node, count, hue: `var(--hue-${index % hues})` }))
}

const centre = 100
const outer = 96
const inner = 62

function point(radius: number, turn: number): string {
  const angle = 2 * Math.PI * turn - Math.PI / 2
  const at = (value: number): string => (centre + radius * value).toFixed(2)
  return `${at(Math.cos(angle))} ${at(Math.sin(angle))}`
}

/** The SVG path of one ring segment. `from` and `to` are fractions of a full turn. */
function field(from: number, to: number): string {
  const end = Math.min(to, from + 0.999_9)
  const isLong = end - from > 0.5 ? 1 : 0
  return (
    `M${point(outer, from)}A${outer} ${outer} 0 ${isLong} 1 ${point(outer, end)}` +
    `L${point(inner, end)}A${inner} ${inner} 0 ${isLong} 0 ${point(inner, from)}Z`
  )
}

function RingPicture({ owners, shares }: { owners: Owners; shares: readonly RingShare[] }): Child {
  const hueOf = new Map(shares.map(({ node, hue }) => [node, hue]))
  const each = 1 / owners.length
  const speech = useSpeech()
  const words = useAdminWords().cluster
  return (
    <Svg
      class="ring"
      viewBox="0 0 200 200"
      role="img"
      aria-label={counted(speech, words.ring, owners.length)}
    >
      {owners.map((owner, partition) => {
        const hue = owner === undefined ? undefined : hueOf.get(owner)
        const d = field(partition * each, (partition + 1) * each)
        return <path fill={hue ?? 'var(--line)'} d={d} />
      })}
      <text x="100" y="98">
        {speech.number(owners.length)}
      </text>
      <text x="100" y="116" class="small">
        {words.partitions}
      </text>
    </Svg>
  )
}

type Words = AdminWords['cluster']

export async function show(visit: AdminContext): Promise<Response> {
  const { web, locale: speech } = visit
  const { menu, cluster: words } = speech.admin
  const state = web.blog.ring.state()
  const { answers } = await web.blog.health()
  const report = await web.cluster?.()
  const [backupMs, verifiedMs] = await Promise.all([
    web.blog.copies.exportedAtMs().catch(ignoreStoreError),
    web.blog.keeper.verifiedAtMs().catch(ignoreStoreError),
  ])
  const when = (ms: number | undefined): string =>
    ms === undefined ? words.never : speech.dates.exactDate(new Date(ms).toISOString())
  // Statistics on automatic maintenance and manual backups.
  const upkeep = [
    { name: words.lastBackup, value: when(backupMs) },
    { name: words.listsChecked, value: when(verifiedMs) },
    { name: words.siblingsMerged, value: speech.number(web.blog.siblings().merges) },
    { name: words.healed, value: speech.number(web.blog.sweeper.healed()) },
  ]
  // Commands apply to the primary site unless `--site` is given.
  const command = (
    <code>ringpost export FILE.zip{web.isFurtherSite ? ` --site ${web.blog.site}` : ''}</code>
  )
  const isFine = answers && state.isSettled && report?.nodes.some(isSilent) !== true
  return adminPage(visit, {
    title: menu.cluster.label,
    children: (
      <>
        <div class={isFine ? 'notice' : 'notice bad'} role={isFine ? 'status' : 'alert'}>
          <p>{answers ? words.answers : words.silent}</p>
          <p>{absenceWords(speech, state, report)}</p>
        </div>
        {report === undefined ? <p>{words.noReport}</p> : <Report report={report} />}
        <h2>{words.backup}</h2>
        <Figures figures={upkeep} />
        <p class="hint">{fillWith(words.upkeep, { command })}</p>
      </>
    ),
  })
}

const isSilent = ({ name }: ReportedNode): boolean => name === undefined

/** Explains whether a "not found" from the store is currently reliable. */
function absenceWords(speech: Speech, state: RingState, report: ClusterReport | undefined): string {
  const words = speech.admin.cluster
  const { isSettled, troubleAgeMs } = state
  if (isSettled) return report?.isEmbedded === true ? words.settledAlone : words.settled
  const why =
    troubleAgeMs === undefined
      ? words.notWhole
      : troubleAgeMs < 60_000
        ? words.away
        : counted(speech, words.wasAway, Math.round(troubleAgeMs / 60_000))
  return fill(words.unsettled, { why })
}

function Report({ report }: { report: ClusterReport }): Child {
  const { nodes, findings, admin, isEmbedded } = report
  const words = useAdminWords().cluster
  return (
    <>
      {findings.length === 0 ? null : (
        <section aria-labelledby="findings">
          <h2 id="findings">{words.findings}</h2>
          <ul class="findings">
            {findings.map(({ isWrong, what, advice }) => (
              <li class={isWrong ? 'wrong' : undefined}>
                <p>
                  {isWrong ? <strong>{words.needsHand} </strong> : null}
                  <InEnglish>{what}.</InEnglish>
                </p>
                {advice === undefined ? null : (
                  <p class="hint">
                    <InEnglish>{advice}</InEnglish>
                  </p>
                )}
              </li>
            ))}
          </ul>
        </section>
      )}
      <h2>{words.nodes}</h2>
      <Nodes nodes={nodes} />
      <p class="hint">{words.times}</p>
      <h2>{words.owners}</h2>
      <Ownership {...report} />
      <p class="hint">
        {isEmbedded ? words.onOneDisk : words.onTheRing}{' '}
        {isEmbedded ? null : fillWith(words.transfers, { command: <code>{admin} transfers</code> })}
      </p>
    </>
  )
}

function Nodes({ nodes }: { nodes: readonly ReportedNode[] }): Child {
  const words = useAdminWords().cluster

  return (
    <section class="wide" tabindex={0} aria-label={words.nodes}>
      <table class="figures">
        <thead>
          <tr>
            {(['node', 'riak', 'ping', 'reads', 'writes', 'lately'] as const).map((column) => (
              <th scope="col">{words.columns[column]}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map((node) => (
            <tr>
              <th scope="row">
                {node.name ?? node.address}
                {node.name === undefined ? <strong class="error"> {words.noAnswer}</strong> : null}
                {node.isStranger === true ? (
                  <strong class="error"> {words.noRequests}</strong>
                ) : null}{' '}
                {node.name === undefined ? null : <small>{node.address}</small>}
              </th>
              <td>{node.version}</td>
              <td>{node.name === undefined ? '' : formatMs(node.roundTripMs)}</td>
              <td>{timesWords(node.reads, words)}</td>
              <td>{timesWords(node.writes, words)}</td>
              <td>{countWords(node, words)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

function timesWords(times: AnswerTimes | undefined, { tooFew }: Words): string {
  return times === undefined ? tooFew : `${formatMs(times.median)}, ${formatMs(times.slow)}`
}

/** Uses hooks, so it must be called during rendering. */
function countWords({ name, numbers }: ReportedNode, words: Words): string {
  if (name === undefined) return ''
  if (numbers === undefined) return words.notTold
  const { number } = useSpeech()
  const { gets, puts, readRepairs } = numbers
  return fill(words.counters, {
    gets: number(gets),
    puts: number(puts),
    repairs: number(readRepairs),
  })
}

function Ownership({ owners, nodes }: ClusterReport): Child {
  const shares = sharesOf(owners)
  const speech = useSpeech()
  const words = useAdminWords().cluster
  if (owners.length === 0) return <p>{words.noOwners}</p>
  if (shares.length === 0) return <p>{words.ownersLate}</p>
  const unknown = owners.filter((owner) => owner === undefined).length
  return (
    <div class="ownership">
      <RingPicture owners={owners} shares={shares} />
      <ul>
        {shares.map(({ node, count, hue }) => (
          <li>
            <Svg class="swatch">
              <rect width="100%" height="100%" fill={hue} />
            </Svg>
            {fillWith(words.share, {
              node: <strong>{node}</strong>,
              count: speech.number(count),
              all: speech.number(owners.length),
              percent: speech.number(Math.round((100 * count) / owners.length)),
            })}
          </li>
        ))}
        {unknown === 0 ? null : (
          <li>{counted(speech, nodes.some(isSilent) ? words.ofAway : words.unseen, unknown)}</li>
        )}
      </ul>
    </div>
  )
}
