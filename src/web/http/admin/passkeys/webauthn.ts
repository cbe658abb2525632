/**
 * Creates WebAuthn challenges and verifies the responses. The library is loaded on first use.
 *
 * A challenge is a signed timestamp, so any server can verify it without storage. Replay is prevented because each
 * passkey records the time of its last challenge (`src/store/accounts/passkeys.ts`).
 *
 * Source: W3C Web Authentication Level 3, §7.1 and §7.2.
 */

import { isIP } from 'node:net'

import type {
  PublicKeyCredentialCreationOptionsJSON,
  PublicKeyCredentialRequestOptionsJSON,
} from '@simplewebauthn/server'
import { z } from 'zod'

import { shortHash } from '../../../../common/encoding/ids.ts'
import { tryParseJson } from '../../../../common/encoding/json.ts'
import type { AuthorView, Passkey } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'
import { openSealed, seal } from '../common/sealed.ts'
import type { SignedIn } from '../common/signed-in.ts'

/** The lifetime of a challenge. */
const challengeMs = 3_600_000
/** ES256, EdDSA, RS256. */
const algorithms = [-7, -8, -257]

const signInPurpose = 'passkey 1 signs in'
/** Binds a registration challenge to the session that confirmed the password. */
const registrationPurpose = ({ sessionId }: SignedIn): string =>
  `passkey 1 is added by ${sessionId}`

const toBase64Url = (bytes: string | Uint8Array): string => Buffer.from(bytes).toString('base64url')
const fromBase64Url = (text: string): string => Buffer.from(text, 'base64url').toString()

/** The relying party id comes from the configured public URL, never from the request. */
const hostname = ({ links }: AppContext): string => new URL(links.origin).hostname

/** Browsers support passkeys only on localhost, or over HTTPS with a domain name. */
export function supportsPasskeys(web: AppContext): boolean {
  const host = hostname(web)
  if (/(?:^|\.)localhost$/.test(host)) return true
  return web.links.isHttps && isIP(host) === 0 && !host.startsWith('[')
}

function newChallenge({ clock, config }: AppContext, purpose: string): string {
  return toBase64Url(seal(purpose, clock.nowMs(), config.secret))
}

/** @returns the challenge's creation time, or undefined if it is forged or expired. */
function challengeTime(
  { clock, config }: AppContext,
  purpose: string,
  challenge: string,
): number | undefined {
  const atMs = openSealed(purpose, fromBase64Url(challenge), config.secret)
  return typeof atMs === 'number' && clock.nowMs() - atMs < challengeMs ? atMs : undefined
}

export function requestOptions(web: AppContext): PublicKeyCredentialRequestOptionsJSON {
  return {
    challenge: newChallenge(web, signInPurpose),
    rpId: hostname(web),
    userVerification: 'required',
  }
}

/**
 * An authenticator keeps one passkey per host name and handle, so the handle identifies the blog too. The account's
 * creation time tells it from a blog that had this URL before. A handle has at most 64 bytes: 40 + 1 + 22 fit.
 */
function userHandle({ links }: AppContext, { name, account }: SignedIn): string {
  // defence: passkey-handle-per-blog
  return toBase64Url(`${name} ${shortHash(`${links.publicUrl} ${account.createdAt}`)}`)
}

/** Ignores the blog's part, which an older passkey lacks, and which differs after a move to another path. */
const parseUsername = (handle: string): string => fromBase64Url(handle).replace(/ .*/s, '')

/** Requests a discoverable credential: the authenticator stores the user handle and returns it at sign-in. */
export function creationOptions(
  web: AppContext,
  signedIn: SignedIn,
  known: readonly Passkey[],
): PublicKeyCredentialCreationOptionsJSON {
  const { basePath } = web.links
  // The browser lists the passkeys of all blogs on the host by this name.
  const name = basePath === '' ? signedIn.name : `${signedIn.name} (${basePath})`
  return {
    challenge: newChallenge(web, registrationPurpose(signedIn)),
    rp: { id: hostname(web), name: web.layoutCache.cached().settings.title },
    user: { id: userHandle(web, signedIn), name, displayName: signedIn.displayName },
    pubKeyCredParams: algorithms.map((alg) => ({ type: 'public-key', alg })),
    excludeCredentials: known.map(({ id }) => ({ type: 'public-key', id })),
    authenticatorSelection: {
      residentKey: 'required',
      requireResidentKey: true,
      userVerification: 'required',
    },
  }
}

