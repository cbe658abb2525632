/** The rows for Micropub and MetaWeblog, whose requests name no base revision. */

import { xmlCall, xmlParams } from '../../support/app-client.ts'
import { defineSubject } from '../harness/subject.ts'
import type { HttpRequest, User } from '../harness/user.ts'
import { publicUrl } from '../harness/world.ts'
import * as post from './post-fixture.ts'
import { addSentence, unpublish } from './posts.ts'

const url = `${publicUrl}/posts/walk`

const viaMicropub = (change: (body: string) => object) => async (user: User) => {
  const { text } = await user.load(user.api('GET', `/micropub?q=source&url=${url}`))
  const { properties } = JSON.parse(text) as { properties: { content: [string] } }
  return user.api('POST', '/micropub', { action: 'update', url, ...change(properties.content[0]) })
}

function callMetaWeblog(
  user: User,
  method: string,
  ...rest: Parameters<typeof xmlParams>[0]
): HttpRequest {
  const params = xmlParams([post.postId, 'anybody', user.credentials.token, ...rest])
  return {
    method: 'POST',
    path: '/xmlrpc',
    headers: {},
    body: xmlCall(`metaWeblog.${method}`, params),
  }
}

export const postInApps = defineSubject({
  name: 'a post in apps',
  isAlwaysWritable: true,
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  read: post.readPostFacts,
  operations: [
    {
      name: 'add a sentence with Micropub',
      mustRead: 'slugs',
      prepare: viaMicropub((body) => ({ replace: { content: [post.addInMiddle(body)] } })),
      effect: { middle: 1 },
    },
    {
      name: 'add a tag with Micropub',
      mustRead: 'slugs',
      prepare: viaMicropub(() => ({ add: { category: ['new'] } })),
      effect: { 'tag new': true },
    },
    {
      name: 'retitle with MetaWeblog',
      regressions: /get posts.*no value/,
      async prepare(user) {
        const { text } = await user.load(callMetaWeblog(user, 'getPost'))
        return callMetaWeblog(user, 'editPost', { title: 'Hike' }, text.includes('>publish<'))
      },
      isAcknowledged: ({ status, text }) => status === 200 && !text.includes('<fault>'),
      effect: { title: 'Hike' },
    },
    addSentence,
    unpublish,
  ],
})
