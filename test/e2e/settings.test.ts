/** The `ringpost settings` command. */
import { describe, expect, test } from 'vitest'
import { createToken, runToEnd, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

describe('ringpost settings', () => {
  const { env, remember } = stage('settings')

  test('applies values from arguments and stdin to a running server within seconds', async () => {
    const server = remember(await serve(env()))
    const settings = (args: readonly string[], input = ''): ReturnType<typeof runToEnd> =>
      runInProcess(['settings', ...args], env(), { input })
    expect((await settings(['set', 'title', 'Set & seen'])).code).toBe(0)
    const links = 'vim https://www.vim.org/\nThe Silver Searcher https://geoff.greer.fm/ag/\n'
    expect((await runToEnd(['settings', 'set', 'stuff', '-'], env(), { input: links })).code).toBe(
      0,
    )
    expect((await settings(['get', 'stuff'])).stdout).toBe(links)
    expect((await settings(['get'])).stdout).toContain('title\n  Set & seen\n')
    // Pages and site settings are cached for at most 5 s.
    const page = await until('the page shows the new settings', 60_000, async () => {
      const text = await (await fetch(`${server.url}/archive`)).text()
      return text.includes('Set &amp; seen') && text.includes('Silver Searcher') && text
    })
    expect(page).toContain('<a href="https://www.vim.org/">vim</a>')
  }, 120_000)

  test('exits with 2 and changes nothing for an unknown name or an invalid value', async () => {
    await createToken(env())
    const name = await runInProcess(['settings', 'set', 'titel', 'x'], env())
    expect([name.code, name.output]).toEqual([
      2,
      expect.stringContaining('available settings: title, tagline'),
    ])
    const year = await runInProcess(['settings', 'set', 'spamSince', 'long ago'], env())
    expect([year.code, year.output]).toEqual([
      2,
      expect.stringContaining('spamSince: must be a year from'),
    ])
    expect((await runInProcess(['settings', 'get', 'spamSince'], env())).stdout).toBe('\n')
  }, 120_000)
})
