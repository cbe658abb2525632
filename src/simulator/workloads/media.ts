/** Deleting uploads while others upload the same bytes. */

import { z } from 'zod'

import { History } from '../model/history.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { deleteFile: 1, uploadFileAgain: 1, retryFirstUpload: 1 }

const fileSchema = z.object({ hash: z.string(), url: z.string() })

interface UploadedFile extends z.infer<typeof fileSchema> {
  readonly name: string
  readonly history: History<'file is served'>
}

const contentOf = (name: string): string => `%PDF-1.4\n${name}\n%%EOF\n`

export const media: Workload = defineWorkload(weights, async ({ client, token }) => {
  const upload = (name: string, idempotencyKey: string) => ({
    to: `POST /api/media?name=${name}`,
    headers: { ...token, 'idempotency-key': idempotencyKey },
    file: contentOf(name),
  })
  const files: UploadedFile[] = []
  for (const name of ['map.pdf', 'menu.pdf', 'plan.pdf']) {
    const response = await client.request(upload(name, 'first'))
    files.push({ name, ...response.parse(fileSchema), history: new History() })
  }

  return {
    operations: {
      async deleteFile(actor) {
        const { hash, history } = actor.choose.one(files)
        const write = history.add(actor.label, { retracts: ['file is served'] })
        await actor.send(write, { to: `DELETE /api/media/${hash}`, headers: token })
      },
      async uploadFileAgain(actor) {
        const { name, history } = actor.choose.one(files)
        const write = history.add(actor.label, { restores: ['file is served'] })
        await actor.send(write, upload(name, actor.word))
      },
      async retryFirstUpload(actor) {
        const { name, history } = actor.choose.one(files)
        await actor.send(history.add(actor.label), upload(name, 'first'))
      },
    },
    async check(observer) {
      for (const file of files) {
        const isServed = (await observer.find(file.url))?.text === contentOf(file.name)
        observer.requireSameEverywhere('an upload', file.name, String(isServed))
        observer.report.requireAspect(file, 'file is served', isServed)
      }
    },
  }
})
