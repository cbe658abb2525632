/**
 * The Lab: a web page for injecting faults into a cluster of embedded nodes.
 *
 *     browser ──/state, twice a second──▶ nodes, ring, handoffs, the replicas of one document
 *             ──/act──▶ kill, start, pause, cut (partition), heal …
 *             ──/text──▶ read or save the document through one node, as a blog server would
 *             ──/settle──▶ resolve an edit conflict
 *             ──/together──▶ a second page, for collaborative editing
 *
 * Only local clients are served: requests with a foreign `Host` or `Origin` are rejected. See `lab-nodes.ts` for node
 * control. The tenant stores the document.
 */

import { readFile } from 'node:fs/promises'
import { z } from 'zod'
import { utf8 } from '../../common/encoding/bytes.ts'
import { errorMessage, StoreError } from '../../common/errors.ts'
import { jsonBytes } from '../../common/encoding/json.ts'
import {
  labChoices,
  labOperations,
  type LabChoice,
  type LabOperation,
  type LabSide,
  type LabText,
  type LabView,
} from '../../common/cluster/lab-api.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { HttpResponse, HttpNetwork, HttpRequest, Listening } from '../../common/ports.ts'
import { parseUrl } from '../../common/encoding/text.ts'

/** Without a quorum, the tenant uses its defaults. */
export type LabQuorums = Readonly<Partial<Record<'r' | 'pr' | 'w' | 'pw', number>>>

const quorum = z.enum(['1', '2', '3']).transform(Number).exactOptional()
const quorumsSchema = z.object({ r: quorum, pr: quorum, w: quorum, pw: quorum })

/** Inspects and controls the cluster. */
export interface LabNodes {
  inspect(): Promise<LabView>
  /**
   * @param nodes - one node, or one side of the partition for `cut`.
   * @returns a status message.
   */
  act(
    operation: LabOperation,
    nodes: readonly string[],
  ): Promise<{ readonly said: string; readonly hasFailed?: true }>
}

/** A collaborative editing session. */
export interface LabCollaboration {
  /**
   * Applies an editor's form-encoded sync request.
   * @returns the JSON-serialisable response.
   */
  meet(node: string, by: string, report: string): Promise<unknown>
}

/** The demo document, which the tenant stores and two users edit through different nodes. */
export interface LabTexts {
  readonly at: Location
  /** Returns the revisions in a stored value. */
  decode(value: Uint8Array): readonly LabSide[]
  /** @param mayCreate - whether to create the document if no reachable node has it. */
  read(node: string, quorums: LabQuorums, mayCreate: boolean): Promise<LabText>
  /** @param revision - the base revision of the edit. */
  write(
    node: string,
    body: string,
    revision: string,
    by: string,
    quorums: LabQuorums,
  ): Promise<LabText>
  /** Resolves a conflict. Does nothing if it is already resolved. */
  settle(node: string, conflictId: string, choice: LabChoice): Promise<LabText>
  /** Returns the browser script at a URL path. The host application bundles them. */
  script(path: string): string | undefined
  readonly together?: LabCollaboration
  /** Merges the siblings. */
  merge(node: string): Promise<void>
  /** Closes the connection to a node that will be stopped. */
  forget(node: string): void
  close(): Promise<void>
}

const files: ReadonlyMap<string, readonly [name: string, type: string]> = new Map([
  ['/', ['lab.html', 'text/html; charset=utf-8']],
  ['/together', ['together.html', 'text/html; charset=utf-8']],
  ['/base.css', ['base.css', 'text/css; charset=utf-8']],
  ['/lab.css', ['lab.css', 'text/css; charset=utf-8']],
])

const headers: readonly (readonly [string, string])[] = [
  ['cache-control', 'no-store'],
  [
    'content-security-policy',
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'",
  ],
  ['referrer-policy', 'no-referrer'],
  ['x-content-type-options', 'nosniff'],
]

const textCharsMax = 100_000
/** Large enough for `textCharsMax` characters encoded as JSON. */
const bodyBytesMax = 1_048_576

/**
 * Starts the Lab's HTTP server.
 * @throws OperationError if the port is in use.
 */
export function openLab(
  network: HttpNetwork,
  port: number,
  nodes: LabNodes,
  texts: LabTexts,
): Promise<Listening> {
  return network.listenHttp(
    { host: '127.0.0.1', port, bodyBytesMax },
    createLab(nodes, texts, port),
  )
}

