/**
 * What is defended, and the tests of which one falls when the defence is taken away.
 *
 * Each stands in the sources after a mark, `// defence: NAME`.
 */

export interface Defence {
  readonly against: string
  readonly by: string
  /** What stands in its place, `$&` being itself. Without it, nothing does. */
  readonly without?: string
  /** Files or folders of the project `unit`. */
  readonly test: string
}

export const defences: Readonly<Record<string, Defence>> = {
  'allowed-elements': {
    against: 'XSS in Markdown and raw HTML of posts, comments, settings, feeds, API',
    by: 'everything that marked makes passes an allow-list',
    without: 'allowVulnerableTags: true, allowedTags: false',
    test: 'test/unit/http/security/hostile-words.test.ts',
  },
  'allowed-schemes': {
    against: 'XSS by addresses in texts (javascript:, data:)',
    by: 'an allow-list of schemes',
    without: "allowedSchemes: ['https', 'javascript', 'vbscript', 'data']",
    test: 'test/unit/http/security/hostile-words.test.ts',
  },
  'frames-of-known-sites': {
    against: 'a frame of any site within a post, by an author',
    by: 'the address of a frame is made from that of its card',
    without: 'const { name, ...rest } = attribs',
    test: 'test/unit/http/markdown/embeds.test.ts',
  },
  'web-addresses': {
    against: 'XSS by addresses of commenters and in the settings',
    by: 'only web addresses become links',
    test: 'test/unit/http/security/hostile-words.test.ts',
  },
  'json-in-html': {
    against: 'XSS by ending the data block (JSON-LD)',
    by: '<, > and & are escaped in JSON',
    without: 'return JSON.stringify(value)',
    test: 'test/unit/http/security/hostile-words.test.ts',
  },
  'attributes-of-head': {
    against: 'XSS by titles, names and tags in the head of a page',
    by: 'every attribute is escaped',
    without: 'for (const key in attributes) text += ` ${key}="${attributes[key]}"`',
    test: 'test/unit/http/security/hostile-words.test.ts',
  },
  'summary-in-rss': {
    against: 'XSS in readers of RSS by a plain summary',
    by: 'words are escaped once more where HTML is expected',
    without: '`<description>${x(entry.summary)}</description>`',
    test: 'test/unit/http/security/hostile-words.test.ts',
  },
  'foreign-forms': {
    against: 'CSRF',
    by: 'a form from another site is refused',
    test: 'test/unit/http/same-site.test.ts test/unit/http/admin',
  },
  'foreign-forms-to-admin': {
    against: 'CSRF on /admin, whichever page is added',
    by: 'the one door asks before any route',
    test: 'test/unit/http/admin',
  },
  'next-path': {
    against: 'Open redirect after signing in',
    by: '`next` is a path of this site or nothing',
    test: 'test/unit/http/admin/next-path.test.ts',
  },
  'session-cookie': {
    against: 'A session stolen by a script or sent along from another site',
    by: 'HttpOnly, SameSite',
    without: 'return { path, maxAge: seconds, secure }',
    test: 'test/unit/http/admin/login.test.ts',
  },
  'session-cookie-by-https': {
    against: 'A session cookie on an open line',
    by: 'Secure, where the public address is https',
    without: 'const secure = false',
    test: 'test/unit/http/admin/login.test.ts',
  },
  signatures: {
    against: 'Forging of comment forms and own-comment cookies',
    by: 'signatures are compared',
    without: 'return true',
    test: 'test/unit/http/signature.test.ts',
  },
  'links-of-mails': {
    against: 'Somebody who signs others up for mail, or ends theirs',
    by: 'only the link in a mail to the address changes what it gets',
    test: 'test/unit/http/email-preferences.test.ts',
  },
  'secrets-of-sites': {
    against: 'A link or form of one site that is used on another of the same server',
    by: 'each site signs with a secret of its own',
    without: 'return secret',
    test: 'test/unit/server/sites/isolation.test.ts',
  },
  'forwarded-hosts': {
    against: 'A page of one site in the cache of another',
    by: '`Host` comes before a forged `X-Forwarded-Host`',
    test: 'test/unit/server/sites/host-routing.test.ts',
  },
  'sandbox-of-media': {
    against: 'Media that act in the blog’s name',
    by: 'a policy with a sandbox',
    without: 'export const mediaPolicy = "default-src \'none\'"',
    test: 'test/unit/http/app.test.ts',
  },
  'real-type-of-files': {
    against: 'A script or a page that is uploaded as a picture',
    by: 'what a file is follows from its bytes',
    without: "const contentType = realTypeOf(bytes) ?? 'text/plain'",
    test: 'test/unit/http/api/media.test.ts',
  },
  'guessed-types': {
    against: 'A file that browsers take for something else than it was taken for',
    by: 'its type is said, and none is guessed',
    test: 'test/unit/http/api/media.test.ts',
  },
  'names-of-files': {
    against: 'Names of files that lead elsewhere, or read backwards',
    by: 'one name, without way, control characters and turned reading',
    without: 'const plain = last',
    test: 'test/unit/buckets/file-names.test.ts',
  },
  'rights-before-files': {
    against: 'Files sent by nobody who may: their bytes fill memory',
    by: 'session and role are asked for first',
    without: 'await c.req.raw.clone().arrayBuffer()\n$&',
    test: 'test/unit/http/admin/access-control.test.ts',
  },
  'bytes-of-all-files': {
    against: 'Many large files at once',
    by: 'a bound over all of them',
    test: 'test/unit/http/api/media.test.ts',
  },
  'forwarded-addresses': {
    against: 'A spoofed address around the rate limit',
    by: 'X-Forwarded-For counts from the right, TRUST_PROXY hops',
    without: "return bareAddress(seen[0] ?? '') ?? own",
    test: 'test/unit/http/client-address.test.ts test/unit/http/comment-form.test.ts',
  },
  'new-session': {
    against: 'Session fixation',
    by: 'signing in begins a new session, whatever cookie came along',
    without: "if (!c.req.header('cookie')?.includes('ringpost_session')) $&",
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'end-of-old-session': {
    against: 'Session fixation: what was planted lives on',
    by: 'the session that signing in replaces is ended',
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'tries-of-one': {
    against: 'Brute force: one account from one address',
    by: 'five tries, then waits that double',
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'tries-of-an-address': {
    against: 'Brute force: many accounts from one address',
    by: 'a bucket an address',
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'tries-of-a-name': {
    against: 'Brute force: one account from many addresses',
    by: 'a bucket a name',
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'ipv6-networks': {
    against: 'Brute force: from the addresses of one IPv6 network',
    by: 'a /64 is one visitor',
    without: 'return address',
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'tries-of-an-old-password': {
    against: 'Brute force: at a desk where somebody is signed in',
    by: 'the old password is guessed no quicker than at the login',
    test: 'test/unit/http/security/sign-in.test.ts',
  },
  'time-of-unknown-names': {
    against: 'Finding out which accounts there are',
    by: 'an unknown name costs the time of a password',
    without: 'if (!isOpen) return undefined\n$&',
    test: 'test/unit/store/accounts.test.ts',
  },
  'first-link-once': {
    against: 'The link of a fresh blog, used twice at once',
    by: 'it is used up before the account is made',
    test: 'test/unit/http/admin/setup.test.ts',
  },
  'first-link-for-the-first': {
    against: 'The link of a fresh blog, used late or on a second server',
    by: 'no account may be there',
    without: "return 'open'",
    test: 'test/unit/http/admin/setup.test.ts',
  },
  'invitation-once': {
    against: 'A link that invites, used twice, or after the account was closed',
    by: 'it names a generation of the account that a password ends',
    without: "const isAlive = account !== undefined && account.role !== 'none'",
    test: 'test/unit/http/admin/people.test.ts',
  },
  'password-before-an-email': {
    against: 'A stolen session that has a new password mailed to itself',
    by: 'a new email address needs the password',
    test: 'test/unit/http/admin/password-reset.test.ts',
  },
  'links-to-a-former-address': {
    against: 'A mailed link, used after the account has another address',
    by: 'it names the address',
    test: 'test/unit/http/admin/password-reset.test.ts',
  },
  'resets-of-an-address': {
    against: 'One visitor who asks for many links',
    by: 'a limit for each address',
    test: 'test/unit/http/admin/password-reset.test.ts',
  },
  'resets-of-an-account': {
    against: 'A mailbox flooded with links, from many addresses',
    by: 'a limit for each account',
    test: 'test/unit/http/admin/password-reset.test.ts',
  },
  'password-before-a-passkey': {
    against: 'A stolen session that adds a passkey',
    by: 'the password is asked for',
    test: 'test/unit/http/admin/passkeys.test.ts',
  },
  'passkeys-by-password': {
    against: 'A passkey that is added with a challenge of another page',
    by: 'the challenge names the session that typed the password',
    without: 'expectedChallenge: () => true',
    test: 'test/unit/http/admin/passkeys.test.ts',
  },
  'passkey-signatures': {
    against: 'Signing in with the id of a passkey, without its key',
    by: 'the signature is checked',
    test: 'test/unit/http/admin/passkeys.test.ts',
  },
  'passkey-answers-once': {
    against: 'A sign-in with a passkey that is sent again',
    by: 'the passkey records its last challenge',
    test: 'test/unit/http/admin/passkeys.test.ts',
  },
  'passkeys-of-a-closed-account': {
    against: 'The former owner of a name that was given to somebody else',
    by: 'opening an account again removes its passkeys',
    test: 'test/unit/http/admin/passkeys.test.ts',
  },
  'first-link-as-referrer': {
    against: 'The link of a fresh blog, told to other sites as a referrer',
    by: 'its page sends no more than where the blog is',
    test: 'test/unit/http/admin/setup.test.ts',
  },
  'sessions-after-a-new-password': {
    against: 'A session that goes on after a new password, on any server',
    by: 'sessions belong to a generation of their account',
    without: 'return value.account === account.account',
    test: 'test/unit/store/accounts.test.ts',
  },
  roles: {
    against: 'More than a role may do',
    by: 'the one door asks for the role of each page',
    test: 'test/unit/http/admin/access-control.test.ts',
  },
  scopes: {
    against: 'More than a token may do',
    by: 'scopes nest, and each route names its own',
    test: 'test/unit/http/api/api.test.ts',
  },
  'unpublished-posts': {
    against: 'Reading what is not published, by guessing its address',
    by: 'the store hides it from everybody without rights, and the page would, too',
    test: 'test/unit/store/posts.test.ts',
  },
  'posts-of-other-sites': {
    against: 'Taking the posts of a site without an account there',
    by: 'a role on both sites is asked for',
    without: 'return blog',
    test: 'test/unit/http/crossposts.test.ts',
  },
  'unpublished-posts-of-the-api': {
    against: 'Reading what is not published, over the API',
    by: 'without a token it is not there',
    without: 'return post',
    test: 'test/unit/http/api/api.test.ts',
  },
  'corrected-addresses': {
    against: 'Header injection by an address that is corrected',
    by: 'a redirect is written in percent signs, as it was asked for',
    without:
      'if (tidied !== pathname && hasRoute(tidied)) return c.redirect(decodeURIComponent(tidied) + search, 301)',
    test: 'test/unit/http/security/requests.test.ts',
  },
  'names-in-headers': {
    against: 'Header injection by the name of a file',
    by: 'names are coded as RFC 8187 says',
    without: 'return name',
    test: 'test/unit/http/security/raw-requests.test.ts',
  },
  'tags-in-addresses': {
    against: 'Header injection by a slug or a tag',
    by: 'both are coded in every address that is built',
    without: 'return `/tags/${tag}`',
    test: 'test/unit/http/security/requests.test.ts',
  },
  'known-assets': {
    against: 'Path traversal by the address of a file',
    by: 'files are known by their names from the start: none is looked for',
    without:
      "find: (path) => byPath.get(path) ?? asset('x', 'txt', 'text/plain', read(decodeURIComponent(path.replace(/^.assets./, ''))))",
    test: 'test/unit/http/security/requests.test.ts',
  },
  'pictures-in-their-folder': {
    against: 'Path traversal by a picture in an imported text',
    by: 'a path that climbs out of the folder is none',
    test: 'test/unit/import/markdown/images.test.ts',
  },
  'own-origin': {
    against: 'Cache poisoning by Host',
    by: 'links are built from the public address',
    without: `app.use(async (c, next) => {
        const { createLinks } = await import('./urls/links.ts')
        const host = c.req.header('x-forwarded-host') ?? new URL(c.req.url).host
        Object.assign(web.links, createLinks('https://' + host))
        await next()
      })
      $&`,
    test: 'test/unit/http/security/requests.test.ts test/unit/http/security/headers.test.ts',
  },
  'personal-pages': {
    against: 'Cache poisoning by a query of one visitor',
    by: 'what only one visitor sees has no key',
    without: 'return everybodysKey(target)',
    test: 'test/unit/http/page-key.test.ts',
  },
  frames: {
    against: 'Clickjacking',
    by: 'frame-ancestors',
    test: 'test/unit/http/security/headers.test.ts',
  },
  'foreign-scripts': {
    against: 'Scripts of others, should one get into a page',
    by: 'a policy that lets none run',
    without: 'const scripts = "\'unsafe-inline\'"',
    test: 'test/unit/http/security/headers.test.ts',
  },
  'bytes-of-a-body': {
    against: 'A body or a file without an end',
    by: 'reading ends at the bound of the door',
    without: 'if (needed > 8 * bytesMax) throw tooLarge()',
    test: 'test/unit/http/security/bodies.test.ts test/unit/http/api/media.test.ts',
  },
  'declared-length': {
    against: 'A body that is too long by its own word',
    by: 'it is refused unread',
    test: 'test/unit/http/security/bodies.test.ts',
  },
  'time-for-heads': {
    against: 'A head that never ends (slowloris)',
    by: 'a time for heads',
    without: 'headersTimeout: 0',
    test: 'test/unit/server/slow-clients.test.ts',
  },
  'time-for-bodies': {
    against: 'A body that comes byte by byte',
    by: 'a time for requests',
    test: 'test/unit/server/slow-clients.test.ts',
  },
  'time-for-files': {
    against: 'A file that comes byte by byte',
    by: 'a time for files',
    without: 'requestTimeout: 0',
    test: 'test/unit/server/slow-clients.test.ts',
  },
  'time-for-answers': {
    against: 'An answer that is not taken',
    by: 'a time for silence',
    test: 'test/unit/server/slow-clients.test.ts',
  },
  connections: {
    against: 'More connections than there is memory for',
    by: 'a bound',
    test: 'test/unit/server/slow-clients.test.ts',
  },
  'queries-in-the-log': {
    against: 'Secrets in logs: the query of a request',
    by: 'the log keeps the path alone',
    without: 'path: c.req.url',
    test: 'test/unit/http/security/requests.test.ts',
  },
  'queries-in-failures': {
    against: 'Secrets in logs: the query of a request that failed',
    by: 'the same',
    without: 'path: c.req.url',
    test: 'test/unit/http/security/requests.test.ts',
  },
  'passwords-in-forms': {
    against: 'Passwords in a form that comes back',
    by: 'fields of secrets are typed once more',
    without: 'const secretField = /^never$/',
    test: 'test/unit/http/admin/access-control.test.ts',
  },
  'lines-of-the-log': {
    against: 'Lines of a log that somebody forged, commands for a terminal in it',
    by: 'JSON, and no sign that a terminal obeys',
    without: 'options.to ?? destination({ fd: 2, sync: true })',
    test: 'test/unit/runtime/log.test.ts',
  },
  'signs-for-a-terminal': {
    against: 'Commands for a terminal in names of files and titles',
    by: 'what cannot be read is written as its code',
    without: 'process.stdout.write(`${text}\\n`)',
    test: 'test/unit/commands/terminal.test.ts',
  },
  'words-in-the-queue': {
    against: 'XSS in the moderation queue',
    by: 'a commenter’s text passes the allow-list there, too',
    without: 'const text = <div>{raw(body)}</div>',
    test: 'test/unit/http/security/hostile-fields.test.ts',
  },
  'foreign-comments-of-accounts': {
    against: 'comments under the name of whoever is signed in, by a form of another site',
    by: 'a session asks for a proof that the form is ours',
    test: 'test/unit/http/account-comments.test.ts',
  },
  'words-found': {
    against: 'XSS in what a search brings back',
    by: 'titles, tags and pieces of text are escaped between the marks',
    without:
      'return <>{of.map(({ text }) => Object.assign(new String(text), { isEscaped: true }))}</>',
    test: 'test/unit/http/security/hostile-fields.test.ts',
  },
  'name-of-the-visitor': {
    against: 'XSS by who is signed in, on every page they read',
    by: 'the name is escaped',
    without: 'return signedIn.displayName',
    test: 'test/unit/http/security/hostile-fields.test.ts',
  },
  'place-of-photos': {
    against: 'where a photo was taken, by whom and with what',
    by: 'these bytes are sent as zeros',
    without: 'const patches = []',
    test: 'test/unit/http/strip-metadata.test.ts',
  },
  'formats-of-pictures': {
    against: 'faults in the readers of rare formats, by a file that only looks like a photo',
    by: 'only JPEG, PNG, WebP and AVIF are read to make them smaller',
    test: 'test/unit/runtime/sharp-images.test.ts',
  },
  'pixels-of-pictures': {
    against: 'a small file that unpacks to gigabytes of pixels',
    by: 'pictures with too many pixels are sent as they are',
    test: 'test/unit/runtime/sharp-images.test.ts',
  },
  'waiting-pictures': {
    against: 'asking for more small pictures than can be made',
    by: 'so many wait; readers of others get the original',
    test: 'test/unit/http/resized-images.test.ts',
  },
  'own-rules': {
    against: 'CSS of a theme that ends the style element and goes on as HTML',
    by: 'what could begin a tag is escaped',
    without: 'return css',
    test: 'test/unit/http/themes.test.ts',
  },
  'weak-passwords': {
    against: 'passwords that are soon guessed',
    by: 'zxcvbn judges them, and is told whose they are',
    without: 'return undefined',
    test: 'test/unit/runtime/password-strength.test.ts',
  },
  'bytes-of-a-zip': {
    against: 'A hostile export',
    by: 'a zip promises no more bytes than it may unpack to',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'bytes-of-packed-parts': {
    against: 'A zip that holds a zip of blanks, to fill the disk',
    by: 'what unpacks to much more is no zip, and is not unpacked',
    test: 'test/unit/import/source/zip-folder.test.ts',
  },
  'files-of-a-zip': {
    against: 'A hostile export',
    by: 'a zip of too many files is refused before they are listed',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'names-of-a-zip': {
    against: 'A hostile export',
    by: 'names that lead out of a zip are none of its files',
    without: 'entries.set(name, entryPosition(name, entry, entries.has(name)))',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'doubled-names-of-a-zip': {
    against: 'A hostile export',
    by: 'of two files of one name neither is read',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'links-in-a-zip': {
    against: 'A hostile export',
    by: 'a link in a zip is no file',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'checksums-of-a-zip': {
    against: 'A hostile export',
    by: 'checksums of a zip are compared',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'depth-of-records': {
    against: 'A hostile export',
    by: 'records are nested no deeper than ours',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'files-listed-again': {
    against: 'A hostile export',
    by: 'a file that is listed again is not read again',
    test: 'test/unit/export/hostile-zip.test.ts',
  },
  'links-in-a-folder': {
    against: 'A hostile export',
    by: 'a link in a folder is followed by nobody',
    test: 'test/unit/export/damage.test.ts',
  },
  'posts-taken-back': {
    against: 'A copy of a post that its author has just taken back',
    by: 'changed posts have no stand-in',
    without: 'cache.drop(dependenciesOf(change), { mayStandIn: true })',
    test: 'test/unit/http/store-outage.test.ts test/unit/http/app.test.ts',
  },
  'pages-by-token': {
    against: 'A page of one visitor with a token, given to all',
    by: 'tokens go past the cache',
    test: 'test/unit/http/app.test.ts',
  },
  'pages-by-cookie': {
    against: 'A page of one visitor with a cookie, given to all',
    by: 'own cookies go past the cache',
    without: 'return false',
    test: 'test/unit/http/admin/login.test.ts test/unit/http/app.test.ts',
  },
  'own-pages-in-proxies': {
    against: 'A page of one visitor, kept by a proxy',
    by: 'private, no-store',
    without: 'return page',
    test: 'test/unit/http/admin/login.test.ts test/unit/http/app.test.ts',
  },
  'admin-in-proxies': {
    against: 'A page of /admin, kept by a proxy',
    by: 'private, no-store at the door',
    test: 'test/unit/http/admin/access-control.test.ts',
  },
  'bytes-of-pages': {
    against: 'Memory that grows with the addresses asked for',
    by: 'every page has its bytes',
    without: 'bytes: 1',
    test: 'test/unit/http/page-cache.test.ts',
  },
  'unknown-addresses': {
    against: 'A flood of wrong addresses that evicts pages',
    by: 'they are kept apart',
    without: 'const isApart = false',
    test: 'test/unit/http/page-cache.test.ts',
  },
  crawlers: {
    against: 'A crawler that evicts the front page',
    by: 'what is asked for again later is a regular',
    test: 'test/unit/http/segmented-lru.test.ts test/unit/http/page-cache.test.ts',
  },
  'endless-addresses': {
    against: 'The same page under endless addresses',
    by: 'marks in an address are no part of its key',
    without: 'if (end === -1 || !listingPath.test(path)) return target',
    test: 'test/unit/http/page-key.test.ts',
  },
  'spelt-addresses': {
    against: 'The same page under other spellings of its letters',
    by: 'codes of plain letters are those letters',
    without: 'return written',
    test: 'test/unit/http/page-key.test.ts',
  },
  'work-at-once': {
    against: 'More pages made or passwords checked at once than the server can bear',
    by: 'turns',
    test: 'test/unit/kernel/limit-concurrency.test.ts test/unit/http/page-cache.test.ts',
  },
  'work-that-waits': {
    against: 'A line of waiting requests that grows without end',
    by: 'one too many is told so at once',
    test: 'test/unit/kernel/limit-concurrency.test.ts',
  },
  'turns-handed-over': {
    against: 'Turns that are lost with work that fails',
    by: 'whoever ends hands over, however it ended',
    test: 'test/unit/kernel/limit-concurrency.test.ts',
  },
  'own-pages-at-once': {
    against: 'Visitors with cookies who slow all others',
    by: 'a line of their own',
    without: 'own: (make) => inTurn(make)',
    test: 'test/unit/http/page-cache.test.ts',
  },
}
