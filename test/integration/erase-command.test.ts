/** `ringpost erase` on a data folder that no server uses. */

import { expect, onTestFinished, test } from 'vitest'

import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { withBlog } from '../../src/assembly/store/open-store.ts'
import { erasePost } from '../../src/cli/commands/erase.ts'
import { findFilesContaining, freshFolder } from '../support/program.ts'

test("an erased post's text and slug leave the data folder before the command ends", async () => {
  const { path, remove } = freshFolder('erase-command')
  onTestFinished(remove)
  const lines: string[] = []
  const print = (line: string): void => void lines.push(line)
  const request = {
    environment: readEnvironment({ RINGPOST_DATA: path }),
    machine: systemMachine('error'),
    terminal: { print, printStderr: print, prompt: print, isInteractive: false },
    program: 'ringpost erase',
  }
  // Text without repetition stays readable in compressed files.
  const fields = { title: 'Boats', body: 'wkzjqgxpvh', slug: 'vqhzxkwjpg' }
  const { post } = await withBlog({ ...request, purpose: 'create' }, (blog) =>
    blog.posts.create({ ...fields, status: 'published' }, { by: 'ann' }),
  )
  expect(findFilesContaining(path, fields.body)).not.toEqual([])

  await erasePost(request, post.id, { yes: true })
  expect(lines.join('\n')).toContain('has been compacted')
  expect(findFilesContaining(path, fields.body)).toEqual([])
  // The slug is a key, which LevelDB's own records may name.
  const withSlug = findFilesContaining(path, fields.slug)
  expect(withSlug.filter((name) => !/MANIFEST|LOG/.test(name))).toEqual([])
})
