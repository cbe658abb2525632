import { expect, test } from 'vitest'

import { hasBrowser, openBrowser, overflow } from './chromium.ts'
import { openDesk } from './desk.ts'

test.skipIf(!hasBrowser)(
  'a paragraph takes its direction from its text, even if it starts with inline code',
  { timeout: 120_000 },
  async () => {
    const [browser, desk] = await Promise.all([openBrowser(), openDesk()])
    const body = '`npm install` يثبت الحزم التي يحتاجها المشروع.\n\n`npm install` fetches them.'
    const { id } = await desk.post({ title: 'Packages', body, status: 'published' })
    const page = await browser.newPage()
    await page.goto(`${desk.url}/posts/${id}`)
    const sides = await page.evaluate<string[]>(
      `[...document.querySelectorAll('.prose p')].map((paragraph) => {
        const code = paragraph.querySelector('code').getBoundingClientRect()
        const { left, right } = paragraph.getBoundingClientRect()
        return right - code.right < code.left - left ? 'right' : 'left'
      })`,
    )
    expect(sides).toEqual(['right', 'left'])
    await browser.close()
    await desk.stop()
  },
)

test.skipIf(!hasBrowser)(
  'a right-to-left page does not overflow, and keeps code and English text left-to-right',
  { timeout: 120_000 },
  async () => {
    const [browser, desk] = await Promise.all([openBrowser(), openDesk()])
    // There is no Yiddish translation, so the UI falls back to English.
    await desk.blog.changeSettings({ language: 'yi' }, 'ann')
    const body = 'مثال:\n\n```js\na // تعليق\n```'
    const { id } = await desk.post({ title: 'رسالة', body, status: 'published' })
    const page = await browser.newPage({ viewport: { width: 360, height: 740 } })
    await page.goto(`${desk.url}/posts/${id}`)
    expect(await page.getAttribute('html', 'dir')).toBe('rtl')
    expect(await overflow(page)).toBe(0)
    /** Returns the x coordinate of a character. */
    const leftOf = (selector: string, letter: string): Promise<number> =>
      page.evaluate(`{
        const texts = document.createTreeWalker(document.querySelector('${selector}'), NodeFilter.SHOW_TEXT)
        while (!texts.nextNode().data.includes('${letter}'));
        const range = new Range()
        range.setStart(texts.currentNode, texts.currentNode.data.indexOf('${letter}'))
        range.setEnd(texts.currentNode, range.startOffset + 1)
        range.getBoundingClientRect().left
      }`)
    expect(await leftOf('pre', 'a')).toBeLessThan(await leftOf('pre', 'ت'))
    // The hint is an English sentence that starts with "N".
    expect(await leftOf('#email-hint', 'N')).toBeLessThan(await leftOf('#email-hint', '.'))
    await browser.close()
    await desk.stop()
  },
)

test.skipIf(!hasBrowser)(
  'an Arabic page keeps the character order of "C++" in tags, lists and headings',
  { timeout: 120_000 },
  async () => {
    const [browser, desk] = await Promise.all([openBrowser(), openDesk()])
    const stuff = [{ name: 'C++', url: 'https://cpp.example/' }]
    await desk.blog.changeSettings({ language: 'ar', stuff }, 'ann')
    await desk.post({ title: 'رسالة', tags: ['C++', 'سفر'], status: 'published' })
    const page = await browser.newPage()
    await page.goto(`${desk.url}/tags/c%2B%2B/subscribe`)
    /** Elements in which the C must be to the left of the plus signs. */
    const places = ['.cloud', '.stuff', 'main h1']
    const inOrder = (): Promise<boolean[]> =>
      page.evaluate(`${JSON.stringify(places)}.map((place) => {
        const texts = document.createTreeWalker(document.querySelector(place), NodeFilter.SHOW_TEXT)
        while (!texts.nextNode().data.includes('C++'));
        const range = new Range()
        const leftOf = (sign) => {
          range.setStart(texts.currentNode, texts.currentNode.data.indexOf(sign))
          range.setEnd(texts.currentNode, range.startOffset + 1)
          return range.getBoundingClientRect().left
        }
        return leftOf('C') < leftOf('+')
      })`)
    expect(await inOrder()).toEqual([true, true, true])
    await browser.close()
    await desk.stop()
  },
)

test.skipIf(!hasBrowser)(
  'typography follows the language: no letter spacing in Hindi, no synthetic italics in Chinese, no breaks within Korean words',
  { timeout: 120_000 },
  async () => {
    const [browser, desk] = await Promise.all([openBrowser(), openDesk()])
    const page = await browser.newPage()
    const styleIn = async (language: string, of: string, property: string): Promise<string> => {
      await desk.blog.changeSettings({ language, tagline: 'a', colophon: 'b' }, 'ann')
      await page.goto(`${desk.url}/subscribe?in=${language}`)
      expect(await page.getAttribute('html', 'lang')).toBe(language)
      return page.evaluate(
        `getComputedStyle(document.querySelector('${of}')).getPropertyValue('${property}')`,
      )
    }
    expect(await styleIn('en', '.site-title', 'letter-spacing')).not.toBe('normal')
    expect(await styleIn('hi', '.site-title', 'letter-spacing')).toBe('normal')
    expect(await styleIn('zh-CN', '.tagline', 'font-synthesis-style')).toBe('none')
    expect(await styleIn('de', '.tagline', 'font-synthesis-style')).toBe('auto')
    expect(await styleIn('ko', 'p', 'word-break')).toBe('keep-all')
    await browser.close()
    await desk.stop()
  },
)
