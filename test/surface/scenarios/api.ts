/** What scripts and front ends do with the JSON API. */

import { picture } from '../../golden/blog/words.ts'
import { until } from '../../support/program.ts'
import { createPost, latest, pluck, summarise, type Scenarios } from './scenario.ts'

export const apiScenarios: Scenarios = {
  async 'publishing a post'({ api, anonymous, observe }) {
    const body = '## Water\n\nIt *boils* at `100`.\n\n- [Home](/)\n\n<script>x</script>'
    const post = await createPost(api, { title: 'Café & Tea', body, tags: ['CI/CD', 'Hot Tea'] })
    observe('response', post.json)
    observe('Location', post.headers.get('location')?.replace(post.path, '/PATH'))
    const cached = { 'if-none-match': post.base['if-match'] }
    observe('If-None-Match', summarise(await anonymous(`GET ${post.path}`, undefined, cached)))
    observe('page', summarise(await anonymous(`GET /posts/${String(post.json['slug'])}`)))
  },

  async 'reading posts that are not listed'({ api, anonymous, observe }) {
    const variants = {
      draft: { status: 'draft' },
      scheduled: { publishedAt: '2999-01-01T02:00:00+02:00' },
      unlisted: { unlisted: true },
      page: { kind: 'page' },
    }
    for (const [title, fields] of Object.entries(variants)) {
      const { path } = await createPost(api, { title, tags: ['hidden'], ...fields })
      observe(title, summarise(await anonymous(`GET ${path}`)))
      observe(
        `${title}, with a token`,
        summarise(await api(`GET ${path}`), 'status', 'publishedAt'),
      )
    }
    observe('tag', summarise(await anonymous('GET /api/tags/hidden'), 'posts'))
  },

  async 'omitting fields in PATCH and PUT'({ api, observe }) {
    const fields = { summary: 'Short.', tags: ['omit'], commentsClosed: true, slug: 'omit' }
    const { path } = await createPost(api, { title: 'Omitted', ...fields })
    for (const method of ['PATCH', 'PUT']) {
      const saved = await api(`${method} ${path}`, { title: method, body: 'New.' }, latest)
      observe(method, summarise(saved, 'title', 'status', 'publishedAt', ...Object.keys(fields)))
    }
  },

  async 'saving a post as it was read'({ api, observe }) {
    const { path, json, base } = await createPost(api, { title: 'Same', tags: ['Round Trip'] })
    const saved = await api(`PUT ${path}`, json, base)
    observe('same revision', saved.json['revision'] === json['revision'])
    observe('edited', (await api(`PUT ${path}`, { ...json, body: 'Edited.' }, base)).json)
  },

  async 'unpublishing, deleting and republishing'({ api, anonymous, observe }) {
    const publishedAt = '2020-01-01T00:00:00Z'
    const { path, json, base } = await createPost(api, { title: 'Cycle', publishedAt })
    const read = async () => summarise(await anonymous(`GET ${path}`), 'publishedAt')
    await api(`PUT ${path}`, { ...json, status: 'draft' }, base)
    observe('unpublished', await read())
    await api(`DELETE ${path}`, undefined, latest)
    observe('deleted', await read())
    await api(`PATCH ${path}`, { status: 'published' }, latest)
    observe('republished', await read())
  },

  async 'reusing and changing a slug'({ api, anonymous, observe }) {
    const { path } = await createPost(api, { title: 'Twin' })
    observe('second post', summarise(await createPost(api, { title: 'Twin' }), 'slug'))
    observe('changed', summarise(await api(`PATCH ${path}`, { slug: 'single' }, latest), 'slug'))
    const { status, headers } = await anonymous('GET /posts/twin')
    observe('former URL', [status, headers.get('location')])
  },

  async 'retrying with an idempotency key'({ api, observe }) {
    const send = (title: string) => api('POST /api/posts', { title }, { 'idempotency-key': 'once' })
    const [first, retry] = [await send('Once'), await send('Once')]
    observe('retry', [retry.status, retry.json['id'] === first.json['id']])
    observe('other content', summarise(await send('Twice')))
  },

  async 'paging through a tag and reading its feed'({ api, anonymous, observe }) {
    for (const day of [2, 1, 3]) {
      const publishedAt = `2021-03-0${day}T12:00:00Z`
      await createPost(api, { title: `Day ${day}`, tags: ['Diary'], publishedAt })
    }
    const list = 'GET /api/tags/diary?limit=2&view=summary'
    const { json } = await anonymous(list)
    observe('first page', pluck(json['posts'], 'slug'))
    observe('last page', (await anonymous(`${list}&cursor=${String(json['next'])}`)).json)
    observe('feed', pluck((await anonymous('GET /tags/diary/feed.json')).json['items'], 'url'))
  },

  async 'searching posts'({ api, anonymous, observe }) {
    await createPost(api, { title: 'Private samovar', status: 'draft' })
    await createPost(api, { title: 'Public samovar' })
    const drafts = await api('GET /api/posts?status=draft&find=samovar')
    observe('drafts', pluck(drafts.json['posts'], 'slug'))
    const found = await until('the post is indexed', 30_000, async () => {
      const { text, json } = await anonymous('GET /api/search?q=samovar')
      return text.includes('public-samovar') && json['isWhole'] === true && json
    })
    observe('public', found)
  },

  async 'reading the revision history'({ api, observe }) {
    const { path, json } = await createPost(api, { title: 'History', body: 'First.' })
    await api(`PATCH ${path}`, { body: 'Second.' }, latest)
    observe('list', pluck((await api(`GET ${path}/revisions`)).json['revisions'], 'by'))
    observe('first', (await api(`GET ${path}/revisions/${String(json['revision'])}`)).json)
  },

  async 'autosaving without changing the post'({ api, observe }) {
    const { path } = await createPost(api, { title: 'Autosave' })
    await api(`PUT ${path}/draft`, { fields: { title: 'Autosave', body: 'Half a sen' } })
    observe('autosave', pluck((await api(`GET ${path}/draft`)).json['versions'], 'fields'))
    observe('post', summarise(await api(`GET ${path}`), 'body'))
  },

  async 'sending invalid requests'({ api, anonymous, observe }) {
    const { path } = await createPost(api, { title: 'Errors' })
    const invalid = await api('POST /api/posts', { title: 7, tags: 'a' })
    observe('fields', [summarise(invalid), pluck(invalid.json['errors'], 'field')])
    observe('no token', summarise(await anonymous('POST /api/posts', { title: 'No' })))
    observe('no If-Match', summarise(await api(`PATCH ${path}`, { title: 'No' })))
    const other = await createPost(api, { title: 'Other' })
    observe('foreign revision', summarise(await api(`PATCH ${path}`, { title: 'No' }, other.base)))
    observe('unknown post', summarise(await api('GET /api/posts/unknown')))
    observe('limit', summarise(await api('GET /api/posts?limit=0')))
    const misnamed = await api('POST /api/posts', { title: 'Misnamed', content: 'Text.' })
    observe('content instead of body', summarise(misnamed, 'body'))
  },

  async 'commenting, replying and moderating'({ api, anonymous, observe }) {
    const { path } = await createPost(api, { title: 'Discussed' })
    const list = async () =>
      pluck((await anonymous(`GET ${path}/comments`)).json['comments'], 'body')
    const comment = { author: 'Dana', email: 'dana@blog.example', body: 'It does *boil*.' }
    const { status, json } = await anonymous(`POST ${path}/comments`, comment)
    observe('submitted', [status, json, 'email' in json, await list()])
    const reply = { author: 'Ann', body: 'Thanks.', parent: json['id'] }
    for (const decision of ['approved', 'spam', 'deleted']) {
      const decided = await api(`PATCH /api/comments/${String(json['id'])}`, { status: decision })
      if (decision === 'approved') await api(`POST ${path}/comments`, reply)
      observe(decision, [summarise(decided, 'status', 'email'), await list()])
    }
    await api(`PATCH ${path}`, { commentsClosed: true }, latest)
    observe('closed', summarise(await anonymous(`POST ${path}/comments`, reply)))
  },

  async 'retrying a comment and restoring it from spam'({ api, observe }) {
    const { path } = await createPost(api, { title: 'Retried' })
    const send = (key: string, body: string) =>
      api(`POST ${path}/comments`, { author: 'Eve', body }, { 'idempotency-key': key })
    const { json } = await send('a', 'One.')
    observe('retry', summarise(await send('a', 'One.'), 'status'))
    await send('b', 'Two.')
    for (const status of ['spam', 'approved'])
      await api(`PATCH /api/comments/${String(json['id'])}`, { status })
    observe('list', pluck((await api(`GET ${path}/comments`)).json['comments'], 'status'))
  },

  async 'saving a draft that was published meanwhile'({ api, observe }) {
    const { path, json, base } = await createPost(api, { title: 'Tpyo', status: 'draft' })
    await api(`PATCH ${path}`, { status: 'published' }, base)
    const saved = await api(`PUT ${path}`, { ...json, title: 'Typo' }, base)
    observe('result', summarise(saved, 'title', 'status', 'publishedAt', 'conflicts'))
  },

  async 'sending the fields and parameters of another platform'({ api, observe }) {
    const fields = [{ author: null }, { author: { name: 'Ann' } }, { language: null }]
    const created = fields.map((each) => api('POST /api/posts', { title: 'Foreign', ...each }))
    observe(
      'fields',
      (await Promise.all(created)).map((each) => summarise(each, 'author')),
    )
    const queries = ['tag=', 'order=date', 'include=authors', 'status=draft&order=desc', 'pr=0']
    const lists = queries.map((query) => api(`GET /api/posts?${query}`))
    observe('parameters', pluck(await Promise.all(lists), 'status'))
  },

  async 'forwarding a comment from another origin'({ api, anonymous, observe }) {
    const { path } = await createPost(api, { title: 'Forwarded' })
    const [comment, headers] = [{ author: 'Ida', body: 'Hi.' }, { origin: 'https://www.example' }]
    observe(
      'result',
      summarise(await anonymous(`POST ${path}/comments`, comment, headers), 'status'),
    )
  },

  async 'uploading an image'({ api, observe }) {
    const form = new FormData()
    form.set('file', new File([picture.bytes], picture.name, { type: picture.contentType }))
    const { status, json } = await api('POST /api/media', form)
    observe('uploaded', [status, json])
    observe('uploaded again', summarise(await api('POST /api/media', form), 'url'))
  },

  async 'defining a content type'({ api, observe }) {
    const properties = { isbn: { type: 'string' }, pages: { type: 'integer' } }
    const kinds = [{ name: 'book', schema: { type: 'object', title: 'Book', properties } }]
    observe('settings', summarise(await api('PATCH /api/settings', { kinds }), 'kinds'))
    const data = { isbn: '1', pages: 10 }
    const { path, base } = await createPost(api, { title: 'Book', type: 'book', data })
    const save = (change: object) => api(`PATCH ${path}`, { data: { ...data, ...change } }, base)
    await save({ isbn: '2' })
    observe('merged', summarise(await save({ pages: 20 }), 'type', 'data', 'conflicts'))
    observe('invalid', summarise(await save({ pages: 'many' })))
  },

  async 'creating and revoking a token'({ api, observe }) {
    const { json } = await api('POST /api/tokens', { name: 'reader', scope: 'read' })
    const headers = { authorization: `Bearer ${String(json['token'])}` }
    const read = async () => summarise(await api('GET /api/posts?status=draft', undefined, headers))
    observe('read', await read())
    observe('write', summarise(await api('POST /api/posts', { title: 'No' }, headers)))
    await api(`DELETE /api/tokens/${String(json['id'])}`)
    observe('revoked', await read())
  },

  async 'erasing a post'({ api, anonymous, observe }) {
    const { path, json } = await createPost(api, { title: 'Erased' })
    await api(`POST ${path}/comments`, { author: 'Finn', body: 'Goodbye.' })
    const target = { kind: 'post', id: json['id'] }
    observe('preview', (await api('POST /api/erasures/preview', target)).json)
    await api('POST /api/erasures', target)
    await until(
      'it is erased',
      30_000,
      async () => !(await api(`GET ${path}`)).text.includes('Text.'),
    )
    observe('post', summarise(await anonymous(`GET ${path}`)))
  },
}

