/** The newsletter's sign-up form and preferences page. */

import type { Child } from 'hono/jsx'

import type { Frequency, Subscriber } from '../../../store/blog/blog.ts'
import { withHeaders, type Page } from '../cache/cached-page.ts'
import { Honeypot } from '../comments/comment-form.tsx'
import type { AppContext } from '../context/app-context.ts'
import { secretUrlHeaders } from '../request/security.ts'
import { useMessages } from '../i18n/locale.ts'
import { fill } from '../i18n/messages.ts'
import { htmlPage } from './layout.tsx'
import { Form } from './form.tsx'

const frequencies = ['each', 'weekly'] as const

interface SubscribeFormProps {
  readonly email?: string
  readonly frequency?: Frequency
  readonly error?: string
}

export function SubscribeForm({ email, frequency = 'each', error }: SubscribeFormProps): Child {
  const { newsletter, replyNotifications, layout } = useMessages()
  return (
    <Form action="/subscribe" autocomplete="on">
      <div class={error === undefined ? 'field' : 'field wrong'}>
        <label for="address">{newsletter.email}</label>
        <input
          id="address"
          name="email"
          type="email"
          autocomplete="email"
          value={email}
          required
          autofocus={error !== undefined}
          aria-invalid={error === undefined ? undefined : 'true'}
          aria-describedby="address-hint"
        />
        <p class={error === undefined ? 'hint' : 'error'} id="address-hint">
          {error ?? replyNotifications.optInHint}
        </p>
      </div>
      {frequencies.map((option) => (
        <label class="remember">
          <input type="radio" name="frequency" value={option} checked={option === frequency} />
          <span>{newsletter[option]}</span>
        </label>
      ))}
      <Honeypot />
      <p class="buttons">
        <button type="submit">{layout.subscribe}</button>
      </p>
    </Form>
  )
}

/** An uncached page with the newsletter heading. */
export function newsletterPage(web: AppContext, children: Child, status = 200): Page {
  const frame = web.layoutCache.cached()
  const { title } = frame.locale.messages.newsletter
  const section = (
    <section class="lone">
      <h1>{title}</h1>
      {children}
    </section>
  )
  const options = { dependsOn: [], isCacheable: false, status }
  return withHeaders(
    htmlPage(web, frame, { title, isUnlisted: true }, section, options),
    secretUrlHeaders,
  )
}

/**
 * @param props.subscriber - undefined if erased or never confirmed.
 * @param props.action - this page's URL.
 */
export function SubscriptionChoices(props: {
  readonly subscriber: Subscriber | undefined
  readonly site: string
  readonly action: string
  /** The page is the response to a choice. */
  readonly isResult: boolean
}): Child {
  const { subscriber, site, action, isResult } = props
  const { newsletter, layout } = useMessages()
  if (subscriber === undefined) {
    return (
      <>
        <p role="status">{newsletter.status.none}</p>
        <p>
          <a href="/subscribe">{layout.subscribe}</a>
        </p>
      </>
    )
  }
  const { state, email, question } = subscriber
  const currentFrequency = frequencies.find((option) => option === state)
  // A result has no buttons, so that the second half of a double tap cannot reverse the choice.
  if (isResult && state !== 'unconfirmed') {
    return (
      <>
        <p role="status">
          {currentFrequency && <strong>{newsletter.subscribed}</strong>}{' '}
          {newsletter.status[currentFrequency ?? 'none']}
        </p>
        <p>
          <bdi>{email}</bdi>
        </p>
        <p>
          <a href={action}>{currentFrequency ? newsletter.change : layout.subscribe}</a>
        </p>
      </>
    )
  }
  const buttons =
    state === 'unconfirmed'
      ? [[question?.frequency ?? 'each', newsletter.confirm]]
      : [
          ...(currentFrequency === undefined ? [] : [['left', newsletter.unsubscribe]]),
          ...frequencies
            .filter((option) => option !== currentFrequency)
            .map((option) => [option, newsletter[option]]),
        ]
  return (
    <>
      <p role="status">
        {state === 'unconfirmed'
          ? fill(newsletter.confirmSubject, { site })
          : newsletter.status[currentFrequency ?? 'none']}
      </p>
      <p>
        <bdi>{email}</bdi>
      </p>
      <Form action={action}>
        <input type="hidden" name="seen" value={subscriber.version ?? ''} />
        <p class="buttons">
          {buttons.map(([choice, label], at) => (
            <button
              type="submit"
              name="choice"
              value={choice}
              class={at === 0 ? undefined : 'quiet'}
            >
              {label}
            </button>
          ))}
        </p>
      </Form>
    </>
  )
}
