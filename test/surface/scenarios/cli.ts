/** What shell scripts do with the CLI. */

import { createPost, pick, summarise } from './scenario.ts'
import type { Context, Json, Scenarios } from './scenario.ts'

const markdown = (title: string, tag: string, body: string): string =>
  `---\ntitle: ${title}\ntags: [${tag}]\n---\n${body}\n`

/** Uses an uncached query, which sees the writes of a command immediately. */
async function findPosts({ api }: Context, term: string, ...fields: readonly string[]) {
  const { json } = await api(`GET /api/posts?status=published&find=${term}`)
  return (json['posts'] as Json[])
    .map((post) => pick(post, 'slug', 'title', 'body', ...fields))
    .toSorted((a, b) => String(a['slug']).localeCompare(String(b['slug'])))
}

export const cliScenarios: Scenarios = {
  async 'changing a setting with the CLI'({ cli, observe }) {
    observe('set', (await cli('settings set tagline Boiling')).code)
    observe('get', await cli('settings get tagline'))
    observe('unknown flag', await cli('settings get --unknown'))
  },

  async 'adding an account with the CLI'({ cli, observe }) {
    const add = () => cli('author add hana --role editor', 'seven-kettles-on-a-ring\n')
    observe('exit codes', [(await add()).code, (await add()).code])
    observe('list', (await cli('author list')).stdout.replace(/\d{4}-\d\d-\d\d/, 'DATE'))
  },

  async 'importing a Jekyll site, updating it and undoing the update'(context) {
    const { cli, writeFile, observe } = context
    const run = async (step: string, args: string) => {
      observe(step, [(await cli(args)).code, await findPosts(context, 'jekyll', 'publishedAt')])
    }
    const file = 'jekyll/_posts/2019-05-04-oolong.md'
    writeFile('jekyll/_config.yml', 'permalink: pretty\n')
    writeFile(file, markdown('Oolong', 'jekyll', 'It is partly oxidised.'))
    await run('dry run', 'import jekyll --dry-run')
    await run('imported', 'import jekyll')
    writeFile(file, markdown('Oolong', 'jekyll', 'It is partly oxidised, then rolled.'))
    await run('updated', 'import jekyll')
    await run('undone', 'imports undo --yes')
  },

  async 'importing a folder again after rewriting a file'(context) {
    for (const title of ['Spring\ndate: 2020-03-01', 'Autumn\ndate: 2020-10-01']) {
      context.writeFile('garden/now.md', markdown(title, 'garden', `${title.slice(0, 6)} work.`))
      await context.cli('import garden')
    }
    context.observe('posts', await findPosts(context, 'garden'))
  },

  async 'importing unrelated folders with the same file name'(context) {
    for (const title of ['Rye', 'Kites']) {
      context.writeFile(`${title}/note.md`, markdown(title, 'hobby', `${title} explained.`))
      await context.cli(`import ${title}`)
    }
    context.observe('posts', await findPosts(context, 'hobby'))
  },

  async 'restoring an export over a later edit'({ api, cli, observe }) {
    const { path, base } = await createPost(api, { title: 'Exported' })
    observe('export', (await cli('export backup.zip')).code)
    await api(`PATCH ${path}`, { body: 'Later.' }, base)
    observe('restore', (await cli('import backup.zip')).code)
    observe('post', summarise(await api(`GET ${path}`), 'body', 'status', 'conflicts'))
  },
}
