/**
 * `riak admin security` and its effect, as captured from a real Riak 3.2.3: the same commands on an embedded node, then
 * the same requests over HTTP, HTTPS and Protocol Buffers.
 *
 * Each difference is listed below with its reason.
 */

import { connect } from 'node:tls'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runConsole } from '../../../src/embedded/console/console.ts'
import type { EmbeddedRiakNode } from '../../../src/embedded/node/node.ts'
import { openTestRiak, type Riak } from '../../../src/embedded/testing/start-riak.ts'
import { readAdminCapture } from '../../support/admin-captures.ts'
import { captureNames, readCapture } from '../../support/captures.ts'
import { GoldenHttp } from '../../support/golden-http.ts'
import { readHttpExchange } from '../../support/http-captures.ts'
import { exchange } from '../../support/http-exchange.ts'
import { readExchanges } from '../../support/pb-captures.ts'
import { wrapPbSocket, pbConnect, type PbSocket } from '../../support/pb-socket.ts'

let riak: Riak
let node: EmbeddedRiakNode

beforeAll(async () => {
  const bucketTypes = { maps: { datatype: 'map' }, sib: { allow_mult: true } }
  const opened = await openTestRiak({ ringSize: 8, bucketTypes })
  riak = opened.riak
  node = opened.findConsoleNode()
})
afterAll(() => riak.stop())

/** Captures that are not replayed, with the reason. */
const skipped: Readonly<Record<string, string>> = {
  '008-ciphers': 'Riak crashes',
  '042-add-source-badcidr': 'Riak crashes; the embedded node rejects it',
  '043-add-source-nomask': 'Riak crashes; the embedded node rejects it',
  '04c-add-source-mask99': 'Riak crashes; the embedded node rejects it',
  '04a-add-source-all-any': 'PAM is unsupported',
  '113-http-aaefold': 'there are no folds over the hash trees',
  '114-http-queuename': 'there is no replication between clusters',
  '115-http-counter': 'the embedded node requires authentication for counters',
  '139-https-cert-user-cert': 'Riak requires a certificate revocation list',
  '141-https-mapred-insecure-module':
    'an unknown module gets the same error as with security disabled',
  '144-https-aaefold-noauth': 'there are no folds over the hash trees',
  '145-https-aaefold': 'there are no folds over the hash trees',
  '146-https-counter-noauth': 'the embedded node requires authentication for counters',
  '149-https-auth-nocolon': 'Riak crashes; here it is 401',
  '14c-https-user-nopass': 'Riak crashes; here it is 401',
  '151-http-counter-get-no-credentials': 'the embedded node requires authentication for counters',
  '152-http-aaebucketlist': 'there are no folds over the hash trees',
  '156-http-membership': 'it is for replication between clusters',
}

/** Commands, sorted by their numbers. */
const adminCaptures = (pattern: RegExp): readonly string[] =>
  captureNames('security', 'riak admin').filter((name) => pattern.test(name))

/** Masks salted hashes, row order and Riak's additional PAM source. */
function comparable(text: string): readonly string[] {
  const plain = text.replaceAll(/[0-9a-f]{40}/g, 'hash').split('\n')
  if (!text.includes('cidr')) return plain.toSorted()
  const rows = plain.filter((line) => !line.includes('pam'))
  return rows.map((line) => line.replaceAll(/ +/g, ' ').replaceAll(/-+/g, '-')).toSorted()
}

