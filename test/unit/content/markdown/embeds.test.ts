/** Third-party embeds are cards that load nothing before a click. */

import { describe, expect, test } from 'vitest'

import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../src/content/markdown/markdown.ts'
import { findEmbedCard } from '../../../../src/content/markdown/embeds.ts'
import { collectFrameSources } from '../../../../src/web/http/request/security.ts'
import { openTestApp } from '../../../support/test-app.ts'

const video = 'https://www.youtube.com/watch?v=jNQXAC9IVRw'
const frame = 'https://www.youtube-nocookie.com/embed/jNQXAC9IVRw?autoplay=1'

test.each([
  [video, frame],
  ['https://youtu.be/jNQXAC9IVRw?si=x&t=1m30s', `${frame}&start=90`],
  ['https://m.youtube.com/shorts/jNQXAC9IVRw', frame],
  ['https://vimeo.com/76979871', 'https://player.vimeo.com/video/76979871?autoplay=1&dnt=1'],
  [
    'https://vimeo.com/76979871/ab12',
    'https://player.vimeo.com/video/76979871?autoplay=1&dnt=1&h=ab12',
  ],
  [
    'https://mastodon.example/@ann/109348943548743548',
    'https://mastodon.example/@ann/109348943548743548/embed',
  ],
  [
    'https://www.openstreetmap.org/#map=10/60.0000/10.0000',
    'https://www.openstreetmap.org/export/embed.html?bbox=9.64844%2C59.86816%2C10.35156%2C60.13184&layer=mapnik',
  ],
  [
    'https://www.google.com/maps/place/Eiffel+Tower/@48.8584,2.2945,17z/data=!3m1',
    'https://www.google.com/maps?q=Eiffel+Tower&output=embed&ll=48.8584%2C2.2945&z=17',
  ],
  [
    'https://open.spotify.com/intl-de/track/4cOdK2wGLETKBW3PvgPWqT?si=1',
    'https://open.spotify.com/embed/track/4cOdK2wGLETKBW3PvgPWqT',
  ],
  [
    'https://soundcloud.com/ann/sets/rain',
    'https://w.soundcloud.com/player/?url=https%3A%2F%2Fsoundcloud.com%2Fann%2Fsets%2Frain&auto_play=true',
  ],
  [
    'https://bsky.app/profile/did:plc:abc/post/3kabc',
    'https://embed.bsky.app/embed/did:plc:abc/app.bsky.feed.post/3kabc',
  ],
  [
    'https://x.com/ann/status/20?s=1',
    'https://platform.twitter.com/embed/Tweet.html?id=20&dnt=true',
  ],
  ['https://www.instagram.com/p/CxOWiQNP2MO/', 'https://www.instagram.com/p/CxOWiQNP2MO/embed/'],
  ['https://gist.github.com/ann/123456', 'https://gist.github.com/ann/123456.pibb'],
  ['https://codepen.io/ann/pen/abcDEF', 'https://codepen.io/ann/embed/abcDEF?default-tab=result'],
])('%s is embedded as %s', (address, shown) => {
  expect(findEmbedCard(address)?.iframeUrl).toBe(shown)
})

test.each([
  'https://www.youtube.com/@channel',
  'https://youtube.com.evil.example/watch?v=jNQXAC9IVRw',
  'https://vimeo.com/about',
  'https://soundcloud.com/ann/likes',
  'https://gist.github.com/ann',
  'https://x.com.evil.example/ann/status/20',
  'https://www.google.com/search?q=maps',
  'https://blog.example/@ann/hello',
  'javascript:alert(1)//youtu.be/jNQXAC9IVRw',
])('%s is not embedded', (address) => {
  expect(findEmbedCard(address)).toBeUndefined()
})

