/** What programs do with the package. */

import type { Blog } from '../releases/18d9da53/index.d.ts'
import { pick, pluck, type Context, type Scenarios } from './scenario.ts'

const by = 'ann'
const hello = { title: 'Hello', body: 'One.\n\nTwo.', tags: ['Code'], status: 'published' } as const
const config = { publicUrl: 'https://blog.example', secret: 's'.repeat(32), trustProxy: 0 }

function withBlog(
  site: string,
  use: (blog: Blog, context: Context) => Promise<void>,
): Scenarios[string] {
  return async (context) => {
    const riak = await context.library.connectRiak({ nodes: [context.riakNode] })
    const blog = await context.library.openBlog({ riak, site })
    try {
      await blog.ring.start()
      await use(blog, context)
    } finally {
      await blog.stop()
      await riak.stop()
    }
  }
}

export const libraryScenarios: Scenarios = {
  'saving and listing posts with the library': withBlog('saving', async (blog, { observe }) => {
    const { post } = await blog.posts.create(hello, { by })
    const options = { ifMatch: [post.revision], mode: 'change', by } as const
    await blog.posts.save(post.id, { body: 'First.\n\nTwo.', slug: 'moved' }, options)
    const saved = await blog.posts.save(post.id, { body: 'One.\n\nSecond.' }, options)
    observe('merged', [saved?.merge, pick(saved?.post, 'body', 'slug', 'author', 'conflicts')])
    await blog.settle()
    observe('former slug', pick(await blog.posts.bySlug('hello'), 'kind', 'slug'))
    observe('listing', (await blog.listings.page({ kind: 'all' }, { limit: 5 })).entries)
    observe('tags', await blog.listings.tags())
    observe('index differences', await blog.jobs.verify())
  }),

  'handling errors of the library': withBlog('errors', async (blog, { library, observe }) => {
    const invalid = { ...hello, publishedAt: 'soon' }
    const error = await blog.posts.create(invalid, { by }).catch((thrown: unknown) => thrown)
    const isInvalid = error instanceof library.InvalidInputError
    observe('invalid', isInvalid && [error.code, pluck(error.issues, 'field')])
    observe('unknown id', await blog.posts.read(blog.posts.freshId()))
    observe('unknown slug', await blog.posts.bySlug('unknown'))
  }),

  'moderating and editing a comment with the library': withBlog(
    'talk',
    async (blog, { observe }) => {
      const { post } = await blog.posts.create(hello, { by })
      const input = { author: 'Dana', body: 'Nice.' }
      const id = (await blog.comments.add(post.id, input, { verdict: 'pending' }))?.comment.id ?? ''
      observe('queue', await blog.comments.queueCount('pending'))
      observe('approved', pick(await blog.comments.moderate(id, 'approved', by), 'status'))
      await blog.settle()
      observe('count', (await blog.comments.counts([post.id])).get(post.id))
      observe('edited', pick(await blog.comments.edit(id, { body: 'Great.' }), 'body', 'status'))
    },
  ),

  'calling renamed methods of the library': withBlog('renamed', async (blog, { observe }) => {
    const { id, token } = await blog.tokens.create({ name: 'old', scope: 'read' })
    observe('token', await blog.tokens.authenticate(token))
    observe('revoked', [await blog.tokens.end(id), await blog.tokens.authenticate(token)])
    await blog.leadToTags(new Map([['category/code', 'code']]))
    observe('tag redirects', [...(await blog.tagAddresses())])
  }),

  'following links to author pages': withBlog('bylines', async (blog, { library, observe }) => {
    for (const author of ['Department of Health and Human Services', 'Ida (Lab, Oslo) & Jo'])
      await blog.posts.create({ ...hello, author }, { by })
    await blog.settle()
    const app = library.createApp({ blog, config })
    const keys = {
      'split at commas': ['department-of-health-and-human-services', 'ida-lab', 'oslo-jo'],
      'split into co-authors': ['department-of-health', 'human-services', 'ida-lab-oslo', 'jo'],
    }
    for (const [step, list] of Object.entries(keys)) {
      const paths = list.flatMap((key) => [`/authors/${key}`, `/authors/${key}/feed.atom`])
      observe(
        step,
        pluck(await Promise.all(paths.map(async (path) => app.request(path))), 'status'),
      )
    }
    await app.close()
  }),

  'passing untyped values from JavaScript': withBlog(
    'untyped',
    async (blog, { library, observe }) => {
      const input: object = { language: null, math: null }
      const saved = await blog.posts.create({ ...hello, ...input }, { by }).catch(() => undefined)
      observe('post', saved?.post.slug)
      const changes: readonly object[] = [
        { secret: Buffer.alloc(32, 0xfe) },
        { secret: undefined },
        { trustProxy: Number.NaN, sendsMail: 'smtp', setup: null },
        { publicUrl: 'localhost:3000' },
      ]
      const serveHomePage = async (change: object): Promise<number> => {
        const log = { write: () => undefined }
        const app = library.createApp({ blog, log, config: { ...config, ...change } })
        const { status } = await app.request('/')
        await app.close()
        return status
      }
      observe('config', pluck(await Promise.allSettled(changes.map(serveHomePage)), 'value'))
    },
  ),

  'serving pages with createApp': withBlog('pages', async (blog, { library, observe }) => {
    await blog.posts.create(hello, { by })
    const app = library.createApp({ blog, config })
    await app.start()
    const feeds = ['/feed.atom', '/feed.rss', '/feed.json', '/sitemap.xml']
    for (const path of ['/', '/posts/hello', '/tags/code', '/posts/unknown', '/admin', ...feeds]) {
      const response = await app.request(path)
      const hasPost = (await response.text()).includes('/posts/hello')
      observe(path, [response.status, response.headers.get('content-type'), hasPost])
    }
    await app.close()
  }),
}