describe('riak admin security', () => {
  for (const name of adminCaptures(/^0/)) {
    const reason = skipped[name]
    test.skipIf(reason !== undefined)(`${name}${reason ? ` (${reason})` : ''}`, async () => {
      const { argv, stdout, exitCode } = readAdminCapture(`security/${name}`)
      const result = await runConsole(node, argv)
      expect(comparable(result.stdout)).toEqual(comparable(stdout))
      // Unlike Riak, the embedded console exits with 1 for any error or usage message.
      const isRefused = /^(?:error$|\{errors?,|Usage)/m.test(stdout)
      expect(result.exitCode).toBe(isRefused ? 1 : exitCode)
    })
  }
})

describe('over Protocol Buffers, security on', () => {
  test.for(readExchanges('security/200-pb-plain-security-on'))(
    'without TLS: $name',
    async ({ name, sent, answers }) => {
      const socket = await pbConnect(riak.pbPort)
      socket.send(sent)
      const actual = await socket.read(answers.length)
      expect(actual).toEqual(answers.map(({ code, body }) => ({ code, body })))
      if (name.includes('instead of a TLS hello')) await socket.closed
      socket.destroy()
    },
  )

  const blocks = readCapture('security/210-pb-tls').split(/^== /m)
  test.for(
    blocks.flatMap((block) =>
      block.includes('> auth') ? [[block.split('\n', 1)[0]!, block] as const] : [],
    ),
  )('in TLS: %s', async ([, block]) => {
    const socket = await connectTls()
    const steps = block.split(/^ {2}> /m).slice(2)
    for (const step of steps) {
      const [, label = '', hex = ''] = /^(.*?): ([0-9a-f]+)\n/.exec(step) ?? []
      // In the capture, the previous job's response arrived late.
      const first = label === 'mapred link' ? -1 : 0
      const answers = [...step.matchAll(/code=(\d+) hex=([0-9a-f]*)/g)].slice(first)
      // Long frames are truncated in the capture.
      const isComplete = Number.parseInt(hex.slice(0, 8), 16) * 2 === hex.length - 8
      if (!isComplete || label.startsWith('aae')) continue
      socket.send(Buffer.from(hex, 'hex'))
      const actual = await socket.read(answers.length)
      for (const [at, [, code, body]] of answers.entries()) {
        const isNodeSpecific = ['8', '10', '20'].includes(code!)
        expect([label, actual[at]!.code]).toEqual([label, Number(code)])
        if (!isNodeSpecific)
          expect([label, String(actual[at]!.body)]).toEqual([
            label,
            String(Buffer.from(body!, 'hex')),
          ])
      }
    }
    if (block.includes('closed-by-server=true')) await socket.closed
    socket.destroy()
  })
})

/** Opens a connection and upgrades it to TLS. */
async function connectTls(): Promise<PbSocket> {
  const plain = await pbConnect(riak.pbPort)
  plain.send(Buffer.from('00000001ff', 'hex'))
  await plain.read(1)
  plain.socket.removeAllListeners('data')
  const options = { socket: plain.socket, ca: riak.ca, servername: 'localhost' }
  const secured = connect(options)
  await new Promise((resolve, reject) => {
    secured.once('secureConnect', resolve)
    secured.once('error', reject)
  })
  return wrapPbSocket(secured)
}

describe('over HTTP and HTTPS, security on', () => {
  const golden = new GoldenHttp()
  // As on the node that was captured.
  beforeAll(() =>
    node.buckets.setProps(
      { type: Buffer.from('default'), bucket: Buffer.from('cnt') },
      new Map([['allow_mult', true]]),
    ),
  )
  for (const name of captureNames('security', '# curl')) {
    if (!/^1/.test(name)) continue
    const reason = skipped[name]
    test.skipIf(reason !== undefined)(`${name}${reason ? ` (${reason})` : ''}`, async () => {
      const captured = readHttpExchange('security', name)
      const isSecure = name.includes('-https-')
      const actual = await exchange(riak.httpPort, {
        ...golden.sendable(captured),
        ...(isSecure && { ca: riak.ca }),
      })
      // Riak's data type resource sets its content type before authentication.
      if (name === '112-http-datatypes') {
        expect(actual.status).toBe(426)
        return
      }
      const theirs = golden.compareHeads(captured, actual)
      if (!/stats|root|props/.test(name)) golden.compareBody(theirs, actual)
    })
  }
})

describe('security off again', () => {
  for (const name of adminCaptures(/^3/)) {
    test(name, async () => {
      const { argv, stdout } = readAdminCapture(`security/${name}`)
      expect(comparable((await runConsole(node, argv)).stdout)).toEqual(comparable(stdout))
    })
  }

  test.for(readExchanges('security/220-pb-security-off'))('$name', async ({ sent, answers }) => {
    const socket = await pbConnect(riak.pbPort)
    socket.send(sent)
    const actual = await socket.read(answers.length)
    expect(actual).toEqual(answers.map(({ code, body }) => ({ code, body })))
    socket.destroy()
  })

  test('wrong credentials are ignored', async () => {
    for (const name of [
      '302-http-with-credentials-security-off',
      '303-https-bad-credentials-security-off',
    ]) {
      const captured = readHttpExchange('security', name)
      const secure = name.includes('https') && { ca: riak.ca }
      const actual = await exchange(riak.httpPort, { ...captured, ...secure })
      expect(actual.status).toBe(200)
    }
  })
})
