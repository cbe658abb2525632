/** The body of a form that uploads one file. */
export function createFileForm(name: string, content: string): FormData {
  const form = new FormData()
  form.append('file', new Blob([content]), name)
  return form
}
