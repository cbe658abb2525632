import { beforeEach, describe, expect, test } from 'vitest'
import sharp from 'sharp'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { sharpImageScaler } from '../../../../src/common/adapters/sharp-images.ts'
import { renderNewsletter, wideTable } from '../../../support/newsletter-email.ts'
import { recordingLog } from '../../../support/open-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
beforeEach(() => {
  app = openTestApp({ imageScaler: sharpImageScaler(recordingLog()) })
})

const render = (body: string) => renderNewsletter(app.blog, { body })
const code = (lines: number): string => `~~~js\n${'const a = 1\n'.repeat(lines)}~~~`

describe('a newsletter email', () => {
  test('has the blog’s masthead and accent, and the post’s summary', async () => {
    await app.blog.changeSettings({ title: 'A <b> & C', look: { accent: '#0a6b4f' } }, 'ann')
    const { html, text } = await renderNewsletter(app.blog, {
      body: '[x](/x)',
      summary: 'Why 1 < 2',
    })
    expect(html).toMatch(/class="masthead".*A &lt;b&gt; &amp; C/)
    expect(html).toContain('<a href="https://blog.example/x" style="color:#0a6b4f">')
    expect(html).toMatch(/class="summary"[^>]*>Why 1 &lt; 2/)
    expect(text).toContain('Why 1 < 2')
  })

  test.each([
    ['png', true],
    ['svg', false],
  ])('with a %s logo has an image in its masthead: %s', async (extension, hasImage) => {
    await app.blog.changeSettings(
      { look: { logo: `/media/logo-7v3m9g2qf8t4.${extension}` } },
      'ann',
    )
    expect((await render('x')).html.includes('<img class="logo"')).toBe(hasImage)
  })

  test('uses a 1,200 px JPEG of a photo, which is cached separately from the WebP', async () => {
    const noise = { type: 'gaussian', mean: 128, sigma: 30 } as const
    const create = { width: 1_600, height: 200, channels: 3, background: 'grey', noise } as const
    const bytes = await sharp({ create }).png().toBuffer()
    const { file } = await app.blog.media.put({
      bytes,
      name: 'bay.png',
      contentType: 'image/png',
      by: 'ann',
    })
    const { html } = await render(`![Bay](${mediaPath(file)})`)
    const [, src = ''] = /<img src="([^"]+)" alt="Bay" width="600"/.exec(html) ?? []
    for (const format of ['jpeg', 'webp', 'jpeg']) {
      const response = await app.get(format === 'jpeg' ? src : src.replace(/\?.*/, ''))
      expect(response.headers.get('content-type')).toBe(`image/${format}`)
      expect(await sharp(await response.arrayBuffer()).metadata()).toMatchObject({
        format,
        width: 1_200,
      })
    }
  })

  test('limits the width of an external image for Outlook', async () => {
    expect((await render('![Map](https://images.example/map.jpg)')).html).toMatch(
      /alt="Map" width="600"[^>]*width:auto/,
    )
  })

  test('drops syntax highlighting, and then the body, to stay below Gmail’s size limit', async () => {
    expect((await render(code(1))).html).toMatch(/<span style="color:#\w+">const</)
    expect((await render(code(1_100))).html).toContain('const a = 1\n'.repeat(1_099))
    const { html } = await render('A paragraph.\n\n'.repeat(2_000))
    expect(html).toContain('Continue reading')
    expect(html.length).toBeLessThan(10_000)
  })

  test('labels the cells of wide tables only, and keeps the labels as text', async () => {
    const { html, text } = await render(wideTable.replace('Notes', '`<i>`'))
    expect(html.match(/class="label"[^>]*>&lt;i&gt;</g)).toHaveLength(2)
    expect(text).toContain('Java\t')
    expect((await render('a|b\n-|-\n1|2')).html).not.toContain('class="label"')
  })

  test('keeps the indentation of verse in plain text', async () => {
    const { text } = await render('One  \n&nbsp;&nbsp;two\n\n&nbsp;\n\n&nbsp;three')
    expect(text).toContain('One\n\u00a0\u00a0two\n\n\u00a0three')
  })

  test('marks strikethrough and superscript in plain text', async () => {
    expect((await render('~~20~~ 10 euros, 10<sup>3</sup> m')).text).toContain(
      '~~20~~ 10 euros, 10^(3) m',
    )
  })
})
