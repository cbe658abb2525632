/** Changes an account as its signed-in owner would, or as an earlier release did. */

import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { AuthorView, Blog } from '../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from './open-blog.ts'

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

/** Stores an account without checking whether its name has been erased, as releases up to 0.6.0 did. */
export async function addAccountUnchecked(
  riak: RiakKv,
  input: Parameters<Blog['authors']['add']>[0],
): Promise<void> {
  const elsewhere = memoryRiak()
  await (await blogOn(elsewhere)).authors.add(input, 'operator')
  const at = { type: 'authors', bucket: 'blog', key: input.name }
  await riak.put(at, (await elsewhere.get(at))!.siblings[0]!)
}
