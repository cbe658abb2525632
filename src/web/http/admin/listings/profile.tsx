/** The profile form of an author or a tag. Only changed fields are saved (`../common/changed-fields.tsx`). */

import {
  profileFields,
  roleForProfile,
  type Profile,
} from '../../../../../buckets/sites/profiles.ts'
import { hasRole } from '../../../../common/blog/roles.ts'
import { ignoreStoreError, UnseenRetractionError } from '../../../../common/errors.ts'
import { formatLinks, parseLinks } from '../../../../store/blog/input/settings-text.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import {
  findChanges,
  hashFields,
  readShownHashes,
  ShownHashFields,
  SkippedFields,
  type FieldTexts,
  type ShownHashes,
} from '../common/changed-fields.tsx'
import { Notice } from '../common/components.tsx'
import { readDisplayedVersion } from '../common/displayed-version.ts'
import {
  createFieldProps,
  Field,
  Hidden,
  Select,
  Submit,
  TextArea,
  toFieldErrors,
  type FieldErrors,
} from '../common/field.tsx'
import { accountPath, profilePath } from '../common/paths.ts'
import { requireRole } from '../common/signed-in.ts'
import { findName, readKey, type ListingKind } from './kinds.ts'

type Texts = FieldTexts<keyof Profile>

interface FormState {
  readonly texts: Texts
  readonly hashes: ShownHashes
  readonly seen: string
  readonly skipped?: Texts
  readonly errors?: FieldErrors
}

const formatField = (profile: Profile, name: keyof Profile): string =>
  name === 'links' ? formatLinks(profile.links) : profile[name]

/** @throws WebError if the user may not edit the profile. */
async function readProfile(kind: ListingKind, context: AdminContext, seen?: string) {
  const { web, c, signedIn } = context
  const { profiles } = web.blog
  await profiles.load(true)
  const name = profiles.followRename(`${kind.name}/${readKey(kind, context)}`, seen)
  const profile = profiles.get(name)
  await requireRole(web, c, roleForProfile(signedIn.name, profile, 'description'))
  return profile
}

async function render(kind: ListingKind, context: AdminContext, state: FormState) {
  const { web, c, signedIn, locale } = context
  const { texts, errors, skipped = [] } = state
  const { profile: messages, settingsPage, handover } = locale.admin
  const key = readKey(kind, context)
  const mayLink = kind.name === 'author' && hasRole(signedIn.role, 'admin')
  const [rows = [], accounts = []] = await Promise.all([
    kind.list(context).catch(ignoreStoreError),
    mayLink ? web.blog.authors.list([]).catch(ignoreStoreError) : [],
  ])
  const fieldProps = createFieldProps<string>(Object.fromEntries(texts), errors)
  const field = (name: keyof Profile) => ({ ...messages[name], ...fieldProps(name) })
  const linked = field('account').value
  const users = new Map([
    [linked, linked],
    ...accounts
      .filter(({ role }) => role !== 'none')
      .map(({ name, displayName }) => [name, `${displayName} (${name})`] as const),
  ])
  users.delete('')
  const { image } = web.blog.profiles.get(`${kind.name}/${key}`)
  return adminPage(context, {
    title: `${messages.edit}: ${findName(rows, key) ?? key}`,
    script: web.assets.imageUploadScript.path,
    scriptMessages: ['uploading', 'imagePicker'],
    status: errors ? 422 : skipped.length > 0 ? 409 : 200,
    children: (
      <>
        <Notice>{c.req.query('done') === 'saved' ? handover.saved : undefined}</Notice>
        <Notice isBad>
          {errors &&
            (errors.get('profiles') ?? errors.get('name') ?? settingsPage.validationFailed)}
        </Notice>
        <SkippedFields fields={skipped.map(([name, text]) => [messages[name].label, text])} />
        <Form id="profile" action={profilePath(kind.name)}>
          <Hidden seen={state.seen} {...{ [kind.name]: key }} />
          <ShownHashFields hashes={state.hashes} />
          <TextArea {...field('description')} rows={6} />
          <Field {...field('image')} type="url" />
          {image === '' ? null : <img class="profile-image" src={image} alt="" />}
          <TextArea {...field('links')} rows={3} />
          {mayLink ? (
            <Select {...field('account')} of={[['', messages.nobody], ...users]} chosen={linked} />
          ) : null}
          <Submit label={settingsPage.save} />
        </Form>
      </>
    ),
  })
}

export async function show(
  kind: ListingKind,
  context: AdminContext,
  skipped: Texts = [],
): Promise<Response> {
  const key = readKey(kind, context)
  if (key === '') return context.c.redirect(accountPath, 303)
  const profile = await readProfile(kind, context)
  const texts = profileFields.map((name) => [name, formatField(profile, name)] as const)
  const seen = context.web.blog.profiles.version(`${kind.name}/${key}`)
  return render(kind, context, { texts, hashes: hashFields(texts), seen, skipped })
}

export async function save(kind: ListingKind, context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn, locale } = context
  const seen = readDisplayedVersion(form)
  // An editor may change any profile, even one that cannot be read now.
  const reading = readProfile(kind, context, seen)
  const current = await (hasRole(signedIn.role, 'editor')
    ? reading.catch(ignoreStoreError)
    : reading)
  const profileName = web.blog.profiles.followRename(`${kind.name}/${readKey(kind, context)}`, seen)
  const key = profileName.slice(kind.name.length + 1)
  // The responses below show the profile under its current name.
  form.set(kind.name, key)
  const texts = profileFields.flatMap((name) => {
    const text = form.get(name)
    return text === null ? [] : [[name, text] as const]
  })
  const hashes = readShownHashes(form, profileFields)
  const { accepted, skipped } = findChanges(
    texts,
    hashes,
    (name) => current && formatField(current, name),
  )
  const change = Object.fromEntries(
    accepted.map(([name, text]) => [name, name === 'links' ? parseLinks(text) : text]),
  )
  try {
    const write = { by: signedIn.name, role: signedIn.role, seen }
    await web.blog.profiles.change([[profileName, change]], write)
  } catch (error) {
    if (error instanceof UnseenRetractionError)
      return show(kind, context, [...skipped, ...accepted])
    return render(kind, context, { texts, hashes, seen, errors: toFieldErrors(error, locale) })
  }
  if (skipped.length > 0) return show(kind, context, skipped)
  return c.redirect(`${profilePath(kind.name, key)}&done=saved`, 303)
}
