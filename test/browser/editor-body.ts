/** Reads and selects the editor's Markdown in either mode, with Playwright or Puppeteer. */

import type { Page } from 'playwright-core'

import { until } from '../support/program.ts'

interface ScriptablePage {
  evaluate(script: string): Promise<unknown>
}

/** Waits until an expression is truthy, even across navigations. The page polls it, which is far cheaper than asking. */
export async function waitInPage(page: ScriptablePage, condition: string): Promise<void> {
  const script = `(async () => {
    for (let tries = 0; tries < 100; tries++) {
      if (${condition}) return true
      await new Promise((again) => setTimeout(again, 10))
    }
    return false
  })()`
  await until(condition, 30_000, () => page.evaluate(script))
}

/** Evaluates an expression that may use `body` (a `Body`), its `view` and its Markdown as `text`. */
export async function evaluateInEditor<T>(
  page: ScriptablePage,
  expression: string,
  id = 'body',
): Promise<T> {
  await waitInPage(page, `document.querySelector('.body-editor #${id}')?.checkVisibility()`)
  const body = `document.getElementById('${id}').closest('.body-editor').body`
  return (await page.evaluate(
    `((body, view = body.view, text = body.text.toJSON()) => (${expression}))(${body})`,
  )) as T
}

export function readBody(page: ScriptablePage, id?: string): Promise<string> {
  return evaluateInEditor(page, 'text', id)
}

/** @param start - an expression for `evaluateInEditor`. */
export function selectRange(
  page: ScriptablePage,
  start: string,
  length: number,
  id?: string,
): Promise<void> {
  const selection = `{ anchor: ${start}, head: ${start} + ${length} }`
  return evaluateInEditor(page, `view.focus(), view.select(${selection})`, id)
}

export function selectText(page: ScriptablePage, search: string): Promise<void> {
  return selectRange(page, `text.indexOf(${JSON.stringify(search)})`, search.length)
}

export function placeCaretAfter(page: ScriptablePage, search: string, id?: string): Promise<void> {
  return selectRange(page, `text.indexOf(${JSON.stringify(search)}) + ${search.length}`, 0, id)
}

/** Clicks a toolbar button, and then an item of its menu. */
export async function useTool(page: Page, name: string, item?: string): Promise<void> {
  const toolbar = page.getByRole('toolbar', { name: 'Formatting' })
  await toolbar.getByRole('button', { name, exact: true }).click()
  if (item !== undefined) await toolbar.getByText(item, { exact: true }).click()
}

/** Switches between rich text and Markdown. */
export async function switchMode(page: Page): Promise<void> {
  const isRichText = await evaluateInEditor<boolean>(page, 'view.richText !== undefined')
  await useTool(page, 'Markdown')
  await page.locator(isRichText ? '#body.cm-content' : '#body.ProseMirror').waitFor()
}

/** Drops a file at the end of the line that reads `line`. */
export async function dropFile(
  page: ScriptablePage,
  line: string,
  name: string,
  bytes: Uint8Array,
): Promise<void> {
  await page.evaluate(`{
    const line = [...document.querySelectorAll('#body :is(p, .cm-line)')].find((each) => each.textContent === ${JSON.stringify(line)})
    line.scrollIntoView({ block: 'center' })
    const { right, top } = line.getBoundingClientRect()
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([new Uint8Array([${bytes.join()}])], '${name}'))
    const [clientX, clientY] = [right - 30, top + 10]
    line.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer, clientX, clientY }))
  }`)
}
