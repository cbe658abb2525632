/**
 * Validation errors that can be translated.
 *
 *     reason('tooLong', { count: 40 }) ─▶ message: English, for the API, logs and the CLI
 *                                      └▶ fault: code and values, translated with `admin.faults`
 *
 * Errors that only API clients can cause need just a message.
 */

/** English messages by code. `admin.faults` in `locales/en.json` has the same text for translators. */
export const faults = {
  empty: 'must not be empty',
  tooLong: 'at most {count} characters',
  bytes: 'at most {count} bytes as UTF-8',
  most: 'at most {count}',
  least: 'at least {count}',
  number: 'must be a number',
  integer: 'must be a whole number',
  webAddress: 'must be a URL, for example {example}',
  path: 'must be one line, without control characters',
  choice: 'must be one of {choices}',
  email: 'must be a valid email address',

  slug: 'must not contain slashes or consecutive dots',
  slugLetters: 'must contain a letter or a digit',
  alias: 'must not contain "." or ".." as a path segment',
  aliasForm:
    '{path} cannot redirect: enter only a path, without a domain, query, fragment or wildcard',
  aliasInUse: '{path} cannot redirect, because this site uses that URL; remove it',
  relationHow: 'add the relation type, as in “cites: {post}”',
  relationTo: 'add the related post, as in “{how}: my-first-post”',
  relationPlace: 'the part number must be a whole number, as in “part of: my-series (2)”',
  erased: 'This post has been permanently erased. Copy your text into a new post.',

  accountName:
    'use only letters a to z, digits, dots, hyphens and underscores, starting with a letter or a digit (at most {count} characters)',
  ownName: 'this name is reserved; choose another',
  taken: '"{name}" is already taken',
  formerUser:
    '"{name}" belonged to a former user: choose another name, or reactivate a closed account',
  unseenRetraction:
    'this was changed or removed after you opened the page; review it and try again',
  passwordShort: 'use at least {count} characters, for example several words',
  weakPassword: '{why}',
  passwordsDiffer: 'the passwords do not match',
  role: 'This requires the {needed} role. Your role is {role}.',
  draftsOnly: 'Contributors cannot publish or change a published post. Ask an editor to do it.',
  unsignedText: 'This post belongs to someone else. Authors can only edit their own posts.',
  discarded:
    'Somebody discarded these changes while you were editing. You can restore them from the history.',
  otherWriter: 'You are now signed in as {name}, but you made these changes as {writer}.',

  fileEmpty: 'the file is empty',
  fileDeleted: 'This file was deleted from the media library. Ask an editor to upload it again.',
  fileSize: 'The maximum file size is {size} MB ({bytes} bytes).',
  filesComing: 'other uploads are in progress; try again shortly',
  heic: 'Most browsers cannot display HEIC. Save the photo as JPEG and upload it again.',
  notMediaKind:
    'Unsupported file type. Choose an image (PNG, JPEG, GIF, WebP, AVIF, SVG), PDF, video (MP4, WebM) or audio file (MP3, M4A, Ogg).',
  cutOff: 'The upload was incomplete. Upload the file again.',
  importSize:
    'The maximum upload size is {size} GB. Import larger files with “ringpost import FILE” on the server.',
  importing: '{file} is being imported; wait for it to finish',

  language: 'must be a language tag such as en, de or pt-BR',
  timeZone: 'must be a time zone such as Europe/Berlin, Asia/Tokyo or UTC',
  year: 'must be a year from {first} to {last}, or empty',
  wholeNumber: 'must be a whole number from {first} to {last}',
  linkName: 'line {line}: add a label before the URL',
  linkAddress: 'line {line}: must end with a URL, or a path that starts with /',
  pictureAddress: 'must be a URL that starts with https://, or a path that starts with /',
  kindFields: '{kind}: at most {count} fields',
  templateField: '{kind}: {gap} in the template does not match any field',
  templateText: '{kind}: {gap} in the template must be on a line of its own',
  notTheme: 'the file is not a Ringpost theme: "ringpost": "theme" is missing',
  themeJson: 'the file is not a valid theme: {why}',

  tableFull: 'the list is full ({size} bytes); remove some entries first',
  profilesDiffer:
    'both names have a profile, and they differ; clear the differing fields of one first',
  noUser: 'there is no user "{name}"',
  redirectFrom:
    '{path} cannot redirect; use a path such as /old or /old/* that has no query and is not built in',
  redirectTo: '{path} must lead to a path or an http(s) URL, which can end in /* only if both do',
  redirectLoop: '{path} would lead into a loop, or through too many redirects',

  siteName: 'use only letters, digits, dots, hyphens and underscores (at most {count})',
  siteAddress: 'must be a URL without a path, such as {example}',
  siteTaken: 'the site "{name}" already uses {host}',
  sitesMost: 'a server can host at most {count} sites',

  privateHost:
    '{host} is a private address; to allow it, add it to RINGPOST_WEBHOOK_HOSTS on the server',
  urlCredentials: 'must not contain a username or password',
  webhookEvents: 'select at least one event',
  webhookLimit: 'a site can have at most {count} webhooks',
  firstSite: '"{name}" is the primary site of this server; set its URL with RINGPOST_URL',
  firstSiteAt: 'the primary site already uses {host}',
  hostWithoutName: 'the primary site is served at {host}; give this site its own hostname',
} as const

export type FaultCode = keyof typeof faults

type Placeholders<Text> = Text extends `${string}{${infer Gap}}${infer Rest}`
  ? Gap | Placeholders<Rest>
  : never
type Values<Code extends FaultCode> = Readonly<
  Record<Placeholders<(typeof faults)[Code]>, string | number>
>

export interface Fault {
  readonly code: FaultCode
  readonly values: Readonly<Record<string, string | number>>
}

export interface Reason {
  readonly message: string
  /** Absent for errors that only API clients can cause. */
  readonly fault?: Fault | undefined
}

export function reason<Code extends FaultCode>(
  code: Code,
  ...[values]: object extends Values<Code> ? [] : [Values<Code>]
): Reason {
  const filled: Fault['values'] = values ?? {}
  const message = faults[code].replace(/\{(\w+)\}/g, (_placeholder, name: string) =>
    String(filled[name] ?? ''),
  )
  return { message, fault: { code, values: filled } }
}
