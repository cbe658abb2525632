import { readFile } from 'node:fs/promises'
import type { ContentStore } from 'ringpost'

/** Adds the sample posts. The idempotency keys make it safe to run at every start. */
export async function seed(store: ContentStore): Promise<void> {
  const bytes = await readFile(new URL('boat.png', import.meta.url))
  const { url } = await store.media.upload({ name: 'boat.png', bytes })
  for (const post of [
    { title: 'Reading the tides', tags: ['Sea'], body: 'High water comes *later* each day.' },
    { title: 'Three knots', tags: ['Gear'], body: 'Learn the bowline, the reef and the hitch.' },
    { title: 'Provisions', tags: ['Gear'], body: 'For a day on the water:\n\n- tea\n- milk' },
    { title: 'Red boats', tags: ['Sea'], body: `They sail at dawn.\n\n![A red boat](${url})` },
  ])
    await store.posts.create({ ...post, status: 'published' }, { idempotencyKey: post.title })
}
