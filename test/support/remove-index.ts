import type { Location } from '../../src/common/cluster/location.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'

/** Rewrites an object without one secondary index, as an older version would have stored it. */
export async function removeIndex(riak: RiakKv, at: Location, field: string): Promise<void> {
  const found = (await riak.get(at))!
  const { value, indexes } = found.siblings[0]!
  const others = indexes.filter((index) => index.field !== field)
  if (others.length === indexes.length) throw new Error(`${at.key} has no ${field}`)
  const content = { value, contentType: 'application/json', indexes: others }
  await riak.put(at, content, { context: found.context })
}
