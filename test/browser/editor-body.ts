/**
 * Reads and selects text in a CodeMirror editor, with Playwright or Puppeteer. The DOM contains only the visible lines,
 * so these helpers use the editor's state.
 */

interface ScriptablePage {
  evaluate(script: string): Promise<unknown>
  waitForSelector(selector: string): Promise<unknown>
}

/** Evaluates an expression that may use `view` and `text`. The view is found as `EditorView.findFromDOM` finds it. */
export async function evaluateInEditor<T>(
  page: ScriptablePage,
  expression: string,
  id = 'body',
): Promise<T> {
  await page.waitForSelector(`#${id}.cm-content`)
  const view = `document.getElementById('${id}').cmTile.root.view`
  return (await page.evaluate(
    `((view, text = view.state.sliceDoc()) => (${expression}))(${view})`,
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
  return evaluateInEditor(page, `view.focus(), view.dispatch({ selection: ${selection} })`, id)
}

export function selectText(page: ScriptablePage, search: string): Promise<void> {
  return selectRange(page, `text.indexOf(${JSON.stringify(search)})`, search.length)
}

export function placeCaretAfter(page: ScriptablePage, search: string, id?: string): Promise<void> {
  return selectRange(page, `text.indexOf(${JSON.stringify(search)}) + ${search.length}`, 0, id)
}

/** Drops a file at the end of the line that reads `line`. */
export async function dropFile(
  page: ScriptablePage,
  line: string,
  name: string,
  bytes: Uint8Array,
): Promise<void> {
  await page.evaluate(`{
    const line = [...document.querySelectorAll('.cm-line')].find((each) => each.textContent === ${JSON.stringify(line)})
    line.scrollIntoView({ block: 'center' })
    const { right, top } = line.getBoundingClientRect()
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([new Uint8Array([${bytes.join()}])], '${name}'))
    const [clientX, clientY] = [right - 30, top + 10]
    line.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer, clientX, clientY }))
  }`)
}
