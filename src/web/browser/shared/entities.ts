/** Replaces `entities/decode` in browser bundles. Its table is 23 kB gzipped, and browsers have their own. */

const reference = /&#?[a-z\d]+;/gi

export function decodeHTMLStrict(text: string): string {
  return text.replace(reference, (source) => {
    const { textContent: decoded } = Object.assign(document.createElement('textarea'), {
      innerHTML: source,
    })
    // Browsers also decode the start of an unknown name, as in `&notes;`.
    return decoded.length > 1 && decoded.endsWith(';') ? source : decoded
  })
}
