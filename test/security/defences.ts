/**
 * The security defences, each with the tests that must fail when it is removed.
 *
 * Each defence follows a `// defence: NAME` marker in the source.
 */

export interface Defence {
  readonly against: string
  readonly by: string
  /** Replacement code, in which `$&` is the original. By default the code is deleted. */
  readonly without?: string
  /** Space-separated test files or folders under `test/unit`. */
  readonly test: string
}

export const defences: Readonly<Record<string, Defence>> = {
  'allowed-elements': {
    against: 'XSS in Markdown and raw HTML of posts, comments, settings, feeds, API',
    by: 'all rendered Markdown is sanitised with an allow-list',
    without: 'allowVulnerableTags: true, allowedTags: false',
    test: 'test/unit/web/http/security/hostile-words.test.ts',
  },
  'allowed-schemes': {
    against: 'XSS through javascript: and data: URLs in content',
    by: 'an allow-list of schemes',
    without: "allowedSchemes: ['https', 'javascript', 'vbscript', 'data']",
    test: 'test/unit/web/http/security/hostile-words.test.ts',
  },
  'embed-allow-list': {
    against: 'An author embedding an arbitrary site in a post',
    by: 'the iframe URL is derived from the embed card’s URL',
    without: 'const { name, ...rest } = attribs',
    test: 'test/unit/content/markdown/embeds.test.ts',
  },
  'http-links-only': {
    against: 'XSS through commenter URLs and URLs in the settings',
    by: 'only HTTP(S) URLs become links',
    test: 'test/unit/web/http/security/hostile-words.test.ts',
  },
  'json-in-html': {
    against: 'XSS by closing the JSON-LD script element',
    by: '<, > and & are escaped in JSON',
    without: 'return JSON.stringify(value)',
    test: 'test/unit/web/http/security/hostile-words.test.ts',
  },
  'head-attribute-escaping': {
    against: 'XSS through titles, names and tags in the page head',
    by: 'every attribute is escaped',
    without: 'for (const key in attributes) text += ` ${key}="${attributes[key]}"`',
    test: 'test/unit/web/http/security/hostile-words.test.ts',
  },
  'summary-in-rss': {
    against: 'XSS in RSS readers through a plain-text summary',
    by: 'text is escaped again where HTML is expected',
    without: '`<description>${x(entry.summary)}</description>`',
    test: 'test/unit/web/http/security/hostile-words.test.ts',
  },
  csrf: {
    against: 'CSRF',
    by: 'cross-site form submissions are rejected',
    test: 'test/unit/web/http/same-site.test.ts test/unit/web/http/admin/access-control.test.ts',
  },
  'admin-csrf': {
    against: 'CSRF on any admin route, including new ones',
    by: 'the admin guard checks before every route',
    test: 'test/unit/web/http/admin/access-control.test.ts',
  },
  'next-path': {
    against: 'Open redirect after signing in',
    by: '`next` must be a local path',
    test: 'test/unit/web/http/admin/next-path.test.ts',
  },
  'session-cookie': {
    against: 'A session cookie read by a script or sent cross-site',
    by: 'HttpOnly, SameSite',
    without: 'return { path, maxAge: seconds, secure }',
    test: 'test/unit/web/http/admin/login.test.ts',
  },
  'session-cookie-by-https': {
    against: 'A session cookie sent over plain HTTP',
    by: 'Secure, if the public URL uses HTTPS',
    without: 'const secure = false',
    test: 'test/unit/web/http/admin/login.test.ts',
  },
  signatures: {
    against: 'Forged comment forms and comment ownership cookies',
    by: 'signatures are verified',
    without: 'return true',
    test: 'test/unit/web/http/signature.test.ts',
  },
  'signed-email-links': {
    against: 'Subscribing or unsubscribing someone else',
    by: 'changes require a link emailed to that address',
    test: 'test/unit/web/http/email-preferences.test.ts',
  },
  'per-site-secrets': {
    against: 'Reusing a link or form on another site of the same server',
    by: 'each site has its own signing secret',
    without: 'return secret',
    test: 'test/unit/assembly/server/sites/isolation.test.ts',
  },
  'forwarded-hosts': {
    against: 'Cache poisoning between sites',
    by: '`Host` takes precedence over a forged `X-Forwarded-Host`',
    test: 'test/unit/assembly/server/sites/host-routing.test.ts',
  },
  'media-sandbox': {
    against: 'Media files that run scripts on the blog’s origin',
    by: 'a sandbox Content Security Policy',
    without: 'export const mediaPolicy = "default-src \'none\'"',
    test: 'test/unit/web/http/app.test.ts',
  },
  'file-type-detection': {
    against: 'A script or HTML page uploaded as an image',
    by: 'the file type is detected from the content',
    without: "const contentType = sniffContentType(bytes) ?? 'text/plain'",
    test: 'test/unit/web/http/api/media.test.ts',
  },
  nosniff: {
    against: 'MIME sniffing of uploaded files',
    by: 'an explicit content type with nosniff',
    test: 'test/unit/web/http/api/media.test.ts',
  },
  'file-name-sanitising': {
    against: 'File names with path traversal or bidirectional overrides',
    by: 'paths, control characters and bidirectional overrides are removed',
    without: 'const plain = last',
    test: 'test/unit/buckets/file-names.test.ts',
  },
  'authorise-before-upload': {
    against: 'Unauthorised uploads that exhaust memory',
    by: 'the session and role are checked before the body is read',
    without: 'await c.req.raw.clone().arrayBuffer()\n$&',
    test: 'test/unit/web/http/admin/access-control.test.ts',
  },
  'total-upload-limit': {
    against: 'Many large concurrent uploads',
    by: 'a limit on their total size',
    test: 'test/unit/web/http/api/media.test.ts',
  },
  'forwarded-addresses': {
    against: 'Bypassing rate limits with a spoofed IP address',
    by: 'X-Forwarded-For is read TRUST_PROXY hops from the right',
    without: "return normaliseIp(forwarded[0] ?? '') ?? peerAddress",
    test: 'test/unit/web/http/client-address.test.ts test/unit/web/http/comment-form.test.ts',
  },
  'new-session': {
    against: 'Session fixation',
    by: 'signing in always starts a new session',
    without: "if (!c.req.header('cookie')?.includes('ringpost_session')) $&",
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'revoke-previous-session': {
    against: 'Session fixation: the planted session stays valid',
    by: 'signing in revokes the previous session',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'login-backoff': {
    against: 'Brute force: one account from one IP address',
    by: 'five attempts, then exponential backoff',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'login-limit-per-ip': {
    against: 'Brute force: many accounts from one IP address',
    by: 'a token bucket per IP address',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'login-limit-per-username': {
    against: 'Brute force: one account from many IP addresses',
    by: 'a token bucket per username',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'ipv6-networks': {
    against: 'Brute force: from the addresses of one IPv6 network',
    by: 'a /64 counts as one client',
    without: 'return address',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'password-check-limit': {
    against: 'Brute force: guessing the current password from an open session',
    by: 'the same rate limit as for signing in',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'username-timing': {
    against: 'Account enumeration by timing',
    by: 'unknown usernames also incur a password hash',
    without: 'if (!isOpen) return undefined\n$&',
    test: 'test/unit/store/accounts.test.ts',
  },
  'setup-link-single-use': {
    against: 'Concurrent use of the setup link',
    by: 'the link is consumed before the account is created',
    test: 'test/unit/web/http/admin/setup.test.ts',
  },
  'setup-link-requires-no-accounts': {
    against: 'Using the setup link later or on a second server',
    by: 'the link only works while no account exists',
    without: "return 'open'",
    test: 'test/unit/web/http/admin/setup.test.ts',
  },
  'invitation-once': {
    against: 'Reusing an invitation, or using it after the account is closed',
    by: 'the link is bound to an account generation that ends when a password is set',
    without: "const isValid = account !== undefined && account.role !== 'none'",
    test: 'test/unit/web/http/admin/users.test.ts',
  },
  'link-bound-to-issuer': {
    against: 'A former administrator using a reset link or invitation that they created',
    by: 'the link names its issuer, who must still be an administrator',
    test: 'test/unit/web/http/admin/link-issuers.test.ts',
  },
  'link-stays-revoked': {
    against: 'A revoked link working again after its issuer is reactivated',
    by: 'the link is bound to the version of the issuer’s role',
    without: "return account?.role === 'admin'",
    test: 'test/unit/web/http/admin/link-issuers.test.ts',
  },
  'email-change-requires-password': {
    against: 'A stolen session redirecting password reset emails',
    by: 'changing the email address requires the password',
    test: 'test/unit/web/http/admin/password-reset.test.ts',
  },
  'link-bound-to-email': {
    against: 'Using an emailed link after the email address has changed',
    by: 'the link is bound to the email address',
    test: 'test/unit/web/http/admin/password-reset.test.ts',
  },
  'reset-limit-per-ip': {
    against: 'One client requesting many password resets',
    by: 'a rate limit per IP address',
    test: 'test/unit/web/http/admin/password-reset.test.ts',
  },
  'reset-limit-per-account': {
    against: 'Flooding an inbox with reset links from many IP addresses',
    by: 'a rate limit per account',
    test: 'test/unit/web/http/admin/password-reset.test.ts',
  },
  'passkey-requires-password': {
    against: 'A stolen session that adds a passkey',
    by: 'adding a passkey requires the password',
    test: 'test/unit/web/http/admin/passkeys.test.ts',
  },
  'passkey-challenge-binding': {
    against: 'Registering a passkey with a challenge from another page',
    by: 'the challenge is bound to the session that entered the password',
    without: 'expectedChallenge: () => true',
    test: 'test/unit/web/http/admin/passkeys.test.ts',
  },
  'passkey-signatures': {
    against: 'Signing in with a passkey’s id but without its private key',
    by: 'the signature is checked',
    test: 'test/unit/web/http/admin/passkeys.test.ts',
  },
  'passkey-replay': {
    against: 'Replaying a passkey sign-in',
    by: 'the passkey records its last challenge',
    test: 'test/unit/web/http/admin/passkeys.test.ts',
  },
  'closed-account-passkeys': {
    against: 'Access by the former owner of a reassigned username',
    by: 'reactivating an account removes its passkeys',
    test: 'test/unit/web/http/admin/passkeys.test.ts',
  },
  'setup-link-referrer': {
    against: 'Leaking the setup link in the Referer header',
    by: 'the referrer policy sends only the origin',
    test: 'test/unit/web/http/admin/setup.test.ts',
  },
  'sessions-after-a-new-password': {
    against: 'A session surviving a password change on any server',
    by: 'sessions are bound to an account generation',
    without: 'return value.account === account.account',
    test: 'test/unit/store/accounts.test.ts',
  },
  roles: {
    against: 'Exceeding a role’s permissions',
    by: 'the admin guard checks each route’s required role',
    test: 'test/unit/web/http/admin/access-control.test.ts',
  },
  'owners-only': {
    against: 'Opening a post that a token with one’s username created',
    by: 'a post belongs only to the user who created it and the one it was handed over to',
    without: 'return handover?.to === name || startedBy === name',
    test: 'test/unit/web/http/admin/post-ownership.test.ts',
  },
  'default-byline': {
    against: 'Being handed the posts of a user whose display name matches one’s username',
    by: 'an upgrade proposes no post whose byline was filled in',
    test: 'test/unit/web/http/admin/access-upgrade.test.ts',
  },
  'handover-unseen-removal': {
    against: 'A stale form handing a post back to a user who has lost it',
    by: 'a handover must have seen the current one',
    test: 'test/unit/web/http/admin/post-ownership.test.ts',
  },
  'list-own-posts': {
    against: 'Reading the titles of drafts with one’s byline in a list',
    by: 'each index entry is checked for ownership',
    test: 'test/unit/web/http/admin/post-ownership.test.ts',
  },
  'list-own-uploads': {
    against: 'Finding the files of other users’ drafts',
    by: 'the media library is filtered by uploader',
    test: 'test/unit/web/http/admin/post-ownership.test.ts',
  },
  'erase-own-posts': {
    against: 'Erasing other users’ posts along with a person',
    by: 'only posts that they created are erased, and handed-over posts that no user created',
    without: 'return { id, title: post.title, isOwned: true }',
    test: 'test/unit/web/http/admin/post-ownership.test.ts',
  },
  'token-autosaves': {
    against: 'A token reading the autosaves of the user whose name it has',
    by: 'such a token autosaves under another name',
    test: 'test/unit/web/http/admin/post-ownership.test.ts',
  },
  'username-never-reused': {
    against: 'A new user inheriting the posts of a former one',
    by: 'the name of a closed or erased account is refused',
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  'demotion-resets-access': {
    against: 'Tokens and preview links outlasting a demotion, or returning with the role',
    by: 'a demotion or closure resets the access id',
    without: '...signedOut',
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  'recovery-resets-access': {
    against: 'An intruder keeping a passkey, token or link after a recovery',
    by: 'a recovery removes the passkeys and resets the access id',
    without: 'const secured = changed',
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  'token-ends-with-access': {
    against: 'A token outlasting its creator’s access',
    by: 'it works only while its creator has the same access id',
    test: 'test/unit/web/http/admin/access-upgrade.test.ts',
  },
  'link-ends-with-recovery': {
    against: 'An intruder keeping an invitation or reset link after a recovery',
    by: 'the link names its issuer’s access id',
    without: "shortHash(account + ' ' + roleVersion)",
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  'preview-link-ends-with-access': {
    against: 'A preview link outlasting its issuer’s access',
    by: 'it names its issuer and their access id',
    without: 'return true',
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  'preview-link-stays-ended': {
    against: 'A preview link working again after a deletion or publication is reversed',
    by: 'such a save resets the post’s links',
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  'passkey-removal-ends-sessions': {
    against: 'Staying signed in with a removed passkey',
    by: 'removing one revokes all sessions',
    without: 'return next',
    test: 'test/unit/web/http/admin/ended-access.test.ts',
  },
  scopes: {
    against: 'Exceeding a token’s scope',
    by: 'each route declares one of the nested scopes',
    test: 'test/unit/web/http/api/api.test.ts',
  },
  'unpublished-posts': {
    against: 'Reading unpublished posts by guessing the URL',
    by: 'both the store and the page hide them from unauthorised users',
    test: 'test/unit/store/posts.test.ts',
  },
  'posts-of-other-sites': {
    against: 'Reusing posts from a site without an account on it',
    by: 'a role on both sites is required',
    without: 'return blog',
    test: 'test/unit/web/http/crossposts.test.ts',
  },
  'api-unpublished-posts': {
    against: 'Reading unpublished posts through the API',
    by: 'they are not found without a token',
    without: 'return post',
    test: 'test/unit/web/http/api/api.test.ts',
  },
  'redirect-encoding': {
    against: 'Header injection through URL normalisation',
    by: 'the redirect keeps the request’s percent-encoding',
    without:
      'if (normalised !== pathname && hasRoute(normalised)) return c.redirect(decodeURIComponent(normalised) + search, 301)',
    test: 'test/unit/web/http/security/requests.test.ts',
  },
  'names-in-headers': {
    against: 'Header injection through a file name',
    by: 'names are encoded according to RFC 8187',
    without: 'return name',
    test: 'test/unit/web/http/security/raw-requests.test.ts',
  },
  'tag-url-encoding': {
    against: 'Header injection through a slug or tag',
    by: 'both are percent-encoded in every generated URL',
    without: 'return `/tags/${tag}`',
    test: 'test/unit/web/http/security/requests.test.ts',
  },
  'known-assets': {
    against: 'Path traversal through an asset URL',
    by: 'assets come from a table built at startup',
    without:
      "find: (path) => byPath.get(path) ?? createAsset('x', 'txt', 'text/plain', read(decodeURIComponent(path.replace(/^.assets./, ''))))",
    test: 'test/unit/web/http/security/requests.test.ts',
  },
  'import-path-traversal': {
    against: 'Path traversal through an image in an imported post',
    by: 'paths outside the import folder are rejected',
    test: 'test/unit/import-export/import/markdown/images.test.ts',
  },
  'own-origin': {
    against: 'Cache poisoning by Host',
    by: 'links are built from the public URL',
    without: `app.use(async (c, next) => {
        const { createLinks } = await import('./urls/links.ts')
        const host = c.req.header('x-forwarded-host') ?? new URL(c.req.url).host
        Object.assign(web.links, createLinks('https://' + host))
        await next()
      })
      $&`,
    test: 'test/unit/web/http/security/requests.test.ts test/unit/web/http/security/headers.test.ts',
  },
  'personal-pages': {
    against: 'Cache poisoning through a query string',
    by: 'personalised pages have no cache key',
    test: 'test/unit/web/http/page-key.test.ts',
  },
  frames: {
    against: 'Clickjacking',
    by: 'frame-ancestors',
    test: 'test/unit/web/http/security/headers.test.ts',
  },
  'script-csp': {
    against: 'Execution of injected scripts',
    by: 'a Content Security Policy that blocks them',
    without: 'const scripts = "\'unsafe-inline\'"',
    test: 'test/unit/web/http/security/headers.test.ts',
  },
  'template-scripts-session': {
    against: 'A template’s script acting as a signed-in user',
    by: 'a request with the session cookie gets a CSP without it',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-scripts-secret': {
    against: 'A template’s script reading a secret URL',
    by: 'a page with secretUrlHeaders gets a CSP without it',
    without: 'return false',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-scripts-paths': {
    against: 'A template’s script reading a preview, or the error page of a secret URL',
    by: 'their paths get a CSP without it',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-scripts-cached': {
    against: 'A template’s script reading a mistyped secret URL, whose 404 is cached',
    by: 'such paths skip the cache’s fast path',
    without: 'if (key === undefined) return undefined',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-scripts-referrer': {
    against: 'A template’s script reading a secret URL as the next page’s referrer',
    by: 'the referrer is reduced to the origin',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-scripts-vary': {
    against: 'A reader’s cached copy, with template scripts, reused after sign-in',
    by: 'pages vary by cookie',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-scripts-304': {
    against: 'A 304 that leaves a signed-in user with a reader’s CSP',
    by: 'the overload copy is sent in full',
    without: 'const isUnconditional = false',
    test: 'test/unit/web/http/security/template-scripts.test.ts',
  },
  'template-escaping': {
    against: 'XSS through values that a template prints',
    by: 'output is escaped by default',
    without: 'return String(toText(value) ?? "")',
    test: 'test/unit/web/http/themes/liquid-escaping.test.ts',
  },
  'template-json': {
    against: 'XSS by closing a template’s JSON script element',
    by: 'the json filter and its aliases escape <, > and &',
    test: 'test/unit/web/http/themes/liquid-escaping.test.ts',
  },
  'template-folder': {
    against: 'A template reading other files of the server',
    by: 'partials come from memory',
    test: 'test/unit/web/http/themes/liquid-partials.test.ts',
  },
  'template-asset-links': {
    against: 'Reading other files of the server through a link in a theme’s assets',
    by: 'an asset’s real path must be a visible file in the assets folder',
    without: 'return true',
    test: 'test/unit/web/http/themes/assets.test.ts',
  },
  'template-query-public': {
    against: 'A template listing drafts',
    by: 'its queries cannot have a status',
    test: 'test/unit/web/http/themes/queries.test.ts',
  },
  'template-query-retraction': {
    against: 'An unpublished post that stays in a template’s query',
    by: 'every change discards the shared results',
    test: 'test/unit/web/http/themes/query-caching.test.ts',
  },
  'no-stale-query-blocks': {
    against: 'An outage bringing back an unpublished post in a template’s query',
    by: 'a stale page omits the blocks whose posts have changed',
    without: 'const text = await this.#body.text()',
    test: 'test/unit/web/http/themes/query-caching.test.ts',
  },
  'template-origins': {
    against: 'A line of origins.txt that adds CSP keywords or directives',
    by: 'each line must be one origin',
    test: 'test/unit/web/http/templates.test.ts',
  },
  'body-size-limit': {
    against: 'An unbounded request body or upload',
    by: 'reading stops at the route’s size limit',
    without: 'if (needed > 8 * bytesMax) throw tooLarge()',
    test: 'test/unit/web/http/security/bodies.test.ts test/unit/web/http/api/media.test.ts',
  },
  'declared-length': {
    against: 'An oversized Content-Length',
    by: 'the request is rejected before its body is read',
    test: 'test/unit/web/http/security/bodies.test.ts',
  },
  'header-timeout': {
    against: 'Headers that never finish (Slowloris)',
    by: 'a header timeout',
    without: 'headersTimeout: 0',
    test: 'test/unit/assembly/server/slow-clients.test.ts',
  },
  'body-timeout': {
    against: 'A request body sent very slowly',
    by: 'a request timeout',
    test: 'test/unit/assembly/server/slow-clients.test.ts',
  },
  'upload-timeout': {
    against: 'An upload sent very slowly',
    by: 'an upload timeout',
    without: 'requestTimeout: 0',
    test: 'test/unit/assembly/server/slow-clients.test.ts',
  },
  'response-timeout': {
    against: 'A client that never reads the response',
    by: 'an idle timeout',
    test: 'test/unit/assembly/server/slow-clients.test.ts',
  },
  connections: {
    against: 'Exhausting memory with connections',
    by: 'a connection limit',
    test: 'test/unit/assembly/server/slow-clients.test.ts',
  },
  'queries-in-the-log': {
    against: 'Secrets in logs: the query of a request',
    by: 'only the path is logged',
    without: 'path: c.req.url',
    test: 'test/unit/web/http/security/requests.test.ts',
  },
  'queries-in-failures': {
    against: 'Secrets in logs: the query of a request that failed',
    by: 'only the path is logged',
    without: 'path: c.req.url',
    test: 'test/unit/web/http/security/requests.test.ts',
  },
  'passwords-in-forms': {
    against: 'Passwords echoed in a redisplayed form',
    by: 'secret fields are left empty',
    without: 'const secretField = /^never$/',
    test: 'test/unit/web/http/admin/access-control.test.ts',
  },
  'log-injection': {
    against: 'Forged log lines and terminal escape sequences in logs',
    by: 'JSON output with control characters escaped',
    without: 'options.to ?? destination({ fd: 2, sync: true })',
    test: 'test/unit/adapters/log.test.ts',
  },
  'terminal-escaping': {
    against: 'Terminal escape sequences in file names and titles',
    by: 'non-printable characters are escaped',
    without: 'process.stdout.write(`${text}\\n`)',
    test: 'test/unit/cli/commands/terminal.test.ts',
  },
  'moderation-sanitising': {
    against: 'XSS in the moderation queue',
    by: 'comments are also sanitised in the queue',
    without: 'const text = <div dangerouslySetInnerHTML={{ __html: body }} />',
    test: 'test/unit/web/http/security/hostile-fields.test.ts',
  },
  'signed-in-comment-csrf': {
    against: 'CSRF that posts comments as the signed-in user',
    by: 'signed-in comments require proof of a same-site form',
    test: 'test/unit/web/http/account-comments.test.ts',
  },
  'search-result-escaping': {
    against: 'XSS in search results',
    by: 'titles, tags and snippets are escaped around highlights',
    without:
      'return <>{pieces.map(({ text }) => Object.assign(new String(text), { isEscaped: true }))}</>',
    test: 'test/unit/web/http/security/hostile-fields.test.ts',
  },
  'display-name-escaping': {
    against: 'XSS through the signed-in user’s display name',
    by: 'the name is escaped',
    without: 'return signedIn.displayName',
    test: 'test/unit/web/http/security/hostile-fields.test.ts',
  },
  'photo-location': {
    against: 'Leaking a photo’s location, owner and camera',
    by: 'the metadata is zeroed when served',
    without: 'const patches = []',
    test: 'test/unit/web/http/strip-metadata.test.ts',
  },
  'image-format-allow-list': {
    against: 'Exploiting a rare format’s decoder with a disguised image',
    by: 'only JPEG, PNG, WebP and AVIF are resized',
    test: 'test/unit/adapters/sharp-images.test.ts',
  },
  'image-pixel-limit': {
    against: 'Image decompression bombs',
    by: 'images above the pixel limit are served unchanged',
    test: 'test/unit/adapters/sharp-images.test.ts',
  },
  'image-queue-limit': {
    against: 'Flooding the image resizer',
    by: 'a bounded queue that falls back to the original image',
    test: 'test/unit/web/http/resized-images.test.ts',
  },
  'custom-css-escaping': {
    against: 'Theme CSS that closes the style element and injects HTML',
    by: 'anything that could start a tag is escaped',
    without: 'return css',
    test: 'test/unit/web/http/themes.test.ts',
  },
  'weak-passwords': {
    against: 'Weak passwords',
    by: 'a zxcvbn check that includes the user’s details',
    without: 'return undefined',
    test: 'test/unit/adapters/password-strength.test.ts',
  },
  'zip-size-limit': {
    against: 'A hostile export',
    by: 'the declared uncompressed size is limited',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'nested-zip-ratio': {
    against: 'A nested zip bomb that fills the disk',
    by: 'an inner zip with a high compression ratio is not extracted',
    test: 'test/unit/import-export/import/source/zip-folder.test.ts',
  },
  'zip-entry-limit': {
    against: 'A hostile export',
    by: 'a zip with too many entries is rejected before they are listed',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'zip-path-traversal': {
    against: 'A hostile export',
    by: 'entries with path traversal are ignored',
    without: 'entries.set(name, entryPosition(name, entry, entries.has(name)))',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'zip-duplicate-names': {
    against: 'A hostile export',
    by: 'entries with duplicate names are not read',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'zip-symlinks': {
    against: 'A hostile export',
    by: 'symbolic links in a zip are not read',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'zip-checksums': {
    against: 'A hostile export',
    by: 'zip checksums are verified',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'record-depth-limit': {
    against: 'A hostile export',
    by: 'the nesting depth of records is limited',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'files-listed-again': {
    against: 'A hostile export',
    by: 'a file listed repeatedly is read only once',
    test: 'test/unit/import-export/export/hostile-zip.test.ts',
  },
  'folder-symlinks': {
    against: 'A hostile export',
    by: 'symbolic links in a folder are not followed',
    test: 'test/unit/import-export/export/damage.test.ts',
  },
  'no-stale-retracted-posts': {
    against: 'Serving a cached post that was just unpublished',
    by: 'changed posts are never served stale',
    without: 'cache.drop(listInvalidatedKeys(change), { keepAsFallback: true })',
    test: 'test/unit/web/http/store-outage.test.ts test/unit/web/http/app.test.ts',
  },
  'token-cache-bypass': {
    against: 'Caching a token-authenticated page for everyone',
    by: 'requests with a token bypass the cache',
    test: 'test/unit/web/http/app.test.ts',
  },
  'cookie-cache-bypass': {
    against: 'Caching a personalised page for everyone',
    by: 'requests with a Ringpost cookie bypass the cache',
    without: 'return false',
    test: 'test/unit/web/http/admin/login.test.ts test/unit/web/http/app.test.ts',
  },
  'private-page-no-store': {
    against: 'A proxy caching a personalised page',
    by: 'private, no-store',
    without: 'return page',
    test: 'test/unit/web/http/admin/login.test.ts test/unit/web/http/app.test.ts',
  },
  'admin-in-proxies': {
    against: 'A proxy caching an admin page',
    by: 'the admin guard sets private, no-store',
    test: 'test/unit/web/http/admin/access-control.test.ts',
  },
  'cache-size-limit': {
    against: 'Unbounded cache growth from many URLs',
    by: 'each page counts towards the cache’s byte limit',
    without: 'bytes: 1',
    test: 'test/unit/web/http/page-cache.test.ts',
  },
  'not-found-cache': {
    against: 'A flood of unknown URLs that evicts cached pages',
    by: 'not-found pages are cached separately',
    without: 'const isMissing = false',
    test: 'test/unit/web/http/page-cache.test.ts',
  },
  crawlers: {
    against: 'A crawler that evicts the front page',
    by: 'pages requested again later move to a protected LRU segment',
    test: 'test/unit/web/http/segmented-lru.test.ts test/unit/web/http/page-cache.test.ts',
  },
  'cache-key-parameters': {
    against: 'Filling the cache with query string variants of one page',
    by: 'irrelevant parameters are excluded from the cache key',
    without: 'if (end === -1 || !listingPath.test(path)) return target',
    test: 'test/unit/web/http/page-key.test.ts',
  },
  'cache-key-decoding': {
    against: 'Filling the cache with percent-encoded variants of one URL',
    by: 'unreserved characters are decoded in the cache key',
    without: 'return escaped',
    test: 'test/unit/web/http/page-key.test.ts',
  },
  'concurrency-limit': {
    against: 'Overload from concurrent page renders or password checks',
    by: 'a concurrency limit',
    test: 'test/unit/common/limit-concurrency.test.ts test/unit/web/http/page-cache.test.ts',
  },
  'queue-limit': {
    against: 'An unbounded request queue',
    by: 'requests over the limit are rejected immediately',
    test: 'test/unit/common/limit-concurrency.test.ts',
  },
  'slot-release': {
    against: 'Concurrency slots leaked by failed tasks',
    by: 'a task always releases its slot',
    test: 'test/unit/common/limit-concurrency.test.ts',
  },
  'admission-limit': {
    against: 'Uncached requests from many addresses slowing down all other visitors',
    by: 'the admission queue limits concurrent reads',
    test: 'test/unit/web/http/admission.test.ts',
  },
  'node-secret-http': {
    against: 'A local user reading or deleting data through the embedded node’s HTTP port',
    by: 'requests need the secret in the node file',
    test: 'test/integration/embedded/node-secret.test.ts',
  },
  'node-secret-pb': {
    against:
      'A local user reading or deleting data through the embedded node’s Protocol Buffers port',
    by: 'connections begin with a handshake',
    test: 'test/integration/embedded/node-secret.test.ts',
  },
  'node-client-proof': {
    against: 'Completing the embedded node’s handshake without its secret',
    by: 'the node verifies the client’s proof',
    test: 'test/integration/embedded/node-secret.test.ts',
  },
  'node-proof': {
    against: 'A process on a stopped node’s port receiving the blog’s requests',
    by: 'the client verifies the node’s proof first',
    test: 'test/integration/embedded/node-secret.test.ts',
  },
  'node-control-proof': {
    against: 'A foreign process on the control port receiving the node’s secret',
    by: 'the node proves that it knows the secret before it is sent',
    test: 'test/integration/embedded/node-secret.test.ts',
  },
  'hidden-elements': {
    against: 'Reading an author’s hidden elements in pages, feeds, emails and heading ids',
    by: 'hidden parts are removed from the HTML before footnotes and ids are derived from it',
    without: 'const parts: ReturnType<typeof findHiddenHtml> = []',
    test: 'test/unit/content/markdown/public-markdown.test.ts',
  },
  'hidden-body': {
    against: 'Reading an author’s comments and unused definitions through the API',
    by: 'without a token, the body has no hidden parts',
    without: 'return post.body',
    test: 'test/unit/web/http/api/hidden-text.test.ts',
  },
  'hidden-settings': {
    against: 'Reading comments in the about text, colophon and templates through the API',
    by: 'without a token, Markdown settings have no hidden parts',
    without: 'return Promise.resolve(settings)',
    test: 'test/unit/web/http/api/hidden-text.test.ts',
  },
  'hidden-round-trip': {
    against: 'Losing hidden parts by saving a post that was read without a token',
    by: 'a body that equals the public form of its base leaves the body unchanged',
    test: 'test/unit/web/http/api/hidden-text.test.ts',
  },
  'hidden-search': {
    against: 'Finding or quoting hidden parts through search',
    by: 'they are removed before a post is indexed or quoted',
    without: "const text = markdown.replace(placeholderStart, ' ')",
    test: 'test/unit/content/markdown/public-markdown.test.ts',
  },
  'hidden-links': {
    against: 'Learning from backlinks and the graph what a hidden part links to',
    by: 'links in hidden parts are no relations',
    without: 'const body = markdown',
    test: 'test/unit/web/http/api/hidden-text.test.ts',
  },
  'api-undeclared-fields': {
    against: 'Reading a removed custom field without a token',
    by: 'anonymous responses have only declared fields',
    test: 'test/unit/web/http/api/undeclared-fields.test.ts',
  },
  'filter-undeclared-fields': {
    against: 'Confirming the value of a removed custom field with a filter',
    by: 'anonymous filters see only declared fields',
    without: 'return { ...resolved, sort, data: matches }',
    test: 'test/unit/web/http/api/undeclared-fields.test.ts',
  },
  'etag-of-public-fields': {
    against: 'A shared cache that keeps serving a removed custom field after a 304',
    by: 'the ETag depends on the fields that are shown',
    without: 'const tag = post.revision',
    test: 'test/unit/web/http/api/undeclared-fields.test.ts',
  },
  'undeclared-values-survive': {
    against: 'Deleting hidden custom fields by sending back an anonymous response',
    by: 'a save with only declared fields keeps the others',
    without: 'return undefined',
    test: 'test/unit/web/http/api/undeclared-fields.test.ts',
  },
  'no-stale-removed-fields': {
    against: 'Serving a cached page with a removed custom field during an outage',
    by: 'a change of the declared fields discards the fallback pages',
    test: 'test/unit/web/http/api/undeclared-fields.test.ts',
  },
  'template-undeclared-fields': {
    against: 'A template that prints a removed custom field',
    by: 'templates get only declared fields',
    without: 'const publicData = post.data ?? {}',
    test: 'test/unit/web/http/templates.test.ts',
  },
  'json-ld-undeclared-fields': {
    against: 'A removed custom field in structured data',
    by: 'structured data is built from declared fields',
    without: 'const { data } = post',
    test: 'test/unit/web/http/content-type-json-ld.test.ts',
  },
  'crosspost-undeclared-fields': {
    against: 'Reading a removed custom field through a crosspost',
    by: 'a crosspost has only the fields that the original’s site declares',
    without: 'const data = original.data ?? {}',
    test: 'test/unit/web/http/crossposts.test.ts',
  },
  'search-undeclared-fields': {
    against: 'Finding or quoting a removed custom field with search',
    by: 'only declared fields are indexed and quoted',
    without: 'return joinPostText(post)',
    test: 'test/unit/search/contract.test.ts',
  },
  'search-stale-fields': {
    against: 'Finding a removed custom field before its post is indexed again',
    by: 'queries skip documents that include a hidden field',
    without: 'return true',
    test: 'test/unit/search/search-indexer.test.ts',
  },
  'removed-field-key': {
    against: 'A new custom field that publishes the values of a removed one',
    by: 'the names of removed fields are not reused for another label',
    without: 'const used = new Set(taken)',
    test: 'test/unit/web/http/admin/content-types.test.ts',
  },
  'concurrent-field-removal': {
    against: 'A concurrent edit of a content type that brings back a removed field',
    by: 'the removals of all concurrent writes apply',
    without: 'const removed = new Set<string>()',
    test: 'test/unit/buckets/content-types.test.ts',
  },
  'hidden-originals': {
    against: 'Reading the title and tags of a retracted post on a site that shared it',
    by: 'a crosspost is listed, and copies from its original, only while that is listed',
    without:
      'if (nowMs > 0) return { ...known, ...omitOverridden(post, pickCopiedValues(original)), revision }',
    test: 'test/unit/web/http/crosspost-updates.test.ts',
  },
  'erased-originals': {
    against: 'Recovering an erased post’s title and byline from a site that shared it',
    by: 'its crossposts are erased too',
    test: 'test/unit/web/http/crosspost-updates.test.ts',
  },
  'erasure-compaction': {
    against: 'Reading erased data from a copy of the data folder',
    by: 'an erasure requests a compaction',
    test: 'test/unit/assembly/snapshot-files.test.ts',
  },
  'compaction-on-exit': {
    against: 'Erased data that stays on disk because no server runs',
    by: 'a command or the library compacts before it closes its node',
    test: 'test/integration/erase-command.test.ts',
  },
  'resumed-erasure-purge': {
    against: 'Erased data that stays on disk after a crash',
    by: 'a resumed erasure requests a compaction before it is marked as applied',
    test: 'test/unit/store/erasing-purge.test.ts',
  },
  'compaction-room': {
    against: 'A compaction that fills the disk and stops all writes',
    by: 'free space is checked first',
    test: 'test/unit/embedded/compactor.test.ts',
  },
  'reaped-keys': {
    against: 'Reading an erased slug, tag or username from the key of its tombstone',
    by: 'tombstones are reaped before a compaction',
    without: 'const compact = () => disk.compact()',
    test: 'test/integration/erase-command.test.ts',
  },
  'erasure-snapshots': {
    against: 'Reading erased text from a search or page snapshot',
    by: 'an erasure deletes the snapshots',
    test: 'test/unit/assembly/snapshot-files.test.ts',
  },
  'obsolete-snapshot': {
    against: 'A server that writes erased text back into a snapshot',
    by: 'content from before an erasure is not saved',
    test: 'test/unit/assembly/snapshot-files.test.ts',
  },
  'purged-pages': {
    against: 'Saving a page that was cached before an erasure by another process',
    by: 'the page cache is cleared first',
    test: 'test/unit/web/http/page-snapshots.test.ts',
  },
  'erased-upload-import': {
    against: 'An older export that makes an erased upload public again',
    by: 'a file that was added before its erasure is not restored',
    test: 'test/unit/store/erasing-purge.test.ts',
  },
  'metrics-token': {
    against: 'Visitors reading versions, traffic and site names at /metrics',
    by: 'a bearer token is required',
    test: 'test/unit/web/http/metrics.test.ts',
  },
  'https-behind-proxy': {
    against: 'A session cookie sent over plain HTTP while RINGPOST_URL is unset',
    by: 'Secure, if the request shows that the browser uses HTTPS',
    without: 'return false',
    test: 'test/unit/web/http/admin/login.test.ts',
  },
  'sign-in-behind-local-proxy': {
    against: 'A stranger’s wrong passwords locking out all users behind a local proxy',
    by: 'sign-in uses the address that a loopback peer forwards',
    without: 'const hops = trustProxy',
    test: 'test/unit/web/http/security/sign-in.test.ts',
  },
  'passkey-handle-per-blog': {
    against: 'A passkey replacing that of another blog on the host',
    by: 'the user handle identifies the blog',
    without: 'return toBase64Url(name)',
    test: 'test/unit/web/http/admin/passkeys.test.ts',
  },
  'deleted-file-names': {
    against: 'Leaking the name under which a file was deleted',
    by: 'an upload that restores a file replaces its names',
    test: 'test/unit/web/http/api/media-deletion.test.ts',
  },
  'audio-location': {
    against: 'Leaking where a recording was made',
    by: 'location tags are blanked when served',
    without: "if (contentType.startsWith('audio/')) return []",
    test: 'test/unit/web/http/strip-metadata.test.ts',
  },
  'hidden-macros': {
    against: 'Reading a hidden formula that is kept for its TeX macros',
    by: 'it has no HTML, not even its source or an error',
    test: 'test/unit/content/markdown/public-markdown.test.ts',
  },
  'hidden-sources': {
    against: 'Reading the URL of a hidden source in a player that is shown',
    by: 'it is removed with the fallback text',
    without: 'const isShown = true',
    test: 'test/unit/content/markdown/public-markdown.test.ts',
  },
  'hidden-in-discarded-text': {
    against: 'Reading a comment after the last cell of a table row through the API',
    by: 'the source is searched for hidden parts too, and not only the rendered HTML',
    without: 'const hasHiddenParts = wasFound',
    test: 'test/unit/content/markdown/hidden-anywhere.test.ts',
  },
  'misread-comments': {
    against: 'Reading a comment with a pipe in a table, or one on the opening line of a fence',
    by: 'it is emptied before the Markdown is parsed',
    without: 'const prepared = source',
    test: 'test/unit/content/markdown/hidden-anywhere.test.ts',
  },
  'hidden-in-alt': {
    against: 'Reading a comment or hidden element in the alternative text of an image',
    by: 'hidden parts are removed before the text becomes an attribute',
    without: 'return text',
    test: 'test/unit/content/markdown/hidden-anywhere.test.ts',
  },
  'import-hidden-title': {
    against: 'Publishing a commented-out heading as the title and slug of an imported post',
    by: 'the heading is found in the text without its hidden parts',
    without: 'const shown = find(body)',
    test: 'test/unit/content/markdown/hidden-anywhere.test.ts',
  },
  'import-fallback-title': {
    against: 'Publishing a player’s fallback text in the title or summary of an imported post',
    by: 'the plain text of HTML leaves it out',
    test: 'test/unit/content/markdown/hidden-anywhere.test.ts',
  },
  'template-hidden-links': {
    against: 'A template that prints a menu link which Appearance hides',
    by: 'site.menu has only the visible links',
    without: 'const menu = added',
    test: 'test/unit/web/http/templates.test.ts',
  },
  'no-stale-menu-links': {
    against: 'An outage that shows the menu label of a page which was just unpublished',
    by: 'the link of a changed page stays only if the page can be read again',
    test: 'test/unit/web/http/page-invalidation.test.ts',
  },
  'unreadable-menu-links': {
    against: 'An outage that shows the menu label of an unpublished page',
    by: 'a link whose page cannot be read stays only if it was shown before',
    without: 'if (resolution === undefined) return [link]',
    test: 'test/unit/web/http/page-invalidation.test.ts',
  },
  'copy-keeps-file-name': {
    against: 'Renaming somebody else’s file by uploading a copy',
    by: 'an upload adds no name to a stored file',
    test: 'test/unit/web/http/admin/upload-copies.test.ts',
  },
  'only-editors-restore-files': {
    against: 'An author or contributor bringing back a file that an editor deleted',
    by: 'restoring by upload needs the editor role, an API token or the library',
    test: 'test/unit/web/http/admin/upload-copies.test.ts',
  },
  'restore-reserves-usernames': {
    against: 'A new user inheriting the drafts of a closed account after a restore',
    by: 'a restore recreates closed accounts, without credentials',
    without: 'const stored = await options.accounts.read(closed.name)',
    test: 'test/unit/web/http/admin/restored-usernames.test.ts',
  },
  'restored-owner-warning': {
    against: 'Inviting somebody under a name that owns restored posts, without knowing it',
    by: 'the invitation asks for confirmation',
    test: 'test/unit/web/http/admin/restored-usernames.test.ts',
  },
  'export-omits-account-bytes': {
    against: 'Leaking a password hash in an export',
    by: 'the quarantined bytes of accounts are not exported',
    test: 'test/unit/store/record-kinds.test.ts',
  },
  'erase-signed-in-comments': {
    against: 'An erased user’s name and text staying in their comments',
    by: 'comments are also found by their account',
    test: 'test/unit/store/erasing-comments.test.ts',
  },
  'erase-leftover-comments': {
    against: 'Signed-in comments that an erasure of an earlier release missed',
    by: 'reapplying the erasures looks for them',
    test: 'test/unit/store/erasing-comments.test.ts',
  },
  'erase-spares-namesakes': {
    against: 'Another blog’s export erasing the comments of a user with the same name',
    by: 'a comment stays while the account that wrote it exists',
    without: 'return true',
    test: 'test/unit/store/erasing-comments.test.ts',
  },
  'profile-needs-public-post': {
    against: 'Readers finding the profile of an author or tag that only drafts have',
    by: 'without a token, the API serves a profile only while it has a public post',
    test: 'test/unit/web/http/renames-and-rules.test.ts',
  },
  'hidden-in-profile': {
    against: 'Comments in a profile’s description reaching readers through the API',
    by: 'without a token, the description has no hidden parts',
    without: 'const { description } = value',
    test: 'test/unit/web/http/renames-and-rules.test.ts',
  },
  'redirect-to-public-only': {
    against: 'A redirect revealing the slug, author or tag of an unpublished post',
    by: 'a rule applies only while its target is public',
    without: 'const target = redirectPage(hop.to, [])',
    test: 'test/unit/web/http/renames-and-rules.test.ts',
  },
  'no-query-to-other-sites': {
    against: 'A preview key reaching another site through a redirect',
    by: 'only a target on this site receives the request’s query',
    test: 'test/unit/web/http/renames-and-rules.test.ts',
  },
}
