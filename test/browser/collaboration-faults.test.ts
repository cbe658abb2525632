/**
 * Five browsers randomly type, paste, delete, undo, reload and publish through two servers and five nodes, during API
 * edits, node crashes and a network partition. A second run adds discards and restores. Every typed character is unique,
 * so losses, duplicates and leaks can be detected.
 *
 * `SEED` reproduces a run's choices. `RIAK_NODES` selects an existing cluster, which is not partitioned or killed.
 */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'

import { Laboratory } from '../support/laboratory.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { createToken, freshFolder, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import {
  discardChanges,
  needsConfirmation,
  restoreSnapshot,
  openEditor,
  publish,
  fetchPost,
  startAuthorSession,
  type Author,
  type Headers,
} from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { evaluateInEditor, readBody, selectRange, switchMode } from './editor-body.ts'

const seed = Number(process.env['SEED'] ?? (isFullRun ? Date.now() % 1_000_000 : 1))
const stepsOfPhase = Number(process.env['STEPS'] ?? 150)
const initialBody = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'

const sorted = (characters: Iterable<string>): string => [...characters].sort().join('')

/** A simulated user who types from a private character range and deletes only those characters. */
class Typist {
  characters = new Set<string>()
  readonly #from: number
  #used = 0

  constructor(number: number) {
    this.#from = 0x4e00 + number * 3_000
  }

