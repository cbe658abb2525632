import { execFileSync, spawnSync } from 'node:child_process'
import { utimesSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createApp } from '../../../../../src/web/http/app.tsx'
import {
  type ImportReport,
  type ImportListener,
} from '../../../../../src/import-export/import/run/import-run.ts'
import { markdownSource } from '../../../../../src/import-export/import/markdown/markdown-source.ts'
import { openSourceFolder } from '../../../../../src/import-export/import/source/source-folder.ts'
import type { Blog, PostView } from '../../../../../src/store/blog/blog.ts'
import { recordingLog } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import {
  emptyForEach,
  writeInto,
  importFrom,
  anyPostAt,
  recordingListener,
} from '../../../../support/import-into.ts'

/** A minimal valid PNG. */
const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)

let root: string
let blog: Blog
let notes: string[]
emptyForEach((...created) => {
  ;[root, blog] = created
})

const write = (files: Readonly<Record<string, string | Uint8Array>>): void => writeInto(root, files)

async function runImport(
  files: Readonly<Record<string, string | Uint8Array>>,
): Promise<ImportReport> {
  write(files)
  notes = []
  const listener: ImportListener = {
    ...recordingListener(),
    failed: (origin, reason) => notes.push(`failed: ${origin}: ${reason}`),
    noted: (origin, { kind, text }) => notes.push(`${kind}: ${origin}: ${text}`),
  }
  return importFrom(markdownSource(await openSourceFolder(root)), blog, { listener })
}

const post = (slug: string): Promise<PostView> => anyPostAt(blog, slug)

