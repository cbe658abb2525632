/** Runs the expressions of `riak eval` on a real Erlang VM, with `erlang/fake_riak.erl` in place of Riak. */

import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeAll } from 'vitest'
import { freshFolder } from './program.ts'

const mocked = {
  riak: ['local_client/0'],
  riak_client: ['hotbackup/4'],
  riak_core_node_watcher: ['nodes/1'],
  riak_core_ring: [
    'all_member_status/1',
    'all_owners/1',
    'all_preflists/2',
    'get_member_meta/3',
    'pending_changes/1',
  ],
  riak_core_ring_manager: ['get_my_ring/0'],
  riak_core_security: ['is_enabled/0'],
  riak_kv_mrc_pipe: ['mapred/3'],
}

/** By default, idle schedulers busy-wait. */
const withoutSpinning = '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none'

/** Compiles the fake before a suite. @returns the `evaluate` command of `addFakeAdmin` for a node's folder. */
export function useFakeRiak(): (nodeFolder: string) => string {
  let code: string
  beforeAll(() => {
    const compiled = freshFolder('fake-riak')
    code = compiled.path
    // Generate thin wrappers with Riak's module names, so that the fake can be a single file.
    const wrappers = Object.entries(mocked).map(([name, calls]) => {
      const text = calls.map((call) => {
        const [fun = '', arity = ''] = call.split('/')
        const args = ['A', 'B', 'C', 'D'].slice(0, Number(arity)).join(', ')
        return `${fun}(${args}) -> fake_riak:${fun}(${args}).\n`
      })
      const source = join(code, `${name}.erl`)
      writeFileSync(source, `-module(${name}).\n-export([${calls.join(', ')}]).\n${text.join('')}`)
      return source
    })
    const fake = fileURLToPath(new URL('erlang/fake_riak.erl', import.meta.url))
    execFileSync('erlc', ['-o', code, fake, ...wrappers])
    return compiled.remove
  })
  return (nodeFolder) =>
    `EXPRESSION="$2" NODE_FOLDER='${nodeFolder}' exec erl ${withoutSpinning} -noshell -noinput -pa '${code}' -run fake_riak main`
}
