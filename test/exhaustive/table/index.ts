/** All subjects, by the test file that checks them. */

import { accountSubjects } from './accounts.ts'
import { postInApps } from './app-posts.ts'
import { commentSubjects } from './comments.ts'
import { handover } from './handovers.ts'
import { mediaSubjects } from './media.ts'
import { newPosts } from './new-posts.ts'
import { postSubjects } from './posts.ts'
import { profileSubjects } from './profiles.ts'
import { replacementSubjects } from './replacements.ts'
import { settingsSubjects } from './settings.ts'
import { subscriberSubjects } from './subscribers.ts'
import { tokenSubjects } from './tokens.ts'
import { webhookSubjects } from './webhooks.ts'
import { workingCopySubjects } from './working-copies.ts'

export const table = {
  accounts: [...accountSubjects, ...tokenSubjects, handover],
  comments: commentSubjects,
  media: mediaSubjects,
  posts: [...postSubjects, newPosts, postInApps],
  profiles: profileSubjects,
  settings: settingsSubjects,
  subscribers: subscriberSubjects,
  webhooks: webhookSubjects,
  workingCopies: [...workingCopySubjects, ...replacementSubjects],
}
