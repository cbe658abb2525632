import type { RiakKv } from '../../src/riak/riak-kv.ts'

/** Makes an object of the default site unreadable, but keeps its index entries. @returns a function that repairs it. */
export async function corruptObject(
  riak: RiakKv,
  type: string,
  key: string,
): Promise<() => Promise<unknown>> {
  const at = { type, bucket: 'blog', key }
  const original = (await riak.get(at))!.siblings[0]!
  const write = async (value: Uint8Array) =>
    riak.put(at, { ...original, value }, { context: (await riak.get(at))!.context })
  await write(Buffer.from('{'))
  return () => write(original.value)
}
