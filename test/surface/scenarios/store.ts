/** What programs do with `openStore`, from 0.2.0 on. */

import type * as Library from '../releases/0.2.0/index.d.ts'
import { pick, pluck, type Scenarios } from './scenario.ts'

export const storeScenarios: Scenarios = {
  async 'merging and moderating with openStore'({ library, riakNode, observe }) {
    const { openStore } = library as unknown as typeof Library
    const store = await openStore({ nodes: [riakNode], site: 'open-store' })
    const { posts, comments } = store
    try {
      const fields = { title: 'Boats', body: 'Red boats sail at dawn.', tags: ['Sea'] }
      const post = await posts.create({ ...fields, status: 'published' })
      await posts.update(post, { body: 'Blue boats sail at dawn.' })
      const merged = await posts.update(post, { body: 'Red boats sail at noon.' })
      observe('merged', pick(merged, 'body', 'slug', 'tags', 'isPublic', 'conflicts'))

      const held = await comments.add(post.id, { author: 'A', body: 'Hello', status: 'pending' })
      observe('moderated', pluck([held, await comments.moderate(held, 'approved')], 'status'))

      await posts.update(merged, { title: 'Ships' })
      await posts.update(merged, { title: 'Yachts' })
      observe('conflicts', pluck(await posts.conflicts(post.id), 'field'))
      observe('stale deletion', pick(await posts.delete(post), 'status', 'isPublic'))
    } finally {
      await store.close()
    }
  },
}
