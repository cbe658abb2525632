/** Deleting uploads while others upload the same bytes under another name. */

import { z } from 'zod'

import { History } from '../model/history.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { deleteFile: 2, uploadFileAgain: 1, retryFirstUpload: 1 }
const fileCount = 12

const fileSchema = z.object({ hash: z.string(), url: z.string() })

interface UploadedFile extends z.infer<typeof fileSchema> {
  readonly name: string
  readonly history: History<'file is served'>
}

const contentOf = (name: string): string => `%PDF-1.4\n${name}\n%%EOF\n`

export const media: Workload = defineWorkload(weights, async ({ client, token }) => {
  const upload = (name: string, idempotencyKey: string, prefix = '') => ({
    to: `POST /api/media?name=${prefix}${name}`,
    headers: { ...token, 'idempotency-key': idempotencyKey },
    file: contentOf(name),
  })
  const files: UploadedFile[] = []
  for (let index = 0; index < fileCount; index++) {
    const name = `file-${index}.pdf`
    const response = await client.request(upload(name, 'first'))
    files.push({ name, ...response.parse(fileSchema), history: new History() })
  }
  // Each file is uploaded again only once, because a later upload would excuse an undone deletion.
  const remaining = [...files]

  return {
    operations: {
      async deleteFile(actor) {
        const [file] = remaining
        if (file === undefined) return
        const { hash, history } = file
        const write = history.retract(actor.label, 'file is served')
        await actor.send(write, { to: `DELETE /api/media/${hash}`, headers: token })
      },
      async uploadFileAgain(actor) {
        const [file] = remaining
        if (file?.history.mayBeRetracted('file is served') !== true) return
        remaining.shift()
        const { name, history } = file
        const write = history.add(actor.label, { restores: ['file is served'] })
        await actor.send(write, upload(name, actor.word, 'renamed-'))
      },
      async retryFirstUpload(actor) {
        const { name, history } = actor.choose.one(files)
        await actor.send(history.add(actor.label), upload(name, 'first'))
      },
    },
    async check(observer) {
      for (const file of files) {
        const response = await observer.find(file.url)
        const isServed = response?.text === contentOf(file.name)
        observer.requireSameEverywhere('an upload', file.name, String(isServed))
        observer.report.requireAspect(file, 'file is served', isServed)
        const deletion = file.history
          .retractions('file is served')
          .find((write) => write.isAcknowledged)
        if (!isServed || deletion === undefined) continue
        observer.report.require(
          response.headers.get('content-disposition')?.includes('renamed-') === true,
          'retraction',
          'a deleted file does not return under its name',
          `${deletion.label} deleted ${file.name}, which is served under that name again.`,
        )
      }
    },
  }
})
