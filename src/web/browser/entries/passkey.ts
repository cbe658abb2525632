/** Passkey sign-in and registration: requests a WebAuthn credential and submits it with the form. */

import { requireElement } from '../shared/dom.ts'

/** The server encodes binary fields as base64url. */
type EncodedId<T> = Omit<T, 'id'> & { id: string }
type SignInOptions = Omit<PublicKeyCredentialRequestOptions, 'challenge'> & { challenge: string }
interface RegistrationOptions extends Omit<
  PublicKeyCredentialCreationOptions,
  'challenge' | 'user' | 'excludeCredentials'
> {
  challenge: string
  user: EncodedId<PublicKeyCredentialUserEntity>
  excludeCredentials: EncodedId<PublicKeyCredentialDescriptor>[]
}

const form = requireElement('#passkey', HTMLFormElement)
const errorMessage = requireElement('.error', HTMLElement, form)
const options = JSON.parse(form.dataset['options'] ?? '') as SignInOptions | RegistrationOptions

const fromBase64Url = (text: string) =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (char) => char.charCodeAt(0))

const toBase64Url = (buffer: ArrayBuffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=/g, '')

const decodeId = <T extends { id: string }>(entity: T) => ({
  ...entity,
  id: fromBase64Url(entity.id),
})

function requestCredential(): Promise<Credential | null> {
  const challenge = fromBase64Url(options.challenge)
  if (!('user' in options))
    return navigator.credentials.get({ publicKey: { ...options, challenge } })
  const user = decodeId(options.user)
  const excludeCredentials = options.excludeCredentials.map(decodeId)
  return navigator.credentials.create({
    publicKey: { ...options, challenge, user, excludeCredentials },
  })
}

function serializeCredential({ id, response }: PublicKeyCredential): string {
  const names =
    'user' in options ? ['attestationObject'] : ['authenticatorData', 'signature', 'userHandle']
  const fields = ['clientDataJSON', ...names].map(
    (name) => [name, toBase64Url(Reflect.get(response, name) as ArrayBuffer)] as const,
  )
  return JSON.stringify({ id, response: Object.fromEntries(fields) })
}

async function submit(): Promise<void> {
  errorMessage.hidden = true
  try {
    const credential = (await requestCredential()) as PublicKeyCredential
    requireElement('[name=credential]', HTMLInputElement, form).value =
      serializeCredential(credential)
    form.submit()
  } catch {
    errorMessage.hidden = false
  }
}

form.addEventListener('submit', (event) => {
  event.preventDefault()
  void submit()
})
if ('user' in options) {
  form.hidden = false
  form.querySelector('button')?.focus()
  void submit()
} else {
  // Passkeys are bound to a hostname, so the browser would find none under another one.
  form.hidden = typeof PublicKeyCredential === 'undefined' || location.hostname !== options.rpId
}
