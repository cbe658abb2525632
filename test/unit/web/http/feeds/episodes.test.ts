/** A post's first audio file becomes a podcast enclosure. */

import { expect, test } from 'vitest'

import { openTestApp } from '../../../../support/test-app.ts'

async function renderFeeds(body: (mediaUrl: string) => string): Promise<readonly string[]> {
  const app = openTestApp()
  const audio = { bytes: Buffer.alloc(1_234, 7), name: 'talk.mp3', contentType: 'audio/mpeg' }
  const { file } = await app.blog.media.put({ ...audio, by: 'ed' })
  await app.blog.changeSettings({ look: { icon: '/media/cover.png' } }, 'ed')
  const text = { title: 'Talk', body: body(`/media/${file.hash}/talk.mp3`) }
  await app.blog.posts.create({ ...text, status: 'published' }, { by: 'ed' })
  return Promise.all(
    ['rss', 'atom', 'json'].map(async (end) => (await app.get(`/feed.${end}`)).text()),
  )
}

test('uploaded audio is an enclosure with URL, type and length in every feed format', async () => {
  const [rss, atom, json = ''] = await renderFeeds(
    (mediaUrl) => `<audio src="${mediaUrl}" controls></audio>`,
  )
  expect(rss).toMatch(
    /<enclosure url="https:\/\/blog\.example\/media\/\w+\/talk\.mp3" length="1234" type="audio\/mpeg"\/>/,
  )
  expect(rss).toContain('<itunes:image href="https://blog.example/media/cover.png"/>')
  expect(atom).toContain('<link rel="enclosure" type="audio/mpeg" length="1234" href="https://blog')
  expect(JSON.parse(json)).toMatchObject({
    items: [{ attachments: [{ mime_type: 'audio/mpeg', size_in_bytes: 1_234 }] }],
  })
})

test('video and audio tags in code do not become enclosures', async () => {
  const feeds = await renderFeeds(
    (mediaUrl) => `<video src="${mediaUrl}"></video>\n\n\`<audio src="${mediaUrl}">\``,
  )
  expect(feeds.join()).not.toMatch(/enclosure|attachments|itunes/)
})
