/**
 * Two authors edit one post through separate servers that share a Riak node. No edit may be lost, even during an
 * outage.
 */

import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { createToken, freeBasePort, freshFolder, run, until, type Run } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import {
  auditPage,
  openPlainForm,
  openEditor,
  publish,
  fetchPost,
  save,
  startAuthorSession,
  replaceInBody,
} from './authors.ts'
import type { Author, ApiPost } from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { readBody } from './editor-body.ts'

const body = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'

describe.skipIf(!hasBrowser)('two authors on two servers', { timeout: 600_000 }, () => {
  const folder = freshFolder('two-authors')
  let browser: Browser
  let base: number
  let node: Run
  let ana: Author
  let ben: Author
  let headers: Record<string, string>

  async function startNode(): Promise<void> {
    node = run(['riak', 'start', '--riak-open', '--base-port', String(base)], {
      RINGPOST_DATA: join(folder.path, 'node'),
    })
    await until('the node is up', 60_000, () => node.stdout().includes(`127.0.0.1:${base + 17}`))
  }

  beforeAll(async () => {
    base = await freeBasePort()
    ;[browser] = await Promise.all([openBrowser(), startNode()])
    const at = { folder: folder.path, riak: `127.0.0.1:${base + 17}` }
    ana = await startAuthorSession(browser, 'ana', at)
    ben = await startAuthorSession(browser, 'ben', at)

    const token = await createToken(ana.server.env)
    headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  })
  afterAll(async () => {
    await browser.close()
    for (const { server } of [ana, ben]) await server.kill('SIGTERM')
    await node.kill('SIGINT')
    folder.remove()
  })

  const publishPost = (title: string): Promise<string> => publish(ana, title, body, headers)
  const readPost = (author: Author, id: string): Promise<ApiPost> => fetchPost(author, id, headers)

  /** Returns the concatenated bodies of all revisions. */
  async function readAllRevisions({ server }: Author, id: string): Promise<string> {
    const at = `${server.url}/api/posts/${id}/revisions`
    const listed = (await (await fetch(`${at}?limit=100`, { headers })).json()) as {
      revisions: { id: string }[]
    }
    const texts = listed.revisions.map(async (revision) => {
      const response = await fetch(`${at}/${revision.id}`, { headers })
      return ((await response.json()) as ApiPost).body
    })
    return (await Promise.all(texts)).join('\n')
  }

  // In CI, `edit-pairs.test.ts` covers the merge, and `concurrent-editing.test.ts` the notice.
  test.runIf(isFullRun)(
    'edits to different lines are merged, with a notice that names the other author',
    async () => {
      const id = await publishPost('Apart')
      const [anaPage, benPage] = await Promise.all([openPlainForm(ana, id), openPlainForm(ben, id)])
      await replaceInBody(anaPage, 'The sky is blue.', 'The sky is red.')
      await replaceInBody(benPage, 'Snow is white.', 'Snow is grey.')
      await save(anaPage)
      await save(benPage)
      await benPage.locator('#said', { hasText: 'ana' }).waitFor()
      await auditPage(benPage, 'two-authors-apart')
      const both = 'The sky is red.\n\nGrass is green.\n\nSnow is grey.\n'
      expect(await benPage.locator('#body').inputValue()).toBe(both)
      for (const author of [ana, ben]) expect((await readPost(author, id)).body).toBe(both)
    },
  )

  test('conflicting edits are resolved on the Conflicts page, and readers never see conflict markers', async () => {
    const id = await publishPost('Clash')
    const [anaPage, benPage] = await Promise.all([openPlainForm(ana, id), openPlainForm(ben, id)])
    await replaceInBody(anaPage, 'Grass is green.', 'Grass is mostly yellow here.')
    await replaceInBody(benPage, 'Grass is green.', 'Grass is what cows eat.')
    await save(anaPage)
    await save(benPage)
    await benPage.locator('#said', { hasText: 'not published' }).waitFor()
    await auditPage(benPage, 'two-authors-clash')
    const fetchPublicPage = async ({ server }: Author): Promise<string> =>
      (await fetch(`${server.url}/posts/clash`)).text()
    for (const author of [ana, ben]) {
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
    await save(await openPlainForm(ben, id))
    const { body: settled, conflicts } = await readPost(ana, id)
    expect(conflicts).toEqual([])
    expect(settled.match(/Grass[^.]*\./g)?.sort()).toEqual([
      'Grass is mostly yellow here.',
      'Grass is what cows eat.',
    ])
  })

  test('an edit concurrent with a deletion survives as a draft with a conflict', async () => {
    const id = await publishPost('Deleted')
    const [anaPage, benPage] = await Promise.all([openPlainForm(ana, id), openPlainForm(ben, id)])
    await replaceInBody(benPage, 'Snow is white.', 'Snow is melting.')
    await anaPage.locator('.more summary').click()
    await anaPage.locator('#do-delete').click()
    await until(
      'the post is deleted',
      60_000,
      async () => (await readPost(ana, id)).status === 'deleted',
    )
    await save(benPage)
    expect(await readPost(ana, id)).toMatchObject({ status: 'draft' })
    const page = await openEditor(ana, id, '/conflicts')
    await page
      .locator('h2', { hasText: 'ana deleted this post while ben was editing it' })
      .waitFor()
    await auditPage(page, 'two-authors-deleted')
  })

  test('edits made during a Riak outage are saved and merged after recovery', async () => {
    const id = await publishPost('Away')
    const [anaPage, benPage] = await Promise.all([openEditor(ana, id), openEditor(ben, id)])
    await node.kill('SIGINT')
    await replaceInBody(anaPage, 'The sky is blue.', 'The sky is dark.')
    await replaceInBody(benPage, 'Snow is white.', 'Snow is falling.')
    await anaPage.locator('#do-keep').click()
    await benPage.locator('#do-keep').click()
    for (const page of [anaPage, benPage])
      await page.locator('#trouble', { hasText: /./ }).waitFor()
    await auditPage(benPage, 'two-authors-away')
    await startNode()
    const merged = 'The sky is dark.\n\nGrass is green.\n\nSnow is falling.\n'
    for (const page of [anaPage, benPage])
      await expect.poll(() => readBody(page), { timeout: 120_000 }).toBe(merged)
    // An update that failed is not repeated.
    expect((await readPost(ana, id)).body).toBe(
      'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n',
    )
    await save(anaPage)
    await until('both servers return both edits', 120_000, async () => {
      const texts = await Promise.all([readPost(ana, id), readPost(ben, id)])
      return texts.every((each) => each.body === merged)
    })
  })

  test('the history lists every save, and restoring a revision removes none', async () => {
    const id = await publishPost('History')
    const [anaPage, benPage] = await Promise.all([openPlainForm(ana, id), openPlainForm(ben, id)])
    await replaceInBody(anaPage, 'The sky is blue.', 'The sky is endless.')
    await replaceInBody(benPage, 'Grass is green.', 'Grass grows.')
    await save(anaPage)
    await save(benPage)
    await replaceInBody(benPage, 'Snow is white.', 'Spoilt.')
    await save(benPage)
    const page = await openEditor(ana, id, '/history')
    expect(await page.locator('.history h2').allTextContents()).toEqual([
      expect.stringContaining('ben'),
      'Merge',
      expect.stringContaining('ben'),
      expect.stringContaining('ana'),
      expect.stringContaining('test-write'),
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
