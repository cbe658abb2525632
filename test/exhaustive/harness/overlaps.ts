/** The cases in which another server completes a retraction between two Riak requests of a write. */

import { listRequests } from './faults.ts'
import { concurrently, listPartners, skewMs } from './pairs.ts'
import { keyOf } from './store.ts'
import type { Operation, Scene } from './subject.ts'
import { inSequence, Trial, type Case } from './trial.ts'
import { send, type HttpResponse } from './user.ts'

async function runOverlap(
  scene: Scene,
  operation: Operation,
  retraction: Operation,
  index: number,
): Promise<boolean> {
  const trial = new Trial(scene)
  const { world } = trial
  const [server, other] = [world.startServer(), world.startServer(-skewMs)]
  const inner = await trial.prepare(retraction, other, 1)
  // Prepared last, so that its server's caches are as old as when its requests were listed.
  const outer = await trial.prepare(operation, server, 0)
  const state: { count: number; response?: Promise<HttpResponse> } = { count: 0 }
  server.intercept = async (request) => {
    if (state.count++ === index) state.response = send(other, inner.request)
    await state.response
    return request.runOn(world.store)
  }
  const { status, isAcknowledged } = await trial.send(outer, server)
  if (status === 500) trial.fail('a concurrent write became an internal error')
  if (!(await trial.classify(inner, await state.response)).isAcknowledged) return false
  const both = concurrently(scene, retraction, operation)
  return trial.expectOneOf(
    both,
    { ...both, ...scene.subject.whenOrdered?.(retraction, operation, true) },
    ...(isAcknowledged ? [] : [inSequence(scene.initial, [retraction])]),
  )
}

export async function listOverlapCases(scene: Scene, operation: Operation): Promise<Case[]> {
  const requests = await listRequests(scene, operation)
  const cases: Case[] = []
  for (const retraction of listPartners(scene.subject, operation)) {
    if (!retraction.isRetraction || retraction.follows !== undefined) continue
    const written = (await listRequests(scene, retraction))
      .filter(({ kind }) => kind === 'put')
      .map(({ at }) => keyOf(at))
    // Only the order of requests for shared keys matters. Before the first of them, the case is a stale form.
    const shared = [...requests.entries()].filter(([, { at }]) => written.includes(keyOf(at)))
    // After the first put, the write has taken effect.
    const end = shared.findIndex(([, { kind }]) => kind === 'put') + 1 || undefined
    for (const [index, { kind, at }] of shared.slice(1, end)) {
      cases.push({
        name: `"${retraction.name}" overlaps, before request ${index} (${kind} ${at.type})`,
        run: () => runOverlap(scene, operation, retraction, index),
      })
    }
  }
  return cases
}
