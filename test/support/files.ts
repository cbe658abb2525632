/** Minimal media files and malicious polyglot files. */

const text = (content: string): Uint8Array => new TextEncoder().encode(content)
const bytes = (content: string): Uint8Array => Buffer.from(content, 'latin1')

/** A complete 2 × 1 image. */
export const png: Uint8Array = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAIAAAABCAYAAAD0In+KAAAAEUlEQVR42mM4oaHxX0PjxH8AEPMEL3UI5GQAAAAASUVORK5CYII=',
  'base64',
)
export const svg: Uint8Array = text(
  '<svg xmlns="http://www.w3.org/2000/svg" width="10" height="20"><circle r="4"/></svg>',
)
export const gif: Uint8Array = bytes('GIF89a\x02\x00\x03\x00\x80\x00\x00\x00\x00\x00\xff\xff\xff;')

const script = 'document.title="taken"'
const scriptedPage = `<html><script>${script}</script></html>`
export const hostileFiles: Readonly<Record<string, Uint8Array>> = {
  'HTML with a script': text(`<!doctype html><script>${script}</script>`),
  'SVG with a script': text(
    `<svg xmlns="http://www.w3.org/2000/svg" onload='${script}'><script>${script}</script></svg>`,
  ),
  'SVG that holds HTML': text(
    '<svg xmlns="http://www.w3.org/2000/svg"><foreignObject><iframe xmlns="http://www.w3.org/1999/xhtml" ' +
      `src='javascript:${script}'/></foreignObject></svg>`,
  ),
  'a GIF that is a script': bytes(`GIF89a/*\x00\x00*/=1;${script};//`),
  'a PDF that is HTML': text(`%PDF-1.4\n${scriptedPage}`),
  'a film that is HTML': bytes(`\x00\x00\x00\x14ftypisom\x00\x00\x00\x00isom${scriptedPage}`),
  'a JPEG that is a zip': bytes('\xff\xd8\xff\xe0\x00\x10JFIF\x00PK\x03\x04evil.exe'),
  'a PNG with HTML behind it': Buffer.concat([png, text(`<script>${script}</script>`)]),
}
