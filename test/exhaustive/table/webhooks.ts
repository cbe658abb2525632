/** The rows for webhooks. Test events go to the harness's mock client. */

import { defineSubject, type Operation } from '../harness/subject.ts'
import type { Fields, User } from '../harness/user.ts'

const adminPath = '/admin/webhooks'
const names = ['kept', 'old', 'fromAdmin', 'fromApi'] as const
const toUrl = (name: (typeof names)[number]): string => `https://receiver.example/${name}`

/** @returns the id of the webhook `old`. */
async function createWebhooks({ server: { blog } }: User): Promise<string> {
  await blog.webhooks.create({ url: toUrl('kept') })
  return (await blog.webhooks.create({ url: toUrl('old') })).id
}

async function viaApi(user: User, method: string, path: string, json?: unknown, headers?: Fields) {
  await user.load(user.api('GET', '/api/webhooks'))
  return user.api(method, `/api/webhooks${path}`, json, headers)
}

const press = (user: User, id: string, action: string) =>
  user.fill(`${adminPath}?id=${id}`, `value="${action}"`, { button: ['do', action] })

const deleteCreated = (name: (typeof names)[number], follows: string): Operation => ({
  name: 'delete that webhook',
  follows,
  async prepare(user) {
    const created = (await user.server.blog.webhooks.list()).find(({ url }) => url === toUrl(name))
    return press(user, created?.id ?? '', 'delete')
  },
  effect: { [name]: 0 },
  isRetraction: true,
})

const webhookList = defineSubject<string>({
  name: 'the list of webhooks',
  setUp: createWebhooks,
  async read({ server: { blog } }) {
    const targets = await blog.webhooks.dispatch.targets()
    return Object.fromEntries(
      names.map((name) => [name, targets.filter(({ url }) => url === toUrl(name)).length]),
    )
  },
  operations: [
    {
      name: 'create in the admin',
      prepare: (user) =>
        user.fill(adminPath, 'name="formId"', { set: { url: toUrl('fromAdmin') } }),
      effect: { fromAdmin: 1 },
    },
    deleteCreated('fromAdmin', 'create in the admin'),
    {
      name: 'create with an idempotency key',
      prepare: (user) =>
        viaApi(user, 'POST', '', { url: toUrl('fromApi') }, { 'idempotency-key': 'the-hook' }),
      effect: { fromApi: 1 },
    },
    deleteCreated('fromApi', 'create with an idempotency key'),
    {
      name: 'delete in the admin',
      prepare: (user, id) => press(user, id, 'delete'),
      effect: { old: 0 },
      isRetraction: true,
    },
    {
      name: 'delete with the API',
      prepare: (user, id) => viaApi(user, 'DELETE', `/${id}`),
      effect: { old: 0 },
      isRetraction: true,
    },
    // The response reports the outcome of a test. Its entry in the delivery log is best effort.
    { name: 'test in the admin', prepare: (user, id) => press(user, id, 'test'), effect: {} },
    {
      name: 'test with the API',
      prepare: (user, id) => viaApi(user, 'POST', `/${id}/test`),
      effect: {},
    },
  ],
})

export const webhookSubjects = [webhookList]
