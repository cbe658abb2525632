/** `ringpost index rebuild` and `ringpost index verify`. */

import { pluralise } from '../../common/encoding/text.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { BlogCommand } from '../../assembly/store/open-store.ts'
import { rebuildSearchIndex } from './rebuild-search.ts'
import { explainUnsettled } from './checks/unsettled.ts'
import { showProgress, type Progress } from '../../common/terminal/progress.ts'

export async function rebuildIndexes(command: BlogCommand): Promise<void> {
  const { posts, written } = await runJob(command, (onProgress) =>
    command.blog.jobs.rebuild(onProgress),
  )
  command.terminal.print(`${pluralise(posts, 'post')} looked at, ${pluralise(written, 'repair')}`)
  await rebuildSearchIndex(command)
}

/**
 * Prints each difference.
 * @throws CommandError (1) if there is one.
 */
export async function verifyIndexes(command: BlogCommand): Promise<void> {
  const { blog, terminal } = command
  const differences = await runJob(command, (onProgress) => blog.jobs.verify(onProgress))
  const reason = explainUnsettled(blog)
  for (const { kind, object, id, detail } of differences) {
    terminal.print(`${kind}  ${object}  ${id}  ${detail}`)
  }
  if (differences.length === 0) {
    terminal.print('no differences')
    return
  }
  if (reason !== undefined) {
    throw new CommandError(
      `${pluralise(differences.length, 'difference')}, but some data may not be visible yet: ${reason}. ` +
        'Verify again once it has settled, and rebuild only if differences remain',
    )
  }
  throw new CommandError(
    `${pluralise(differences.length, 'difference')} between the indexes and the posts and comments: ` +
      'a running server repairs recent changes within a minute and the rest overnight; ' +
      'to repair now: ringpost index rebuild',
  )
}

const languageNames = { erlang: 'Erlang', javascript: 'JavaScript' }

/** Reports the progress, and then the MapReduce jobs, on standard error. */
async function runJob<T>(
  { blog, terminal, machine }: BlogCommand,
  run: (onProgress: Progress['reached']) => Promise<T>,
): Promise<T> {
  const progress = showProgress(terminal, machine.clock, 'checked')
  progress.begin(0)
  const result = await run(progress.reached).finally(progress.end)
  for (const { map, language, jobs, objects, rows } of blog.jobs.totals) {
    terminal.printStderr(
      `MapReduce ${map} (${languageNames[language]}): ` +
        `${pluralise(jobs, 'job')}, ${pluralise(objects, 'object')}, ${pluralise(rows, 'row')}`,
    )
  }
  if (blog.jobs.isBlocked()) {
    terminal.printStderr(
      'MapReduce is blocked by Riak (api_block_list), so the objects were read instead',
    )
  } else if (blog.jobs.totals.length === 0) terminal.printStderr('MapReduce: no job ran')
  return result
}
