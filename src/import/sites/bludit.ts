/**
 * Bludit: what is known of its pages stands in one file, and the text of each, in Markdown or HTML, in a folder of its name.
 *
 *     bl-content/databases/pages.php           {"to-porto": {"title": "To Porto", "type": "published", …}}
 *     bl-content/pages/to-porto/index.txt      By <b>train</b>.
 *
 * Source: docs.bludit.com (content, databases), github.com/bludit/bludit.
 */

import { isTable, tableOf, type HeadTable } from '../front-matter/head-values.ts'
import { namesOf, headWith, tableAt, textAt } from '../front-matter/names.ts'
import { leftOut, type Site, type SiteFolder } from './site.ts'
import { parsedJson } from '../../kernel/json.ts'

export async function openBludit(folder: SiteFolder): Promise<Site | undefined> {
  // The folder `bl-content` alone has all texts.
  const root = folder.files.some(({ path }) => path.startsWith('bl-content/')) ? 'bl-content/' : ''
  const origin = `${root}databases/pages.php`
  const pages = await readDatabase(folder, origin)
  if (pages === undefined) return undefined
  const [site, users, categories] = await Promise.all(
    ['site', 'users', 'categories'].map((name) =>
      readDatabase(folder, `${root}databases/${name}.php`),
    ),
  )
  const keyOf = (path: string): string =>
    path.startsWith(`${root}pages/`) && path.endsWith('/index.txt')
      ? path.slice(root.length + 'pages/'.length, -'/index.txt'.length)
      : ''
  return {
    seen: { origin, text: 'it looks like a site of Bludit' },
    zone: textAt(site, 'timezone'),
    readHead: (text, path) => {
      const page = tableAt(pages, keyOf(path).toLowerCase())
      if (page === undefined) return undefined
      const nickname = textAt(tableAt(users, textAt(page, 'username') ?? ''), 'nickname')
      const category = tableAt(categories, textAt(page, 'category') ?? '')
      const tags = page.get('tags')
      const head = headWith({
        title: textAt(page, 'title') ?? '',
        date: textAt(page, 'date') ?? '',
        description: textAt(page, 'description') ?? '',
        status: textAt(page, 'type') ?? '',
        author: nickname ?? '',
        tags: isTable(tags) ? [...tags.values()].flatMap(namesOf) : '',
        categories: textAt(category, 'name') ?? '',
        cover: coverOf(page),
      })
      // Its editor writes the whole address of a picture.
      const body = text.replace(/(["(])https?:\/\/[^\s"()]*(?=\/bl-content\/uploads\/)/g, '$1')
      return { kind: 'head', head, body }
    },
    place: ({ path, head = new Map(), body }) => {
      const key = keyOf(path)
      const type = textAt(head, 'status')
      // `autosave` is a copy of what is written at the moment.
      if (key === '' || type === undefined || type === 'autosave') return leftOut.outside
      if (body.trim() === '') return leftOut.lists
      const kind = type === 'static' ? 'page' : 'post'
      return { head, kind, path: `${key}.md`, address: () => key }
    },
  }
}

/** Reads the JSON after a line of PHP that keeps it from readers. */
async function readDatabase(folder: SiteFolder, path: string): Promise<HeadTable | undefined> {
  const text = (await folder.readData(path)) ?? ''
  const value = parsedJson(text.replace(/^<\?php[^\n]*\n/, ''))
  return typeof value === 'object' && value !== null ? tableOf(value) : undefined
}

function coverOf(page: HeadTable): string {
  const cover = textAt(page, 'coverimage') ?? ''
  const isName = cover !== '' && !cover.includes('/')
  return isName ? `/bl-content/uploads/pages/${textAt(page, 'uuid') ?? ''}/${cover}` : cover
}
