/** Accepts files that are dropped anywhere on the page, and highlights the form during the drag. */
export function onFileDrop(form: HTMLFormElement, handleFiles: (files: FileList) => void): void {
  addEventListener('dragover', (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return
    event.preventDefault()
    form.classList.add('over')
  })
  addEventListener('dragleave', (event) => {
    if (!event.relatedTarget) form.classList.remove('over')
  })
  addEventListener('drop', (event) => {
    form.classList.remove('over')
    if (!event.dataTransfer?.files.length) return
    event.preventDefault()
    handleFiles(event.dataTransfer.files)
  })
}
