/** Reduces a failing plan to the few steps that its failure needs. */

import type { Plan } from './model/plan.ts'

type Fails = (plan: Plan) => Promise<boolean>

/** Removes workloads, then ever smaller ranges of steps, then repeats, while the plan still fails. */
export async function shrink(failing: Plan, fails: Fails): Promise<Plan> {
  let plan = failing
  const attempt = async (change: Partial<Plan>): Promise<void> => {
    const candidate = { ...plan, ...change }
    if (await fails(candidate)) plan = candidate
  }

  if (plan.runsUntilSettled) await attempt({ runsUntilSettled: false })
  for (const name of failing.workloads) {
    await attempt({
      workloads: plan.workloads.filter((each) => each !== name),
      steps: plan.steps.filter(({ operation }) => !operation.startsWith(`${name}.`)),
    })
  }
  for (let size = plan.steps.length >> 1; size > 0; size >>= 1) {
    for (let end = plan.steps.length; end > 0; end -= size) {
      const start = Math.max(0, end - size)
      await attempt({ steps: plan.steps.toSpliced(start, end - start) })
    }
  }
  for (const [index, { repeat, ...once }] of plan.steps.entries()) {
    if (repeat !== undefined) await attempt({ steps: plan.steps.with(index, once) })
  }
  return plan
}
