/** `startCluster` of `ringpost/testing`, whose servers also expose their internal `Blog`. */

import type { PostInput, PostView } from '../../src/store/blog/blog.ts'
import { openCluster } from '../../src/testing/cluster.ts'
import { createProxy } from '../../src/testing/process-proxy.ts'
import { administrator as by } from '../../src/testing/simulator/workloads/workload.ts'
import type { BlogServer } from '../../src/testing/simulator/world/blog-server.ts'
import type { CallDriver } from '../../src/testing/time-driver.ts'
import type { ClusterOptions, StoreCluster, StoreServer } from '../../src/testing/types.ts'

export function exposeBlog(server: BlogServer, time: CallDriver) {
  const blog = createProxy(server, time, 'blog', () => server.blog)
  function requirePost(id: string, post: PostView | undefined): PostView {
    if (post === undefined) throw new Error(`there is no post with the id ${id}`)
    return post
  }
  return {
    blog,
    /** The post is published unless `fields` sets another status. */
    createPost: async (fields: PostInput) =>
      (await blog.posts.create({ status: 'published', ...fields }, { by })).post,
    async editPost({ id, revision }: Pick<PostView, 'id' | 'revision'>, change: PostInput) {
      const options = { by, ifMatch: revision.split('.'), mode: 'change' } as const
      return requirePost(id, (await blog.posts.save(id, change, options))?.post)
    },
    readPost: async (id: string) => requirePost(id, await blog.posts.read(id, { seen: [] })),
  }
}

export type TestServer = StoreServer & ReturnType<typeof exposeBlog>

type WithBlogs<Servers> = { readonly [Index in keyof Servers]: TestServer }

export type TestCluster<Servers extends number = number> = Omit<StoreCluster, 'servers'> & {
  readonly servers: WithBlogs<StoreCluster<Servers>['servers']>
}

export async function startCluster<Servers extends number = 2>(
  options: ClusterOptions<Servers> = {},
): Promise<TestCluster<Servers>> {
  const cluster = await openCluster(options, (server, simulated, time) => {
    Object.assign(server, exposeBlog(simulated, time))
  })
  return cluster as unknown as TestCluster<Servers>
}
