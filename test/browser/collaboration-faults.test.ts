/**
 * Five browsers randomly type, paste, delete, undo and save through two servers and five nodes, during API edits, node
 * crashes and a network partition. Every typed character is unique, so losses and duplicates can be detected.
 *
 * `SEED` reproduces a run's choices. `RIAK_NODES` selects an existing cluster, which is not partitioned or killed.
 */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { Laboratory } from '../support/laboratory.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import { createToken, freshFolder, until } from '../support/program.ts'
import { isFullRun, rounds } from '../support/rounds.ts'
import {
  openEditor,
  publish,
  fetchPost,
  save,
  startAuthorSession,
  type Author,
  type Headers,
} from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

const seed = Number(process.env['SEED'] ?? (isFullRun ? Date.now() % 1_000_000 : 1))
const stepsOfPhase = Number(process.env['STEPS'] ?? rounds(15, 150))
const initialBody = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'

const readBody = (page: Page): Promise<string> => page.locator('#body').inputValue()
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

describe.skipIf(!hasBrowser)(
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
      const select = (where: string, length: number) =>
        page.evaluate(
          `{ const at = ${where}; body.focus(); body.setSelectionRange(at, at + ${length}) }`,
        )
      if (kind < 12 || ownCharacters.length === 0) {
        await select(`${position} % (body.value.length + 1)`, 0)
        await page.keyboard.insertText(typist.fresh(kind < 9 ? 1 : 12))
      } else if (kind < 16) {
        const character = ownCharacters[position % ownCharacters.length] ?? ''
        await select(`body.value.indexOf('${character}')`, 1)
        await page.keyboard.press('Backspace')
        typist.characters.delete(character)
      } else if (kind < 19) {
        expect(sorted(typist.findOwnCharacters(await readBody(page)))).toBe(sorted(ownCharacters))
        await page.keyboard.press('Control+z')
        typist.characters = new Set(typist.findOwnCharacters(await readBody(page)))
      } else await page.keyboard.press('Control+s')
    }

    test(`converges on a body that contains each character exactly once (SEED=${seed})`, async () => {
      const [ana, ben] = authors
      const id = await publish(ana, `Together ${seed}`, initialBody, headers)
      const contexts = await Promise.all(
        [ana, ben, ana, ben, ben].map(async (author) => {
          const storageState = await author.context.storageState()
          const viewport = { width: 800, height: 600 }
          return { ...author, context: await browser.newContext({ storageState, viewport }) }
        }),
      )
      const pages = await Promise.all(contexts.map((author) => openEditor(author, id)))
      for (const page of pages) await page.locator('#others', { hasText: 'as you type' }).waitFor()
      const writers = pages.map((page, number) => ({ page, typist: new Typist(number) }))
      const apiClient = new Typist(pages.length)

      const editViaApi = async (author: Author): Promise<void> => {
        const { body, revision } = await fetchPost(author, id, headers)
        const response = await fetch(`${author.server.url}/api/posts/${id}`, {
          method: 'PATCH',
          headers: { ...headers, 'if-match': `"${revision}"` },
          body: JSON.stringify({ body: `${body}${apiClient.fresh(3)}\n` }),
        })
        expect(response.status, await response.text()).toBe(200)
      }
      const setOffline = (isOffline: boolean) => contexts[4]?.context.setOffline(isOffline)
      const nodeToKill = 3 + randomBelow(3)
      const phases = [
        () => editViaApi(ana),
        () =>
          Promise.all([
            editViaApi(ben).then(() => laboratory?.cut([1, 2], [3, 4, 5])),
            setOffline(true),
          ]),
        () => laboratory?.kill(nodeToKill),
        () => laboratory?.heal(),
        () => Promise.all([setOffline(false), laboratory?.riak('start', String(nodeToKill))]),
      ]
      for (const begin of phases) {
        await begin()
        for (let step = 0; step < stepsOfPhase; step++) {
          const writer = writers[randomBelow(writers.length)]
          if (writer !== undefined) await act(writer.page, writer.typist)
        }
      }

      const typed = [apiClient, ...writers.map(({ typist }) => typist)].flatMap((each) => [
        ...each.characters,
      ])
      const expected = sorted([...typed, ...initialBody.split(''), '\n', '\n'])
      let texts: string[] = []
      await until('all editors show the same body', 120_000, async () => {
        // An editor leaves the session after a long time alone with no unsaved changes, so rejoin.
        for (const page of pages)
          await page.evaluate("document.querySelector('#others button')?.click()")
        texts = await Promise.all(pages.map(readBody))
        return new Set(texts).size === 1 && sorted(texts[0] ?? '') === expected
      }).catch(String)
      for (const text of texts) expect(sorted(text)).toBe(expected)
      expect(new Set(texts).size).toBe(1)

      await until('the saved body matches the editors', 120_000, async () => {
        for (const page of pages.slice(0, 1)) await save(page)
        return (await fetchPost(ben, id, headers)).body === texts[0]
      })
      for (const page of pages) expect(await readBody(page)).toBe(texts[0])
    })
  },
)
