import { describe, expect, test } from 'vitest'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { PageBody, readersBeforeBrotli } from '../../../../src/web/http/cache/cached-page.ts'

const text = 'A page that says something. '.repeat(100)
const browser = 'gzip, deflate, br, zstd'

async function readBy(readers: number): Promise<PageBody> {
  const body = new PageBody(text)
  for (let read = 0; read < readers; read++) await body.encoded(browser)
  return body
}

describe('PageBody', () => {
  test('compresses once for any number of requests', async () => {
    const body = new PageBody(text)
    const first = await body.encoded('gzip')
    expect(body.encoded('gzip')).toBe(first)
    expect(gunzipSync(first.bytes).toString()).toBe(text)
  })

  test('derives the ETag from the content', () => {
    expect(new PageBody(text).tag).toBe(new PageBody(text, true).tag)
    expect(new PageBody(text.replace('something', 'different')).tag).not.toBe(
      new PageBody(text).tag,
    )
  })

  test('compresses with Brotli in the background after many requests', async () => {
    const body = await readBy(readersBeforeBrotli)
    expect((await body.encoded(browser)).encoding).toBe('gzip')
    const sendRequest = async (): Promise<string> => (await body.encoded(browser)).encoding
    await expect.poll(sendRequest, { timeout: 5_000 }).toBe('br')
    const { bytes } = await body.encoded(browser)
    expect(brotliDecompressSync(bytes).toString()).toBe(text)
  })

  test('skips Brotli after only a few requests', async () => {
    const body = await readBy(readersBeforeBrotli)
    // Once a later compression has finished, an earlier one would have too.
    await (await readBy(1)).encoded('br, *;q=0')
    expect(await body.encoded(browser)).toMatchObject({ encoding: 'gzip' })
  })

  test('compresses a single-use body synchronously in the accepted encoding', async () => {
    const singleUse = new PageBody(text, true)
    expect(singleUse.encoded(browser)).toMatchObject({ encoding: 'br' })
    expect(brotliDecompressSync((await singleUse.encoded(browser)).bytes).toString()).toBe(text)
    expect(gunzipSync((await singleUse.encoded('gzip')).bytes).toString()).toBe(text)
    expect((await singleUse.encoded('identity')).bytes.toString()).toBe(text)
  })

  test('retains only the compressed bytes of a single-use body, and can restore the text', async () => {
    const singleUse = new PageBody(text, true)
    const before = singleUse.bytes
    const { bytes } = await singleUse.encoded(browser)
    expect(bytes.buffer.byteLength).toBe(bytes.length)
    expect(singleUse.bytes).toBeLessThan(before / 2)
    expect(await singleUse.text()).toBe(text)
  })

  test('sends identity to a client without gzip until Brotli is ready', async () => {
    const body = new PageBody(text)
    expect(await body.encoded('br, gzip;q=0')).toMatchObject({ encoding: 'identity' })
    const sendRequest = async (): Promise<string> => (await body.encoded('br, gzip;q=0')).encoding
    await expect.poll(sendRequest, { timeout: 5_000 }).toBe('br')
  })

  test('compresses even a short body if the client rejects identity', async () => {
    for (const each of [text, 'short']) {
      const body = new PageBody(each)
      const gzip = await body.encoded('gzip, identity;q=0')
      expect([gzip.encoding, gunzipSync(gzip.bytes).toString()]).toEqual(['gzip', each])
      const br = await new PageBody(each).encoded('br, *;q=0')
      expect([br.encoding, brotliDecompressSync(br.bytes).toString()]).toEqual(['br', each])
      expect(await body.encoded('identity;q=0')).toMatchObject({ encoding: 'identity' })
    }
  })

  test('sends identity for a short body or a client without compression', () => {
    expect(new PageBody('short').encoded(browser)).toMatchObject({ encoding: 'identity' })
    expect(new PageBody(text).encoded(undefined)).toMatchObject({ encoding: 'identity' })
    expect(new PageBody(text).encoded('gzip;q=0, br;q=0.000')).toMatchObject({
      encoding: 'identity',
    })
  })
})
