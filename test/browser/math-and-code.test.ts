/** The layout and accessibility of formulas and annotated code blocks. */

import { expect, onTestFinished, test } from 'vitest'

import { findHtmlErrors } from '../support/validate-html.ts'
import { serveSample } from './blogs.ts'
import {
  axeViolations,
  hasBrowser,
  measureOverflow,
  openBrowser,
  saveScreenshot,
  withNewPage,
} from './chromium.ts'

const body = String.raw`For $\mathbf{v} \in \mathbb{R}^n$, a \$5 sum such as $a_1 + a_2 + a_3 + a_4 + a_5 + a_6 + a_7 + a_8 + a_9 = \sin x$ gives \eqref{square}.

$$\int_{-\infty}^\infty e^{-x^2}\,dx = \sqrt{\pi} \quad \sum_{k=0}^n \binom{n}{k} = \boxed{2^n} \tag{A}$$

\begin{align}
(a+b)^2 &= a^2 + 2ab + b^2 \label{square} \\
c &= \frac{\hat{x}}{\overline{yz}}
\end{align}

$$\left[\begin{array}{lc|r} 1 & 0 & 10 \\ 100 & 1 & 2 \end{array}\right] \quad |x| = \begin{cases} x & \text{if } x > 0 \\ -x & \text{otherwise} \end{cases}$$

$$u \xrightarrow{k \to \infty} \pmb{q}$$

This is invalid: $\oops{x}$.

~~~js title="src/sum.js" {2-4}
export function sum(values) {
  // An empty list adds up to zero.

  return values.reduce((total, value) => total + value, 0)
}
~~~
`

test.skipIf(!hasBrowser)('math and highlighted code fit the page and are accessible', async () => {
  const sample = await serveSample()
  const browser = await openBrowser()
  onTestFinished(async () => {
    await browser.close()
    sample.close()
  })
  await sample.blog.posts.create(
    { title: 'Sums', body, math: true, status: 'published' },
    { by: 'ann' },
  )
  await withNewPage(browser, { width: 1280 }, async (page) => {
    const response = await page.goto(`${sample.url}/posts/sums`)
    expect(await findHtmlErrors((await response?.text()) ?? '')).toEqual([])
    expect(await page.locator('math').count()).toBe(7)
    const bold = page.locator('.tml-bold')
    const arrowLabel = page.locator('mi', { hasText: '∞' }).last()
    expect(await arrowLabel.evaluate((end) => end.getBoundingClientRect().right)).toBeLessThan(
      await bold.evaluate((next) => next.getBoundingClientRect().left),
    )
    expect(await bold.evaluate((element) => getComputedStyle(element).fontWeight)).toBe('700')
    expect(await page.locator('mtext', { hasText: 'otherwise' }).isVisible()).toBe(true)
    for (const [width, colorScheme] of [
      [1280, 'light'],
      [1280, 'dark'],
      [320, 'dark'],
    ] as const) {
      await page.setViewportSize({ width, height: 1200 })
      await page.emulateMedia({ colorScheme })
      await saveScreenshot(page, `math-${width}-${colorScheme}`)
      expect(await measureOverflow(page)).toBeLessThanOrEqual(0)
      expect(await axeViolations(page)).toEqual([])
    }
  })
})
