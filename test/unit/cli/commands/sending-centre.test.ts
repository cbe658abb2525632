import { expect, test, vi } from 'vitest'

import { checkSendingCentre } from '../../../../src/cli/commands/checks/sending-centre.ts'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../../../src/assembly/startup/machine.ts'
import { openWorkers } from '../../../../src/assembly/server/site-workers.ts'
import { createRenderedPosts } from '../../../../src/web/http/rendering/rendered-posts.ts'
import { unsetCheck } from '../../../../src/web/spam/spam-check.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'

test.each([
  ['north', true],
  ['south', false],
  [undefined, true],
])(
  'with %s as the sending centre, north polls for email and webmentions: %s',
  async (sender, polls) => {
    const environment = readEnvironment({
      RINGPOST_CENTRE: 'north',
      RINGPOST_SENDING_CENTRE: sender,
      // The blog is empty, so nothing connects.
      SMTP_URL: 'smtp://mail.example',
      MAIL_FROM: 'blog@blog.example',
    })
    const machine = systemMachine('error')
    const blog = await blogOn(memoryRiak())
    const queries = [
      vi.spyOn(blog.moderatorEmails, 'enable'),
      vi.spyOn(blog.replyNotifications, 'due'),
      vi.spyOn(blog.subscribers, 'due'),
      vi.spyOn(blog.newsletter, 'read'),
      vi.spyOn(blog.mentions, 'sinceMs'),
    ]
    const rendered = createRenderedPosts({ ...machine, blog })
    const site = {
      blog,
      url: 'https://blog.example.org',
      secret: 'secret',
      rendered,
      spamCheck: unsetCheck,
      metrics: { isScraped: () => false, recordBacklog: vi.fn(), recordEmail: vi.fn() },
    }
    await openWorkers(environment, machine, site).once()
    expect(queries.map(({ mock }) => mock.calls.length > 0)).toEqual(queries.map(() => polls))
  },
)

test('RINGPOST_SENDING_CENTRE requires RINGPOST_CENTRE', () => {
  expect(() => readEnvironment({ RINGPOST_SENDING_CENTRE: 'north' })).toThrow(
    'RINGPOST_CENTRE is missing',
  )
})

test.each([
  ['north', true, 'ok'],
  ['south', false, 'ok'],
  ['south', true, 'wrong'],
  ['suoth', false, 'wrong'],
  [undefined, false, 'wrong'],
])(
  'doctor in north rates the sender %s (south unreachable: %s) as %s',
  (sender, isSilent, state) => {
    const otherCentres = [{ name: 'south', ageMs: 0, isSilent }]
    expect(checkSendingCentre(sender, { centre: 'north', otherCentres })).toMatchObject([{ state }])
  },
)
