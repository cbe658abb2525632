import { describe, expect, test } from 'vitest'
import {
  checkAdministrators,
  assessAdministrators,
  assessQueues,
  checkQueues,
} from '../../../../../src/cli/commands/checks/blog.ts'
import type { CheckContext } from '../../../../../src/cli/commands/checks/check.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'

const none = { count: 0, isMore: false }

describe('doctor administrator check', () => {
  test('explains how to create the first account when there is none', () => {
    const onCluster = assessAdministrators([{ role: 'none' }], false)
    expect(onCluster).toMatchObject({
      state: 'note',
      what: expect.stringContaining('nobody can sign in') as string,
      advice: 'ringpost author add NAME --role admin',
    })
    expect(assessAdministrators([], true).advice).toContain('the link that npm start prints')
  })

  test('notes a missing administrator, ignoring closed accounts', () => {
    const found = assessAdministrators([{ role: 'editor' }, { role: 'none' }], false)
    expect(found).toMatchObject({
      state: 'note',
      advice: expect.stringContaining('admin') as string,
    })
    expect(found.what).toContain('1 account, none of them an administrator')
    expect(assessAdministrators([{ role: 'admin' }, { role: 'editor' }], false)).toMatchObject({
      state: 'ok',
      what: '1 administrator and 1 other account may sign in',
    })
  })

  test('does not report missing accounts while nodes are down', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const subject = { blog, isEmbedded: false } as unknown as CheckContext
    expect(await checkAdministrators(subject)).toMatchObject([{ state: 'note' }])
    const health = (): Promise<{ isResponding: boolean; isSettled: boolean }> =>
      Promise.resolve({ isResponding: true, isSettled: false })
    const unsettled = { ...subject, blog: { ...blog, health } }
    expect(await checkAdministrators(unsettled)).toEqual([])
    await blog.stop()
  })
})

describe('doctor queue check', () => {
  test('counts the pending comments in the store', async () => {
    const blog = await blogOn(memoryRiak())
    const { post } = await blog.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
    await blog.comments.add(post.id, { author: 'a', body: 'b' }, { verdict: 'pending' })
    const subject = { blog } as unknown as CheckContext
    expect(await checkQueues(subject)).toEqual([
      { state: 'ok', what: '1 comment is awaiting moderation' },
    ])
    await blog.stop()
  })

  test('formats empty and capped comment counts, and unsent Akismet reports', () => {
    expect(assessQueues({ held: none, reports: none })).toMatchObject([
      { state: 'ok', what: 'no comments are awaiting moderation' },
    ])
    const many = assessQueues({
      held: { count: 500, isMore: true },
      reports: { count: 1, isMore: false },
    })
    expect(many).toMatchObject([
      { state: 'ok', what: 'more than 500 comments are awaiting moderation' },
      { state: 'note', what: '1 decision is waiting to be reported to Akismet' },
    ])
  })
})