  fresh(count: number): string {
    const next = Array.from({ length: count }, () =>
      String.fromCodePoint(this.#from + this.#used++),
    )
    for (const character of next) this.characters.add(character)
    return next.join('')
  }

  findOwnCharacters(text: string): readonly string[] {
    return (
      text.match(
        new RegExp(`[${String.fromCodePoint(this.#from, 45, this.#from + 2_999)}]`, 'g'),
      ) ?? []
    )
  }
}

// `working-copy.test.ts`, `lab.test.ts` and the simulator's `workingCopies` workload cover these operations and faults.
describe.runIf(hasBrowser && isFullRun)(
  'collaboration between five browsers under cluster faults',
  { timeout: 1_800_000 },
  () => {
    const folder = freshFolder('together-story')
    const random = seededRandom(seed)
    const randomBelow = (bound: number): number => random.uint32() % bound
    let browser: Browser
    let laboratory: Laboratory | undefined
    let authors: readonly [Author, Author]
    let headers: Headers

    beforeAll(async () => {
      browser = await openBrowser()
      const given = process.env['RIAK_NODES']?.split(',')
      if (given === undefined) laboratory = await Laboratory.start(folder.path, (run) => run)
      const nodes = given ?? (await laboratory?.addresses()) ?? []
      const at = (...range: number[]) => ({
        folder: folder.path,
        riak: nodes.slice(...range).join(),
      })
      authors = [
        await startAuthorSession(browser, 'ana', at(0, 2)),
        await startAuthorSession(browser, 'ben', at(2)),
      ]
      const token = await createToken(authors[0].server.env)
      headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    })
    afterAll(async () => {
      await browser.close()
      for (const { server } of authors) await server.kill('SIGTERM')
      await laboratory?.killAll()
      folder.remove()
    })

    async function act(page: Page, typist: Typist): Promise<void> {
      const [kind, position] = [randomBelow(20), randomBelow(10_000)]
      const ownCharacters = [...typist.characters]

      if (kind < 12 || ownCharacters.length === 0) {
        // Typing on a blank line would join two paragraphs, and an overlap can then hold text only in its versions.
        const characters = String.raw`[...text.slice(0, text.lastIndexOf('.')).matchAll(/[^\n]/g)]`
        await selectRange(
          page,
          `(all => all[${position} % all.length].index + 1)(${characters})`,
          0,
        )
        await page.keyboard.insertText(typist.fresh(kind < 9 ? 1 : 12))
      } else if (kind < 16) {
        const character = ownCharacters[position % ownCharacters.length] ?? ''
        await selectRange(page, `text.indexOf('${character}')`, 1)
        await page.keyboard.press('Backspace')
        typist.characters.delete(character)
      } else if (kind < 19) {
        expect(sorted(typist.findOwnCharacters(await readBody(page)))).toBe(sorted(ownCharacters))
        await page.keyboard.press('Control+z')
        typist.characters = new Set(typist.findOwnCharacters(await readBody(page)))
      } else await page.keyboard.press('Control+s')
    }

    async function openFiveEditors(id: string): Promise<Page[]> {
      const [ana, ben] = authors
      const contexts = await Promise.all(
        [ana, ben, ana, ben, ben].map(async (author) => {
          const storageState = await author.context.storageState()
          const viewport = { width: 800, height: 600 }
          return { ...author, context: await browser.newContext({ storageState, viewport }) }
        }),
      )
      const pages = await Promise.all(contexts.map((author) => openEditor(author, id)))
      for (const page of pages) await page.locator('#others', { hasText: 'also editing' }).waitFor()
      // These tests count every character, and typing between two paragraphs would otherwise add line breaks.
      for (const page of pages) await switchMode(page)
      onTestFinished(async () => {
        for (const { context } of contexts) await context.close()
      })
      return pages
    }

    /** @returns the appended text. */
    async function appendViaApi(author: Author, id: string, line: string): Promise<string> {
      const { body, revision } = await fetchPost(author, id, headers)
      // Extending the last word could overlap with typing, and an overlap keeps both versions of the word.
      const appended = `${body.endsWith('\n') ? '' : '\n'}${line}\n`
      const response = await fetch(`${author.server.url}/api/posts/${id}`, {
        method: 'PATCH',
        headers: { ...headers, 'if-match': `"${revision}"` },
        body: JSON.stringify({ body: body + appended }),
      })
      expect(response.status, await response.text()).toBe(200)
      return appended
    }

    /** Random typing overlaps. Keeping the joined text preserves every character. */
    async function keepJoinedText(page: Page): Promise<void> {
      const button = '[name=resolve][id$="-current"]'
      await until('the editor shows no overlap', 120_000, async () => {
        await page.evaluate(`document.querySelector('${button}')?.click()`)
        await page.locator('#kept', { hasText: 'Saving…' }).waitFor({ state: 'detached' })
        return (await page.locator(button).count()) === 0
      })
    }

    /** Presses Update, and runs `meanwhile` before confirming. @returns the body that the publisher was shown. */
    async function pressUpdate(page: Page, meanwhile: () => Promise<unknown>): Promise<string> {
      await keepJoinedText(page)
      const retry = () => pressUpdate(page, () => Promise.resolve())
      let shown = await evaluateInEditor<string>(
        page,
        "document.getElementById('do-keep').click(), text",
      )
      await meanwhile()
      if (!(await needsConfirmation(page)))
        return (await page.getByText('saved, but not published').count()) > 0 ? retry() : shown
      for (let isRepeated = false; ; isRepeated = true) {
        await page.waitForLoadState()
        // If a co-author has changed or removed a word, the step has the new body.
        const updated = (await page.locator('[name=body]').inputValue()).replaceAll('\r', '')
        if (isRepeated) expect(updated).not.toBe(shown)
        shown = updated
        await Promise.all([page.waitForEvent('load'), page.locator('#confirm').click()])
        if (page.url().includes('done=')) return shown
        if (page.url().includes('blocked')) return retry()
      }
    }

    async function readRevisionBodies(id: string): Promise<string[]> {
      const url = `${authors[0].server.url}/api/posts/${id}/revisions`
      const read = async <T>(path: string) =>
        (await (await fetch(url + path, { headers })).json()) as T
      const { revisions } = await read<{ revisions: { id: string }[] }>('?limit=100')
      return Promise.all(
        revisions.map(async (each) => (await read<{ body: string }>(`/${each.id}`)).body),
      )
    }

    test(`converges on a body that contains each character exactly once (SEED=${seed})`, async () => {
      const [ana, ben] = authors
      const id = await publish(ana, `Together ${seed}`, initialBody, headers)
      const pages = await openFiveEditors(id)
      const writers = pages.map((page, number) => ({ page, typist: new Typist(number) }))
      const apiClient = new Typist(pages.length)

      const appended: string[] = []
      async function editViaApi(author: Author): Promise<void> {
        const line = apiClient.fresh(3)
        appended.push(await appendViaApi(author, id, line))
        // A keystroke from each server shows that the other has joined its merge of the edit.
        for (const { page, typist } of writers.slice(0, 2)) {
          await until('the edit arrives', 120_000, async () =>
            (await readBody(page)).includes(line),
          )
          await selectRange(page, '1', 0)
          await page.keyboard.insertText(typist.fresh(1))
        }
        await until('all editors show the same body', 120_000, async () => {
          return new Set(await Promise.all(pages.map((page) => readBody(page)))).size === 1
        })
      }
      const setOffline = (isOffline: boolean) => pages[4]?.context().setOffline(isOffline)
      const nodeToKill = 3 + randomBelow(3)
      // If both sides of a partition merge an edit or publish, the working copy can restart, which moves unsaved text to
      // a snapshot. The simulator checks that. The fifth browser never publishes, because it may be offline.
      const bothSides = [0, 1, 2, 3]
      const smallSide = [0, 2]
      const phases: [publishers: number[], begin: () => unknown][] = [
        [bothSides, () => editViaApi(ana)],
        [
          smallSide,
          async () => {
            await editViaApi(ben)
            await Promise.all([laboratory?.cut([1, 2], [3, 4, 5]), setOffline(true)])
          },
        ],
        [smallSide, () => laboratory?.kill(nodeToKill)],
        [bothSides, () => laboratory?.heal()],
        [
          bothSides,
          () => Promise.all([setOffline(false), laboratory?.riak('start', String(nodeToKill))]),
        ],
      ]
      const published: string[] = []
      for (const [publishers, begin] of phases) {
        await begin()
        for (let step = 0; step < stepsOfPhase; step++) {
          const writer = writers[randomBelow(writers.length)]
          if (writer !== undefined) await act(writer.page, writer.typist)
        }
        const publisher = publishers[randomBelow(publishers.length)]!
        const other = writers[(publisher + 1) % 4]!
        published.push(await pressUpdate(pages[publisher]!, () => act(other.page, other.typist)))
        await other.page.reload()
      }

      const typed = writers.flatMap(({ typist }) => [...typist.characters])
      const expected = sorted([initialBody, ...appended, ...typed].join(''))
      let texts: string[] = []
      await until('all editors show the same body', 120_000, async () => {
        texts = await Promise.all(pages.map((page) => readBody(page)))
        return new Set(texts).size === 1 && sorted(texts[0] ?? '') === expected
      }).catch(String)
      for (const text of texts) expect(sorted(text)).toBe(expected)
      expect(new Set(texts).size).toBe(1)

      await until('the saved body matches the editors', 120_000, async () => {
        await pressUpdate(pages[0]!, () => Promise.resolve())
        return (await fetchPost(ben, id, headers)).body === texts[0]
      })
      for (const page of pages) expect(await readBody(page)).toBe(texts[0])
      expect(await readRevisionBodies(id)).toEqual(expect.arrayContaining(published))
    })

    test(`publishes exactly what the publisher was shown, amid discards and restores (SEED=${seed})`, async () => {
      const id = await publish(authors[0], `Shown ${seed}`, initialBody, headers)
      const pages = await openFiveEditors(id)
      const typist = new Typist(0)
      const readLive = async () => (await fetchPost(authors[0], id, headers)).body
      const findNew = (text: string, known: string) =>
        typist.findOwnCharacters(text).filter((character) => !known.includes(character))
      let live = initialBody
      /** The latest API edit, which every editor must receive. */
      let apiLine = ''
      /** Characters that must not come back, except by a restore. */
      let discarded = ''
      let lastDiscardedBody: string | undefined

      async function type(page: Page): Promise<string> {
        const characters = typist.fresh(1 + randomBelow(4))
        await selectRange(page, `${randomBelow(10_000)} % (text.length + 1)`, 0)
        await page.keyboard.insertText(characters)
        return characters
      }
      const converge = (): Promise<string> =>
        until('all editors show the same body', 120_000, async () => {
          const texts = await Promise.all(pages.map((page) => readBody(page)))
          return new Set(texts).size === 1 && findNew(apiLine, texts[0]!).length === 0 && texts[0]
        })

      const operations: Record<string, (page: Page, other: Page) => Promise<unknown>> = {
        save: (page) => page.keyboard.press('Control+s'),
        async reload(page) {
          const characters = await type(page)
          await page.reload()
          expect(findNew(characters, await readBody(page))).toEqual([])
        },
        async editViaApi() {
          apiLine = typist.fresh(3)
          live += await appendViaApi(authors[randomBelow(2)]!, id, apiLine)
        },
        async publish(page, other) {
          const shown = await pressUpdate(page, () => type(other))
          const before = live
          live = await readLive()
          expect(await readRevisionBodies(id)).toContain(shown)
          expect(findNew(live, shown + before)).toEqual([])
          // Otherwise the save was merged with a revision that had not reached the publisher yet.
          if (findNew(before, shown).length === 0) expect(live).toBe(shown)
        },
        async discard(page, other) {
          // With an open overlap, the snapshot would hold its versions instead of the joined text.
          await converge()
          await keepJoinedText(page)
          lastDiscardedBody = await converge()
          await other.context().setOffline(true)
          discarded += findNew(lastDiscardedBody, live).join('') + (await type(other))
          await discardChanges(page)
          await other.context().setOffline(false)
          expect(await converge()).toBe(live)
        },
        async restore(page) {
          if (lastDiscardedBody === undefined) return
          await converge()
          await restoreSnapshot(page, 'Discarded changes')
          apiLine = ''
          discarded = findNew(discarded, lastDiscardedBody).join('')
          expect(await converge()).toBe(lastDiscardedBody)
        },
      }

      for (let round = 0; round < 8; round++) {
        const remaining = Object.entries(operations)
        while (remaining.length > 0) {
          const [name, operate] = remaining.splice(randomBelow(remaining.length), 1)[0]!
          for (let count = 0; count < 3; count++) await type(pages[randomBelow(5)]!)
          const index = randomBelow(5)
          await operate(pages[index]!, pages[(index + 1 + randomBelow(4)) % 5]!)
          expect(await readLive(), `the live body after ${name}`).toBe(live)
          const visible = live + (await readBody(pages[index]!))
          expect(findNew(discarded, visible).join(''), `discarded text after ${name}`).toBe(
            discarded,
          )
        }
      }
      const final = typist.findOwnCharacters(await converge())
      expect(sorted(final)).toBe(sorted(new Set(final)))
    })
  },
)
