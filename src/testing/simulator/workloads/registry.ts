/** All workloads by name, in the order in which they are set up. */

import { absence } from './absence.ts'
import { accounts } from './accounts.ts'
import { apps } from './apps.ts'
import { archive } from './archive.ts'
import { changes } from './changes.ts'
import { comments } from './comments.ts'
import { completeness } from './completeness.ts'
import { corrections } from './corrections.ts'
import { crossposts } from './crossposts.ts'
import { deliveries } from './deliveries.ts'
import { faults } from './faults.ts'
import { fields } from './fields.ts'
import { firstEdits } from './first-edits.ts'
import { heartbeats } from './heartbeats.ts'
import { items } from './items.ts'
import { maintenance } from './maintenance.ts'
import { media } from './media.ts'
import { merges } from './merges.ts'
import { newPosts } from './new-posts.ts'
import { notifications } from './notifications.ts'
import { posts } from './posts.ts'
import { previews } from './previews.ts'
import { profiles } from './profiles.ts'
import { publishing } from './publishing.ts'
import { readers } from './readers.ts'
import { replacements } from './replacements.ts'
import { restore } from './restore.ts'
import { site } from './site.ts'
import { surfaces } from './surfaces.ts'
import { undo } from './undo.ts'
import { webhooks } from './webhooks.ts'
import type { World } from '../world/world.ts'
import type { Workload } from './workload.ts'
import { workingCopies } from './working-copies.ts'
import { writing } from './writing.ts'

export const workloads: ReadonlyMap<string, Workload<World>> = new Map(
  Object.entries({
    posts,
    newPosts,
    comments,
    accounts,
    writing,
    apps,
    site,
    media,
    readers,
    deliveries,
    publishing,
    notifications,
    fields,
    merges,
    undo,
    workingCopies,
    firstEdits,
    changes,
    webhooks,
    heartbeats,
    archive,
    crossposts,
    maintenance,
    surfaces,
    restore,
    absence,
    previews,
    replacements,
    corrections,
    items,
    profiles,
    completeness,
    faults,
  }),
)
