/**
 * Runs real Riak in a container. RIAK_IMAGE names an image that accepts the variables of `tiotjp/openriak-kv`, as in
 * docker-compose.yml. If it is unset, the tests use an embedded node.
 */
import { randomUUID } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import type { GenericContainer, StartedTestContainer } from 'testcontainers'

export const riakImage: string | undefined = process.env['RIAK_IMAGE']

/** The image exits if it cannot raise its limit to this. */
const openFilesMax = 100_000

const scripts = fileURLToPath(new URL('../../cluster', import.meta.url))

/**
 * @param container - a `riakImage` container with its network configured.
 * @param volumes - named volumes. The image takes ownership of its mounts, so only root could remove a host folder.
 */
export async function startRealRiak(
  container: GenericContainer,
  volumes: { readonly data: string; readonly settings: string },
): Promise<StartedTestContainer> {
  const { Wait } = await import('testcontainers')
  return container
    .withEnvironment({
      RIAK_NODE_HOST: '127.0.0.1',
      RIAK_DISTRIBUTED_COOKIE: randomUUID(),
      RIAK_RING_SIZE: '8',
      RIAK_STORAGE_BACKEND: 'leveled',
      RIAK_PB_LISTENER: '0.0.0.0:8087',
      USE_NODETOOL: 'true',
    })
    .withBindMounts([
      { source: volumes.data, target: '/var/lib/riak', mode: 'rw' },
      // The image ignores the variables if the volume is prefilled. testcontainers passes any mode to the engine.
      { source: volumes.settings, target: '/etc/riak', mode: 'nocopy' as 'rw' },
    ])
    .withUlimits({ nofile: { soft: openFilesMax, hard: openFilesMax } })
    .withCopyDirectoriesToContainer([{ source: scripts, target: '/ringpost' }])
    .withWaitStrategy(Wait.forLogMessage('OpenRiak is ready'))
    .withStartupTimeout(300_000)
    .start()
}

/** Creates the bucket types as an operator would. @param types - the output of `ringpost riak bucket-types`. */
export async function createBucketTypes(riak: StartedTestContainer, types: string): Promise<void> {
  const { exitCode, output } = await riak.exec(
    ['sh', '-c', 'printf "%s" "$TYPES" | sh /ringpost/bucket-types.sh --apply'],
    { env: { TYPES: types, RIAK_ADMIN: 'riak admin', USE_NODETOOL: 'true' } },
  )
  if (exitCode !== 0) throw new Error(`could not create the bucket types: ${output}`)
}
