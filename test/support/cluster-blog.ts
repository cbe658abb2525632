/** A blog server on three embedded nodes, for store outage tests. */

import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { ListeningCluster, type ListeningClusterOptions } from './listening-cluster.ts'
import { createToken, serve, until, type RunningServer, type ProcessFixture } from './program.ts'

export interface ClusterBlog {
  readonly cluster: ListeningCluster
  readonly server: RunningServer
  readonly env: Readonly<Record<string, string>>
  readonly token: string
  /** Creates a post through the API. @param key - the idempotency key. */
  write(title: string, key?: string): Promise<Response>
  killAllNodes(): Promise<void>
  recoverAllNodes(): Promise<void>
}

const secret = 'a secret of thirty-two characters!!'

/** The environment for running `ringpost serve` on these nodes with its own data folder. */
export function clusterServerEnv(
  cluster: ListeningCluster,
  fixture: ProcessFixture,
  name: string,
): Record<string, string> {
  return {
    RIAK_NODES: cluster.addresses.join(','),
    RINGPOST_DATA: join(fixture.path(), name),
    SESSION_SECRET: secret,
  }
}

/** @param options.known - how many of the three nodes RIAK_NODES lists. Defaults to all. */
export async function openClusterBlog(
  fixture: ProcessFixture,
  options: ListeningClusterOptions & { readonly known?: number } = {},
): Promise<ClusterBlog> {
  const cluster = await ListeningCluster.open(options)
  onTestFinished(() => cluster.close())
  const known = cluster.addresses.slice(0, options.known)
  const env = { ...clusterServerEnv(cluster, fixture, 'first'), RIAK_NODES: known.join(',') }
  const server = fixture.remember(await serve(env))
  const token = await createToken(env)
  return {
    cluster,
    server,
    env,
    token,
    write: (title, key) => writePost(server.url, token, title, key),
    killAllNodes: async () => {
      await Promise.all(cluster.addresses.map((_, n) => cluster.kill(n)))
    },
    recoverAllNodes: async () => {
      for (const n of cluster.addresses.keys()) await cluster.start(n)
    },
  }
}

export function writePost(
  url: string,
  token: string,
  title: string,
  key?: string,
): Promise<Response> {
  return fetch(`${url}/api/posts`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      ...(key === undefined ? {} : { 'idempotency-key': key }),
    },
    body: JSON.stringify({
      title,
      body: `Text of ${title}.`,
      tags: ['story'],
      status: 'published',
    }),
  })
}

/** Publishes a post and waits until its page and listings show it. @returns its slug. */
export async function publish(url: string, token: string, title: string): Promise<string> {
  const response = await writePost(url, token, title)
  if (response.status !== 201) throw new Error(`${response.status}: ${await response.text()}`)
  const { slug } = (await response.json()) as { readonly slug: string }
  await until(`${title} is shown`, 30_000, async () => {
    const pages = await Promise.all(
      [`/posts/${slug}`, '/tags/story', '/'].map((path) => fetch(url + path)),
    )
    const texts = await Promise.all(pages.map((page) => page.text()))
    return texts.every((text) => text.includes(title))
  })
  return slug
}
