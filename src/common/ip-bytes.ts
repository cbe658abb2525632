/** IP addresses as bytes. Pure. */

import { parseUrl } from './text.ts'

/** @returns 4 or 16 bytes; undefined for anything else, and for an address with a zone. */
export function ipBytes(address: string): Uint8Array | undefined {
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(address)) {
    const numbers = address.split('.').map(Number)
    return numbers.every((number) => number < 256) ? Uint8Array.from(numbers) : undefined
  }
  // The URL parser normalises every IPv6 notation to hex groups.
  const url = /^[\da-f:.]+$/i.test(address) ? parseUrl(`http://[${address}]`) : undefined
  if (url === undefined) return undefined
  const [head = '', tail = ''] = url.hostname.slice(1, -1).split('::')
  const splitGroups = (part: string): readonly string[] =>
    part.split(':').filter((group) => group !== '')
  const first = splitGroups(head)
  const last = splitGroups(tail)
  const zeros = Array.from({ length: 8 - first.length - last.length }, () => '0')
  const hex = [...first, ...zeros, ...last].map((group) => group.padStart(4, '0')).join('')
  return Buffer.from(hex, 'hex')
}
