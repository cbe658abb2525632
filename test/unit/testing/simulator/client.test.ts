import { expect, test, vi } from 'vitest'

import { Client, HttpResponse } from '../../../../src/testing/simulator/clients/client.ts'

test.each([
  [true, true, true],
  [false, true, false],
  [true, false, false],
])('joins pages whose isWhole is %s and %s into a list with %s', async (first, second, isWhole) => {
  const pages = [
    { posts: [{ id: 'a' }], next: '1', isWhole: first },
    { posts: [{ id: 'b' }], next: null, isWhole: second },
  ]
  const unused = undefined as never
  const client = new Client(unused, unused)
  vi.spyOn(client, 'request').mockImplementation(({ to }) =>
    Promise.resolve(new HttpResponse(to, new Response(), JSON.stringify(pages.shift()), unused)),
  )
  const { text } = await client.get('/api/search?q=word&limit=100')
  expect(JSON.parse(text)).toEqual({ posts: [{ id: 'a' }, { id: 'b' }], next: null, isWhole })
})
