/** The comma-separated text of the tags field, shared by the server and the editor's script. */

/** Quotes a tag name that contains a Latin, Arabic or CJK comma. */
function withQuotes(name: string): string {
  return /^"|[,،、，]/.test(name) ? `"${name.replaceAll('"', '""')}"` : name
}

export function formatTagList(names: readonly string[]): string {
  return names.map(withQuotes).join(', ')
}

/** Splits tag names at Latin, Arabic and CJK commas. Names may be quoted. */
export function parseTagList(text: string): readonly string[] {
  const names = text.matchAll(/[ \t]*(?:"((?:[^"\n]|"")+)"[ \t]*(?=[,،、，\n]|$)|([^,،、，\n]+))/g)
  return [...names].flatMap(([, quoted, plain = '']) => {
    const name = (quoted?.replaceAll('""', '"') ?? plain).trim()
    return name === '' ? [] : [name]
  })
}
