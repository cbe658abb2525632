/** Sends subscription confirmation emails (double opt-in). */

import { limits } from '../../../common/limits.ts'
import {
  combineJobs,
  warnOnError,
  type JobGroup,
  type JobRun,
} from '../../../common/jobs/job-runner.ts'
import { connectionsMax } from '../concurrent-send.ts'
import {
  deliverAll,
  failuresInRowMax,
  isAnyDue,
  type DeliveryTask,
  type Failure,
  type SubscriberMailOptions,
} from './deliver.ts'

export function createConfirmationMail(options: SubscriberMailOptions): JobGroup {
  const { blog, templates, clock, log } = options
  const { subscribers } = blog
  let failuresInRow = 0
  let connections = connectionsMax

  /**
   * Exponential backoff. The time by which an outage delayed this attempt does not count.
   *
   * @param dueAfterMs - how long after the request this attempt was due.
   * @returns null if the email is not retried.
   */
  const retryMs = (failure: Failure | undefined, dueAfterMs: number): number | null => {
    if (failure === undefined || failure.isMailboxMissing) return null
    const waitedMs = Math.max(limits.mailRetryMs, dueAfterMs)
    const longestMs = failure.kind === 'unavailable' ? limits.mailBackoffMsMax : Infinity
    return clock.nowMs() + Math.min(waitedMs, longestMs)
  }

  const task: DeliveryTask = {
    job: 'email-confirmations',
    connections: () => connections,
    due: () => subscribers.due('question', clock.nowMs()),
    async send(subscriber, deliver) {
      const { reader, email, question, askedMs } = subscriber
      if (question === undefined || (question.dueMs ?? Infinity) > clock.nowMs()) {
        // Each sibling has its own index entries until the merged value is written.
        await subscribers.recordProgress(reader, {})
        return false
      }
      const isStale = clock.nowMs() - askedMs > limits.emailRetryPeriodMs
      const failure = isStale
        ? undefined
        : await deliver(await templates.confirmation(subscriber), email)
      failuresInRow = failure === undefined || failure.isAboutMailbox ? 0 : failuresInRow + 1
      if (failuresInRow > 0) connections = 1
      await subscribers.recordProgress(reader, {
        question: { ...question, dueMs: retryMs(failure, (question.dueMs ?? askedMs) - askedMs) },
      })
      return true
    },
  }

  const sendAll = async (round: JobRun): Promise<void> => {
    failuresInRow = 0
    connections = connectionsMax
    const isOver = (): boolean => round.isOver() || failuresInRow >= failuresInRowMax
    await deliverAll(options, { ...round, isOver }, task)
    if (isOver()) round.rest(limits.mailRetryMs)
  }

  return combineJobs([
    blog.jobRunner.define('email-confirmations', {
      isDue: () => isAnyDue(task),
      run: sendAll,
      onDue: (wake) => subscribers.onAsked(wake),
      onError: warnOnError(
        blog.jobRunner,
        log,
        'subscription confirmation emails failed and will be retried',
      ),
    }),
    blog.jobRunner.define('purge-unconfirmed', {
      async run() {
        await subscribers.forgetUnconfirmed()
      },
      onError: warnOnError(
        blog.jobRunner,
        log,
        'deleting unconfirmed subscribers failed and will be retried',
      ),
    }),
  ])
}