/**
 * @param port - the port that the Lab listens on.
 * @returns the request handler.
 */
export function createLab(
  nodes: LabNodes,
  texts: Pick<LabTexts, 'read' | 'write' | 'settle' | 'script' | 'together'>,
  port: number,
): (request: HttpRequest) => Promise<HttpResponse> {
  const hosts = new Set([`127.0.0.1:${port}`, `localhost:${port}`])
  const routeRequest = async (request: HttpRequest, url: URL): Promise<HttpResponse> => {
    // The HTTP server omits the body.
    const method = request.method === 'HEAD' ? 'GET' : request.method
    const text = z.string()
    const file = files.get(url.pathname)
    if (file !== undefined && method === 'GET') {
      const [name, type] = file
      return createResponse(200, type, await readFile(new URL(`assets/${name}`, import.meta.url)))
    }
    const quorums = quorumsSchema.safeParse(Object.fromEntries(url.searchParams)).data
    if (quorums === undefined) return json({ said: 'r, pr, w and pw must be 1, 2 or 3' }, 400)
    switch (`${method} ${url.pathname}`) {
      case 'GET /state':
        return json(await nodes.inspect())
      case 'GET /text':
        return json(
          await texts.read(
            url.searchParams.get('node') ?? '',
            quorums,
            url.searchParams.get('create') !== 'false',
          ),
        )
      case 'POST /text': {
        const form = parseBody(request, { node: text, body: text, revision: text, by: text })
        if (form === undefined) return json({ said: 'a field is missing' }, 400)
        return json(await texts.write(form.node, form.body, form.revision, form.by, quorums))
      }
      case 'POST /settle': {
        const form = parseBody(request, { node: text, clash: text, choice: z.enum(labChoices) })
        if (form === undefined) return json({ said: 'choose one of the two texts, or both' }, 400)
        return json(await texts.settle(form.node, form.clash, form.choice))
      }
      case 'POST /together': {
        const form = parseBody(request, { node: text, by: text, report: text })
        if (form === undefined) return json({ said: 'a field is missing' }, 400)
        return json((await texts.together?.meet(form.node, form.by, form.report)) ?? {})
      }
      case 'POST /act': {
        const form = parseBody(request, { verb: z.enum(labOperations), nodes: z.array(text) })
        if (form === undefined) return json({ said: 'unknown operation' }, 400)
        return json(await nodes.act(form.verb, form.nodes))
      }
      default: {
        const script = texts.script(url.pathname)
        return script === undefined
          ? createResponse(404, 'text/plain', Buffer.from('Page not found.'))
          : createResponse(200, 'text/javascript; charset=utf-8', Buffer.from(script))
      }
    }
  }
  return async (request) => {
    const headers = new Map(request.headers.map(([name, value]) => [name.toLowerCase(), value]))
    const origin = headers.get('origin')
    const isLocalHost = hosts.has(headers.get('host') ?? '')
    const isSameOrigin = origin === undefined || hosts.has(origin.replace('http://', ''))
    // Guards against DNS rebinding and cross-site requests.
    if (!isLocalHost || !isSameOrigin) {
      return createResponse(403, 'text/plain', Buffer.from('Only local requests are allowed.'))
    }
    const url = parseUrl(`http://localhost${request.target}`)
    try {
      return url === undefined
        ? json({ said: 'no such page' }, 400)
        : await routeRequest(request, url)
    } catch (error) {
      const said = errorMessage(error)
      return json({ said, outcome: error instanceof StoreError ? error.outcome : undefined }, 503)
    }
  }
}

function createResponse(status: number, type: string, body: Uint8Array): HttpResponse {
  return { status, headers: [['content-type', type], ...headers], body }
}

function json(value: unknown, status = 200): HttpResponse {
  return createResponse(status, 'application/json', jsonBytes(value))
}

/** @returns undefined if a field is missing or has the wrong type. */
function parseBody<Shape extends z.ZodRawShape>({ body }: HttpRequest, shape: Shape) {
  const text = utf8(body)
  if (text.length > textCharsMax) throw new Error('the text is too long for the Lab')
  return z.object(shape).safeParse(JSON.parse(text)).data
}
