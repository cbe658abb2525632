/** How every implementation of `Search` must filter. */

import { describe, expect, test } from 'vitest'

import { resolveFacets } from '../../src/search/index/facets.ts'
import { blogOn, memoryRiak } from '../support/open-blog.ts'
import { until } from '../support/program.ts'
import {
  edit,
  publish,
  titlesOf,
  waitForHits,
  waitMs,
  type StartSearch,
} from './search.contract.ts'

type Filters = Parameters<typeof resolveFacets>[1]

export function describeFilterContract(start: StartSearch): void {
  async function open() {
    const blog = await blogOn(memoryRiak())
    const fields = { body: 'otter', tags: ['Sea'], author: 'Ana Lund and Bo Ek' }
    const id = await publish(blog, { ...fields, title: 'A' })
    await publish(blog, { title: 'B', body: 'otter heron', tags: ['CI/CD'], type: 'recipe' })
    await publish(blog, { title: 'C', body: 'otter sea recipe Ana Lund', kind: 'page' })
    for (const hidden of [{ status: 'draft' }, { unlisted: true }] as const)
      await publish(blog, { ...fields, ...hidden, title: 'Hidden' })
    await publish(blog, { ...fields, title: 'Later', publishedAt: '2999-01-01T00:00:00Z' })
    const search = start(blog)
    await waitForHits(search, 'otter', ['A', 'B', 'C'])
    const find = async (query: string, filters: Filters, offset = 0) => {
      const filter = await resolveFacets(blog, filters)
      return until('a response', waitMs, () => search.find(query, { offset, limit: 9, filter }))
    }
    return { blog, id, find }
  }

  describe('filters', () => {
    test('select and count listed posts by tag, author, kind and type, not by their words', async () => {
      const { find } = await open()
      const cases: readonly (readonly [Filters, readonly string[]])[] = [
        [{ tag: 'SEA' }, ['A']],
        [{ tag: 'sea,CI/CD' }, ['A', 'B']],
        [{ author: 'Ana Lund' }, ['A']],
        [{ author: 'bo-ek' }, ['A']],
        [{ author: 'Ana' }, []],
        [{ kind: 'page' }, ['C']],
        [{ type: 'recipe' }, ['B']],
        [{ kind: 'post', author: 'Ann' }, ['B']],
        [{ tag: 'sea', type: 'recipe' }, []],
      ]
      for (const [filters, titles] of cases) {
        const found = await find('otter', filters)
        const actual = [titlesOf(found).toSorted(), found.total]
        expect(actual, JSON.stringify(filters)).toEqual([titles, titles.length])
      }
      expect(await find('otter', { tag: 'sea' }, 50_000)).toMatchObject({ results: [], total: 1 })
    })

    test('apply to the fallback to some terms, and to the suggestion without quotes', async () => {
      const { find } = await open()
      const loose = await find('otter heron', { tag: 'sea' })
      expect([titlesOf(loose), loose.isLoose]).toEqual([['A'], true])
      expect((await find('"heron otter"', { type: 'recipe' })).meant).toBe('heron otter')
      expect((await find('"heron otter"', { type: 'event' })).meant).toBeUndefined()
    })

    test('follow an edit that changes no word', async () => {
      const { blog, id, find } = await open()
      await edit(blog, id, { type: 'event', kind: 'page' })
      const count = async (filters: Filters) => (await find('otter', filters)).total
      await until('the edit is indexed', waitMs, async () => (await count({ type: 'event' })) === 1)
      expect([await count({ kind: 'page' }), await count({ kind: 'post' })]).toEqual([2, 1])
    })
  })
}