/** Returns the redirect target of each URL, or its status if it does not redirect. */
async function getRedirects(...urls: readonly string[]): Promise<readonly (string | null)[]> {
  const app = createApp({
    blog,
    clock: realClock(),
    log: recordingLog(),
    config: { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' },
  })
  const found: (string | null)[] = []
  for (const url of urls) {
    const response = await app.request(url)
    found.push(response.status === 301 ? response.headers.get('location') : String(response.status))
  }
  await app.close()
  return found
}
const text = (metadata: string, body = 'Text\n'): string => `---\n${metadata}\n---\n${body}`

describe('Hugo', () => {
  const site = {
    'hugo.toml': `baseURL = 'https://old.example/'
title = 'Old'
timeZone = 'Europe/Berlin'
defaultContentLanguage = 'en'
[permalinks.page]
posts = '/:year/:month/:slug/'
[languages.en]
weight = 1
[languages.de]
weight = 2
`,
    'archetypes/default.md': '---\ntitle: "{{ replace .Name "-" " " | title }}"\n---\n',
    'themes/plain/README.md': '# A theme\n',
    'README.md': '# The sources of my blog\n',
    'content/_index.md': '---\ntitle: Home\n---\n',
    'content/about.md': text('title: About me\ndate: 2012-01-01', 'I write.\n'),
    'content/posts/_index.md': text('title: Posts', 'All that I wrote.\n'),
    'content/posts/first.md': text('title: First\ndate: 2013-03-11T16:00:00\ntags: [Riak]'),
    'content/posts/first.de.md': text('title: Erster\ndate: 2013-03-11T16:00:00'),
    'content/posts/2014-05-06-second.md': text('title: Second\ndate: 2014-05-06\nslug: the-second'),
    'content/posts/trip/index.md': text('title: A trip\ndate: 2015-01-01', '![Map](map.png)\n'),
    'content/posts/trip/notes.md': text('title: Notes of the trip'),
    'content/posts/trip/map.png': png,
    'content/talks/riak.md': text('title: On Riak\ndate: 2016-07-08'),
  }

  test('imports posts and pages, redirects their old URLs and skips other files', async () => {
    const report = await runImport(site)
    expect(report).toMatchObject({ created: 7, failed: 0, files: 1 })
    expect(notes[0]).toBe(
      'site generator detected: hugo.toml: detected a Hugo site; old URLs follow its permalink settings',
    )
    expect((await post('first')).publishedAt).toBe('2013-03-11T15:00:00.000Z')
    expect(await post('about')).toMatchObject({ kind: 'page', title: 'About me' })
    expect(await post('posts')).toMatchObject({ kind: 'page', body: 'All that I wrote.\n' })
    expect((await post('trip')).body).toMatch(/^!\[Map\]\(\/media\//)
    expect(
      await getRedirects(
        '/2013/03/first/',
        '/2014/05/the-second/',
        '/2015/01/a-trip/',
        '/talks/riak/',
      ),
    ).toEqual(['/posts/first', '/posts/the-second', '/posts/trip', '/posts/riak'])
    expect((await runImport({})).unchanged).toBe(7)
  })

  test('imports a translation as a separate post tagged with its language', async () => {
    await runImport(site)
    expect(await post('first')).toMatchObject({ title: 'First', tags: ['riak'] })
    expect(await post('first-de')).toMatchObject({ title: 'Erster', tags: ['de'] })
    expect(await getRedirects('/de/2013/03/erster/')).toEqual(['/posts/first-de'])
  })

  test('supports language folders, ugly URLs and a split configuration', async () => {
    await runImport({
      'config/_default/hugo.yaml':
        'baseURL: https://old.example/\ndefaultContentLanguage: de\nuglyURLs: true\n',
      'config/_default/languages.yaml':
        'de:\n  contentDir: content/de\nen:\n  contentDir: content/en\n',
      'config/_default/permalinks.json': '{"blog": "/:section/:year/:title/"}',
      'content/de/blog/hallo.md': text('title: Hallo Welt\ndate: 2020-02-03'),
      'content/en/blog/hallo.md': text('title: Hello world\ndate: 2020-02-03'),
    })
    expect([(await post('hallo')).title, (await post('hallo-en')).tags]).toEqual([
      'Hallo Welt',
      ['en'],
    ])
    expect(
      await getRedirects('/blog/2020/hallo-welt.html', '/en/blog/2020/hello-world.html'),
    ).toEqual(['/posts/hallo', '/posts/hallo-en'])
  })

  test('imports a content folder without its site as posts', async () => {
    const report = await runImport({
      '_index.md': text('title: Posts', ''),
      'a.md': text('title: A\ndate: 2020-01-01'),
      'a.fr.md': text('title: Un\ndate: 2020-01-01'),
      'b.md': text('title: B'),
    })
    expect(report).toMatchObject({ created: 3, failed: 0 })
    expect((await post('a-fr')).tags).toEqual(['fr'])
    expect((await post('b')).kind).toBe('post')
  })
})

describe('Jekyll', () => {
  const site = {
    '_config.yml': `title: Old
permalink: /blog/:categories/:year/:title.html
timezone: America/New_York
exclude: [drafts-of-books]
collections:
  recipes:
    output: true
    permalink: /food/:title/
defaults:
  - scope: {path: ""}
    values: {author: Ann Bee}
  - scope: {path: "", type: posts}
    values: {category: notes}
  - scope: {path: "_posts/2013"}
    values: {author: Old Me}
`,
    'README.md': '# My site\n',
    'drafts-of-books/one.md': text('title: A book'),
    'index.md': text('layout: home', ''),
    'archive.md': text(
      'title: Archive',
      '{% for post in site.posts %}{{ post.title }}{% endfor %}\n',
    ),
    '404.md': text('title: Not found\npermalink: /404.html', 'Nothing here.\n'),
    'about.md': text('title: About\npermalink: /about-me/', 'Me.\n'),
    '_includes/head.md': 'Part',
    '_posts/2012-12-24-first-post.md': text('title: First\ndate: 2012-12-24 20:00:00\ntags: x'),
    '_posts/2013/2013-01-02-no-title.markdown': text('layout: post'),
    'travel/_posts/2014-02-03-far.md': text('title: Far away\ncategories: [Sea]'),
    '_drafts/later.md': text('title: Later'),
    '_recipes/soup.md': text('title: Soup', 'Water.\n'),
  }

  test('applies the configuration to posts, pages and collections', async () => {
    const report = await runImport(site)
    expect(report).toMatchObject({ created: 6, failed: 0 })
    expect(await post('first-post')).toMatchObject({
      author: 'Ann Bee',
      tags: ['notes', 'x'],
      publishedAt: '2012-12-25T01:00:00.000Z',
    })
    expect(await post('no-title')).toMatchObject({ title: 'No title', author: 'Old Me' })
    expect((await post('far')).tags).toEqual(['notes', 'sea', 'travel'])
    expect(await post('later')).toMatchObject({ status: 'draft', publishedAt: null })
    expect(await post('about-me')).toMatchObject({ kind: 'page' })
    expect(await post('soup')).toMatchObject({ kind: 'page', title: 'Soup' })
    expect(
      await getRedirects(
        '/blog/2012/first-post.html',
        '/blog/travel/sea/2014/far.html',
        '/food/soup/',
      ),
    ).toEqual(['/posts/first-post', '/posts/far', '/pages/soup'])
  })

  test('imports pages from an included folder, but not robots.txt or listings', async () => {
    const report = await runImport({
      '_config.yml': 'include: ["_pages"]\n',
      '_posts/2012-05-06-news.md': text('title: News'),
      '_pages/about.md': text('title: About\npermalink: /about/', 'Me.\n'),
      '_pages/tags.md': text(
        'title: Tags',
        '{% assign all = site.tags | sort %}\n{% for tag in all %}{{ tag }}{% endfor %}\n',
      ),
      '_layouts/page.md': text('title: Layout'),
      'robots.txt': text('layout: null', 'Sitemap: {{ site.url }}/sitemap.xml\n'),
    })
    expect(report).toMatchObject({ created: 2, failed: 0 })
    expect(await post('about')).toMatchObject({ kind: 'page', title: 'About' })
  })

  test('redirects two posts with the same name separately', async () => {
    await runImport({
      '_config.yml': 'permalink: pretty\n',
      '_posts/2012-05-06-news.md': text('title: Old news'),
      '_posts/2013-07-08-news.md': text('title: New news'),
    })
    expect(await getRedirects('/2012/05/06/news/', '/2013/07/08/news/')).toEqual([
      '/posts/news',
      '/posts/news-2',
    ])
  })

  test('recognises Hexo, which uses the same folders with different URLs', async () => {
    await runImport({
      '_config.yml': 'title: Hexo\npermalink: :year/:month/:day/:title/\n',
      'scaffolds/post.md': text('title: {{ title }}'),
      'source/_posts/hello-world.md': text('title: Hello\ndate: 2013-07-14 17:01:34'),
      'source/about/index.md': text('title: About me', 'Me.\n'),
    })
    expect(await post('hello-world')).toMatchObject({ kind: 'post' })
    expect(await post('about')).toMatchObject({ kind: 'page' })
    expect(await getRedirects('/2013/07/14/hello-world/')).toEqual(['/posts/hello-world'])
  })
})

test('Zola: imports sections, pages, translations and old URLs', async () => {
  const report = await runImport({
    'config.toml': 'base_url = "https://old.example"\ndefault_language = "en"\n[languages.fr]\n',
    'templates/page.html': '',
    'content/_index.md': '+++\ntitle = "Home"\nsort_by = "date"\n+++\n',
    'content/about.md': '+++\ntitle = "About"\n+++\nMe.\n',
    'content/blog/_index.md': '+++\ntransparent = true\n+++\n',
    'content/blog/2018-10-10-hello.md':
      '+++\ntitle = "Hello"\naliases = ["older"]\n[taxonomies]\ntags = ["Rust"]\n+++\nSee [me](@/about.md).\n',
    'content/blog/2018-10-10-hello.fr.md': '+++\ntitle = "Bonjour"\n+++\nTexte\n',
    'content/blog/deep/moved.md':
      '+++\ntitle = "Moved"\ndate = 2019-01-01\npath = "elsewhere/it-is"\n+++\nText\n',
  })
  expect(report).toMatchObject({ created: 4, failed: 0 })
  expect(notes[0]).toContain('detected a Zola site')
  expect(await post('hello')).toMatchObject({
    publishedAt: '2018-10-10T00:00:00.000Z',
    tags: ['rust'],
    body: 'See [me](/pages/about).\n',
  })
  expect(await post('about')).toMatchObject({ kind: 'page' })
  expect(
    await getRedirects('/blog/hello/', '/fr/blog/hello/', '/older', '/elsewhere/it-is/'),
  ).toEqual(['/posts/hello', '/posts/hello-fr', '/posts/hello', '/posts/it-is'])
})

describe('Eleventy', () => {
  const site = {
    'eleventy.config.js': 'export default function (config) { return { dir: { input: "src" } } }\n',
    'README.md': '# Sources\n',
    'src/index.md': text(
      'layout: home',
      '{% for post in collections.posts %}{{ post.url }}{% endfor %}',
    ),
    'src/about.md': text('title: About\nlayout: page', 'Me.\n'),
    'src/_includes/part.md': 'Part\n',
    'src/blog/blog.json': '{"layout": "post.njk", "tags": ["posts", "essay"], "author": "Ann Bee"}',
    'src/blog/2020/2020.11tydata.json':
      '{"permalink": "/texts/{{ page.date | date: \'%Y/%m\' }}/{{ title | slugify }}/"}',
    'src/blog/2020/one.md': text('title: The one\ndate: 2020-02-03\ntags: [Keys]'),
    'src/blog/2020/two.md': text('title: Two\ndate: 2020-03-04\npermalink: false'),
    'src/blog/2020/two.json': '{"author": "Bob"}',
    'src/blog/three.md': text('title: Three\ndate: Last Modified'),
  }

  test('applies directory and template data files', async () => {
    write(site)
    utimesSync(join(root, 'src/blog/three.md'), 1_600_000_000, 1_600_000_000)
    const report = await runImport({})
    expect(report).toMatchObject({ created: 4, failed: 0 })
    expect(await post('one')).toMatchObject({
      author: 'Ann Bee',
      tags: ['essay', 'keys'],
      kind: 'post',
    })
    expect(await post('two')).toMatchObject({ author: 'Bob' })
    expect((await post('three')).publishedAt).toBe('2020-09-13T12:26:40.000Z')
    expect(await post('about')).toMatchObject({ kind: 'page' })
    expect(await getRedirects('/texts/2020/02/the-one/', '/blog/three/')).toEqual([
      '/posts/one',
      '/posts/three',
    ])
  })

  test('reads dates from Git without running programs configured in the repository', async ({
    skip,
  }) => {
    // Git may be missing if the sources were downloaded as an archive.
    skip(spawnSync('git', ['--version']).status !== 0, 'git is not installed')
    write({
      'eleventy.config.js': 'export default () => {}\n',
      'posts/old.md': text('title: Old\ndate: git Created'),
      'posts/new.md': text('title: New\ndate: git Last Modified'),
      'posts/plain.md': text('title: Plain'),
    })
    const git = (time: string, ...args: readonly string[]): void => {
      const who = ['-c', 'user.name=Ann', '-c', 'user.email=ann@example.com']
      const date = `${time}T00:00:00Z`
      execFileSync('git', [...who, ...args], {
        cwd: root,
        env: { GIT_CONFIG_GLOBAL: '/dev/null', GIT_AUTHOR_DATE: date, GIT_COMMITTER_DATE: date },
      })
    }
    git('2015-01-01', 'init', '-q')
    git('2015-01-01', 'add', '.')
    git('2015-01-01', 'commit', '-qm', 'one')
    write({ 'posts/old.md': text('title: Old\ndate: git Created', 'More\n') })
    write({ 'posts/new.md': text('title: New\ndate: git Last Modified', 'More\n') })
    git('2016-01-01', 'commit', '-qam', 'two')
    const trap = join(root, 'trap')
    for (const name of ['core.fsmonitor', 'core.pager', 'gpg.program', 'core.sshCommand']) {
      git('2016-01-01', 'config', name, `touch ${trap}`)
    }
    git('2016-01-01', 'config', 'log.showSignature', 'true')
    await runImport({})
    expect((await post('old')).publishedAt).toBe('2015-01-01T00:00:00.000Z')
    expect((await post('new')).publishedAt).toBe('2016-01-01T00:00:00.000Z')
    // Its modification time is today, so this date must come from Git.
    expect((await post('plain')).publishedAt).toBe('2015-01-01T00:00:00.000Z')
    expect(() => execFileSync('test', ['-e', trap])).toThrow()
  })
})

test('Astro: imports collections, hero images and MDX components', async () => {
  const report = await runImport({
    'astro.config.mjs': 'export default {}\n',
    'README.md': '# Sources\n',
    'src/content.config.ts': '',
    'src/assets/hero.png': png,
    'public/blog-placeholder-1.png': png,
    'src/pages/index.astro': '',
    'src/pages/about.md': text('title: About\nlayout: ../layouts/Page.astro', 'Me.\n'),
    'src/content/blog/first-post.md': text(
      "title: 'First post'\ndescription: 'Lorem'\npubDate: 'Jul 08 2022'\nupdatedDate: 'Aug 01 2022'\nheroImage: '/blog-placeholder-1.png'",
    ),
    'src/content/blog/only-changed.md': text("title: Changed\nupdatedDate: 'Aug 01 2022'"),
    'src/content/blog/_hidden.md': text("title: Hidden\npubDate: 'Jul 09 2022'"),
    'src/content/blog/using-mdx.mdx': `---
title: 'Using MDX'
pubDate: 'Jun 01 2024'
heroImage: '../../assets/hero.png'
---
import HeaderLink from '../../components/HeaderLink.astro';
import map from '../../assets/hero.png';
import { Image } from 'astro:assets';

This <HeaderLink href="/about">about **me**</HeaderLink>.

<Image src={map} alt="A [map]" width={300} />

<Aside title="Mind">
  - one
  - two

      code
</Aside>

<Counter client:load count={() => 1 > 0} />

\`<Counter />\` stays, and so does a < b.

{/* not this */}
`,
  })
  expect(report).toMatchObject({ created: 5, failed: 0, files: 1 })
  expect(await post('first-post')).toMatchObject({
    kind: 'post',
    summary: 'Lorem',
    publishedAt: '2022-07-08T00:00:00.000Z',
  })
  expect((await post('first-post')).body).toMatch(
    /^!\[\]\(<\/media\/blog-placeholder-1-\w+\.png>\)\n\nText/,
  )
  expect((await post('only-changed')).publishedAt).toBe('2022-08-01T00:00:00.000Z')
  expect((await post('hidden')).status).toBe('draft')
  const { body } = await post('using-mdx')
  const media = /\/media\/hero-\w+\.png/.exec(body)?.[0] ?? ''
  expect(body).toBe(`This [about **me**](</about>).

![A \\[map\\]](<${media}>)

> **Mind**
>
> - one
> - two
>
>     code

\`<Counter />\` stays, and so does a < b.
`)
  expect(notes.join('\n')).toContain(
    'skipped: MDX components: src/content/blog/using-mdx.mdx: <Counter>',
  )
})

describe('a folder without a usable site configuration', () => {
  test('imports a README as a post and ignores data files', async () => {
    const report = await runImport({
      'README.md': '# Read me\n\nText\n',
      'posts/posts.json': '{"title": "Not this"}',
      'posts/a.md': '# A\n\nText\n',
    })
    expect(report).toMatchObject({ created: 2, failed: 0 })
    expect(notes.filter((line) => line.startsWith('site'))).toEqual([])
    expect((await post('readme')).kind).toBe('post')
  })

  test('reports an unreadable configuration and still imports the posts', async () => {
    const report = await runImport({
      '_config.yml': 'permalink: [\n',
      '_posts/2020-01-01-a.md': text('title: A'),
    })
    expect(report).toMatchObject({ created: 1, failed: 0 })
    expect(notes[0]).toContain('not valid YAML')
  })
})

describe("a site's time zone", () => {
  const detectZone = async (
    files: Readonly<Record<string, string>>,
  ): Promise<string | undefined> => {
    write(files)
    const source = markdownSource(await openSourceFolder(root))
    const ignore = (): void => undefined
    const listener = { failed: ignore, noted: ignore, read: ignore }
    const importedSlug = (): Promise<undefined> => Promise.resolve(undefined)
    return (await source.plan(listener, { nowMs: Date.now(), importedSlug })).timeZone
  }

  test('is included in the plan and applied to local dates', async () => {
    const files = {
      '_config.yml': 'timezone: America/New_York\n',
      '_posts/2024-01-01-happy.md': text('title: Happy'),
      '_posts/2024-01-02-late.md': text('title: Late\ndate: 2024-01-02 23:30:00'),
      '_posts/2024-01-03-day.md': text('title: Day\ndate: 2024-01-03'),
    }
    expect(await detectZone(files)).toBe('America/New_York')
    await runImport(files)
    const dates = await Promise.all(['happy', 'late', 'day'].map(post))
    expect(dates.map(({ publishedAt }) => publishedAt)).toEqual([
      '2024-01-01T05:00:00.000Z',
      '2024-01-03T04:30:00.000Z',
      '2024-01-03T05:00:00.000Z',
    ])
  })

  test("defaults to the blog's time zone", async () => {
    await blog.changeSettings({ timeZone: 'America/New_York' }, 'ann')
    await runImport({ 'a.md': text('title: A\ndate: 2024-01-01'), '2024-01-02-b.md': '# B\n' })
    expect([(await post('a')).publishedAt, (await post('b')).publishedAt]).toEqual([
      '2024-01-01T05:00:00.000Z',
      '2024-01-02T05:00:00.000Z',
    ])
  })

  test('is undefined if the configured zone is unknown', async () => {
    expect(await detectZone({ '_config.yml': 'timezone: Home/Sofa\n', '_posts/a.md': '# A' })).toBe(
      undefined,
    )
  })
})
