/** The rows for uploaded files. */

import assert from 'node:assert/strict'

import { mediaPath } from '../../../buckets/media/urls.ts'
import { sha256 } from '../../../src/common/encoding/ids.ts'
import { defineSubject, type Facts, type Operation } from '../harness/subject.ts'
import type { User } from '../harness/user.ts'
import { createFileForm } from './file-form.ts'

const content = '%PDF-1.4\nA map of the walk.\n%%EOF\n'
const hash = sha256(content)

async function storeFile({ server }: User, name: string): Promise<void> {
  const bytes = Buffer.from(content)
  await server.blog.media.put({ bytes, name, contentType: 'application/pdf', by: 'first' })
}

/** A file must be served, with all its content, exactly if the library lists it. */
async function readFileFacts(user: User): Promise<Facts> {
  const { media } = user.server.blog
  const { files } = await media.page({ limit: 10 })
  for (const file of files) assert.equal((await user.load(mediaPath(file))).text, content)
  if (files.length === 0) assert.equal(await media.open(hash), undefined)
  return { files: files.length }
}

const uploadInAdmin: Operation = {
  name: 'upload in the admin',
  async prepare(user) {
    await user.load('/admin/media')
    return user.post('/admin/media', createFileForm('map.pdf', content))
  },
  effect: { files: 1 },
}

const uploadWithApi: Operation = {
  name: 'upload with an idempotency key',
  async prepare(user) {
    await user.load(user.api('GET', '/api/media'))
    const request = user.api('POST', '/api/media', undefined, { 'idempotency-key': 'the-map' })
    return { ...request, body: createFileForm('route.pdf', content) }
  },
  effect: { files: 1 },
}

const deleteInAdmin: Operation = {
  name: 'delete in the admin',
  prepare: (user) => user.fill(`/admin/media/delete?file=${hash}`, 'name="file"'),
  effect: { files: 0 },
  isRetraction: true,
}

const deleteWithApi: Operation = {
  ...deleteInAdmin,
  name: 'delete with the API',
  async prepare(user) {
    await user.load(user.api('GET', '/api/media'))
    return user.api('DELETE', `/api/media/${hash}`)
  },
}

const uploads = [uploadInAdmin, uploadWithApi, { ...deleteInAdmin, follows: uploadWithApi.name }]

const newFile = defineSubject({
  name: 'a new file',
  setUp: () => Promise.resolve(),
  read: readFileFacts,
  operations: uploads,
})

const uploadAgain: Operation = {
  ...uploadWithApi,
  mayBeRejected: 'docs/merge.md#stale-forms: a server that is cut off cannot rule out a deletion',
}

const uploadedFile = defineSubject({
  name: 'an uploaded file',
  async setUp(user) {
    await storeFile(user, 'draft.pdf')
    await storeFile(user, 'final.pdf')
  },
  read: readFileFacts,
  operations: [deleteInAdmin, deleteWithApi, uploadAgain],
  // docs/merge.md#stale-forms: an upload names no version, so it restores a file whose deletion the server has read.
  whenOrdered: (_first, second) => (second === uploadAgain ? { files: [1] } : undefined),
})

const deletedFile = defineSubject({
  name: 'a deleted file',
  async setUp(user) {
    await storeFile(user, 'draft.pdf')
    await user.server.blog.media.remove(hash, 'first')
  },
  read: readFileFacts,
  operations: uploads.map((operation) => ({
    ...operation,
    regressions: /get media.*(stale|no) value/,
  })),
})

export const mediaSubjects = [newFile, uploadedFile, deletedFile]
