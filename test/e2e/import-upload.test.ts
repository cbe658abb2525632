/** Uploads several files at once to `/admin/import` on the built server. */
import { describe, expect, test } from 'vitest'
import { FormBrowser } from '../support/form-browser.ts'
import { serve, stage, until } from '../support/program.ts'

const wordpress =
  '<?xml version="1.0"?><rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>Plums</title>' +
  '<wp:post_id>1</wp:post_id><wp:status>publish</wp:status><wp:post_type>post</wp:post_type>' +
  '<content:encoded>Ripe.</content:encoded></item></channel></rss>'

const dot = Buffer.from('R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7', 'base64')

describe('multi-file import upload', () => {
  const { env, remember } = stage('dropped')

  test('imports a WordPress export together with a Markdown file and its image', async () => {
    // The misspelled variable makes every command print a warning, which must not count as an import failure.
    const server = remember(await serve({ ...env(), RINGPOST_CENTER: 'north' }))
    const ada = new FormBrowser(server.url)
    const [, token = ''] = /\/admin\/setup\?token=(\S+)/.exec(server.stdout()) ?? []
    const password = 'a few good words'
    await ada.post('/admin/setup', { token, title: 'Ring', name: 'Ada', password, again: password })

    const files = new FormData()
    const text = '---\ntitle: Pears\ndate: 2020-01-01\n---\n![A dot](dot.gif)\n'
    files.append('file', new File([text], 'pears.md'))
    files.append('file', new File([dot], 'dot.gif'))
    files.append('file', new File([wordpress], 'export.xml'))
    const send = async (path: string, form: FormData | Record<string, string>): Promise<string> => {
      expect((await ada.post(path, form)).status).toBe(303)
      return until('the import finishes', 90_000, async () => {
        const page = await (await ada.get('/admin/import')).text()
        return !page.includes('data-state="under way"') && page
      })
    }
    const report = await send('/admin/import', files)
    expect(report).not.toContain('not a blog export')
    expect(report).toContain('2 new posts')
    expect(await (await fetch(`${server.url}/posts/pears`)).text()).toContain('src="/media/dot-')

    // The page shows the child process's results for undo, missing images and encodings.
    const [, undo = ''] = /name="undo" value="(\w+)"/.exec(report) ?? []
    expect(await send('/admin/import/next', { undo })).toContain('1 post deleted')
    const faulty = new FormData()
    faulty.append('file', new File(['# Figs\n![A fig](fig.gif)\n{{< chart 5 >}}\n'], 'figs.md'))
    faulty.append('file', new File([Buffer.from('cff0eee3f3ebeae0', 'hex')], 'old.md'))
    const dryRun = await send('/admin/import?dry-run', faulty)
    expect(dryRun).toMatch(/1 new post, 1 could not be imported.* 1 image is missing/)
    expect(dryRun).toContain('1 post may be incomplete')
    expect(dryRun).toContain('unconverted tags: 1\n    figs.md: chart')
    expect(dryRun).toContain('old.md: line 1 is not valid UTF-8')

    // The full report lists every note.
    const gallery = new FormData()
    const images = Array.from({ length: 2_000 }, (_, n) => `![](photo-${n}.gif)`)
    gallery.append('file', new File([images.join('\n\n')], 'gallery.md'))
    const full = await send('/admin/import?dry-run', gallery)
    expect(full.match(/^missing images: gallery\.md/gm)).toHaveLength(images.length)
  })
})
