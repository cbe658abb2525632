/**
 * Runs real Riak in a container. RIAK_IMAGE names an image that accepts the variables of `tiotjp/openriak-kv`, as in
 * docker-compose.yml. If it is unset, the tests use an embedded node.
 */
import { fileURLToPath } from 'node:url'
import type { GenericContainer, StartedTestContainer } from 'testcontainers'

export const riakImage: string | undefined = process.env['RIAK_IMAGE']

const scripts = fileURLToPath(new URL('../../cluster', import.meta.url))

/**
 * @param container - a `riakImage` container with its network configured.
 * @param mounts - a data volume and an empty host folder for the configuration. A volume would be prefilled with the
 *   package's configuration, which Riak would then keep.
 */
export async function startRealRiak(
  container: GenericContainer,
  mounts: { readonly data: string; readonly settings: string },
): Promise<StartedTestContainer> {
  const { Wait } = await import('testcontainers')
  return container
    .withEnvironment({
      RIAK_NODE_HOST: '127.0.0.1',
      RIAK_DISTRIBUTED_COOKIE: 'ringpost',
      RIAK_RING_SIZE: '8',
      RIAK_STORAGE_BACKEND: 'leveled',
      RIAK_PB_LISTENER: '0.0.0.0:8087',
      USE_NODETOOL: 'true',
    })
    .withBindMounts([
      { source: mounts.data, target: '/var/lib/riak', mode: 'rw' },
      { source: mounts.settings, target: '/etc/riak', mode: 'rw' },
    ])
    .withCopyDirectoriesToContainer([{ source: scripts, target: '/ringpost' }])
    .withWaitStrategy(Wait.forLogMessage('OpenRiak is ready'))
    .withStartupTimeout(300_000)
    .start()
}

/** The configuration files belong to the container's user, so they must be deleted from inside it. */
export async function removeSettings(riak: StartedTestContainer): Promise<void> {
  await riak.exec(['sh', '-c', 'rm -rf /etc/riak/* /etc/riak/.[!.]*'])
}

/** Creates the bucket types as an operator would. @param types - the output of `ringpost riak bucket-types`. */
export async function createBucketTypes(riak: StartedTestContainer, types: string): Promise<void> {
  const { exitCode, output } = await riak.exec(
    ['sh', '-c', 'printf "%s" "$TYPES" | sh /ringpost/bucket-types.sh --apply'],
    { env: { TYPES: types, RIAK_ADMIN: 'riak admin', USE_NODETOOL: 'true' } },
  )
  if (exitCode !== 0) throw new Error(`could not create the bucket types: ${output}`)
}
