/** Node control for the Lab page. Queries use the control ports, and nodes are stopped with signals. */

import { createHash } from 'node:crypto'
import { OperationError } from '../../kernel/errors.ts'
import { CommandError } from '../../terminal/command-error.ts'
import type { Laboratory } from '../commands/host.ts'
import { shortName } from '../commands/node-file.ts'
import {
  askReplicas,
  type NodeReplica,
  type NodeReport,
  type SeenNode,
} from '../commands/node-report.ts'
import type { LabNode, LabNodes, LabReplica, LabTexts, LabVerb, LabView } from './lab-app.ts'
import { lookAtNodes } from './status.ts'
import {
  healNodes,
  killNode,
  partitionNodes,
  pauseNode,
  resumeNode,
  startNode,
  wipeNode,
} from './verbs.ts'

/** Siblings stay visible for this long and are then merged, as a blog server would do. */
const siblingsShownMs = 5_000

export function createLabNodes(lab: Omit<Laboratory, 'terminal'>, texts: LabTexts): LabNodes {
  const { environment, machine } = lab
  let siblingsSinceMs: number | undefined
  let isMerging = false
  const mergeLater = (view: LabView): void => {
    const isWhole = view.nodes.every(({ state, cut }) => state === 'up' && cut.length === 0)
    const isSettled = view.replicas.every(({ siblings }) => siblings === 1)
    const nowMs = machine.clock.monotonicMs()
    siblingsSinceMs = isWhole && !isSettled ? (siblingsSinceMs ?? nowMs) : undefined
    const [node] = view.nodes
    if (siblingsSinceMs === undefined || node === undefined || isMerging) return
    if (nowMs - siblingsSinceMs < siblingsShownMs) return
    isMerging = true
    void texts
      .merge(node.name)
      // The page's polling triggers a retry.
      .catch(() => undefined)
      .then(() => {
        isMerging = false
        siblingsSinceMs = undefined
      })
  }
  return {
    look: async () => {
      const nodes = await lookAtNodes(environment.dataFolder)
      const view = viewOf(nodes, await replicasOf(environment.dataFolder, nodes, texts.at))
      mergeLater(view)
      return view
    },
    act: async (verb, nodes) => {
      if (verb !== 'cut' && verb !== 'heal') for (const name of nodes) texts.forget(name)
      return act(lab, verb, nodes)
    },
  }
}

/** @returns a status message. */
async function act(
  lab: Omit<Laboratory, 'terminal'>,
  verb: LabVerb,
  nodes: readonly string[],
): Promise<string> {
  const sentences: string[] = []
  const say = (text: string): void => {
    sentences.push(text)
  }
  const terminal = { print: say, tell: say, ask: say, isInteractive: false }
  const whole = { ...lab, terminal }
  try {
    if (verb === 'heal') await healNodes(whole)
    else if (verb === 'cut') await partitionNodes(whole, nodes.join(','), undefined)
    else {
      const [name = ''] = nodes
      const verbs = {
        kill: killNode,
        start: startNode,
        pause: pauseNode,
        resume: resumeNode,
        wipe: wipeNode,
      }
      await verbs[verb](whole, name)
    }
  } catch (error) {
    if (!(error instanceof CommandError) && !(error instanceof OperationError)) throw error
    say(error.message)
  }
  return sentences.join('; ')
}

/** Omits nodes that have left the cluster but still have data on disk. */
function viewOf(nodes: readonly SeenNode[], replicas: readonly LabReplica[]): LabView {
  const reports = nodes.flatMap(({ report }) => report ?? [])
  const members = new Set(reports.flatMap((report) => report.members.map(({ name }) => name)))
  return {
    nodes: nodes.filter(({ name }) => members.size === 0 || members.has(name)).map(nodeOf),
    owners: reports[0]?.owners ?? [],
    isReady: reports.every(({ isReady, transfers }) => isReady && transfers === 0),
    replicas,
  }
}

function nodeOf({ name, state, report }: SeenNode): LabNode {
  return {
    name,
    state,
    cut: report?.cut ?? [],
    hints: report?.hints ?? 0,
    handoffs: report?.active ?? [],
  }
}

async function replicasOf(
  dataFolder: string,
  nodes: readonly SeenNode[],
  { type, bucket, key }: LabTexts['at'],
): Promise<readonly LabReplica[]> {
  const hashes = new Map(
    nodes.map(({ name }) => [createHash('sha1').update(name).digest('hex').slice(0, 8), name]),
  )
  const found = await Promise.all(
    nodes.map(async ({ name, report }) => {
      if (report === undefined) return []
      const copies = await askReplicas(dataFolder, name, type, bucket, key)
      return copies.map((copy) => replicaOf(name, report, copy, hashes))
    }),
  )
  return found.flat().toSorted((a, b) => a.partition - b.partition)
}

function replicaOf(
  node: string,
  report: NodeReport,
  copy: NodeReplica,
  hashes: ReadonlyMap<string, string>,
): LabReplica {
  const clock: Record<string, number> = {}
  for (const [actor, counter] of copy.clock) {
    const who = shortName(hashes.get(actor.slice(0, 8)) ?? 'another')
    clock[who] = (clock[who] ?? 0) + counter
  }
  const { partition, values } = copy
  const isPrimary = report.owners[partition] === node
  return { node, partition, isPrimary, clock, siblings: values.length }
}
