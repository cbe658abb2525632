import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  arrangeThread,
  commentDepthMax,
  type ThreadNode,
} from '../../../../src/web/http/comments/comment-list.tsx'
import type { CommentView } from '../../../../src/store/blog/blog.ts'

const comment = (id: string, parent: string | null): CommentView => ({
  id,
  parent,
  postId: 'p',
  author: `Author of ${id}`,
  email: '',
  url: '',
  body: id,
  status: 'approved',
  createdAt: '2026-01-01T00:00:00.000Z',
  updatedAt: '2026-01-01T00:00:00.000Z',
})

/** Formats a thread as `a(b c) ?x(d)`, with replies in parentheses and `?` for a hidden parent. */
function formatThread(nodes: readonly ThreadNode[]): string {
  return nodes
    .map(({ id, comment, replies, inReplyTo, elsewhere }) => {
      const name = `${comment === undefined ? '?' : ''}${id}`
      const to =
        inReplyTo ?? (elsewhere === undefined ? undefined : { id: `elsewhere ${elsewhere}` })
      return `${name}${to === undefined ? '' : `→${to.id}`}${replies.length === 0 ? '' : `(${formatThread(replies)})`}`
    })
    .join(' ')
}

const arranged = (pairs: string, isComplete = true): string =>
  formatThread(
    arrangeThread(
      pairs.split(' ').map((pair) => comment(pair.split('<')[0] ?? '', pair.split('<')[1] ?? null)),
      { isComplete },
    ),
  )

describe('arrangeThread', () => {
  test('nests replies under their parents in chronological order', () => {
    expect(arranged('a b c<a d<b e<a f<c')).toBe('a(c(f) e) b(d)')
  })

  test('nests a reply that precedes its parent', () => {
    expect(arranged('c<a a b')).toBe('a(c) b')
  })

  test('flattens replies beyond the depth limit and records their parent', () => {
    expect(arranged('a b<a c<b d<c e<d f<e g<c')).toBe('a(b(c(d e→d f→e g)))')
  })

  test('groups replies to a hidden comment under a placeholder', () => {
    expect(arranged('a b<x c d<x e<b')).toBe('a ?x(b(e) d) c')
  })

  test('puts a reply at the top level if its parent may be on another page', () => {
    expect(arranged('a b<x c<b', false)).toBe('a b→elsewhere x(c)')
  })

  test.each([
    ['a<a', 'a'],
    ['a<b b<a', 'a(b)'],
    ['c<a a<b b<a', 'a(c b)'],
  ])('includes each comment of a reply cycle once: %s', (pairs, drawing) => {
    expect(arranged(pairs)).toBe(drawing)
  })

  test('includes every comment once and within the depth limit, for any input', async () => {
    const id = fc.integer({ min: 0, max: 14 }).map(String)
    const list = fc.uniqueArray(
      fc.record({ id, parent: fc.option(id) }).map((each) => comment(each.id, each.parent)),
      { selector: (each) => each.id },
    )
    await fc.assert(
      fc.property(list, fc.boolean(), (comments, isComplete) => {
        const seen: string[] = []
        const walk = (nodes: readonly ThreadNode[], depth: number): void => {
          if (nodes.length > 0) expect(depth).toBeLessThanOrEqual(commentDepthMax)
          for (const node of nodes) {
            if (node.comment !== undefined) seen.push(node.id)
            walk(node.replies, depth + 1)
          }
        }
        walk(arrangeThread(comments, { isComplete }), 1)
        expect(seen.sort()).toEqual(comments.map((each) => each.id).sort())
      }),
    )
  })

  test('handles a chain of 500 replies', () => {
    const chain = Array.from({ length: 500 }, (_each, n) =>
      comment(`${n}`, n === 0 ? null : `${n - 1}`),
    )
    expect(arrangeThread(chain.reverse(), { isComplete: true })).toHaveLength(1)
  })
})
