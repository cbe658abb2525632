/** A fixture for erasure tests: one post has a marker word in every field and related object. */

import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { blogOn } from './open-blog.ts'

export const by = 'ana'
export const word = 'zebrafish'

export interface FilledBlog {
  readonly riak: RiakKv
  readonly blog: Blog
  /** The post that contains the marker word. */
  readonly id: string
  /** Another post in the same month that shares a tag. */
  readonly other: string
  readonly file: string
}

export async function fillErasable(riak: RiakKv, creator: string = by): Promise<FilledBlog> {
  const blog = await blogOn(riak)
  const { file } = await blog.media.put({
    bytes: Buffer.from(`a picture of a ${word}`),
    name: `${word}.txt`,
    contentType: 'text/plain',
    by: word,
  })
  await blog.media.addRedirects(file.hash, [`uploads/${word}.txt`])
  const { post } = await blog.posts.create(
    {
      title: `The ${word}`,
      body: `A ${word}: ![](/media/${file.hash}/${word}.txt)`,
      summary: word,
      tags: ['fish', word],
      aliases: [`old/${word}.html`],
      status: 'published',
    },
    { by: creator },
  )
  const { id } = post
  await blog.posts.save(
    id,
    { title: `${word} again`, slug: `${word}-2`, tags: ['fish', `${word}s`] },
    { ifMatch: '*', mode: 'change', by: word },
  )
  await blog.drafts.save(id, word, {
    fields: { title: word, body: word },
    basedOn: [],
    replaces: [],
  })
  const comment = {
    author: word,
    email: `${word}@example.org`,
    url: `https://${word}.example/`,
    body: `I saw a ${word}`,
  }
  await blog.comments.add(id, comment, { verdict: 'approved' })
  await blog.comments.add(id, { ...comment, body: `no ${word}` }, { verdict: 'pending' })
  const other = await blog.posts.create(
    { title: 'Trout', body: 'A trout', tags: ['fish'], status: 'published' },
    { by },
  )
  await blog.settle()
  return { riak, blog, id, other: other.post.id, file: file.hash }
}
