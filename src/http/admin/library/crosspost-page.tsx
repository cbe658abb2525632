/** `/admin/library/ID`: edits the local title, summary and tags of a post crossposted from another site. */

import type { Child } from 'hono/jsx'

import { tagDisplayNames } from '../../../../buckets/names.ts'
import type { PostInput, PostView } from '../../../store/blog/blog.ts'
import { postPath } from '../../urls/links.ts'
import { existing } from '../../request/problem.ts'
import { useAdminWords } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { crosspostPath, editorPath, postLibraryPath } from '../common/addresses.ts'
import { Button, Area, faultsOf, Field, fieldsIn, type FieldErrors } from '../common/field.tsx'
import { Notice, linkTo } from '../common/parts.tsx'
import { demandOwnPost } from '../common/own-post.ts'
import { readBasis, tagsTyped, tagsWritten } from '../editor/post-form.ts'

type CrosspostWords = Readonly<Record<'title' | 'summary' | 'tags', string>>

interface FormOutcome {
  readonly typed?: CrosspostWords
  /** Revision ids that `typed` is based on. */
  readonly was?: string
  readonly errors?: FieldErrors
}

export async function show(visit: AdminContext, outcome: FormOutcome = {}): Promise<Response> {
  const { c, web, locale } = visit
  const words = locale.admin.crosspost
  const post = await demandOwnPost(visit)
  if (post.carries === undefined) return c.redirect(editorPath(post.id), 303)
  const seen = await web.crossposts.post(post)
  const { typed = typedOf(post), was = post.revision, errors } = outcome
  const isAtHome = seen.home !== undefined
  const fieldOf = fieldsIn(typed, errors)
  return adminPage(visit, {
    title: seen.title,
    status: outcome.errors === undefined ? 200 : 422,
    children: (
      <>
        <p>
          <a href={postLibraryPath}>{words.library}</a>
        </p>
        {c.req.query('done') === undefined ? null : <Notice>{words.saved}</Notice>}
        <Standing post={post} seen={seen} />
        <form method="post" action={crosspostPath(post.id)}>
          <input type="hidden" name="was" value={was} />
          <Field
            {...fieldOf('title')}
            label={words.title}
            hint={isAtHome ? words.titleHintHome : words.titleHint}
          />
          <Area
            {...fieldOf('summary')}
            label={words.summary}
            hint={isAtHome ? words.summaryHintHome : words.summaryHint}
          />
          <Field {...fieldOf('tags')} label={words.tags} hint={words.tagsHint} />
          <p class="acts">
            <Button class="strong" name="do" value="keep" label={words.save} />
            {post.status === 'published' ? (
              <Button class="danger" name="do" value="remove" label={words.remove} />
            ) : (
              <Button name="do" value="show" label={words.showAgain} />
            )}
          </p>
        </form>
      </>
    ),
  })
}

/** @param props.seen - the post as readers see it. */
function Standing({ post, seen }: Record<'post' | 'seen', PostView>): Child {
  const words = useAdminWords().crosspost
  if (post.status !== 'published' || seen.home === undefined) {
    const site = post.carries?.site ?? ''
    return (
      <div class="notice bad">
        <p>{post.status === 'published' ? fill(words.notSeen, { site }) : words.notShown}</p>
      </div>
    )
  }
  return (
    <p>{fillWith(words.seen, { here: linkTo(postPath(post)), home: linkTo(seen.home.url) })}</p>
  )
}

function typedOf(post: PostView): CrosspostWords {
  return {
    title: post.title === post.carries?.title ? '' : post.title,
    summary: post.summary,
    tags: tagsWritten(tagDisplayNames(post)),
  }
}

const statuses: Readonly<Record<string, PostInput>> = {
  keep: {},
  remove: { status: 'deleted' },
  show: { status: 'published' },
}

export async function save(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  const post = await demandOwnPost(visit)
  const field = (name: string): string => form.get(name) ?? ''
  const typed = { title: field('title'), summary: field('summary'), tags: field('tags') }
  const tags = tagsTyped(typed.tags)
  const input = {
    title: typed.title.trim() === '' ? (post.carries?.title ?? post.title) : typed.title,
    summary: typed.summary,
    tags,
    tagNames: tags,
    ...statuses[field('do')],
  }
  try {
    const options = { ifMatch: readBasis(form), mode: 'change', by: signedIn.name } as const
    existing(await web.blog.posts.save(post.id, input, options))
    return c.redirect(`${crosspostPath(post.id)}?done`, 303)
  } catch (error) {
    return show(visit, { typed, was: field('was'), errors: faultsOf(error, visit.locale) })
  }
}
