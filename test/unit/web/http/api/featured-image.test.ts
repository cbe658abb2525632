import { expect, test } from 'vitest'

import { openQueryBlog } from '../../../../support/query-blog.ts'

async function readBothWays(body: string) {
  const { publish, list } = await openQueryBlog()
  await publish('a', { body })
  const read = async (query: string) => (await list(`slug=a${query}`)).posts[0]!
  return { inline: await read(''), separate: await read('&featuredImage=separate') }
}

const url = 'https://blog.example/a.png'

test.each([
  ['![A "red" > boat](/a.png)', { alt: 'A "red" > boat', caption: '' }],
  ['![](/a.png "Tom & Jerry")', { alt: '', caption: 'Tom &amp; Jerry' }],
  ['<!-- Secret -->\n\n[![A](/a.png)](/big.png)', { alt: 'A', caption: '' }],
  [
    '<figure>\n<a href="/b">\n<img alt="A" src="/a.png">\n</a>\n<figcaption>By <a href="/bo">Bo</a><!-- Secret --><span hidden>Secret</span></figcaption>\n</figure>',
    { alt: 'A', caption: 'By <a href="https://blog.example/bo">Bo</a>' },
  ],
  ['<div hidden><img src="/secret.png" alt="Secret"></div>\n\n![A](/a.png)', { alt: 'A' }],
])('%j is the featured image, which `separate` omits from html', async (start, image) => {
  const body = `${start}\n\nText.\n\n![B](/b.png "Second")`
  const { inline, separate } = await readBothWays(body)
  expect(inline.featuredImage).toMatchObject({ url, ...image })
  expect(inline.html).toContain('/a.png')
  expect(inline.html!.replace(inline.featuredImage!.html, '').trim()).toBe(separate.html!.trim())
  expect(JSON.stringify(inline)).not.toMatch(/secret/i)
  expect(separate).toEqual({ ...inline, html: inline.html!.slice(inline.html!.indexOf('<p>Text')) })
})

test.each([
  'Text.\n\n![A](/a.png)',
  '![A](/a.png) Text.',
  '![A](/a.png) ![B](/b.png)',
  '`![A](/a.png)`',
  '<figure><img src="/a.png"><figcaption>A</figcaption><p>More</p></figure>\n\nText.\n\n![B](/b.png "B")',
])('%j has no featured image, and keeps its html', async (body) => {
  const { inline, separate } = await readBothWays(body)
  expect(inline.featuredImage).toBeNull()
  expect(separate).toEqual(inline)
})

test('`urls=media` makes files absolute, but not the links to pages', async () => {
  const { publish, list } = await openQueryBlog()
  const body = [
    '<figure><img src="/a.png" width="640" height="480"><figcaption><a href="/posts/bo">Bo</a></figcaption></figure>',
    '[Chart](/media/chart.pdf) [Top](#top) [Sea](/tag/sea) ![B](/b.png)',
    'word '.repeat(700),
  ].join('\n\n')
  await publish('a', { body })
  const [post] = (await list('urls=media&featuredImage=separate')).posts
  expect(post!.html!.match(/(?<=(?:href|src)=")[^"]*/g)).toEqual([
    'https://blog.example/media/chart.pdf',
    '#top',
    '/tag/sea',
    'https://blog.example/b.png',
  ])
  expect(post).toMatchObject({
    minutes: 3,
    featuredImage: { url, width: 640, height: 480, caption: '<a href="/posts/bo">Bo</a>' },
  })
})
