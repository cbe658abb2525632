import { beforeAll, expect, test } from 'vitest'

import type { ApiDocument } from '../../../../../src/web/http/api/openapi.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { openTestApp } from '../../../../support/test-app.ts'

let response: Response
let html: string
let logged: string
let document: ApiDocument

beforeAll(async () => {
  const app = openTestApp()
  response = await app.get('/api/docs')
  html = await response.text()
  logged = app.logged.join()
  document = (await (await app.get('/api/openapi.json')).json()) as ApiDocument
  expect((await app.get('/api')).headers.get('location')).toBe('/api/docs')
})

test('the API reference lists every operation and schema, without broken anchors', () => {
  expect(response.status, logged).toBe(200)
  const ids = new Set([...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id))
  const operations = Object.values(document.paths).flatMap((methods) => Object.values(methods))
  expect(operations.filter(({ operationId }) => !ids.has(operationId))).toEqual([])
  const bodies = Object.keys(document.components.schemas)
  expect(bodies.filter((name) => !ids.has(`body-${name}`))).toEqual([])
  const links = [...html.matchAll(/ href="#([^"]+)"/g)].map(([, id]) => id)
  expect(links.filter((id) => !ids.has(id))).toEqual([])
  expect(html).not.toMatch(/undefined|\[object|anything/)
})

test('the sidebar of the API reference links to every operation and schema', () => {
  const [sidebar = ''] = /<nav id="contents".*?<\/nav>/s.exec(html) ?? []
  const links = [...sidebar.matchAll(/<li><a href="#([^"]+)"/g)].map(([, id]) => id)
  const sections = [...html.matchAll(/<section [^>]*id="([^"]+)"/g)].map(([, id]) => id)
  expect(links).not.toEqual([])
  expect(new Set(links)).toEqual(new Set(sections))
})

test('the API reference has no empty paragraph', () => {
  expect(html.match(/<p>\s*<\/p>/g)).toBeNull()
})

test('the API reference is valid HTML without scripts or external resources', async () => {
  expect(html).not.toContain('<script')
  expect(response.headers.get('content-security-policy')).toContain("script-src 'none'")
  expect([...html.matchAll(/<(?:link|img)[^>]+(?:href|src)="(?!\/assets\/)/g)]).toEqual([])
  expect(await findHtmlErrors(html)).toEqual([])
})
