/** The editor form. It works without JavaScript; the scripts in `assets/editor` add autosave, live preview and more. */

import type { Child } from 'hono/jsx'
import { raw } from 'hono/html'

import { mapTextFields } from '../../../../buckets/post-fields.ts'
import type { ContentType, ContentTypeField } from '../../../../buckets/sites/content-types.ts'
import { limits } from '../../../kernel/limits.ts'
import type { PostView, SiteSettings, TagCount } from '../../../store/blog/blog.ts'
import { getInputType } from '../../../store/blog/custom-fields.ts'
import { documentLanguage } from '../../pages/layout.tsx'
import { useAdminWords } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import { editorPath, lookStylePath, ownPreviewPath } from '../common/addresses.ts'
import { ownLanguage, type AdminContext } from '../common/admin-page.tsx'
import {
  Area,
  describedBy,
  Field,
  fieldsIn,
  inArea,
  Labelled,
  Options,
  Select,
  type FieldErrors,
  Tick,
  Hidden,
} from '../common/field.tsx'
import { postIdOf } from '../common/own-post.ts'
import { reaches } from '../common/signed-in.ts'
import { textFieldWords } from '../differences/differences.tsx'
import { dataName, eachTick, type Typed, type TypedName, typedNames } from './post-form.ts'
import { barProps, LastAct, WritingBar } from './writing-bar.tsx'

function dataNames(kinds: readonly ContentType[]): readonly string[] {
  return kinds.flatMap(({ name, schema }) =>
    Object.keys(schema.properties).map((field) => dataName(name, field)),
  )
}

function KindFields({ kind, typed, errors }: FormProps & { kind: ContentType }): Child {
  const { properties } = kind.schema
  return (
    <div class="of-kind">
      {Object.entries(properties).map(([field, about]) => {
        const name = dataName(kind.name, field)
        const isTime = getInputType(about) === 'time'
        const words = {
          name,
          label: `${about.title ?? field}${isTime ? ` (${typed.zone})` : ''}`,
          error: errors.get(name),
          hint: about.description,
        }
        return (
          <Labelled {...words}>
            <Input
              field={about}
              text={typed[name] ?? ''}
              attributes={{ id: name, name, ...describedBy(words) }}
            />
          </Labelled>
        )
      })}
    </div>
  )
}

const inputTypes = { date: 'date', time: 'datetime-local' } as const

function Input(props: {
  readonly field: ContentTypeField
  readonly text: string
  readonly attributes: Readonly<Record<string, string>>
}): Child {
  const { field, text, attributes } = props
  const use = getInputType(field)
  if (use === 'lines') {
    return (
      <textarea rows={5} {...attributes}>
        {inArea(text)}
      </textarea>
    )
  }
  if (use === 'tick' || use === 'choice') {
    const { yes, no } = useAdminWords().editor
    const choices =
      use === 'tick'
        ? ([['yes', yes]] as const)
        : (field.enum ?? []).map((choice) => [choice, choice] as const)
    return (
      <select {...attributes}>
        <option value="">{use === 'tick' ? no : ''}</option>
        <Options of={choices} chosen={text} />
      </select>
    )
  }
  const type = use === 'date' || use === 'time' ? inputTypes[use] : 'text'
  return (
    <input
      type={type}
      value={text}
      inputmode={use === 'number' ? 'decimal' : undefined}
      autocomplete="off"
      {...attributes}
    />
  )
}

/** Number of suggested tags. */
const tagsMax = 500

export function KnownTags({ tags }: { tags: readonly TagCount[] }): Child {
  const byUse = tags.toSorted((a, b) => b.count - a.count)
  return (
    <datalist id="known-tags">
      {byUse.slice(0, tagsMax).map(({ name }) => (
        <option value={name}></option>
      ))}
    </datalist>
  )
}

export interface EditorState {
  /** Undefined if the post has never been saved. */
  readonly post: PostView | undefined
  /** The values of the form's fields. */
  readonly typed: Typed
  /** The dot-separated revision ids that `typed` is based on. Empty for a new post. */
  readonly was: string
  /** The dot-separated ids of the autosaves that the form shows. */
  readonly held?: string
  /** The collaboration snapshot; see `readSnapshot`. */
  readonly mark?: string
  readonly errors?: FieldErrors
  /** Notices above the form, about the last save and about autosaves. */
  readonly notices?: Child
  /** The notice about other users who have the post open. */
  readonly others?: Child
  readonly unsaved?: Child
}

interface FormProps {
  readonly typed: Typed
  readonly errors: FieldErrors
  readonly settings: SiteSettings
  /** The `lang` attribute of the content. */
  readonly lang: string | undefined
}

function Title({ typed, errors, lang }: FormProps): Child {
  const label = useAdminWords().editor.title
  const words = { name: 'title', label, error: errors.get('title') }
  return (
    <div class="title-line">
      <Labelled {...words}>
        {/* A text area lets long titles wrap. Line breaks are saved as spaces. */}
        <textarea
          id="title"
          name="title"
          lang={lang}
          rows={1}
          placeholder={label}
          maxlength={limits.titleCharsMax}
          autofocus={typed.title === '' && errors.size === 0}
          {...describedBy(words)}
        >
          {inArea(typed.title)}
        </textarea>
      </Labelled>
    </div>
  )
}

