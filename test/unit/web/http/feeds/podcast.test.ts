import { expect, test } from 'vitest'

import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

const publish = (app: TestApp, title: string, body: string, day = 1): Promise<unknown> => {
  const publishedAt = new Date(Date.UTC(2020, 0, day)).toISOString()
  return app.blog.posts.create({ title, body, publishedAt, status: 'published' }, { by: 'ed' })
}
const feed = async (app: TestApp): Promise<string> => (await app.get('/feed.rss')).text()

test("audio at the blog's own absolute URL is an enclosure with the uploaded size", async () => {
  const app = openTestApp()
  const audio = { bytes: Buffer.alloc(77, 7), name: 'a.mp3', contentType: 'audio/mpeg', by: 'ed' }
  const url = `https://blog.example/media/${(await app.blog.media.put(audio)).file.hash}/a.mp3`
  await publish(app, 'Talk', `<audio src="${url}"></audio>`)
  expect(await feed(app)).toContain(`<enclosure url="${url}" length="77" type="audio/mpeg"/>`)
})

test.each([
  ['src="//cdn.example/a.m4a?x=1&amp;y"', 'a.m4a?x=1&amp;y" length="0" type="audio/mp4"'],
  [
    'src="https://cdn.example/7" data-bytes="9" data-type="audio/aac"',
    '7" length="9" type="audio/aac"',
  ],
])('external audio with %s plays on request and is an enclosure', async (attributes, enclosure) => {
  const app = openTestApp()
  await publish(app, 'Talk', `<audio autoplay ${attributes}></audio>`)
  expect(await feed(app)).toContain(`<enclosure url="https://cdn.example/${enclosure}/>`)
  const page = await app.get('/posts/talk')
  expect(page.headers.get('content-security-policy')).toContain("media-src 'self' https:;")
  expect(await page.text()).toMatch(/<audio src="[^"]+" controls preload="none"/)
})

test('an audio URL cannot add a directive to the content security policy', async () => {
  const app = openTestApp()
  await publish(app, 'Talk', '<audio src="https://a.example;sandbox/a.mp3"></audio>')
  const page = await app.get('/posts/talk')
  expect(page.headers.get('content-security-policy')).not.toContain('sandbox')
})

test('a podcast feed has all episodes, but no other posts beyond the newest 20', async () => {
  const app = openTestApp()
  await publish(app, 'Announcement', 'Soon.')
  for (let day = 2; day <= 24; day++)
    await publish(app, `Part ${day}`, `<audio src="https://cdn.example/${day}.mp3"></audio>`, day)
  const rss = await feed(app)
  expect(rss.match(/<enclosure/g)).toHaveLength(23)
  expect(rss).not.toContain('Announcement')
})

test.each(['/feed/podcast/', '/podcast.xml', '/feed/podcast/my-show'])(
  '%s redirects to the RSS feed',
  async (path) => {
    expect((await openTestApp().get(path)).headers.get('location')).toBe('/feed.rss')
  },
)