/** Features that 18d9da53 does not have. */
export const frontEndScenarios: Scenarios = {
  async 'filtering posts and selecting fields'({ api, anonymous, observe }) {
    for (const [at, author] of ['Ana Lund', 'Ana Lund and Ben', 'Ben'].entries()) {
      const publishedAt = `201${at}-06-01T00:00:00Z`
      await createPost(api, { title: `Filter ${at}`, tags: ['filter'], author, publishedAt })
    }
    for (const query of ['author=ana-lund', 'order=oldest', 'from=2011-01-01', 'slug=filter-0']) {
      const { json } = await anonymous(`GET /api/posts?tag=filter&fields=url,commentCount&${query}`)
      observe(query, json['posts'])
    }
  },

  async 'detecting ignored input'({ api, observe }) {
    const send = (prefer: string) => api('POST /api/posts?x=1', { title: 'X', y: 1 }, { prefer })
    observe('lenient', (await send('handling=lenient')).headers.get('ringpost-ignored'))
    observe('strict', summarise(await send('handling=strict')))
  },

  async 'renaming a tag'({ api, observe }) {
    const { path } = await createPost(api, { title: 'Renamed tag', tags: ['Old Name'] })
    observe('response', (await api('PATCH /api/tags/old-name', { name: 'New Name' })).json)
    observe('post', summarise(await api(`GET ${path}`), 'tags', 'tagNames'))
  },

  async 'following the change feed'({ api, observe }) {
    const post = await createPost(api, { title: 'Followed' })
    let query = ''
    const change = await until('the feed has the post', 30_000, async () => {
      const { json } = await api(`GET /api/changes${query}`)
      query = `?since=${String(json['next'])}`
      return (json['changes'] as { id: string }[]).find(({ id }) => id === post.json['id'])
    })
    observe('change', change)
  },

  async 'adding and removing a subscriber'({ api, observe }) {
    const email = 'gus@blog.example'
    const { status, json } = await api('POST /api/subscribers', { email, confirmed: true })
    observe('added', [status, json])
    observe('removed', summarise(await api(`DELETE /api/subscribers/${email}`), 'state'))
  },
}