function Text({ typed, errors, settings, lang: own }: FormProps): Child {
  const label = useAdminWords().editor.text
  const words = { name: 'body', label, error: errors.get('body') }
  const { lang, dir = 'ltr' } = documentLanguage(settings.language)
  return (
    <div class="panes" id="panes" data-style={lookStylePath} data-lang={lang} data-dir={dir}>
      <div class="pane">
        <Labelled {...words}>
          <textarea id="body" name="body" lang={own} rows={22} {...describedBy(words)}>
            {inArea(typed.body)}
          </textarea>
        </Labelled>
      </div>
    </div>
  )
}

/** The content type selector. Each custom type is followed by its fields. */
function ContentType(form: FormProps): Child {
  const { typed } = form
  const { kinds } = form.settings
  const isKnown = ['post', 'page', ...kinds.map(({ name }) => name)].includes(typed.kind)
  const Choice = ({ value, label, hint }: Record<'value' | 'label' | 'hint', string>): Child => (
    <label>
      <input type="radio" name="kind" value={value} checked={typed.kind === value} /> {label}{' '}
      <small>{hint}</small>
    </label>
  )
  const words = useAdminWords().editor
  return (
    <fieldset class="kind">
      <legend>{words.kind}</legend>
      <Choice value="post" label={words.post} hint={words.postHint} />
      <Choice value="page" label={words.page} hint={words.pageHint} />
      {kinds.map((kind) => (
        <>
          <Choice value={kind.name} label={kind.schema.title} hint={words.ownKindHint} />
          <KindFields {...form} kind={kind} />
        </>
      ))}
      {isKnown ? null : <Choice value={typed.kind} label={typed.kind} hint={words.lostKindHint} />}
    </fieldset>
  )
}

/** Rarely used fields, which are collapsed while they are empty. */
const rare = ['relations', 'aliases'] as const
/** Fields that are rendered outside the post settings grid. */
type Elsewhere = 'title' | 'body' | 'exact' | 'zone' | (typeof rare)[number]

export function EditorPage({ visit, ...shown }: EditorState & { visit: AdminContext }): Child {
  const { post, typed, was, held = '', errors = new Map<string, string>() } = shown
  const { name: writer, role } = visit.signedIn
  const { settings, tags } = visit.web.frames.known()
  const postId = postIdOf(visit)
  const bar = barProps(visit, post)
  const form = { typed, errors, settings, lang: ownLanguage(visit) }
  const fieldOf = fieldsIn<TypedName>(typed, errors)
  const admin = useAdminWords()
  const words = admin.editor
  /** The post settings, in display order. */
  const about: Readonly<Record<Exclude<TypedName, Elsewhere>, Child>> = {
    tags: <Field {...fieldOf('tags')} label={words.tags} hint={words.tagsHint} list="known-tags" />,
    slug: <Field {...fieldOf('slug')} label={words.address} hint={words.addressHint} />,
    at: (
      <Field
        {...fieldOf('at')}
        label={fill(words.date, { zone: typed.zone })}
        hint={words.dateHint}
        error={errors.get('publishedAt')}
        type="datetime-local"
      />
    ),
    ...mapTextFields((name) => {
      const { label, hint } = textFieldWords(name, admin)
      return <Area {...fieldOf(name)} label={label} hint={hint} rows={3} />
    }),
    kind: <ContentType {...form} />,
    author: (
      <Field {...fieldOf('author')} label={words.byline} isFixed={!reaches(role, 'editor')} />
    ),
    comments: (
      <Select
        name="comments"
        label={words.comments}
        of={[
          ['', words.commentsAsUsual],
          ['closed', admin.settingsPage.closed],
        ]}
        chosen={typed.comments}
      />
    ),
    ...eachTick((name) => (
      <Tick
        name={name}
        label={admin.differences.titles[name]}
        hint={words.tickHints[name]}
        class="tick"
        value="yes"
        isOn={typed[name] !== ''}
      />
    )),
  }

  return (
    <form
      id="writing"
      class="writing"
      method="post"
      action={editorPath(postId)}
      autocomplete="off"
      data-writer={writer}
      data-fields={[...typedNames, ...dataNames(settings.kinds)].join(' ')}
      data-due={post !== undefined && post.revision !== was ? 'yes' : undefined}
    >
      {/* Enter in a field presses the first button: this one does nothing. */}
      {raw('<button type="submit" disabled hidden></button>')}
      <Hidden was={was} writer={writer} held={held} together={shown.mark ?? ''} />
      <Hidden exact={typed.exact} zone={typed.zone} />
      <WritingBar {...bar} previewPath={ownPreviewPath(postId)} />
      <noscript>
        <p class="notice ask">
          {fillWith(words.withoutScript, {
            media: (text) => (
              <a href="/admin/media" target="_blank">
                {text}
              </a>
            ),
          })}
        </p>
      </noscript>
      <div id="said">{shown.notices}</div>
      <div id="others">{shown.others}</div>
      <div id="unsaved">{shown.unsaved}</div>
      <Title {...form} />
      <Text {...form} />
      <section class="about" aria-labelledby="about-title">
        <h2 id="about-title">{words.about}</h2>
        <div class="columns">{Object.values(about)}</div>
        <details open={rare.some((name) => typed[name] !== '' || errors.has(name))}>
          <summary>{words.rare}</summary>
          <div class="columns">
            {rare.map((name) => (
              <Area {...fieldOf(name)} label={words[name]} hint={words[`${name}Hint`]} rows={3} />
            ))}
          </div>
        </details>
        <KnownTags tags={tags} />
      </section>
      <p class="writing-end">
        <span id="last-act">
          <LastAct {...bar} />
        </span>
      </p>
    </form>
  )
}
