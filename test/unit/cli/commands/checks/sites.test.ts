import { expect, test } from 'vitest'

import { assessSites } from '../../../../../src/cli/commands/checks/blog.ts'

const siteAt = (name: string, host: string) => ({ name, url: `https://${host}` })

test('assessSites reports the hidden site when two share a host name', () => {
  const others = [siteAt('a', 'x.example'), siteAt('b', 'x.example:81'), siteAt('c', 'c.example')]
  const [finding, ...more] = assessSites(others)
  expect(finding).toMatchObject({ state: 'wrong' })
  expect(finding?.what).toContain('"b" is not served')
  expect(finding?.advice).toContain('site add b')
  expect(more).toEqual([])
})

test('assessSites reports no problem without a host name conflict', () => {
  expect(assessSites([])).toEqual([])
  expect(assessSites([siteAt('a', 'a.example')])).toMatchObject([{ state: 'ok' }])
})
