/** Finds the steps that concern the first violation of a run, from the posts and steps that it names. */

import { mentions } from './model/names.ts'
import { getWorkload, type Plan, type Step } from './model/plan.ts'
import { getStatement, type Violation } from './model/report.ts'

export interface FailedRun {
  readonly summary: { readonly violations: readonly Violation[] }
  readonly trace: readonly string[]
  /** The names that the trace uses for posts. */
  readonly posts: readonly string[]
}

export interface FailureAnalysis {
  /** The failing post, or else the failing workload. */
  readonly subject: string
  /** The trace of the subject's steps, the faults and the checks. */
  readonly history: readonly string[]
  /** Groups of steps that the failure probably does not need, in the order in which to try without them. */
  readonly unrelated: readonly (readonly Step[])[]
}

const parseStepId = (line: string): number => Number(/^[\s\d.]*#(\d+) /.exec(line)?.[1])

export function analyseFailure(plan: Plan, { summary, trace, posts }: FailedRun): FailureAnalysis {
  const detail = getStatement(summary.violations[0]?.cases[0] ?? '')
  const requests = plan.steps.filter((step) => getWorkload(step) !== 'faults')
  const findSteps = (post: string): readonly Step[] => {
    const ids = trace.filter((line) => mentions(line, post)).map(parseStepId)
    return requests.filter(({ id }) => ids.includes(id))
  }
  const post = posts.find((name) => mentions(detail, name))
  // A violation names a step by its label or by its marker word.
  const named = requests.filter(({ id }) => new RegExp(`#${id}\\b|\\bw${id}x\\b`).test(detail))
  const related = post === undefined ? named : [...named, ...findSteps(post)]
  if (related.length === 0) return { subject: 'the run', history: trace, unrelated: [] }

  const workloads = [...new Set(related.map(getWorkload))]
  const otherWorkloads = requests.filter((step) => !workloads.includes(getWorkload(step)))
  const others =
    post === undefined ? otherWorkloads : requests.filter((step) => !related.includes(step))
  const otherPosts = posts.map((name) => findSteps(name).filter((step) => others.includes(step)))
  return {
    subject: post ?? workloads.join(', '),
    history: trace.filter((line) => !others.some(({ id }) => id === parseStepId(line))),
    unrelated: [others, otherWorkloads, ...otherPosts.filter((steps) => steps.length > 1)],
  }
}
