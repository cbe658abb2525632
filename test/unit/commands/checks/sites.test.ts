import { expect, test } from 'vitest'

import { assessSites } from '../../../../src/commands/checks/blog.ts'

const siteAt = (name: string, host: string) => ({ name, url: `https://${host}` })

test('of two sites with one host name the one that is not shown is named, with what to do', () => {
  const others = [siteAt('a', 'x.example'), siteAt('b', 'x.example:81'), siteAt('c', 'c.example')]
  const [finding, ...more] = assessSites(others)
  expect(finding).toMatchObject({ state: 'wrong' })
  expect(finding?.what).toContain('"b" is not shown')
  expect(finding?.advice).toContain('site add b')
  expect(more).toEqual([])
})

test('a server with one site has nothing to say of it', () => {
  expect(assessSites([])).toEqual([])
  expect(assessSites([siteAt('a', 'a.example')])).toMatchObject([{ state: 'ok' }])
})
