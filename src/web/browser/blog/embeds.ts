import { createElement, hasModifierKey } from '../shared/dom.ts'

type ResizeMessage = MessageEvent<{ type?: string; height: number } | null>

/** Replaces the placeholder card of a third-party embed with its iframe when the card is clicked. */
export function initEmbeds(): void {
  for (const card of document.querySelectorAll<HTMLElement>('a[data-frame]')) {
    card.addEventListener('click', (event) => {
      if (hasModifierKey(event)) return
      event.preventDefault()
      const frame = createElement('iframe', {
        title: card.title || card.textContent,
        allow: 'autoplay; fullscreen; encrypted-media; picture-in-picture',
        // YouTube does not play without a referrer.
        referrerPolicy: 'strict-origin-when-cross-origin',
      })
      frame.dataset['kind'] = card.dataset['card']
      frame.sandbox = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox'
      frame.src = card.dataset['frame'] ?? ''
      // Mastodon responds to this message with the height of the post.
      frame.addEventListener('load', () =>
        frame.contentWindow?.postMessage({ type: 'setHeight', id: 1 }, '*'),
      )
      addEventListener('message', ({ source, data }: ResizeMessage) => {
        if (source !== frame.contentWindow || data?.type !== 'setHeight') return
        frame.style.height = `${data.height}px`
      })
      card.replaceWith(frame)
      frame.focus()
    })
  }
}
