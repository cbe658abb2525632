import { expect, test } from 'vitest'

import { hasBrowser, openBrowser, measureOverflow } from './chromium.ts'
import { startBlogFixture } from './blog-fixture.ts'

test.skipIf(!hasBrowser)(
  'a paragraph takes its direction from its text, even if it starts with inline code',
  { timeout: 120_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    const body = '`npm install` يثبت الحزم التي يحتاجها المشروع.\n\n`npm install` fetches them.'
    const { id } = await fixture.post({ title: 'Packages', body, status: 'published' })
    const page = await browser.newPage()
    await page.goto(`${fixture.url}/posts/${id}`)
    const sides = await page.evaluate<string[]>(
      `[...document.querySelectorAll('.prose p')].map((paragraph) => {
        const code = paragraph.querySelector('code').getBoundingClientRect()
        const { left, right } = paragraph.getBoundingClientRect()
        return right - code.right < code.left - left ? 'right' : 'left'
      })`,
    )
    expect(sides).toEqual(['right', 'left'])
    await browser.close()
    await fixture.stop()
  },
)

test.skipIf(!hasBrowser)(
  'a right-to-left page does not overflow, and keeps code and English text left-to-right',
  { timeout: 120_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    // There is no Yiddish translation, so the UI falls back to English.
    await fixture.blog.changeSettings({ language: 'yi' }, 'ann')
    const body = 'مثال:\n\n```js\na // تعليق\n```'
    const { id } = await fixture.post({ title: 'رسالة', body, status: 'published' })
    const page = await browser.newPage({ viewport: { width: 360, height: 740 } })
    await page.goto(`${fixture.url}/posts/${id}`)
    expect(await page.getAttribute('html', 'dir')).toBe('rtl')
    expect(await measureOverflow(page)).toBe(0)
    /** Returns the x coordinate of a character. */
    const measureLeft = (selector: string, character: string): Promise<number> =>
      page.evaluate(`{
        const texts = document.createTreeWalker(document.querySelector('${selector}'), NodeFilter.SHOW_TEXT)
        while (!texts.nextNode().data.includes('${character}'));
        const range = new Range()
        range.setStart(texts.currentNode, texts.currentNode.data.indexOf('${character}'))
        range.setEnd(texts.currentNode, range.startOffset + 1)
        range.getBoundingClientRect().left
      }`)
    expect(await measureLeft('pre', 'a')).toBeLessThan(await measureLeft('pre', 'ت'))
    // The hint is an English sentence that starts with "Y".
    expect(await measureLeft('#email-hint', 'Y')).toBeLessThan(
      await measureLeft('#email-hint', '.'),
    )
    await browser.close()
    await fixture.stop()
  },
)

test.skipIf(!hasBrowser)(
  'an Arabic page keeps the character order of "C++" in tags, lists and headings',
  { timeout: 120_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    const stuff = [{ name: 'C++', url: 'https://cpp.example/' }]
    await fixture.blog.changeSettings({ language: 'ar', stuff }, 'ann')
    await fixture.post({ title: 'رسالة', tags: ['C++', 'سفر'], status: 'published' })
    const page = await browser.newPage()
    await page.goto(`${fixture.url}/tags/c%2B%2B/subscribe`)
    /** Elements in which the C must be to the left of the plus signs. */
    const selectors = ['.cloud', '.stuff', 'main h1']
    const inOrder = (): Promise<boolean[]> =>
      page.evaluate(`${JSON.stringify(selectors)}.map((place) => {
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
    await fixture.stop()
  },
)

test.skipIf(!hasBrowser)(
  'typography follows the language: no letter spacing in Hindi, no synthetic italics in Chinese, no breaks within Korean words',
  { timeout: 120_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    const page = await browser.newPage()
    const readStyle = async (
      language: string,
      selector: string,
      property: string,
    ): Promise<string> => {
      await fixture.blog.changeSettings({ language, tagline: 'a', colophon: 'b' }, 'ann')
      await page.goto(`${fixture.url}/subscribe?in=${language}`)
      expect(await page.getAttribute('html', 'lang')).toBe(language)
      return page.evaluate(
        `getComputedStyle(document.querySelector('${selector}')).getPropertyValue('${property}')`,
      )
    }
    expect(await readStyle('en', '.site-title', 'letter-spacing')).not.toBe('normal')
    expect(await readStyle('hi', '.site-title', 'letter-spacing')).toBe('normal')
    expect(await readStyle('zh-CN', '.tagline', 'font-synthesis-style')).toBe('none')
    expect(await readStyle('de', '.tagline', 'font-synthesis-style')).toBe('auto')
    expect(await readStyle('ko', 'p', 'word-break')).toBe('keep-all')
    await browser.close()
    await fixture.stop()
  },
)
