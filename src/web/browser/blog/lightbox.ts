import { createElement } from '../shared/dom.ts'

/** Opens a clicked photo at the size of the viewport. Another click or Escape closes it. */
export function initLightbox(): void {
  for (const photo of document.querySelectorAll('.prose picture:not(a *)')) {
    photo.classList.add('enlarges')
    photo.addEventListener('click', () => {
      const enlarged = photo.cloneNode(true) as Element
      enlarged.querySelector('source')?.setAttribute('sizes', '100vw')
      const dialog = createElement('dialog', {
        className: 'enlarged',
        ariaLabel: enlarged.querySelector('img')?.alt ?? '',
      })
      dialog.append(enlarged)
      dialog.addEventListener('click', () => dialog.close())
      dialog.addEventListener('close', () => dialog.remove())
      document.body.append(dialog)
      dialog.showModal()
    })
  }
}
