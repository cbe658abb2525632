/** Reply notifications from the built server, including an SMTP outage. */

import { describe, expect, test } from 'vitest'

import { startMailServer, type MailServer, type ReceivedMail } from '../support/mail-server.ts'
import {
  createToken,
  freePort,
  serve,
  stage,
  until,
  type RunningServer,
} from '../support/program.ts'
import { sentForm } from '../support/sent-form.ts'

const post = '/posts/bread'

describe('reply notifications', () => {
  const { env, remember, forget } = stage('answer-mail')

  test('require confirmation, survive an SMTP outage and a crash, and stop after unsubscribing', async () => {
    const port = await freePort()
    let smtp: MailServer = await startMailServer(port)
    const start = async (): Promise<RunningServer> =>
      remember(
        await serve({
          ...env(),
          SMTP_URL: `smtp://127.0.0.1:${port}`,
          MAIL_FROM: 'blog@blog.example',
        }),
      )
    let server = await start()
    const token = await createToken(server.env)
    const callApi = async (method: string, path: string, body: object): Promise<{ id: string }> => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
      const response = await fetch(server.url + path, {
        method,
        headers,
        body: JSON.stringify(body),
      })
      expect(response.status).toBeLessThan(300)
      return (await response.json()) as { id: string }
    }
    const bread = { title: 'Bread', slug: 'bread', body: 'Flour', status: 'published' }
    const { id: postId } = await callApi('POST', '/api/posts', bread)
    const open = async (url: string): Promise<string> => (await fetch(url)).text()
    const send = (path: string, form: URLSearchParams): Promise<Response> =>
      fetch(server.url + path, { method: 'POST', body: form, redirect: 'manual' })

    /** Submits and approves a comment. @returns its id. */
    const comment = async (name: string, body: string, parent = ''): Promise<string> => {
      const form = sentForm(await open(server.url + post), '/comments', { tick: ['1'] })
      const typed = { author: name, email: `${name}@example.org`, body, parent }
      for (const [field, value] of Object.entries(typed)) form.set(field, value)
      expect((await send(`${post}/comments`, form)).status).toBe(303)
      const headers = { authorization: `Bearer ${token}` }
      const queue = await (await fetch(`${server.url}/api/comments`, { headers })).json()
      const [{ id }] = (queue as { comments: [{ id: string }] }).comments
      await callApi('PATCH', `/api/comments/${id}`, { status: 'approved' })
      return id
    }
    const waitForEmail = (name: string, count = 1): Promise<ReceivedMail> =>
      until(`an email to ${name} arrives`, 90_000, () => {
        const theirs = smtp.received.filter(({ to }) => to.includes(`${name}@example.org`))
        return theirs[count - 1]
      })
    const press = async (url: string, choice: string): Promise<string> => {
      const form = sentForm(await open(url), '/mail?', { button: ['choice', choice] })
      return (await send(new URL(url).pathname + new URL(url).search, form)).text()
    }

    const parent = await comment('ana', 'Why salt?')
    const confirmation = await waitForEmail('ana')
    expect(confirmation.headers.get('subject')).toContain('Confirm email notifications')
    const link = /^http\S+\/mail\?key=\S+$/m.exec(confirmation.text)?.[0] ?? ''
    expect(await press(link, 'mail')).toContain('You will be emailed when someone replies')

    // The reply is approved while the SMTP server is down, and then the blog crashes.
    await smtp.stop()
    const replyId = await comment('ben', 'For the taste.', parent)
    await until('the delivery failure is logged', 30_000, () =>
      server.output().includes('reply notifications failed and will be retried'),
    )
    await server.kill()
    forget(server)
    smtp = await startMailServer(port)
    server = await start()
    const notification = await waitForEmail('ana')
    expect(notification.text).toContain('ben replied to your comment on “Bread”')
    expect(notification.headers.get('message-id')).toBe(`<answer.${replyId}@blog.example>`)
    expect(notification.text).toContain('> For the taste.')
    expect(notification.text).toContain(`/posts/${postId}/comments/${replyId}`)

    // One-click unsubscribe (RFC 8058).
    const unsubscribeUrl =
      /^<(.*)>$/.exec(notification.headers.get('list-unsubscribe') ?? '')?.[1] ?? ''
    const { pathname, search } = new URL(unsubscribeUrl)
    const oneClick = new URLSearchParams(notification.headers.get('list-unsubscribe-post'))
    expect((await send(pathname + search, oneClick)).status).toBe(200)
    await comment('ben', 'And for the dough.', parent)
    // Emails are sent in comment order, so any email to Ana would arrive before this one.
    await comment('cleo', 'I see.')
    await waitForEmail('cleo')
    expect(smtp.received.filter(({ to }) => to.includes('ana@example.org'))).toHaveLength(1)
  }, 300_000)
})
