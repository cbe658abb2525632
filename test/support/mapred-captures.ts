/** Reads the MapReduce jobs and Riak 3.2.3 responses in `test/golden/captures`. */

import { atom, tuple } from '../../src/embedded/terms/external-term.ts'
import type { EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import { ErlangError } from '../../src/embedded/mapreduce/job-errors.ts'
import type {
  MapFunction,
  ReduceFunction,
  RegisteredModules,
} from '../../src/embedded/mapreduce/flow.ts'
import { captureNames, readCapture } from './captures.ts'
import { bytes, bucketId, withType } from './open-embedded.ts'
import type { JsonValue } from '../../src/common/encoding/json.ts'

export interface CapturedJob {
  /** The capture number, e.g. `002`. */
  readonly id: string
  readonly name: string
  readonly body: string
  readonly isChunked: boolean
  /** Undefined if Riak did not respond. */
  readonly answer:
    | { readonly status: number; readonly contentType: string; readonly body: string }
    | undefined
}

/** Returns all captured HTTP jobs in order. Each character is one byte. */
export function readJobs(): readonly CapturedJob[] {
  return captureNames('mapred', '# curl').map((file) => {
    const text = readCapture(`mapred/${file}`)
    const [command = ''] = text.split('\n', 1)
    const [, quoted, bare] = / -d (?:'(.*?)'|(\S+)) '?http/.exec(command) ?? []
    const [, id = '', name = ''] = /^([0-9a-z]+)-(.*)$/.exec(file) ?? []
    return {
      id,
      name,
      body: quoted ?? bare ?? '',
      isChunked: command.includes('?chunked=true'),
      answer: parseResponse(text.slice(command.length + 1)),
    }
  })
}

function parseResponse(reply: string): CapturedJob['answer'] {
  const end = reply.indexOf('\r\n\r\n')
  if (end === -1) return undefined
  const head = reply.slice(0, end)
  const status = Number(/^HTTP\/1\.1 (\d+)/.exec(head)?.[1])
  const contentType = /^Content-Type: (.*)$/m.exec(head)?.[1]?.trim() ?? ''
  // The final newline belongs to the capture file.
  return { status, contentType, body: reply.slice(end + 4).replace(/\n$/, '') }
}

/** Stores the data that the captured node held. */
export async function loadCapturedData(node: EmbeddedRiakNode): Promise<void> {
  const put = async (
    [type, bucket, key]: readonly [type: string, bucket: string, key: string],
    value: string | Uint8Array,
    more: Partial<Parameters<EmbeddedRiakNode['put']>[2]> = {},
  ): Promise<void> => {
    const content = { value: Buffer.from(value), contentType: 'text/plain', ...more }
    await node.put(bucketId(type, bucket), bytes(key), content, {})
  }
  for (let n = 1; n <= 8; n++) {
    await put(['default', 'num', String(n)], String(n))
    const tags = [`t${n % 2}`, `u${n % 3}`]
    await put(['default', 'posts', `2026-0${n}-post${n}`], JSON.stringify({ n, tags }), {
      contentType: 'application/json',
      indexes: [
        { field: 'n_int', value: bytes(String(n)) },
        { field: 'tag_bin', value: bytes('all') },
        { field: 'tag_bin', value: bytes(`t${n % 2}`) },
      ],
    })
  }
  const link = (bucket: string, key: string, tag: string) => ({
    bucket: bytes(bucket),
    key: bytes(key),
    tag: bytes(tag),
  })
  await put(['default', 'links', 'a'], 'links', {
    links: [
      link('num', '3', 'next'),
      link('posts', '2026-01-post1', 'next'),
      link('posts', '2026-02-post2', 'prev'),
    ],
  })
  await put(['default', 'bad', 'k'], 'notjson')
  await put(['default', 'bad', 'bin'], Buffer.of(0xff, 0xfe))
  await withType(node, 'sib', { allow_mult: true, dvv_enabled: true })
  await put(['sib', 's', 'x'], 'one')
  await put(['sib', 's', 'x'], 'two')
  await put(['sib', 's', 'y'], 'single')
}

/** Reimplements the captured node's custom map function, which emits `[tag, key]` for each tag of a JSON object. */
const mapTags: MapFunction = ({ key, values }) => {
  if (values === undefined) return []
  const text = Buffer.from(values[0]!.value)
  let json: JsonValue
  try {
    json = JSON.parse(text.toString()) as JsonValue
  } catch {
    throw new ErlangError(tuple(atom('case_clause'), text))
  }
  const tags = isObject(json) ? json['tags'] : undefined
  if (!Array.isArray(tags)) throw new ErlangError(tuple(atom('badmatch'), json as number))
  return (tags as readonly string[]).map((tag) => [tag, key])
}

function isObject(json: JsonValue): json is { readonly [name: string]: JsonValue } {
  return typeof json === 'object' && json !== null && !Array.isArray(json)
}

const reduceTags: ReduceFunction = (values) =>
  values.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))

export const capturedModules: RegisteredModules = new Map([
  ['probe_tags', { map: { map_tags: mapTags }, reduce: { reduce_tags: reduceTags } }],
])

/** Masks values that vary between runs: vector clocks, vtags, dates, partitions and boundaries. */
export function masked(text: string): string {
  return text
    // Vtags and dates are printed as lists of numbers over several lines.
    .replace(/(X-Riak-VTag\\?">>),[0-9,\s]*\]/g, '$1,VTAG]')
    .replace(/(<<\\?"X-Ri\w*(?:-V)?\\?"\.\.\.>>)(?:,\d+)+/g, '$1,VTAG')
    .replace(/\{1795,\d+,\d+\}/g, 'DATE')
    .replace(/<<\d+(?:,\d+)*(,\.\.\.)?>>,\s*\{(\d+),\d{11}\}/g, '<<ACTOR$1>>,{$2,TIME}')
    // The number of slots printed before truncation depends on the length of the clocks.
    .replace(/(?:\[\],)+\.\.\./g, '[],...')
    .replace(/\d{40,}/g, 'PARTITION')
    .replace(/boundary=\w+|^--\w{20,}/gm, 'BOUNDARY')
}
