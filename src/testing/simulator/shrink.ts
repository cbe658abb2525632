/** Reduces a failing plan to the few steps that its failure needs. */

import { getWorkload, selectSteps, type Plan, type Step } from './model/plan.ts'

/**
 * Removes the `unrelated` groups, then workloads, then ever smaller ranges of steps, while the plan still fails. Calls
 * `fails` at most `runsMax` times.
 */
export async function shrink(
  failing: Plan,
  fails: (plan: Plan) => Promise<boolean>,
  runsMax: number,
  unrelated: readonly (readonly Step[])[] = [],
): Promise<Plan> {
  let plan = failing
  const tried = new Set<string>()
  const attempt = async (steps: readonly Step[], variant = plan.variant): Promise<void> => {
    if (steps.length === 0 || steps.length === plan.steps.length) return
    const ids = steps.map(({ id }) => id)
    const key = `${variant ?? 0} ${ids.join()}`
    if (tried.size >= runsMax || tried.has(key)) return
    tried.add(key)
    const candidate = selectSteps({ ...plan, variant }, ids)
    if (await fails(candidate)) plan = candidate
  }

  const without = (group: readonly Step[] = []): readonly Step[] =>
    plan.steps.filter((step) => !group.includes(step))

  await attempt(without(unrelated[0]))
  // Removing any step changes later ids and latencies, and so where replicas are. That alone can hide a failure.
  for (let variant = 1; variant <= runsMax / 3; variant++)
    await attempt(without(unrelated[0]), variant)
  for (const group of unrelated) await attempt(without(group))
  for (const name of failing.workloads) {
    await attempt(plan.steps.filter((step) => getWorkload(step) !== name))
  }
  for (let size = plan.steps.length >> 1; size > 0; size >>= 1) {
    for (let end = plan.steps.length; end > 0; end -= size) {
      const start = Math.max(0, end - size)
      await attempt(plan.steps.toSpliced(start, end - start))
    }
  }
  return plan
}
