import { expect, test } from 'vitest'

import { openStore } from '../../../src/library/open-store.ts'

test.each([
  ['./data', "options: must have either a folder or Riak nodes, such as { data: './data' }"],
  [{ folder: './data' }, 'folder: is unknown; use one of data, nodes, followRing, login'],
  [{ login: { user: 'a', password: 'b', pin: 1 } }, 'login.pin: is unknown'],
  [{ data: 1 }, 'data: Invalid input: expected string'],
  [Promise.resolve({}), 'options: is a promise; await it first'],
])('openStore(%j) says how to correct its argument', async (options, message) => {
  await expect(openStore(options as never)).rejects.toThrow(message)
})
