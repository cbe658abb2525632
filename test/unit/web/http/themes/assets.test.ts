/** The files that templates bring, and reloading them. */

import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { watchTemplates } from '../../../../../src/web/http/themes/watch-templates.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'
import {
  loadTestTemplates,
  openTemplatedBlog,
  writeTemplates,
} from '../../../../support/template-folder.ts'

const files = {
  'footer.liquid': `[{{ 'site.css' | asset_url }}]`,
  'assets/site.css': 'a{color:red}',
  'assets/fonts/My Text.WOFF2': 'font',
}

const findFolderUrl = (html: string): string =>
  /\[(?:\/blog)?(\/assets\/theme\/[\w-]+)\/site\.css\]/.exec(html)?.[1] ?? 'none'

test('an asset is immutable under the hash of its folder', async () => {
  const { get, read } = await openTemplatedBlog(files, {}, '/blog')
  const folder = findFolderUrl(await read())
  expect(await read()).toContain(`[/blog${folder}/site.css]`)
  const style = await get(`${folder}/site.css`)
  expect(await style.text()).toBe('a{color:red}')
  expect(Object.fromEntries(style.headers)).toMatchObject({
    'content-type': 'text/css; charset=utf-8',
    'cache-control': 'public, max-age=31536000, immutable',
    'content-security-policy': expect.stringContaining('sandbox'),
  })
  const font = await get(`${folder}/fonts/My%20Text.WOFF2`, {
    headers: { 'accept-encoding': 'br' },
  })
  expect([font.headers.get('content-type'), await font.text()]).toEqual(['font/woff2', 'font'])

  const changed = await openTemplatedBlog({ ...files, 'assets/fonts/My Text.WOFF2': 'bold' })
  expect(findFolderUrl(await changed.read())).not.toBe(folder)
  const outdated = await changed.get(`${folder}/site.css`)
  expect([outdated.status, outdated.headers.get('cache-control')]).toEqual([
    200,
    'private, no-store',
  ])
})

test('dotfiles, templates and links out of the folder are not served', async () => {
  const outside = writeTemplates({ 'secret.css': 'Classified' })
  const hidden = {
    'assets/.env': 'Classified',
    'assets/.git/a.css': 'Classified',
    'notes.css': 'Classified',
  }
  const folder = writeTemplates({ ...files, ...hidden, 'assets/a.liquid': 'Classified' })
  const links = {
    'out.css': join(outside, 'secret.css'),
    out: outside,
    'up.css': '../notes.css',
    'env.css': '.env',
    'broken.css': 'nothing',
    'same.css': 'site.css',
  }
  for (const [name, target] of Object.entries(links))
    symlinkSync(target, join(folder, 'assets', name))
  const { get, read } = await openTemplatedBlog(folder)
  const url = findFolderUrl(await read())
  for (const name of [
    '.env',
    '.git/a.css',
    'a.liquid',
    '..%2Fnotes.css',
    'out.css',
    'out/secret.css',
    'up.css',
    'env.css',
  ])
    expect((await get(`${url}/${name}`)).status, name).toBe(404)
  expect(await read(`${url}/same.css`)).toBe('a{color:red}')
})

test('assets may be a link within the folder, but not out of it', () => {
  const count = (target: string): number => {
    const folder = writeTemplates({
      'footer.liquid': files['footer.liquid'],
      '..data/assets/site.css': '',
    })
    symlinkSync(target, join(folder, 'assets'))
    return loadTestTemplates(folder).assets.files.size
  }
  expect(count('..data/assets')).toBe(1)
  expect(() => count(writeTemplates({ 'site.css': '' }))).toThrow('a link out of')
})

test('assets are not served unless a template links to one', async () => {
  const { get } = await openTemplatedBlog({ ...files, 'footer.liquid': 'Acme' })
  expect((await get('/assets/theme/any/site.css')).status).toBe(404)
})

test('watching names the top-level files that nothing uses', () => {
  const folder = writeTemplates({
    'header.liquid': "{% render 'logo' %}",
    'logo.liquid': 'A',
    'list.liquid': 'B',
    'old/a.liquid': 'C',
  })
  const reports: string[] = []
  watchTemplates(
    folder,
    () => loadTestTemplates(folder),
    fakeClock(),
    (text) => reports.push(text),
  )
  expect(reports).toEqual([expect.stringMatching(/^Not used: list\.liquid\. .*theme\.json/)])
})

test('watched templates are reloaded, and outlast a syntax error', async () => {
  const folder = writeTemplates({ ...files, 'header.liquid': '[first]' })
  const [clock, reports] = [fakeClock(), [] as string[]]
  const templates = watchTemplates(
    folder,
    () => loadTestTemplates(folder),
    clock,
    (text) => reports.push(text),
  )
  const { get, read } = await openTemplatedBlog({}, {}, '', { templates })
  /** Two quick writes can get the same file time, so this repeats the write until the watcher reports it. */
  async function save(name: string, text: string): Promise<string | undefined> {
    reports.length = 0
    await expect
      .poll(() => {
        writeFileSync(join(folder, name), text)
        clock.advance(1_000)
        return reports
      })
      .toHaveLength(1)
    return reports[0]
  }
  expect(await read()).toContain('[first]')
  expect(await save('header.liquid', '\n{% if')).toMatch(/not reloaded: .*header\.liquid, line:2/)
  expect(await read()).toContain('[first]')
  expect(await save('header.liquid', '[second]<script>a()</script>')).toBe(
    'Reloaded the templates.',
  )
  expect(await read()).toContain('[second]')
  const signedIn = await get('/posts/tea', { headers: { cookie: 'ringpost_session=any' } })
  expect(signedIn.headers.get('content-security-policy')).toMatch(/script-src (?:'sha[^']+' ?)+;/)
  await save('assets/site.css', 'a{color:blue}')
  expect(await read(`${findFolderUrl(await read())}/site.css`)).toBe('a{color:blue}')
})
