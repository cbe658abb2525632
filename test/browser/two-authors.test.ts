/**
 * Two authors edit one post through separate servers that share a Riak node. No edit may be lost, even during an
 * outage.
 */

import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { createToken, freeBasePort, freshFolder, run, until, type Run } from '../support/program.ts'
import { judged, keepApart, open, publish, read, save, sitDown, write } from './authors.ts'
import type { Author, Stored } from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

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
    node = run(['riak', 'start', '--base-port', String(base)], {
      RINGPOST_DATA: join(folder.path, 'node'),
    })
    await until('the node is up', 60_000, () => node.stdout().includes(`127.0.0.1:${base + 17}`))
  }

  beforeAll(async () => {
    base = await freeBasePort()
    ;[browser] = await Promise.all([openBrowser(), startNode()])
    const at = { folder: folder.path, riak: `127.0.0.1:${base + 17}` }
    ana = await sitDown(browser, 'ana', at)
    ben = await sitDown(browser, 'ben', at)
    await keepApart(ana, ben)
    const token = await createToken(ana.server.env)
    headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  })
  afterAll(async () => {
    await browser.close()
    for (const { server } of [ana, ben]) await server.kill('SIGTERM')
    await node.kill('SIGINT')
    folder.remove()
  })

  const published = (title: string): Promise<string> => publish(ana, title, body, headers)
  const now = (author: Author, id: string): Promise<Stored> => read(author, id, headers)

  /** Returns the concatenated bodies of all revisions. */
  async function everSaved({ server }: Author, id: string): Promise<string> {
    const at = `${server.url}/api/posts/${id}/revisions`
    const listed = (await (await fetch(`${at}?limit=100`, { headers })).json()) as {
      revisions: { id: string }[]
    }
    const texts = listed.revisions.map(async (revision) => {
      const answer = await fetch(`${at}/${revision.id}`, { headers })
      return ((await answer.json()) as Stored).body
    })
    return (await Promise.all(texts)).join('\n')
  }

  test('edits to different lines are merged, with a notice that names the other author', async () => {
    const id = await published('Apart')
    const [hers, his] = await Promise.all([open(ana, id), open(ben, id)])
    await write(hers, 'The sky is blue.', 'The sky is red.')
    await write(his, 'Snow is white.', 'Snow is grey.')
    await save(hers)
    await save(his)
    await his.locator('#said', { hasText: 'ana' }).waitFor()
    await judged(his, 'two-authors-apart')
    const both = 'The sky is red.\n\nGrass is green.\n\nSnow is grey.\n'
    expect(await his.locator('#body').inputValue()).toBe(both)
    for (const author of [ana, ben]) expect((await now(author, id)).body).toBe(both)
  })

  test('conflicting edits are resolved side by side, and readers never see conflict markers', async () => {
    const id = await published('Clash')
    const [hers, his] = await Promise.all([open(ana, id), open(ben, id)])
    await write(hers, 'Grass is green.', 'Grass is mostly yellow here.')
    await write(his, 'Grass is green.', 'Grass is what cows eat.')
    await save(hers)
    await save(his)
    await his.locator('#said', { hasText: 'conflicting changes' }).waitFor()
    await judged(his, 'two-authors-clash')
    const shownBy = async ({ server }: Author): Promise<string> =>
      (await fetch(`${server.url}/posts/clash`)).text()
    for (const author of [ana, ben]) {
      const shown = await until('readers see the later edit', 60_000, async () => {
        const html = await shownBy(author)
        return html.includes('Grass is what cows eat.') && html
      })
      expect(shown).not.toMatch(/mostly yellow|<{7}|>{7}|={7}/)
    }
    await Promise.all([
      his.waitForURL(/\/conflicts$/),
      his.locator('#said a', { hasText: /review the conflict/ }).click(),
    ])
    await judged(his, 'two-authors-conflict')
    expect(await his.locator('.side ins').allTextContents()).toEqual(
      expect.arrayContaining([expect.stringContaining('mostly yellow')]),
    )
    // Select the option that keeps both versions and submit it by keyboard.
    await his.locator('.answers input').first().focus()
    for (let steps = 0; steps < 3; steps++) await his.keyboard.press('ArrowDown')
    await Promise.all([his.waitForURL(/settled=1/), his.keyboard.press('Enter')])
    await judged(his, 'two-authors-settled')
    const { body: settled, conflicts } = await now(ana, id)
    expect(conflicts).toEqual([])
    expect(settled).toContain('Grass is mostly yellow here.\n\nGrass is what cows eat.')
  })

  test('an edit concurrent with a deletion survives as a draft with a conflict', async () => {
    const id = await published('Deleted')
    const [hers, his] = await Promise.all([open(ana, id), open(ben, id)])
    await write(his, 'Snow is white.', 'Snow is melting.')
    await hers.locator('.more summary').click()
    await hers.locator('#do-delete').click()
    await until(
      'the post is deleted',
      60_000,
      async () => (await now(ana, id)).status === 'deleted',
    )
    await save(his)
    expect(await now(ana, id)).toMatchObject({ status: 'draft' })
    const page = await open(ana, id, '/conflicts')
    await page
      .locator('h2', { hasText: 'ana deleted this post while ben was editing it' })
      .waitFor()
    await judged(page, 'two-authors-deleted')
  })

  test('edits made during a Riak outage are saved and merged after recovery', async () => {
    const id = await published('Away')
    const [hers, his] = await Promise.all([open(ana, id), open(ben, id)])
    await node.kill('SIGINT')
    await write(hers, 'The sky is blue.', 'The sky is dark.')
    await write(his, 'Snow is white.', 'Snow is falling.')
    await hers.locator('#do-keep').click()
    await his.locator('#do-keep').click()
    for (const page of [hers, his]) await page.locator('#trouble', { hasText: /./ }).waitFor()
    await judged(his, 'two-authors-away')
    await startNode()
    await until('both servers return both edits', 120_000, async () => {
      const texts = await Promise.all([now(ana, id), now(ben, id)])
      return texts.every(
        (each) => each.body === 'The sky is dark.\n\nGrass is green.\n\nSnow is falling.\n',
      )
    })
  })

  test('the history lists every save, and restoring a revision removes none', async () => {
    const id = await published('History')
    const [hers, his] = await Promise.all([open(ana, id), open(ben, id)])
    await write(hers, 'The sky is blue.', 'The sky is endless.')
    await write(his, 'Grass is green.', 'Grass grows.')
    await save(hers)
    await save(his)
    await write(his, 'Snow is white.', 'Spoilt.')
    await save(his)
    const page = await open(ana, id, '/history')
    expect(await page.locator('.history h2').allTextContents()).toEqual([
      expect.stringContaining('ben'),
      'Merge',
      expect.stringContaining('ben'),
      expect.stringContaining('ana'),
      expect.stringContaining('test-write'),
    ])
    await judged(page, 'two-authors-history')
    await page.locator('.history li').nth(1).getByText('Restore…').click()
    await page.waitForURL(/\/compare/)
    await judged(page, 'two-authors-compare')
    await page.locator('button', { hasText: 'Restore this revision' }).click()
    await page.waitForURL(/\/history\?back/)
    expect((await now(ben, id)).body).toBe(
      'The sky is endless.\n\nGrass grows.\n\nSnow is white.\n',
    )
    const ever = await everSaved(ben, id)
    for (const words of ['The sky is blue.', 'The sky is endless.', 'Grass grows.', 'Spoilt.']) {
      expect(ever).toContain(words)
    }
  })
})