describe('embeds in a post', () => {
  const card = `<p><a class="embed" href="${video}" data-card="film" data-frame="${frame}">Video on YouTube</a></p>`

  test.each([
    ['alone', video],
    ['between lines of a paragraph', `Before\n<${video}>\nafter`],
  ])('a URL on its own line becomes a card (%s)', (_where, source) => {
    expect(renderPostMarkdown(source)).toContain(card)
  })

  test.each([
    `![Boats & "ships"](${video})`,
    `<iframe src="${video}" title="Boats &amp; &quot;ships&quot;"></iframe>`,
  ])('%s is a card with that title', (source) => {
    expect(renderPostMarkdown(source)).toContain(
      'title="Boats &amp; &quot;ships&quot;" data-card="film"',
    )
  })

  test('a generic player title is dropped, and ordinary images are unaffected', () => {
    const pasted = `<iframe src="${video}" title="YouTube video player"></iframe>`
    expect(renderPostMarkdown(pasted)).not.toContain('title=')
    expect(renderPostMarkdown('![Boats](https://example.org/boats.jpg)')).toContain('<img')
  })

  test('a Bluesky handle URL becomes a translated link card without an iframe', async () => {
    const app = openTestApp()
    await app.blog.changeSettings({ language: 'de' }, 'ann')
    const body = 'See:\n\nhttps://bsky.app/profile/ann.example/post/3kabc'
    await app.blog.posts.create({ title: 'Seen', body, status: 'published' }, { by: 'ann' })
    const response = await app.get('/posts/seen')
    expect(await response.text()).toContain('data-card="post">Beitrag von @ann.example</a>')
    expect(response.headers.get('content-security-policy')).not.toContain('frame-src')
  })

  test('URLs in sentences, code and comments are not embedded', () => {
    const texts = [`See ${video}`, `\`\`\`\n${video}\n\`\`\``, `    ${video}`]
    for (const source of texts) expect(renderPostMarkdown(source)).not.toContain('data-frame')
    expect(renderCommentMarkdown(video)).toContain(`>${video}</a>`)
  })

  test('authors cannot set their own iframe URL', () => {
    const own = 'data-frame="https://evil.example/"'
    const html = renderPostMarkdown(
      `<a ${own} href="/x">x</a> <a class="embed" ${own} href="/x">x</a>`,
    )
    expect(html).not.toContain('evil.example')
    expect(collectFrameSources(html)).toEqual([])
  })

  test('the CSP allows only the origin of the embedded video, and feeds get a plain link', async () => {
    const app = openTestApp()
    await app.blog.posts.create({ title: 'Seen', body: video, status: 'published' }, { by: 'ann' })
    await app.blog.posts.create({ title: 'Plain', body: 'x', status: 'published' }, { by: 'ann' })
    const policy = async (path: string): Promise<string | null> =>
      (await app.get(path)).headers.get('content-security-policy')
    const sources = 'frame-src https://www.youtube-nocookie.com;'
    expect(await policy('/posts/seen')).toContain(sources)
    expect(await policy('/')).toContain(sources)
    expect(await policy('/posts/plain')).not.toContain('frame-src')
    const feed = await (await app.get('/feed.atom')).text()
    expect(feed).toContain(`href=&quot;${video}&quot;`)
    expect(feed).not.toMatch(/data-frame|data-card/)
  })
})

describe('an embed without a card', () => {
  const url = 'https://radio.example/player/9'
  const link = '<a href="https://radio.example/hum">Hum</a>'
  const page = 'Hum → https://radio.example/hum'

  test.each([
    [`<iframe src="${url}" title="Radio">${link}</iframe>`, [page]],
    [`<object data="${url}" title="Hum">Install Flash</object>`, [`Hum → ${url}`]],
    [`<object data="${url}"><p>Hear ${link}.</p></object>`, [page]],
    [`<iframe src="${url}" title="Radio">Hum</iframe>`, [`Hum → ${url}`]],
    [`<iframe src="${url}" title="&lt;b&gt; player"></iframe>`, [`&lt;b&gt; player → ${url}`]],
    [`<iframe src="${url}" title="Hum">Your browser is too old.</iframe>`, [`Hum → ${url}`]],
    [`<iframe src="${url}"><a href="javascript:play()">Hum</a></iframe>`, [`Hum → ${url}`]],
    [
      `<iframe src="${url}" title="Hum">By <a href="https://radio.example/">Radio</a></iframe>`,
      [`Hum → ${url}`, 'Radio → https://radio.example/'],
    ],
  ])('%s links to its content by name', (source, expected) => {
    const links = renderPostMarkdown(source).matchAll(/href="([^"]*)"[^>]*>(.*?)<\/a>/g)
    expect(Array.from(links, ([, href, text]) => `${text} → ${href}`)).toEqual(expected)
  })
})

test('a card replaces an iframe’s fallback content', () => {
  const pen = 'See <a href="https://codepen.io/a/pen/abcDEF">Boats</a> on <b>CodePen</b>.'
  const frame = '<iframe src="https://codepen.io/a/embed/abcDEF">'
  expect(renderPostMarkdown(`${frame}${pen}</iframe>\n\nAfter`)).toBe(
    renderPostMarkdown(`${frame}</iframe>\n\nAfter`),
  )
})

test.each(['audio', 'video'])(
  'the %s element takes its src from a nested source element',
  (name) => {
    for (const file of [
      `/media/${'a'.repeat(64)}/a.mp4`,
      'https://other.example/a.mp4?a=1&amp;b',
    ]) {
      const sources = `<source type="x" src="${file}"><source src="/b.ogg">Not played.`
      expect(renderPostMarkdown(`<${name} controls>${sources}</${name}>`)).toBe(
        renderPostMarkdown(`<${name} src="${file}"></${name}>`),
      )
    }
  },
)
