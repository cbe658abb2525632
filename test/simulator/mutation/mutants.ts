/** Bugs that the simulator should find. See the README in this folder. */

export interface Mutant {
  /** As for `--workloads`. */
  readonly workloads: readonly string[]
  readonly file: string
  /** An expression that occurs once in the file. Whitespace is ignored. */
  readonly find: string
  /** The expression with the bug, in which `$&` is the original. */
  readonly replace: string
}

/** Reads only the newest sibling of the objects whose `<bucket type>/<key>` matches. */
const lastWriteWins = (pattern: RegExp, ...workloads: string[]): Mutant => ({
  workloads,
  file: 'src/store/objects/objects.ts',
  find: 'resolveSiblings(bucket, fetched.siblings)',
  replace: `${pattern}.test(bucket.type + '/' + key)
    ? {
        ...resolveSiblings(bucket, fetched.siblings.toSorted((a, b) => a.lastModifiedMs - b.lastModifiedMs).slice(-1)),
        isUniform: fetched.siblings.length === 1,
      }
    : $&`,
})

/** One for each row of the table in `buckets/README.md`, unless its values are immutable or no longer created, or the latest write wins. */
const records = {
  posts: lastWriteWins(/^posts\//, 'posts'),
  drafts: lastWriteWins(/^drafts\//, 'writing'),
  comments: lastWriteWins(/^comments\//, 'comments'),
  slugs: lastWriteWins(/^slugs\//, 'surfaces'),
  threads: lastWriteWins(/^threads\//, 'surfaces'),
  listings: lastWriteWins(/^indexes\/(?!ring)/, 'surfaces'),
  servers: lastWriteWins(/^indexes\/ring\/servers/, 'heartbeats'),
  tokens: lastWriteWins(/^tokens\//, 'accounts'),
  authors: lastWriteWins(/^authors\//, 'accounts'),
  settings: lastWriteWins(/^sites\/settings/, 'site'),
  erasures: lastWriteWins(/^sites\/(?:recent-)?erasures/, 'readers'),
  readers: lastWriteWins(/^sites\/readers\//, 'readers'),
  subscribers: lastWriteWins(/^sites\/subscribers\//, 'readers'),
  newsletter: lastWriteWins(/^sites\/newsletter/, 'notifications'),
  deliveries: lastWriteWins(/^sites\/deliveries\//, 'deliveries'),
  webhooks: lastWriteWins(/^sites\/webhooks$/, 'webhooks'),
  'other-sites': lastWriteWins(/^sites\/others/, 'site'),
  profiles: lastWriteWins(/^sites\/profiles/, 'profiles'),
  redirects: lastWriteWins(/^sites\/redirects/, 'profiles'),
  views: lastWriteWins(/^sites\/views\//, 'site'),
  'working-copies': lastWriteWins(/^sites\/together\/\w+\/copy/, 'workingCopies'),
  presence: lastWriteWins(/^sites\/together\/\w+\/windows/, 'workingCopies'),
  'change-feed': lastWriteWins(/^sites\/changes\//, 'changes'),
  media: lastWriteWins(/^media\//, 'media'),
}

/** The latest write wins in a single field. */
const fields = {
  tags: {
    workloads: ['fields'],
    file: 'buckets/posts/merge-fields.ts',
    find: 'mergeSets(base.fields[name], earlier.fields[name], later.fields[name])',
    replace: 'isSameJson(theirs, old) ? ours : theirs',
  },
  postponement: {
    workloads: ['fields'],
    file: 'buckets/posts/merge-visibility.ts',
    find: 'chooseDate(base, sides)',
    replace: 'undefined',
  },
  unsubscribing: {
    workloads: ['readers'],
    file: 'buckets/subscribers/subscriber.ts',
    find: 'strictness[value]',
    replace: '0',
  },
  revocation: {
    workloads: ['accounts'],
    file: 'buckets/bucket.ts',
    find: 'bucket.merge(merged, other)',
    replace: `(({ revokedAtMs, ...token }) =>
      bucket.type === 'tokens' && token.seenAtMs > revokedAtMs ? token : $&)($&)`,
  },
  unpublishing: {
    workloads: ['fields'],
    file: 'buckets/posts/merge-visibility.ts',
    find: 'chooseDeletion(base, sides) ?? chooseDraft(base, sides)',
    replace: 'undefined',
  },
  title: {
    workloads: ['fields'],
    file: 'buckets/posts/merge-fields.ts',
    find: 'show(later, earlier)',
    replace: "name === 'title' ? show(later) : $&",
  },
  'reply-opt-out': {
    workloads: ['readers'],
    file: 'buckets/subscribers/reader.ts',
    find: 'wants ? 0 : 1',
    replace: '0',
  },
  'cleared-profile-or-rule': {
    workloads: ['profiles'],
    file: 'buckets/sites/table.ts',
    find: 'Number(write.value === null && !isUndone(write))',
    replace: '0',
  },
}

/** Bugs that a release had. */
const regressions = {
  'unseen-conflict-resolved': {
    workloads: ['posts'],
    file: 'src/store/posts/conflict-views.ts',
    find: 'canResolve === true',
    replace: 'true',
  },
  'same-text-lost': {
    workloads: ['comments'],
    file: 'src/store/comments/duplicates.ts',
    find: '[text.email.toLowerCase(), text.url, account,]',
    replace: '[]',
  },
  'comment-id-from-key-alone': {
    workloads: ['comments'],
    file: 'src/store/comments/duplicates.ts',
    find: 'derivedId(keyedId(options, postId, key), text.author, text.body, ...parts)',
    replace: 'keyedId(options, postId, key)',
  },
  'app-retry-creates-post': {
    workloads: ['apps'],
    file: 'src/web/http/apps/common/app-posts.ts',
    find: 'hashId([holder.id, requested])',
    replace: 'web.blog.posts.freshId()',
  },
  'relation-lost': {
    workloads: ['posts'],
    file: 'buckets/posts/merge-fields.ts',
    find: 'show(later, earlier)',
    replace: "field === 'relations' ? show(later) : $&",
  },
  'custom-field-lost': {
    workloads: ['posts'],
    file: 'buckets/posts/merge-fields.ts',
    find: 'findContestedType(base, earlier, later)',
    replace: 'undefined',
  },
  'comment-edit-lost': {
    workloads: ['comments'],
    file: 'buckets/comments/bucket.ts',
    find: 'mergeEdits(a, b)',
    replace: '{}',
  },
  'base-beyond-history': {
    workloads: ['fields'],
    file: 'buckets/posts/head-merger.ts',
    find: 'isStale ? mergeWithoutBase(merged(), side()) : mergeWithoutBase(side(), merged())',
    replace: 'side()',
  },
  'stale-undo': {
    workloads: ['undo'],
    file: 'src/web/http/admin/editor/bulk-actions.tsx',
    find: 'await reversesUnseenStatus(context.web.blog.posts, post, status, displayedVersion)',
    replace: 'false',
  },
  'stale-settings': {
    workloads: ['site'],
    file: 'src/store/site/sites.ts',
    find: 'assertRetractionsSeen(last, delta, displayedVersion)',
    replace: 'undefined',
  },
  'stale-approval': {
    workloads: ['comments'],
    file: 'src/store/comments/comments.ts',
    find: 'reversesUnseenDecision(value, status, ifMatch)',
    replace: 'false',
  },
  'partial-value-served': {
    workloads: ['archive'],
    file: 'buckets/partial.ts',
    find: '{ ...value, isPartial }',
    replace: 'value',
  },
  'comment-on-unreadable-post': {
    workloads: ['archive'],
    file: 'src/store/blog/input/comment-target.ts',
    find: '!isOpen',
    replace: 'false',
  },
  'former-url-taken': {
    workloads: ['newPosts'],
    file: 'src/store/posts/former-slugs.ts',
    find: 'postId !== ownId',
    replace: 'false',
  },
}

/** Written without sight of the workloads. Do not tune a workload to them: they estimate what it finds unprepared. */
const blind = {
  'repeated-unpublish-treated-as-retry': {
    workloads: ['posts'],
    file: 'buckets/posts/edit.ts',
    find: 'edit.nonce',
    replace: '[author, edit.base, input]',
  },
  'one-sided-conflict-dropped': {
    workloads: ['posts'],
    file: 'buckets/posts/merge-fields.ts',
    find: 'isOnBoth || !isIn(base, conflict.id)',
    replace: 'isOnBoth',
  },
  'unreachable-merge-base-substituted': {
    workloads: ['posts'],
    file: 'src/store/posts/history.ts',
    find: 'gone.length === 0 || !(await this.canTrustAbsence())',
    replace: 'gone.length === 0',
  },
  'moderation-skipped-on-stale-read': {
    workloads: ['comments'],
    file: 'src/store/comments/comments.ts',
    find: 'isSame && !mayBeOld && !isNewRetraction',
    replace: 'isSame && !isNewRetraction',
  },
  'comment-retry-entry-not-removed': {
    workloads: ['comments'],
    file: 'src/store/comments/comment-deriver.ts',
    find: '[...commentRows(value), ...tombstones]',
    replace: 'commentRows(value)',
  },
  'concurrent-session-revocation-lost': {
    workloads: ['accounts'],
    file: 'buckets/authors/credentials.ts',
    find: 'values.length === 1',
    replace: 'values.length >= 1',
  },
  'partial-settings-stored-as-complete': {
    workloads: ['site'],
    file: 'src/store/site/sites.ts',
    find: 'markPartial(mergeSites(found?.value ?? unknownSettings, delta), isPartial)',
    replace: 'mergeSites(found?.value ?? { schema: 1 }, delta)',
  },
  'upload-retry-restores-deleted-file': {
    workloads: ['media'],
    file: 'src/store/media/media.ts',
    find: '!isRetry && by !== systemActors.importer',
    replace: 'by !== systemActors.importer',
  },
  'late-autosave-keeps-predecessor': {
    workloads: ['writing'],
    file: 'buckets/drafts/bucket.ts',
    find: 'version.parents.every(isProven)',
    replace: 'true',
  },
  'conditional-read-before-write': {
    workloads: ['posts'],
    file: 'src/store/objects/objects.ts',
    find: 'isPage && known',
    replace: 'known',
  },
}

/** Each breaks one check of a workload that has no record of its own. */
const checks = {
  'absence-from-returned-node': {
    workloads: ['absence'],
    file: 'src/store/objects/cluster-trust.ts',
    find: '!untrusted.includes(node)',
    replace: 'true',
  },
  'absence-without-evidence': {
    workloads: ['absence'],
    file: 'src/store/objects/cluster-trust.ts',
    find: 'new Set(trusted).size < majority',
    replace: 'false',
  },
  'crosspost-of-retracted-original': {
    workloads: ['crossposts'],
    file: 'src/web/http/page-data/crossposts.ts',
    find: 'isListed(original, clock.nowMs())',
    replace: 'true',
  },
  'crosspost-keeps-hidden-original': {
    workloads: ['crossposts'],
    file: 'src/store/crossposts/update-crosspost.ts',
    find: 'isSameJson(carries, post.carries)',
    replace: 'true',
  },
  'cursor-survives-restore': {
    workloads: ['restore'],
    file: 'src/store/changes/read-page.ts',
    find: 'await readEpoch(objects)',
    replace: '0',
  },
  'publication-without-confirmation': {
    workloads: ['publishing'],
    file: 'src/web/http/admin/publishing/publish.ts',
    find: 'await confirm(context, prepared, stepOptions)',
    replace: 'prepared',
  },
  'revocation-not-shared': {
    workloads: ['absence'],
    file: 'src/store/accounts/revocations.ts',
    find: 'list?.keys() ?? []',
    replace: '[]',
  },
  'first-edit-has-a-slug': {
    workloads: ['firstEdits'],
    file: 'src/store/posts/posts.ts',
    find: "fields.slug === '' && !isEmpty",
    replace: "fields.slug === ''",
  },
  'latest-preview-reset-wins': {
    workloads: ['previews'],
    file: 'buckets/posts/preview-resets.ts',
    find: 'hashId(heads)',
    replace: 'hashId(heads.slice(-1))',
  },
  'preview-link-survives-deletion': {
    workloads: ['previews'],
    file: 'src/store/posts/posts.ts',
    find: 'endsPreviews(checked, current, planned.next, nowMs)',
    replace: 'false',
  },
  'latest-access-reset-wins': {
    workloads: ['accounts'],
    file: 'buckets/authors/access-resets.ts',
    find: 'listAccessResets(account)',
    replace: '$&.slice(-1)',
  },
  'handover-wins-over-removal': {
    workloads: ['accounts'],
    file: 'buckets/posts/handovers.ts',
    find: "other === undefined ? to : ''",
    replace: "to || (other ?? '')",
  },
  'stale-handover': {
    workloads: ['accounts'],
    file: 'src/store/posts/post-access.ts',
    find: '!seen.includes(write)',
    replace: 'false',
  },
  'review-email-opt-in-wins': {
    workloads: ['accounts'],
    file: 'buckets/authors/review-emails.ts',
    find: 'heads.every(isOptIn)',
    replace: 'heads.some(isOptIn)',
  },
  'join-is-not-checked': {
    workloads: ['replacements'],
    file: 'src/store/working-copies/copy-state.ts',
    find: 'includesVector(theirs, ours)',
    replace: 'true',
  },
  'deletions-are-not-logged': {
    workloads: ['replacements'],
    file: 'src/store/working-copies/bookkeeping.ts',
    find: 'writeAs(this.#doc, this.#getClient(key), () => recordRemoval(this.#doc, removal))',
    replace: 'undefined',
  },
  'resolution-only-deletes': {
    workloads: ['replacements'],
    file: 'src/store/working-copies/overlaps/open-overlaps.ts',
    find: '[result, text, ...versions.map((version) => version.text)]',
    replace: '[result, text]',
  },
  'pending-save-is-not-overwritten': {
    workloads: ['corrections'],
    file: 'src/store/posts/pending-saves.ts',
    find: 'revision.author === author',
    replace: 'false',
  },
  'anonymous-edit-loses-notes': {
    workloads: ['corrections'],
    file: 'src/store/blog/input/sent-post.ts',
    find: 'mergeKeepingBoth(seen, source, sent).text',
    replace: 'sent',
  },
  'anonymous-edit-reveals-notes': {
    workloads: ['corrections'],
    file: 'src/store/blog/input/sent-post.ts',
    find: 'toParagraphs(await toPublic(merged)) === toParagraphs(shown)',
    replace: 'true',
  },
  'unchanged-pending-save-loses-notes': {
    workloads: ['corrections'],
    file: 'buckets/posts/deferred.ts',
    find: 'edit.mayBePublicBody',
    replace: 'false',
  },
}

/** By group and name. The runner reports each group's share separately. */
export const mutants: Readonly<Record<string, Readonly<Record<string, Mutant>>>> = {
  records,
  fields,
  regressions,
  blind,
  checks,
}
