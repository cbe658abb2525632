/** Reads and replays captures that count a degraded cluster's responses over many keys. */

import { exchange } from './http-exchange.ts'
import type { CapturedCluster } from './captured-cluster.ts'
import { readCapture } from './captures.ts'

/** Counts by response, e.g. `200` or `503 PR-value unsatisfied: 1/2`. */
export type ResponseCounts = Readonly<Record<string, number>>

export interface CountedRequests {
  /** The preceding comment in the capture. */
  readonly moment: string
  readonly method: string
  readonly bucket: string
  /** Keys are this prefix followed by a number, starting at `first`. */
  readonly prefix: string
  readonly first: number
  readonly count: number
  /** 1 is dev1. */
  readonly node: number
  /** The query string, or `default` if there is none. */
  readonly query: string
  readonly answers: ResponseCounts
}

/** The ports of dev1, dev2 and dev3 in the capture. */
const ports = ['18218', '18228', '18238']
const concurrency = 8

/** @param state - a folder of `captures/quorum` in which requests were counted. */
export function readCounts(state: string): readonly CountedRequests[] {
  const lines = readCapture(`quorum/${state}/counts`).split('\n')
  let moment = ''
  return lines.flatMap((line) => {
    if (line.startsWith('## ')) moment = line.slice(3)
    const found = /^(GET|PUT) (\S*)\* x(\d+) via :(\d+) (\S+): (\{.*\})$/.exec(line)
    if (found === null) return []
    const [, method = '', prefix = '', count, port = '', query = '', answers = ''] = found
    const node = ports.indexOf(port) + 1
    const about = { moment, method, bucket: 'q', prefix, query, node, first: 0 }
    return [{ ...about, count: Number(count), answers: JSON.parse(answers) as ResponseCounts }]
  })
}

/**
 * Reads the counts captured while two nodes recovered. Each parameter set used its own 40 keys. @param moment - e.g.
 * `t=23.0s`.
 */
export function readRecoveryCounts(moment: string): readonly CountedRequests[] {
  const lines = readCapture('quorum/s4-second-return/reads-during-return').split('\n')
  const line = lines.find((each) => each.startsWith(`${moment} `)) ?? ''
  return [...line.matchAll(/(\S+) (\{.*?\})/g)].map(([, query = '', answers = ''], set) => ({
    moment,
    method: 'GET',
    bucket: 'q',
    prefix: 'ryw3-',
    first: set * 40,
    count: 40,
    node: 1,
    query,
    answers: JSON.parse(answers) as ResponseCounts,
  }))
}

export async function replayCounts(
  cluster: CapturedCluster,
  { method, bucket, prefix, first, count, node, query }: Omit<CountedRequests, 'answers'>,
): Promise<ResponseCounts> {
  const answers: Record<string, number> = {}
  const tail = query === 'default' ? '' : `?${query}`
  const request = async (key: number): Promise<void> => {
    const { status, body } = await exchange(cluster.ports(node).http, {
      method,
      target: `/buckets/${bucket}/keys/${prefix}${key}${tail}`,
      ...(method === 'PUT' && { headers: [['Content-Type', 'text/plain']], body: 'v' }),
    })
    const outcome = status === 503 ? `503 ${body.trim()}` : String(status)
    answers[outcome] = (answers[outcome] ?? 0) + 1
  }
  for (let at = first; at < first + count; at += concurrency) {
    const keys = Array.from({ length: Math.min(concurrency, first + count - at) }, (_, n) => at + n)
    await Promise.all(keys.map(request))
  }
  return answers
}
