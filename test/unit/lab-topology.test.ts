import { describe, expect, test } from 'vitest'

import type { LabNode, LabReplica, LabView } from '../../src/common/cluster/lab-api.ts'
import { runAction } from '../../src/web/browser/lab/api.ts'
import { listChanges, summarise } from '../../src/web/browser/lab/messages.ts'
import { canHandOff, chooseNode, formatSides } from '../../src/web/browser/lab/topology.ts'

const up = (name: string, ...cut: string[]): LabNode => ({
  name,
  state: 'up',
  cut,
  blocked: [],
  faults: [],
  dropsResponses: false,
  hints: 0,
  handoffs: [],
})
const down = (name: string): LabNode => ({ ...up(name), state: 'down' })

describe("the Lab's sides and failover", () => {
  test.each([
    ['a, b, c', 'a', 'b', [down('a'), up('b'), up('c')]],
    ['a | b, c', 'a', undefined, [down('a'), up('b', 'a'), up('c', 'a')]],
    ['a | b, c', 'b', 'c', [up('a', 'b', 'c'), down('b'), up('c', 'a')]],
    // c was down before the partition.
    ['a | b, c', 'c', 'b', [up('a', 'b'), up('b', 'a'), down('c')]],
    // a has restarted during the partition.
    ['a | b, c', 'a', 'a', [up('a'), up('b', 'a'), up('c', 'a')]],
    ['a | b | c', 'b', undefined, [up('a', 'b', 'c'), down('b'), up('c', 'a', 'b')]],
  ])('with the sides "%s", an author on %s uses %s', (sides, preferred, chosen, nodes) => {
    expect([formatSides(nodes), chooseNode(nodes, preferred)]).toEqual([sides, chosen])
  })
})

describe("the Lab's guidance", () => {
  const state = { nodes: [up('a', 'b'), up('b', 'a')], owners: [], isReady: true, replicas: [] }

  test('says when both authors are on the same side of a partition', () => {
    expect(summarise(state, false, ['a', 'a']).detail).toContain('on the same side')
    expect(summarise(state, false, ['a', 'b']).detail).toContain('Save an edit on each side')
  })

  test('does not say that replicas agree when there are none', () => {
    expect(summarise({ ...state, nodes: [up('a')] }, false, ['a']).text).toBe(
      'No node has a replica',
    )
  })

  test('explains that a partition needs two running nodes', async () => {
    await expect(runAction('cut', [])).rejects.toThrow('Start a node first')
  })
})

describe('injected faults in the Lab', () => {
  const replica: LabReplica = {
    node: 'b',
    partition: 0,
    isPrimary: false,
    clock: {},
    state: 'current',
    siblings: 0,
    values: [],
  }
  const createState = (nodes: readonly LabNode[], texts = ['one']): LabView => ({
    nodes,
    owners: ['a'],
    isReady: true,
    replicas: [{ ...replica, values: texts.map((text) => [{ by: 'Ana', text }]) }],
  })
  const blocked = { ...up('a'), blocked: ['b'], faults: ['cannot send to b'] }
  const dropping = { ...up('a'), dropsResponses: true, faults: ['drops responses to writes'] }
  const delaying = { ...up('a'), faults: ['delays responses by 9 ms'] }

  test.each([blocked, dropping, delaying])(
    'the summary and history show that a node $faults.0',
    (node) => {
      const healthy = createState([up('a'), up('b')])
      const faulty = createState([node, up('b')])
      const text = `a ${node.faults[0]}`
      expect(summarise(faulty, false, []).text).toContain(text)
      expect(listChanges(healthy, faulty)).toMatchObject([{ text }])
      expect(listChanges(faulty, healthy)).toMatchObject([{ text: `Fault ended: ${text}` }])
    },
  )

  test('a one-way partition prevents handoff in the other direction too', () => {
    expect(canHandOff(createState([blocked, up('b')]), replica)).toBe(false)
  })

  test('identical siblings are explained as a repeated write, and merged once a node responds', () => {
    const explain = (b: LabNode, texts: string[]) =>
      summarise(createState([dropping, b], texts), false, []).detail
    expect(explain(up('b'), ['one', 'one'])).toMatch(/retried.*in a few seconds/)
    expect(explain(down('b'), ['one', 'one'])).toMatch(/retried.*after you heal/)
    expect(explain(up('b'), ['one', 'two'])).toContain('concurrent')
  })
})

describe("the Lab's history", () => {
  const primary: LabReplica = {
    node: 'a',
    partition: 0,
    isPrimary: true,
    clock: {},
    state: 'current',
    siblings: 1,
    values: [[]],
  }
  const before: LabView = {
    nodes: [up('a'), up('b')],
    owners: ['a'],
    isReady: true,
    replicas: [primary, { ...primary, node: 'b', isPrimary: false, values: [[], []] }],
  }
  const listEvents = (b: LabNode) =>
    listChanges(before, { ...before, nodes: [up('a'), b], replicas: [primary] }).map(
      ({ text }) => text,
    )

  test('reports a handoff when a fallback deletes its replica', () => {
    expect(listEvents(up('b'))).toEqual(['Handoff to a'])
  })

  test('reports neither a handoff nor a merge when a fallback with siblings goes down', () => {
    expect(listEvents(down('b'))).toEqual(['b is down'])
  })
})
