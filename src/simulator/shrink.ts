/** Reduces a failing plan to the few steps that its failure needs. */

import { selectSteps, type Plan, type Step } from './model/plan.ts'

/** Removes workloads, then ever smaller ranges of steps, while the plan still fails. Calls `fails` at most `runsMax` times. */
export async function shrink(
  failing: Plan,
  fails: (plan: Plan) => Promise<boolean>,
  runsMax: number,
): Promise<Plan> {
  let plan = failing
  let runs = 0
  const attempt = async (steps: readonly Step[]): Promise<void> => {
    if (steps.length === 0 || steps.length === plan.steps.length || runs++ >= runsMax) return
    const candidate = selectSteps(
      plan,
      steps.map(({ id }) => id),
    )
    if (await fails(candidate)) plan = candidate
  }

  for (const name of failing.workloads) {
    await attempt(plan.steps.filter(({ operation }) => !operation.startsWith(`${name}.`)))
  }
  for (let size = plan.steps.length >> 1; size > 0; size >>= 1) {
    for (let end = plan.steps.length; end > 0; end -= size) {
      const start = Math.max(0, end - size)
      await attempt(plan.steps.toSpliced(start, end - start))
    }
  }
  return plan
}
