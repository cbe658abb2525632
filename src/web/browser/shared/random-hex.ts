export function randomHex(digits: number): string {
  const values = crypto.getRandomValues(new Uint8Array(digits))
  return Array.from(values, (value) => (value % 16).toString(16)).join('')
}
