import type { RiakObject } from '../../src/embedded/objects/riak-object.ts'

/** Creates an object with one value and an empty vector clock. */
export function singleValueObject(text: string): RiakObject {
  const value = {
    value: Buffer.from(text),
    isTombstone: false,
    vtag: 'tag',
    lastModified: { seconds: 1, micros: 2 },
    dot: undefined,
  }
  return { vclock: [], values: [value] }
}
