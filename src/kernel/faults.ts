/**
 * Why something that people type or send is refused.
 *
 *     reason('tooLong', { count: 40 }) ─▶ message: English, for programs, logs and commands
 *                                      └▶ fault: code and values, of which pages make a phrase of `admin.faults`
 *
 * What only programs get wrong needs no code: its message is enough.
 */

/** English, by code. Programs read these texts: they stay as they are. */
export const faults = {
  empty: 'must not be empty',
  tooLong: 'at most {count} characters',
  bytes: 'at most {count} bytes as UTF-8',
  most: 'at most {count}',
  least: 'at least {count}',
  number: 'a number',
  integer: 'a whole number',
  webAddress: 'a web address, for example {example}',
  path: 'one line, without control characters',
  choice: 'one of {choices}',
  email: 'does not look like a mail address',

  slug: 'the last part of an address alone: no slashes, no dots in a row',
  slugLetters: 'needs a letter or a digit',
  alias: 'no "." or ".." in a path',
  relationHow: 'say how it is related, as in “cites: {post}”',
  relationTo: 'say to what, as in “{how}: my-first-post”',
  relationPlace: 'the place of a part is a whole number, as in “part of: my-series (2)”',
  erased: 'The post was erased meanwhile. Copy your words into a new one.',

  accountName:
    'letters from a to z, digits, dots, hyphens and underscores; it begins with a letter or a digit; at most {count} characters',
  ownName: 'is a name the program uses itself: choose another',
  taken: '"{name}" is taken',
  passwordShort: 'at least {count} characters; a few words do well',
  weakPassword: '{why}',
  passwordsDiffer: 'the passwords do not match',
  role: 'This is for the role {needed}; you are signed in as {role}.',
  othersText: 'This text is by {author}; the role author is for one’s own texts.',
  unsignedText: 'This text is somebody else’s; the role author is for one’s own texts.',
  otherWriter: 'You are signed in as {name} now; this text was typed as {writer}.',

  fileEmpty: 'is empty',
  fileSize: 'A file may have {size} MB: {bytes} bytes at most.',
  filesComing: 'other files are on their way: try again soon',
  heic: 'Save the photo as JPEG and choose it again: most browsers do not show HEIC.',
  notMediaKind:
    'Choose a picture (PNG, JPEG, GIF, WebP, AVIF, SVG), a PDF, a film (MP4, WebM) or a sound (MP3, M4A, Ogg): by its bytes this file is none of them.',
  cutOff: 'The file did not arrive whole. Send it again.',
  importSize:
    'A file may have {size} GB here. Import larger ones with “ringpost import FILE” on the server.',
  importing: '{file} is being imported: wait for its end',

  language: 'a language tag such as en, de or pt-BR',
  timeZone: 'the name of a time zone such as Europe/Berlin, Asia/Tokyo or UTC',
  year: 'a year from {first} to {last}, or nothing',
  wholeNumber: 'a whole number from {first} to {last}',
  linkName: 'line {line}: a name before the address',
  linkAddress: 'line {line}: a web address, or a path that begins with /, at the end of the line',
  pictureAddress: 'an address that begins with https://, or with / on this site',
  kindFields: '{kind}: at most {count} fields',
  templateField: '{kind}: {gap} in the template is none of its fields',
  templateText: '{kind}: {gap} in the template must stand alone on its line',
  notTheme: 'the file is no theme of Ringpost: it has no line "ringpost": "theme"',
  themeJson: 'the file is no theme: {why}',

  siteName: 'letters, digits, dots, hyphens and underscores, at most {count}',
  siteAddress: 'an address such as {example}, without a path',
  siteTaken: 'the site "{name}" is at {host}',
  sitesMost: 'a server has at most {count} sites',
  firstSite: '"{name}" is the first site of this server: its address is RINGPOST_URL',
  firstSiteAt: 'the first site is at {host}',
  hostWithoutName: 'at {host} this server shows its first site: give this one a name of its own',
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
  /** Absent: only programs get this. */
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
