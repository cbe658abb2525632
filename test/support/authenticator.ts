/** A software passkey for https://blog.example. */

import { createHash, generateKeyPairSync, sign, type KeyObject } from 'node:crypto'

import { isoCBOR } from '@simplewebauthn/server/helpers'

const sha256 = (bytes: string | Buffer): Buffer => createHash('sha256').update(bytes).digest()
export const encoded = (bytes: string | Uint8Array): string =>
  Buffer.from(bytes).toString('base64url')
export const newKeys = (): { publicKey: KeyObject; privateKey: KeyObject } =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' })

// An authenticator with one key (W3C Web Authentication §6.1), which does not count its signatures.
const keys = newKeys()
export const credentialId = 'sixteen bytes id'
export const flags = { present: 0x01, verified: 0x04, hasKey: 0x40 }
const authenticatorData = (bits: number): Buffer =>
  Buffer.concat([sha256('blog.example'), Buffer.from([bits, 0, 0, 0, 0])])
const clientData = (type: string, challenge: string, origin = 'https://blog.example'): string =>
  JSON.stringify({ type, challenge, origin })

export function creation(challenge: string): string {
  const { x = '', y = '' } = keys.publicKey.export({ format: 'jwk' })
  const cose = new Map<number, number | Uint8Array>([
    [1, 2],
    [3, -7],
    [-1, 1],
  ])
  cose.set(-2, Buffer.from(x, 'base64url')).set(-3, Buffer.from(y, 'base64url'))
  const authData = Buffer.concat([
    authenticatorData(flags.present | flags.verified | flags.hasKey),
    Buffer.alloc(17),
    Buffer.from([credentialId.length]),
    Buffer.from(credentialId),
    isoCBOR.encode(cose),
  ])
  const attestation = new Map(
    Object.entries({ fmt: 'none', attStmt: new Map<string, string>(), authData }),
  )
  const response = {
    clientDataJSON: encoded(clientData('webauthn.create', challenge)),
    attestationObject: encoded(isoCBOR.encode(attestation)),
  }
  return JSON.stringify({ id: encoded(credentialId), response })
}

export interface AssertionOptions {
  readonly key?: KeyObject
  readonly origin?: string
  readonly bits?: number
  readonly name?: string
}

export function signChallenge(
  challenge: string,
  {
    key = keys.privateKey,
    origin = 'https://blog.example',
    bits = flags.present | flags.verified,
    name = 'ana',
  }: AssertionOptions = {},
): string {
  const client = clientData('webauthn.get', challenge, origin)
  const data = authenticatorData(bits)
  const response = {
    clientDataJSON: encoded(client),
    authenticatorData: encoded(data),
    signature: encoded(sign('sha256', Buffer.concat([data, sha256(client)]), key)),
    userHandle: encoded(name),
  }
  return JSON.stringify({ id: encoded(credentialId), response })
}

export async function challengeIn(page: Response): Promise<string> {
  return /challenge&quot;:&quot;([\w-]+)/.exec(await page.text())?.[1] ?? ''
}
