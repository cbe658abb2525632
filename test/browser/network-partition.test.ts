/**
 * Two authors edit one post on opposite sides of a network partition. Both saves succeed and are merged after it heals.
 */

import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { createToken, freeBasePort, freshFolder, run, runToEnd, until } from '../support/program.ts'
import type { Run } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import {
  auditPage,
  openEditor,
  publish,
  fetchPost,
  save,
  startAuthorSession,
  replaceInBody,
  type Author,
} from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

const body = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'

// The default run covers this scenario in `lab.test.ts`.
describe.runIf(hasBrowser && isFullRun)(
  'editing during a network partition',
  { timeout: 600_000 },
  () => {
    let folder: ReturnType<typeof freshFolder>
    let lab: { readonly RINGPOST_DATA: string }
    let browser: Browser
    let nodes: Run
    let ana: Author
    let ben: Author
    let headers: Record<string, string>

    const riak = async (...verb: string[]): Promise<void> => {
      const done = await runToEnd(['riak', ...verb], lab)
      expect(done.code, done.output).toBe(0)
    }

    beforeAll(async () => {
      folder = freshFolder('broken-network')
      lab = { RINGPOST_DATA: folder.path }
      const base = await freeBasePort()
      const args = ['--nodes', '2', '--base-port', String(base), '--timers', 'laboratory']
      nodes = run(['riak', 'start', ...args], lab)
      ;[browser] = await Promise.all([
        openBrowser(),
        until('the two nodes form a cluster', 120_000, () =>
          /form one cluster/.test(nodes.output()),
        ),
      ])
      ana = await startAuthorSession(browser, 'ana', {
        folder: folder.path,
        riak: `127.0.0.1:${base + 17}`,
      })
      ben = await startAuthorSession(browser, 'ben', {
        folder: folder.path,
        riak: `127.0.0.1:${base + 27}`,
      })

      const token = await createToken(ana.server.env)
      headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    })
    afterAll(async () => {
      await browser.close()
      for (const { server } of [ana, ben]) await server.kill('SIGTERM')
      await nodes.kill('SIGINT')
      folder.remove()
    })

    test('accepts edits on both sides and merges them after the partition heals', async () => {
      const id = await publish(ana, 'Both sides', body, headers)
      const [anaPage, benPage] = await Promise.all([openEditor(ana, id), openEditor(ben, id)])
      // Make Ben's server cache the token, because all three of its replicas may end up on the other side.
      await fetchPost(ben, id, headers)
      await riak('partition', '1', '--', '2')

      await replaceInBody(anaPage, 'The sky is blue.', 'The sky is red tonight.')
      await replaceInBody(anaPage, 'Grass is green.', 'Grass is hers.')
      await replaceInBody(benPage, 'Snow is white.', 'Snow is falling.')
      await replaceInBody(benPage, 'Grass is green.', 'Grass is his.')
      await save(anaPage)
      await save(benPage)
      await auditPage(benPage, 'broken-network-apart')
      // Both saves succeeded, and each side has only its own edit.
      expect((await fetchPost(ana, id, headers)).body).toBe(
        'The sky is red tonight.\n\nGrass is hers.\n\nSnow is white.\n',
      )
      expect((await fetchPost(ben, id, headers)).body).toBe(
        'The sky is blue.\n\nGrass is his.\n\nSnow is falling.\n',
      )

      await riak('heal')
      const [one, two] = await until('both sides return the same revision', 300_000, async () => {
        const both = await Promise.all([fetchPost(ana, id, headers), fetchPost(ben, id, headers)])
        return both[0].revision === both[1].revision && both[0].conflicts.length > 0 && both
      })
      expect(one.body).toBe(two.body)
      expect(one.body).toMatch(
        /^The sky is red tonight\.\n\nGrass is (hers|his)\.\n\nSnow is falling\.\n$/,
      )
      const page = await openEditor(ana, id, '/conflicts')
      await page.locator('h2', { hasText: 'changed the same passage' }).waitFor()
      expect(await page.locator('.version ins').allTextContents()).toEqual(
        expect.arrayContaining(['hers', 'his']),
      )
      await auditPage(page, 'broken-network-healed')
      // There has been no save since the merge, so the sweeper must index the conflict.
      await until('the post appears in the conflict list', 300_000, async () => {
        await page.goto(`${ana.server.url}/admin/conflicts`)
        return (await page.locator(`main a[href$="/admin/posts/${id}/conflicts"]`).count()) > 0
      })
      await auditPage(page, 'broken-network-listed')

      for (const editor of [anaPage, benPage])
        await editor.getByText('Choose a version before you publish.').waitFor()
      expect(await benPage.locator('.conflict').count()).toBe(1)
      await benPage.getByRole('button', { name: 'Use ana’s version' }).click()
      await anaPage.locator('#edit-conflicts').waitFor({ state: 'detached' })
      await save(anaPage)
      expect(await fetchPost(ana, id, headers)).toMatchObject({
        body: 'The sky is red tonight.\n\nGrass is hers.\n\nSnow is falling.\n',
        conflicts: [],
      })
    })
  },
)
