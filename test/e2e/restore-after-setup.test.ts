/** A restore gives the same blog through the browser and through the command, before or after setup. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { FormBrowser } from '../support/form-browser.ts'
import { serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { newBlog, runTestExport } from '../support/round-trip.ts'

const { path, remember } = stage('restore')
const password = 'a few good words'
/** The comment form depends on it. */
const SESSION_SECRET = 'a secret that both servers share in this test'
const setup = { title: 'Hafen', language: 'fr', zone: 'America/Chicago', name: 'Ada', password }

async function readPages(url: string): Promise<readonly string[]> {
  const read = async (page: string): Promise<string> => {
    const text = await (
      await fetch(url + page, { headers: { 'cache-control': 'no-cache' } })
    ).text()
    return text
      .replaceAll(url, '')
      .replaceAll(encodeURIComponent(url), '')
      .replace(/name="stamp" value="[^"]*"/g, '')
  }
  return Promise.all(['/', '/posts/tee', '/archive', '/feed.atom'].map(read))
}

test.each([
  ['its own settings', true],
  ['default settings', false],
])(
  'an export with %s gives the same pages in the browser and the command',
  async (_name, isOwn) => {
    const { blog } = await newBlog()
    await blog.changeSettings({ title: setup.title }, 'set-up')
    if (isOwn) {
      await blog.changeSettings({ language: 'de', timeZone: 'Asia/Tokyo' }, 'set-up')
      const look = { preset: 'letter', accent: '#112233' }
      const menu = [{ name: 'Karte', url: 'https://map.example/' }]
      await blog.changeSettings(
        { tagline: 'Boote', about: 'Am Meer.', comments: 'closed', look, menu },
        'ann',
      )
    }
    const publishedAt = '2020-03-01T01:00:00.000Z'
    await blog.posts.create(
      { title: 'Tee', body: 'Heiß.', status: 'published', publishedAt },
      { by: 'ann' },
    )
    const file = join(path(), 'blog.zip')
    await runTestExport(blog, file)

    const start = async (name: string) => {
      const server = remember(await serve({ RINGPOST_DATA: join(path(), name), SESSION_SECRET }))
      const ada = new FormBrowser(server.url)
      const [, token = ''] = /\/admin\/setup\?token=(\S+)/.exec(server.stdout()) ?? []
      const setUp = async (): Promise<void> => {
        expect((await ada.post('/admin/setup', { ...setup, token, again: password })).status).toBe(
          303,
        )
      }
      return { url: server.url, ada, setUp }
    }

    expect(
      (await runInProcess(['import', file], { RINGPOST_DATA: join(path(), 'command') })).code,
    ).toBe(0)
    const command = await start('command')
    const pages = await readPages(command.url)
    expect(pages[1]).toContain(isOwn ? '1. März 2020' : 'March 1st, 2020')
    await command.setUp()
    expect(await readPages(command.url)).toEqual(pages)

    const browser = await start('browser')
    await browser.setUp()
    const form = new FormData()
    form.append('file', new File([readFileSync(file)], 'blog.zip'))
    expect((await browser.ada.post('/admin/import', form)).status).toBe(303)
    const report = await until('the import finishes', 90_000, async () => {
      const page = await (await browser.ada.get('/admin/import')).text()
      return !page.includes('data-state="under way"') && page
    })
    expect(report).not.toContain('settings that keep')
    await expect.poll(() => readPages(browser.url), { timeout: 10_000 }).toEqual(pages)
  },
)