/** What `src/web/browser/entries/passkey.ts` sends. */
function credentialSchema<Response extends z.ZodRawShape>(response: Response) {
  return z.object({ id: z.base64url().max(1_400), response: z.object(response) })
}
const bytes = z.base64url()
const creation = credentialSchema({ clientDataJSON: bytes, attestationObject: bytes })
const assertion = credentialSchema({
  clientDataJSON: bytes,
  authenticatorData: bytes,
  signature: bytes,
  userHandle: bytes,
})

/** Options common to registration and authentication. The library requires user verification by default. */
function expectations<Credential extends { readonly id: string }>(
  web: AppContext,
  credential: Credential,
) {
  return {
    response: {
      ...credential,
      rawId: credential.id,
      type: 'public-key' as const,
      clientExtensionResults: {},
    },
    expectedOrigin: web.links.origin,
    expectedRPID: hostname(web),
  }
}

/** @returns the new passkey, or undefined if verification fails. */
export async function verifyCreation(
  web: AppContext,
  signedIn: SignedIn,
  json: string,
): Promise<Pick<Passkey, 'id' | 'publicKey' | 'counter'> | undefined> {
  const credential = creation.safeParse(tryParseJson(json)).data
  if (credential === undefined) return undefined
  const { verifyRegistrationResponse } = await import('@simplewebauthn/server')
  const { decodeAttestationObject, isoBase64URL } = await import('@simplewebauthn/server/helpers')
  try {
    const attestation = decodeAttestationObject(
      isoBase64URL.toBuffer(credential.response.attestationObject),
    )
    const hasCertificates =
      !['none', 'packed'].includes(attestation.get('fmt')) ||
      attestation.get('attStmt').get('x5c') !== undefined
    // No attestation certificates were requested, and the library would fetch their revocation lists.
    if (hasCertificates) return undefined
    const { registrationInfo } = await verifyRegistrationResponse({
      ...expectations(web, credential),
      // defence: passkey-challenge-binding
      expectedChallenge: (challenge) =>
        challengeTime(web, registrationPurpose(signedIn), challenge) !== undefined,
      supportedAlgorithmIDs: algorithms,
    })
    if (registrationInfo === undefined) return undefined
    const { id, publicKey, counter } = registrationInfo.credential
    return { id, publicKey: toBase64Url(publicKey), counter }
  } catch (error) {
    web.log.write('info', 'passkey registration failed', { error: String(error) })
    return undefined
  }
}

/**
 * @returns the authenticated account, or undefined if verification fails.
 * @throws StoreError
 */
export async function verifyAssertion(
  web: AppContext,
  json: string,
): Promise<AuthorView | undefined> {
  const credential = assertion.safeParse(tryParseJson(json)).data
  if (credential === undefined) return undefined
  const name = parseUsername(credential.response.userHandle)
  const passkey = (await web.blog.passkeys.list(name)).find(({ id }) => id === credential.id)
  if (passkey === undefined) return undefined
  const { verifyAuthenticationResponse } = await import('@simplewebauthn/server')
  const { id, publicKey, counter } = passkey
  let usedAtMs = 0
  const result = await verifyAuthenticationResponse({
    ...expectations(web, credential),
    expectedChallenge: (challenge) => {
      usedAtMs = challengeTime(web, signInPurpose, challenge) ?? 0
      return usedAtMs > 0
    },
    credential: { id, counter, publicKey: new Uint8Array(Buffer.from(publicKey, 'base64url')) },
  }).catch((error: unknown) => {
    web.log.write('info', 'passkey verification failed', { error: String(error) })
  })
  if (result === undefined) return undefined
  // defence: passkey-signatures
  if (!result.verified) return undefined
  return web.blog.passkeys.use(name, {
    id,
    usedAtMs,
    counter: result.authenticationInfo.newCounter,
  })
}
