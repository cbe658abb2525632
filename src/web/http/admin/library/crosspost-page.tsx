/** `/admin/library/ID`: edits the local title, summary and tags of a post crossposted from another site. */

import type { Child } from 'hono/jsx'

import { tagDisplayNames } from '../../../../../buckets/names.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import type { PostInput, PostView } from '../../../../store/blog/blog.ts'
import { postPath } from '../../urls/links.ts'
import { requireFound } from '../../request/problem.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { saveOrPublish } from '../publishing/publish.ts'
import { crosspostPath, editorPath, postLibraryPath } from '../common/paths.ts'
import {
  Button,
  TextArea,
  toFieldErrors,
  Field,
  createFieldProps,
  type FieldErrors,
} from '../common/field.tsx'
import { Notice, linkTo } from '../common/components.tsx'
import { requireEditablePost } from '../common/post-access.ts'
import { readBaseRevisions, parseTagList, formatTagList } from '../editor/post-form.ts'

type CrosspostValues = Readonly<Record<'title' | 'summary' | 'tags', string>>

interface FormState {
  readonly submitted?: CrosspostValues
  /** Revision ids that `submitted` is based on. */
  readonly was?: string
  readonly errors?: FieldErrors
}

export async function show(context: AdminContext, outcome: FormState = {}): Promise<Response> {
  const { c, web, locale } = context
  const messages = locale.admin.crosspost
  const post = await requireEditablePost(context)
  if (post.carries === undefined) return c.redirect(editorPath(post.id), 303)
  const resolved = await web.crossposts.post(post)
  const { submitted = toCrosspostValues(post), was = post.revision, errors } = outcome
  const hasOriginal = resolved.home !== undefined
  const fieldProps = createFieldProps(submitted, errors)
  return adminPage(context, {
    title: resolved.title,
    script: web.assets.unsavedTextScript.path,
    status: outcome.errors === undefined ? 200 : 422,
    children: (
      <>
        <p>
          <a href={postLibraryPath}>{messages.library}</a>
        </p>
        {c.req.query('done') === undefined ? null : <Notice>{messages.saved}</Notice>}
        <CrosspostStatus post={post} resolved={resolved} />
        <Form action={crosspostPath(post.id)}>
          <input type="hidden" name="was" value={was} />
          <Field
            {...fieldProps('title')}
            label={messages.title}
            hint={hasOriginal ? messages.titleHintWithOriginal : messages.titleHint}
          />
          <TextArea
            {...fieldProps('summary')}
            label={messages.summary}
            hint={hasOriginal ? messages.summaryHintWithOriginal : messages.summaryHint}
          />
          <Field {...fieldProps('tags')} label={messages.tags} hint={messages.tagsHint} />
          <p class="acts">
            <Button class="strong" name="do" value="keep" label={messages.save} />
            {post.status === 'published' ? (
              <Button class="danger" name="do" value="remove" label={messages.remove} />
            ) : (
              <Button name="do" value="show" label={messages.restore} />
            )}
          </p>
        </Form>
      </>
    ),
  })
}

/** @param props.resolved - the post as readers see it. */
function CrosspostStatus({ post, resolved }: Record<'post' | 'resolved', PostView>): Child {
  const messages = useAdminMessages().crosspost
  if (post.status !== 'published' || resolved.home === undefined) {
    const site = post.carries?.site ?? ''
    return (
      <div class="notice bad">
        <p>{post.status === 'published' ? fill(messages.hidden, { site }) : messages.removed}</p>
      </div>
    )
  }
  return (
    <p>
      {fillWith(messages.published, {
        here: linkTo(postPath(post)),
        home: linkTo(resolved.home.url),
      })}
    </p>
  )
}

function toCrosspostValues(post: PostView): CrosspostValues {
  return {
    title: post.title === post.carries?.title ? '' : post.title,
    summary: post.summary,
    tags: formatTagList(tagDisplayNames(post)),
  }
}

const statuses: Readonly<Record<string, PostInput>> = {
  keep: {},
  remove: { status: 'deleted' },
  show: { status: 'published' },
}

/** The title that means "no override" in the form's base. The original may have been renamed since. */
async function readCopiedTitle(
  { web }: AdminContext,
  post: PostView,
  base: readonly string[],
): Promise<string> {
  const [id = post.revision] = base
  const { carries } = (await web.blog.posts.revision(post.id, id).catch(ignoreStoreError)) ?? post
  return carries?.title ?? post.title
}

export async function save(context: AdminFormContext): Promise<Response> {
  const { c, form } = context
  const post = await requireEditablePost(context)
  if (form.get('step') === 'back') return c.redirect(crosspostPath(post.id), 303)
  const field = (name: string): string => form.get(name) ?? ''
  const submitted = { title: field('title'), summary: field('summary'), tags: field('tags') }
  const tags = parseTagList(submitted.tags)
  const ifMatch = readBaseRevisions(form)
  const input = {
    title:
      submitted.title.trim() === ''
        ? await readCopiedTitle(context, post, ifMatch)
        : submitted.title,
    summary: submitted.summary,
    tags,
    tagNames: tags,
    ...statuses[field('do')],
  }
  try {
    const options = { ifMatch }
    const wasPublished = post.carries !== undefined
    const result = await saveOrPublish(context, [
      { id: post.id, post, input, options, wasPublished },
    ])
    if (result instanceof Response) return result
    requireFound(result[0])
    return c.redirect(`${crosspostPath(post.id)}?done`, 303)
  } catch (error) {
    return show(context, {
      submitted,
      was: field('was'),
      errors: toFieldErrors(error, context.locale),
    })
  }
}
