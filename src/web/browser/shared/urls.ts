/** Recognises and completes URLs, and writes them in Markdown links. */

export const isUrl = (text: string): boolean => /^(?:https?:\/\/|mailto:|www\.)\S+$/.test(text)

/** Whether the editor can display an image. A relative URL would resolve against the editor's page. */
export const hasPreview = (url: string): boolean => /^(?:https?:\/)?\//.test(url)

export const unescapeText = (text: string): string => text.replace(/\\([!-/:-@[-`{-~])/g, '$1')

export const parseDestination = (source: string): string =>
  unescapeText(source.replace(/^<(.*)>$/, '$1'))

export const formatDestination = (url: string): string =>
  url
    .replace(/[\s<>\\"`|]/g, encodeURIComponent)
    .replaceAll('(', '%28')
    .replaceAll(')', '%29')

/**
 * Completes what a user enters as a link, such as `www.example.org`.
 * @returns undefined if it is not a URL.
 */
export function completeUrl(input: string): string | undefined {
  const text = input.trim().replace(/^https?:\/\/(?=https?:\/\/)/i, '')
  if (/^(?:https?:\/\/[^\s/]+(?:\/|$)|(?:mailto|tel):\S|\.{0,2}\/|#\S)/i.test(text)) return text
  if (/^[^\s@/:]+@[^\s@/]+\.\p{L}{2,}$/u.test(text)) return `mailto:${text}`
  const isHost = /^(?:[\p{L}\p{N}-]+\.)+\p{L}{2,}(?::\d+)?(?:[/?#]\S*)?$/u.test(text)
  return isHost ? `https://${text}` : undefined
}
