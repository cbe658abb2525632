/** Changes an account as its signed-in owner would. */

import type { AuthorView, Blog } from '../../src/store/blog/blog.ts'

export async function changeProfile(
  { authors }: Blog,
  name: string,
  profile: Parameters<Blog['authors']['changeOwn']>[1],
): Promise<AuthorView | undefined> {
  return authors.changeOwn((await authors.read(name))!, profile)
}

export async function storePasskey(
  { authors, passkeys }: Blog,
  name: string,
  passkey: Parameters<Blog['passkeys']['addOwn']>[1],
): Promise<boolean> {
  return passkeys.addOwn((await authors.read(name))!, passkey)
}
