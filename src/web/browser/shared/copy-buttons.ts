/** Buttons that copy text to the clipboard. */

import { createElement } from './dom.ts'
import { messages } from './messages.ts'

/**
 * @param select - selects the text for the fallback, which is needed over plain HTTP.
 * @returns whether it was copied.
 */
export async function copyText(text: string, select?: () => void): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    select?.()
    // oxlint-disable-next-line typescript/no-deprecated -- The Clipboard API requires a secure context.
    return document.execCommand('copy')
  }
}

export function createCopyButton(
  copy: () => Promise<boolean>,
  failureMessage: string,
): HTMLButtonElement {
  const button = createElement('button', { type: 'button', textContent: messages.copy })
  button.onclick = async () => {
    button.textContent = (await copy()) ? messages.copied : failureMessage
    setTimeout(() => (button.textContent = messages.copy), 2000)
  }
  return button
}

export function addInputCopyButtons(): void {
  for (const input of document.querySelectorAll<HTMLInputElement>('input.copied')) {
    const button = createCopyButton(() => {
      input.select()
      return copyText(input.value)
    }, messages.copyManually)
    button.className = 'quiet'
    button.setAttribute('aria-describedby', input.id)
    input.after(button)
  }
}
