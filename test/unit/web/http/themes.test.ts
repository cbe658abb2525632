/** Every theme has sufficient contrast and complies with the page's CSP. */

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import {
  deviceFonts,
  fontNames,
  presetNames,
  type ThemeSettings,
} from '../../../../buckets/sites/theme.ts'
import { contrast } from '../../../../src/common/blog/colours.ts'
import { buildPalette } from '../../../../src/web/http/themes/themes.ts'
import { loadAssets } from '../../../../src/web/http/files/assets.ts'
import { png } from '../../../support/files.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { withSearch } from '../../../support/open-search.ts'
import { openTestApp } from '../../../support/test-app.ts'

const schemes = ['light', 'dark'] as const

/** The code and error colours that all presets share. */
const shared = (scheme: (typeof schemes)[number]): readonly string[] => {
  const css = ['palette', 'style'].map((name) =>
    readFileSync(new URL(`../../../../src/web/http/assets/${name}.css`, import.meta.url), 'utf8'),
  )
  return css.flatMap((text) => {
    const [light = '', dark = ''] = text.split('@media screen and (prefers-color-scheme: dark)')
    const rules = scheme === 'light' ? light : (dark.split('\n}\n')[0] ?? '')
    return [...rules.matchAll(/--(?:bad|code-(?:word|text|number|name|note)): (#\w{6})/g)].map(
      ([, colour = '']) => colour,
    )
  })
}

async function renderWithTheme(
  look: ThemeSettings,
  path = '/',
): Promise<{ html: string; policy: string }> {
  const app = openTestApp(withSearch)
  await app.blog.posts.create(
    { title: 'Boats', body: '![A boat](/boat.png)\n\nThey float.', status: 'published' },
    { by: 'ann' },
  )
  await app.blog.changeSettings({ look }, 'ann')
  const response = await app.get(path)
  return {
    html: await response.text(),
    policy: response.headers.get('content-security-policy') ?? '',
  }
}

describe('theme colours', () => {
  test.each(presetNames.flatMap((preset) => schemes.map((scheme) => [preset, scheme] as const)))(
    'the %s preset has sufficient contrast in %s mode',
    (preset, scheme) => {
      const { paper, raised, ink, soft, link } = buildPalette({ preset }, scheme)
      expect(shared(scheme)).toHaveLength(6)
      for (const text of [ink, soft, link, ...shared(scheme)]) {
        for (const behind of [paper, raised]) {
          expect([text, behind, contrast(text, behind) >= 4.5]).toEqual([text, behind, true])
        }
      }
    },
  )

  test('a low-contrast accent is darkened or lightened', () => {
    for (const accent of ['#ffff00', '#000000', '#ffffff', '#777777', '#ff0000', '#00ff88']) {
      for (const preset of presetNames) {
        for (const scheme of schemes) {
          const { paper, raised, link } = buildPalette({ preset, accent }, scheme)
          expect(contrast(link, paper)).toBeGreaterThanOrEqual(4.5)
          expect(contrast(link, raised)).toBeGreaterThanOrEqual(4.5)
        }
      }
    }
    expect(buildPalette({ accent: '#123456' }, 'light').link).toBe('#123456')
  })
})

describe('a themed page', () => {
  test('allows its stylesheet by hash for every preset and font pair', async () => {
    for (const preset of presetNames) {
      for (const fonts of ['', deviceFonts, ...fontNames]) {
        const { html, policy } = await renderWithTheme({ preset, fonts, css: 'h1 { color: red }' })
        const style = /<style>(.*?)<\/style>/s.exec(html)?.[1] ?? ''
        const hash = createHash('sha256').update(style).digest('base64')
        expect(policy).toContain(`style-src 'sha256-${hash}'`)
        const isPlain = fonts === deviceFonts || (preset === 'quiet' && fonts === '')
        expect(html.match(/rel="preload"/g)?.length ?? 0).toBe(isPlain ? 0 : 2)
      }
    }
  })

  test('uses the base stylesheet with default settings', async () => {
    const { html } = await renderWithTheme({})
    expect(html).toContain(loadAssets().inlineStyle.element)
    expect((await renderWithTheme({ preset: 'quiet', home: 'full', accent: '' })).html).toBe(html)
  })

  test('loads immutable, self-hosted fonts', async () => {
    const app = openTestApp()
    const { html } = await renderWithTheme({ fonts: 'book' })
    const paths = [...html.matchAll(/url\((\/assets\/[^)]+)\)/g)].map(([, path = '']) => path)
    expect(paths.length).toBeGreaterThan(3)
    for (const path of paths) {
      const response = await app.get(path)
      expect([response.status, response.headers.get('content-type')]).toEqual([200, 'font/woff2'])
      expect(response.headers.get('cache-control')).toContain('immutable')
    }
  })

  test('escapes custom CSS so that it cannot close the style element', async () => {
    const css =
      'a::after { content: "</style><script>x</script><!--visitor-->/>" } @media (width <40em) {}'
    const { html } = await renderWithTheme({ css })
    expect(html.match(/<\/style>/g)).toHaveLength(1)
    expect(html).not.toContain('<script>x')
    expect(html).toContain('(width <40em)')
    expect(html.indexOf('<!--visitor-->')).toBeGreaterThan(html.indexOf('</head>'))
  })

  test('applies the order, titles and visibility of sidebar blocks and menu entries', async () => {
    const { html } = await renderWithTheme({
      blocks: [
        { id: 'stuff', title: 'My tools' },
        { id: 'about' },
        { id: 'colophon', isHidden: true },
      ],
      menu: [{ url: '/subscribe' }, { url: '/tags', isHidden: true }, { url: '/about' }],
    })
    const aside = html.slice(html.indexOf('<aside'))
    expect([...aside.matchAll(/<h2 id="[^"]*">([^<]*)/g)].map(([, title]) => title)).toEqual([
      'My tools',
      'About me',
    ])
    const nav = /<nav aria-label="Site">.*?<\/nav>/s.exec(html)?.[0] ?? ''
    expect([...nav.matchAll(/<a [^>]*>([^<]*)/g)].map(([, name]) => name)).toEqual([
      'Subscribe',
      'About',
      'Archive',
      'Search',
    ])
  })

  test('uses the custom logo, icon and default social image', async () => {
    const look = { logo: '/media/l.svg', icon: '/media/i.png', card: '/media/c.png' }
    const { html } = await renderWithTheme(look)
    expect(html).toContain(
      '<a href="/"><img class="logo" src="/media/l.svg" alt="Ring of Keys"></a>',
    )
    expect(html).toContain('<link rel="icon" href="/media/i.png">')
    expect(html).toContain('property="og:image" content="https://blog.example/media/c.png"')
    const post = await renderWithTheme(look, '/posts/boats')
    expect(post.html).toContain('property="og:image" content="https://blog.example/boat.png"')
  })

  test('sets the dimensions of an uploaded logo', async () => {
    const app = openTestApp()
    const about = { name: 'logo.png', contentType: 'image/png', by: 'ann' }
    const { file } = await app.blog.media.put({ ...about, bytes: png })
    const logo = mediaPath(file)
    await app.blog.changeSettings({ look: { logo } }, 'ann')
    const html = await (await app.get('/')).text()
    expect(html).toContain(
      `<img class="logo" src="${logo}" alt="Ring of Keys" width="2" height="1">`,
    )
  })

  test.each([
    ['full', ['<img src="/boat.png"', 'They float.</p>'], 'Continue reading'],
    [
      'excerpts',
      ['<p class="lead"><a href="/posts/boats"><img', 'They float.</p>'],
      'class="entries"',
    ],
    ['list', ['<ol class="entries">', '>Boats</a>'], '<img src="/boat.png"'],
  ])('renders the home page in the %s layout', async (home, has, hasNot) => {
    const { html } = await renderWithTheme({ home })
    for (const part of has) expect(html).toContain(part)
    expect(html).not.toContain(hasNot)
  })
})

test.each([
  ['![A boat](/boat.png)\n\nThey float.', false],
  ['They float. '.repeat(30), true],
  ['They float.\n\n    float(boat)', true],
  ['![A boat](/boat.png)\n\n![A ship](/ship.png)', true],
])(
  'an excerpt has "Continue reading" only if the post has more content: %#',
  async (body, hasMore) => {
    const app = openTestApp()
    await app.blog.changeSettings({ look: { home: 'excerpts' } }, 'ann')
    await app.blog.posts.create({ title: 'Boats', body, status: 'published' }, { by: 'ann' })
    expect((await (await app.get('/')).text()).includes('Continue reading')).toBe(hasMore)
  },
)

test('the Tags menu entry is current on /tags and hidden if there are no tags', async () => {
  expect(await (await openTestApp().get('/')).text()).not.toContain('<a href="/tags"')
  const app = openTestApp()
  await fillSampleBlog(app.blog)
  expect(await (await app.get('/tags')).text()).toContain('<a href="/tags" aria-current="page">')
})
