/** A blog server on a simulated host, across crashes and restarts. */

import type { Blog } from '../../../store/blog/blog.ts'
import { startBlogProcess, type BlogPorts, type BlogProcess } from './blog-process.ts'
import { ClientHost, type ClientHostOptions } from './client-host.ts'
import { mountFile } from './storage.ts'
import { blogUrl, type Server } from './system.ts'

export interface ServerOptions
  extends
    ClientHostOptions,
    Pick<BlogPorts, 'seed' | 'services' | 'runsWorkers' | 'servesAdditionalSites'> {
  readonly onOpen: (blog: Blog, server: BlogServer) => void
}

export class BlogServer extends ClientHost<BlogProcess> implements Server {
  /** Undefined unless the server follows the ring. */
  readonly seed: string | undefined
  readonly #files = new Map<string, Uint8Array>()

  constructor(options: ServerOptions) {
    super(options, (owner) =>
      startBlogProcess({
        ...options,
        ...owner,
        network: options.network.attach(owner),
        file: (name) => mountFile(this.#files, name, owner),
        onOpen: (blog) => options.onOpen(blog, this),
      }),
    )
    this.seed = options.seed
  }

  /** The store of the latest process, which may have crashed. */
  get blog(): Blog {
    return this.process.blog
  }

  /** Empties the data folder of a stopped server, except for the ring's members, because its seed may have left. */
  deleteFiles(): void {
    for (const name of this.#files.keys()) if (name !== 'members') this.#files.delete(name)
  }

  fetch(path: string, init: RequestInit): Promise<readonly [Response, string]> {
    return this.run(async ({ fetch }) => {
      const response = await fetch(new Request(blogUrl + path, init))
      return [response, await response.text()]
    })
  }

  store<T>(work: (blog: Blog) => Promise<T>): Promise<T> {
    return this.run(({ blog }) => work(blog))
  }
}
