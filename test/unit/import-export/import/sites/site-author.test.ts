/** Posts without an author get the site's default author. */

import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { importInto, emptyForEach, writeInto, anyPostAt } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
  write('content/posts/mine.md', '---\ntitle: Mine\ndate: 2024-01-01\n---\nText')
  write('content/posts/hers.md', '---\ntitle: Hers\ndate: 2024-01-01\nauthors: [Mia]\n---\nText')
})

const write = (path: string, content: string): void => writeInto(root, { [path]: content })

const readAuthor = async (slug: string): Promise<string> => (await anyPostAt(blog, slug)).author

test.each([
  ['Hugo', 'hugo.toml', 'baseURL = "/"\n[params]\nauthor = "Ann Bee"\n'],
  ['Hugo', 'hugo.yaml', 'baseURL: /\nparams:\n  author: {email: a@b.example, name: Ann Bee}\n'],
  ['Zola', 'config.toml', 'base_url = "/"\nauthor = "Ann Bee"\n'],
  ['Zola', 'config.toml', 'base_url = "/"\nauthor = "a@b.example (Ann Bee)"\n'],
  ['Pelican', 'pelicanconf.py', "PATH = 'content'\nAUTHOR = 'Ann Bee'\n"],
])('reads the default author of a %s site from %s', async (_, name, config) => {
  write(name, config)
  expect(await importInto(blog, root)).toContain('created 2,')
  expect([await readAuthor('mine'), await readAuthor('hers')]).toEqual(['Ann Bee', 'Mia'])
})

test('does not add the default author to a post that was already imported', async () => {
  write('hugo.toml', 'baseURL = "/"\n')
  await importInto(blog, root)
  write('hugo.toml', 'baseURL = "/"\n[params]\nauthor = "Ann Bee"\n')
  expect(await importInto(blog, root)).toContain('updated 0, unchanged 2,')
})

test.each(['Ann Bee', '{name: Ann Bee, email: a@b.example}', 'ann'])(
  'reads the default author of a Jekyll site from "author: %s"',
  async (author) => {
    write('_config.yml', `author: ${author}\n`)
    write('_data/authors.yml', 'ann:\n  name: Ann Bee\n')
    write('_posts/2024-01-01-rye.md', '---\ntitle: Rye\n---\nText')
    write('_posts/2024-01-02-oat.md', '---\ntitle: Oat\nauthor: Mia\n---\nText')
    await importInto(blog, root)
    expect([await readAuthor('rye'), await readAuthor('oat')]).toEqual(['Ann Bee', 'Mia'])
  },
)
