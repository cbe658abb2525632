/**
 * Two authors edit one post through separate servers that share a Riak node. No edit may be lost, even during an
 * outage.
 */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { OperationError } from '../../src/common/errors.ts'
import { until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import { auditPage, save, replaceInBody } from './authors.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { readBody } from './editor-body.ts'

const body = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'

interface Author {
  readonly name: string
  readonly server: BlogFixture
}

describe.skipIf(!hasBrowser)('two authors on two servers', { timeout: 120_000 }, () => {
  let browser: Browser
  let ann: Author
  let ben: Author

  beforeAll(async () => {
    const [opened, first] = await Promise.all([openBrowser(), startBlogFixture()])
    browser = opened
    ann = { name: 'ann', server: first }
    ben = { name: 'ben', server: await startBlogFixture({ beside: first }) }
  })
  afterAll(async () => {
    await browser.close()
    for (const { server } of [ann, ben]) await server.stop()
  })

  const publishPost = async (title: string): Promise<string> =>
    (await ann.server.post({ title, body, status: 'published' }, 'cho')).id
  const readPost = ({ server }: Author, id: string) => server.readPost(id)

  async function openEditor({ name, server }: Author, id: string): Promise<Page> {
    const page = await server.openTab(browser, name)
    await page.goto(`${server.url}/admin/posts/${id}`)
    return page
  }

  /** Opens the editor without its script, so that a save is independent of other authors' edits. */
  async function openPlainForm({ name, server }: Author, id: string): Promise<Page> {
    const page = await server.openTab(browser, name)
    await page.route('**/assets/editor.*', (route) => route.abort())
    await page.goto(`${server.url}/admin/posts/${id}`)
    return page
  }

  function setRiakDown(isDown: boolean): void {
    const fail = (): never => {
      throw new OperationError('BLOG_UNAVAILABLE', 'no node can be reached')
    }
    for (const { server } of [ann, ben])
      server.riak.beforeGet = server.riak.beforePut = isDown ? fail : undefined
  }

  /** Returns the concatenated bodies of all revisions. */
  async function readAllRevisions({ server }: Author, id: string): Promise<string> {
    const { posts } = server.blog
    const { revisions } = (await posts.revisions(id, { limit: 100 }))!
    const texts = revisions.map(async (revision) => (await posts.revision(id, revision.id))?.body)
    return (await Promise.all(texts)).join('\n')
  }

  // In CI, `edit-pairs.test.ts` covers the merge, and `concurrent-editing.test.ts` the notice.
  test.runIf(isFullRun)(
    'edits to different lines are merged, with a notice that names the other author',
    async () => {
      const id = await publishPost('Apart')
      const [annPage, benPage] = await Promise.all([openPlainForm(ann, id), openPlainForm(ben, id)])
      await replaceInBody(annPage, 'The sky is blue.', 'The sky is red.')
      await replaceInBody(benPage, 'Snow is white.', 'Snow is grey.')
      await save(annPage)
      await save(benPage)
      await benPage.locator('#said', { hasText: 'Ann' }).waitFor()
      await auditPage(benPage, 'two-authors-apart')
      const both = 'The sky is red.\n\nGrass is green.\n\nSnow is grey.\n'
      expect(await benPage.locator('#body').inputValue()).toBe(both)
      for (const author of [ann, ben]) expect((await readPost(author, id)).body).toBe(both)
    },
  )

  test('conflicting edits are resolved on the Conflicts page, and readers never see conflict markers', async () => {
    const id = await publishPost('Clash')
    const [annPage, benPage] = await Promise.all([openPlainForm(ann, id), openPlainForm(ben, id)])
    await replaceInBody(annPage, 'Grass is green.', 'Grass is mostly yellow here.')
    await replaceInBody(benPage, 'Grass is green.', 'Grass is what cows eat.')
    await save(annPage)
    await save(benPage)
    await benPage.locator('#said', { hasText: 'not published' }).waitFor()
    await auditPage(benPage, 'two-authors-clash')
    const fetchPublicPage = async ({ server }: Author): Promise<string> =>
      (await fetch(`${server.url}/posts/clash`)).text()
    for (const author of [ann, ben]) {
      const shown = await until('readers see the published edit', 60_000, async () => {
        const html = await fetchPublicPage(author)
        return html.includes('Grass is mostly yellow here.') && html
      })
      expect(shown).not.toMatch(/cows|<{7}|>{7}|={7}/)
    }
    await Promise.all([
      benPage.waitForURL(/\/conflicts$/),
      benPage.locator('#edit-conflicts a').click(),
    ])
    await auditPage(benPage, 'two-authors-conflict')
    expect(await benPage.locator('.version ins').allTextContents()).toEqual(
      expect.arrayContaining([expect.stringContaining('mostly yellow')]),
    )
    await benPage.getByRole('button', { name: 'Keep both' }).focus()
    await Promise.all([benPage.waitForURL(/unpublished/), benPage.keyboard.press('Enter')])
    await auditPage(benPage, 'two-authors-settled')
    await benPage.goto(`${ben.server.url}/admin/posts/${id}`)
    await save(benPage)
    const { body: settled, conflicts } = await readPost(ann, id)
    expect(conflicts).toEqual([])
    expect(settled.match(/Grass[^.]*\./g)?.sort()).toEqual([
      'Grass is mostly yellow here.',
      'Grass is what cows eat.',
    ])
  })

  test('an edit concurrent with a deletion survives as a draft with a conflict', async () => {
    const id = await publishPost('Deleted')
    const [annPage, benPage] = await Promise.all([openPlainForm(ann, id), openPlainForm(ben, id)])
    await replaceInBody(benPage, 'Snow is white.', 'Snow is melting.')
    await annPage.locator('.more summary').click()
    await annPage.locator('#do-delete').click()
    await until(
      'the post is deleted',
      60_000,
      async () => (await readPost(ann, id)).status === 'deleted',
    )
    await save(benPage)
    expect(await readPost(ann, id)).toMatchObject({ status: 'draft' })
    const page = await ann.server.openTab(browser, 'ann')
    await page.goto(`${ann.server.url}/admin/posts/${id}/conflicts`)
    await page
      .locator('h2', { hasText: 'Ann deleted this post while Ben was editing it' })
      .waitFor()
    await auditPage(page, 'two-authors-deleted')
  })

  test('edits made during a Riak outage are saved and merged after recovery', async () => {
    const id = await publishPost('Away')
    const [annPage, benPage] = await Promise.all([openEditor(ann, id), openEditor(ben, id)])
    setRiakDown(true)
    await replaceInBody(annPage, 'The sky is blue.', 'The sky is dark.')
    await replaceInBody(benPage, 'Snow is white.', 'Snow is falling.')
    await annPage.locator('#do-keep').click()
    await benPage.locator('#do-keep').click()
    for (const page of [annPage, benPage])
      await page.locator('#trouble', { hasText: /./ }).waitFor()
    await auditPage(benPage, 'two-authors-away')
    setRiakDown(false)
    const merged = 'The sky is dark.\n\nGrass is green.\n\nSnow is falling.\n'
    for (const page of [annPage, benPage])
      await expect.poll(() => readBody(page), { timeout: 120_000 }).toBe(merged)
    // An update that failed is not repeated.
    expect((await readPost(ann, id)).body).toBe(
      'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n',
    )
    await save(annPage)
    await until('both servers return both edits', 120_000, async () => {
      const texts = await Promise.all([readPost(ann, id), readPost(ben, id)])
      return texts.every((each) => each.body === merged)
    })
  })

  test('the history lists every save, and restoring a revision removes none', async () => {
    const id = await publishPost('History')
    const [annPage, benPage] = await Promise.all([openPlainForm(ann, id), openPlainForm(ben, id)])
    await replaceInBody(annPage, 'The sky is blue.', 'The sky is endless.')
    await replaceInBody(benPage, 'Grass is green.', 'Grass grows.')
    await save(annPage)
    await save(benPage)
    await replaceInBody(benPage, 'Snow is white.', 'Spoilt.')
    await save(benPage)
    const page = await ann.server.openTab(browser, 'ann')
    await page.goto(`${ann.server.url}/admin/posts/${id}/history`)
    expect(await page.locator('.history h2').allTextContents()).toEqual([
      expect.stringContaining('Ben'),
      'Merge',
      expect.stringContaining('Ben'),
      expect.stringContaining('Ann'),
      expect.stringContaining('Cho'),
    ])
    await auditPage(page, 'two-authors-history')
    await page.locator('.history li').nth(1).getByText('Restore…').click()
    await page.waitForURL(/\/compare/)
    await auditPage(page, 'two-authors-compare')
    await page.locator('button', { hasText: 'Restore this revision' }).click()
    await page.waitForURL(/\?restored/)
    await save(page)
    expect((await readPost(ben, id)).body).toBe(
      'The sky is endless.\n\nGrass grows.\n\nSnow is white.\n',
    )
    const allBodies = await readAllRevisions(ben, id)
    for (const words of ['The sky is blue.', 'The sky is endless.', 'Grass grows.', 'Spoilt.']) {
      expect(allBodies).toContain(words)
    }
  })
})
