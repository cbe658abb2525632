/** The short newsletter form on the home page and under posts. */

import type { Child } from 'hono/jsx'

import { Honeypot } from '../comments/comment-form.tsx'
import { useMessages } from '../i18n/locale.ts'
import { Form } from './form.tsx'

export function SignupBox(): Child {
  const { newsletter, replyNotifications, layout } = useMessages()
  return (
    <Form class="notice signup" action="/subscribe" autocomplete="on">
      <h2>{newsletter.title}</h2>
      <p class="buttons">
        <input
          name="email"
          type="email"
          autocomplete="email"
          aria-label={newsletter.email}
          placeholder={newsletter.email}
          required
        />
        <button type="submit">{layout.subscribe}</button>
      </p>
      <Honeypot id="signup-fax" />
      <p class="hint">{replyNotifications.optInHint}</p>
    </Form>
  )
}
