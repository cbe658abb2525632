import { messages } from '../shared/messages.ts'

/** Upgrades the “Share” mailto link to open the native share sheet, or to copy the URL if there is none. */
export function initShareLink(): void {
  const link = document.querySelector<HTMLAnchorElement>('a.share')
  const supported: Partial<Navigator> = navigator
  if (!link || !(supported.share || supported.clipboard)) return
  const label = link.textContent
  link.setAttribute('aria-live', 'polite')
  link.onclick = async (event) => {
    event.preventDefault()
    const url = location.origin + location.pathname
    try {
      if (supported.share) {
        await navigator.share({ title: document.title, url })
      } else {
        await navigator.clipboard.writeText(url)
        link.textContent = messages.linkCopied
        setTimeout(() => (link.textContent = label), 2000)
      }
    } catch (error) {
      // Fall back to email, unless the reader dismissed the share sheet.
      if ((error as Error).name !== 'AbortError') location.href = link.href
    }
  }
}
