/** Newsletter delivery through a local SMTP server that limits the sender as providers do. */

import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { createInterface } from 'node:readline'
import { expect, onTestFinished, test } from 'vitest'

import { openBulkMailer } from '../../src/deliveries/mail/mailer.ts'
import { openNewsletterLab } from '../support/newsletter-lab.ts'
import { rounds } from '../support/rounds.ts'

type Stage = 'MAIL' | 'RCPT' | 'DATA' | 'message'

/** `smtp-server` cannot reject the DATA command. @param reject - returns a reply, or undefined to accept. */
async function start(
  subscribers: number,
  stage: Stage,
  reject: (connections: number) => string | undefined,
) {
  const received: string[] = []
  let connections = 0
  const server = createServer({ noDelay: true }, (socket) => {
    let [recipient, isInMessage] = ['', false]
    const respond = (to: string, success: string): boolean => {
      const rejection = to === stage ? reject(connections) : undefined
      socket.write(`${rejection ?? success}\r\n`)
      return rejection === undefined
    }
    connections += 1
    socket.on('close', () => (connections -= 1)).write('220 ready\r\n')
    const lines = createInterface({ input: socket, crlfDelay: Infinity })
    lines.on('error', () => undefined)
    lines.on('line', (line: string) => {
      if (isInMessage) {
        isInMessage = line !== '.'
        if (!isInMessage && respond('message', '250 queued')) received.push(recipient)
      } else if (line === 'DATA') isInMessage = respond(line, '354 go on')
      else {
        recipient = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? recipient
        respond(line.slice(0, 4), '250 ok')
      }
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const url = `smtp://127.0.0.1:${(server.address() as AddressInfo).port}`
  const lab = await openNewsletterLab(subscribers, () =>
    openBulkMailer({ url, from: 'blog@blog.example' }),
  )
  await lab.publish('Bread')
  const expectAllDeliveredOnce = async (): Promise<void> => {
    expect(await lab.blog.subscribers.count('each')).toBe(subscribers)
    expect(received.toSorted()).toEqual(lab.emails)
    expect(await lab.pause()).toBeUndefined()
  }
  return { lab, expectAllDeliveredOnce }
}

test.each<[Stage, string, number]>([
  [
    'RCPT',
    '550-Requested action not taken: mailbox unavailable\r\n550 Failure sending mail. Try again later',
    12,
  ],
  ['RCPT', '550 Requested action not taken: mailbox unavailable', 12],
  ['DATA', '550 5.4.5 Daily user sending limit exceeded', 12],
  ['message', '554 Message rejected: Email address is not verified', 0],
  ['RCPT', '553 Kontingent aufgebraucht', 5],
  ['RCPT', '550 5.1.1 The directory is offline', 5],
  ['MAIL', '530 5.7.0 This account is under review', 5],
  ['message', '552 5.2.2 Your sent folder is full', 5],
  ['RCPT', '421 Slow down', 5],
])('pauses, probes and resumes when %s gets %j', async (stage, reply, quota) => {
  let attempts = 0
  let isLimited = true
  const { lab, expectAllDeliveredOnce } = await start(40, stage, () =>
    ++attempts > quota && isLimited ? reply : undefined,
  )
  await lab.run()
  const [reason, attemptsAtPause] = [await lab.pause(), attempts]
  await lab.run(15, 60_000)
  const probes = attempts - attemptsAtPause
  isLimited = false
  await lab.run(3)
  await expectAllDeliveredOnce()
  expect(reason).toContain(reply.slice(-12))
  expect(probes).toBe(3)
})

const hours = rounds(4, 13)

test(`delivers to ${10 * hours} subscribers in ${hours} hours at 10 emails an hour`, async () => {
  let [attempts, quota] = [0, 0]
  const { lab, expectAllDeliveredOnce } = await start(10 * hours, 'RCPT', () => {
    attempts += 1
    return quota-- > 0 ? undefined : `451 4.7.1 Ratelimit q${attempts} exceeded`
  })
  for (let hour = 0; hour < hours; hour++) {
    quota = 10
    await lab.run(12)
  }
  await expectAllDeliveredOnce()
  expect(attempts).toBeLessThan(23 * hours)
})

test.each([3, 1])('adapts to a limit of %i connections', async (limit) => {
  let rejections = 0
  const { lab, expectAllDeliveredOnce } = await start(100, 'message', (connections) => {
    if (connections <= limit) return undefined
    rejections += 1
    return '432 4.3.2 Concurrent connections limit exceeded'
  })
  await lab.run(8)
  await expectAllDeliveredOnce()
  expect(rejections).toBeLessThan(15)
})
