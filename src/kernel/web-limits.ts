/** Limits of the web side: spam, accounts, requests, search, pages. See `limits.ts`. */

export const webLimits = {
  // Spam
  /** Calls to Akismet at the same time; without a free one a comment is held at once. */
  akismetCallsMax: 16,

  // Mail to the moderators
  /** How often a server looks for new comments. */
  mailLookMs: 60_000,
  /** Until a letter that was not accepted is sent again, and until a mail server that is away is asked again; each pause doubles. */
  mailRetryMs: 300_000,
  /** A mail server that is back is found within this. */
  mailAwayMsMax: 3_600_000,
  /** A letter that nobody took until then is given up: five days, as long as mail servers try (RFC 5321 §4.5.4.1). */
  letterMsMax: 432_000_000,

  // Mail to readers about answers to their comments
  /** Time before an address is asked again whether it wants mail. */
  answerQuestionMs: 86_400_000,

  // Accounts and sessions
  accountNameCharsMax: 40,
  /** Length makes a password hard to guess; rules about its characters do not. */
  passwordCharsMin: 10,
  /** A session ends this long after it began. */
  sessionMs: 7_776_000_000,
  /** The name of a session's browser, and the sessions in a list. */
  sessionAgentCharsMax: 200,
  sessionsListed: 100,

  // The moderation queue
  /** A search of the queue stops after so many comments, or this time, and says how far it came. */
  queueSearchedMax: 2_000,
  queueSearchMs: 3_000,
  /** The words in a search field above a list. */
  queueFindCharsMax: 200,

  // The editor
  /** Posts on a page of the desk. */
  deskPagePosts: 50,

  // Requests to the HTTP side
  /** JSON: a post whose characters are all escaped, with six bytes for each. */
  requestBytesMax: 6_291_456,
  /** The comment form, percent-encoded (three bytes for each). */
  formBytesMax: 131_072,
  /** The form of the settings, percent-encoded. */
  settingsFormBytesMax: 1_048_576,
  /** The form of the editor, percent-encoded: a line break takes six bytes. */
  postFormBytesMax: 6_291_456,
  /** Everything but the files in an upload form. */
  uploadFormBytesMax: 65_536,
  /** Most entries on a page of the API. */
  apiLimitMax: 100,
  /** The size of a page that links to a post here (Webmention). */
  mentionBytesMax: 2_097_152,
  /** A linking page that is slower is given up. */
  mentionMsMax: 10_000,
  /** Linking pages that are fetched at once. */
  mentionsAtOnce: 4,
  /** The longest mail address in RFC 5321. */
  emailCharsMax: 254,
  /** Addresses that the rate limit remembers. */
  rateAddressesMax: 10_000,

  // Signing in
  loginFormBytesMax: 16_384,

  // Connections to the pages
  /** Further connections to the pages are refused. */
  httpConnectionsMax: 8_192,
  /** Time for the headers of a request. */
  httpHeadersMs: 15_000,
  /** Time for a whole request. */
  httpRequestMs: 60_000,
  /** How often the times of connections are checked. */
  httpCheckEveryMs: 5_000,
  /** Longer than that of common proxies (60 s): the proxy must close a connection first. */
  httpKeepAliveMs: 65_000,
  /** Time for an upload, the largest file at 600 kbit/s, and for packing a blog to download. */
  httpUploadMs: 900_000,
  /** A client that reads nothing of its answer for this long is disconnected. */
  httpSilenceMs: 60_000,

  // Search
  searchQueryCharsMax: 200,
  /** Results on all pages together. */
  searchResultsMax: 1_000,
  /** Longer words, such as checksums, are not indexed. */
  searchTermCharsMax: 39,
  /** The longest time for a search. */
  searchAnswerMsMax: 2_000,
  /** Posts that are indexed together; a search waits for them. */
  searchBatchPosts: 16,
  /** Length of the excerpt around the words that were found. */
  searchExcerptChars: 240,
  /** For an excerpt, texts are searched in pieces of this size. */
  searchPassageChars: 500,

  // Several sites on one server
  /** Further sites that have a search thread at the same time. */
  sitesSearchingMax: 4,
  /** Each sleeping site is looked after this often. */
  siteRoundMs: 3_600_000,

  /** The same post is read once in this time, however many sites show it. */
  carriedFreshMs: 1_000,
  /** Posts on a page of `/admin/library`. */
  libraryPosts: 20,
  /** Sites whose posts a server has open to read, in addition to those that somebody visits. */
  sitesReadMax: 32,

  // Pages
  homePosts: 5,
  /** Posts on a page of a listing. */
  listingPosts: 30,
  /** Comments on a page of a post. */
  pageComments: 500,
  /** The longest time for a worker to render a text. */
  renderWorkerMsMax: 10_000,
  /** Smaller pictures are sent as they are. */
  scaledBytesMin: 40_960,
  /** A page is current for this long where nothing tells of changes. */
  pageFreshMs: 5_000,
  /** A missing page is looked for again after this. */
  missingPageFreshMs: 1_000,
  /** Listings may be updated this long after a write. */
  pageUnrestMs: 2_000,

  // Exports
  /** Size of the pieces that are read, written and compressed. */
  exportBlockBytes: 65_536,
  /** Files in an export. */
  exportFilesMax: 4_000_000,
  /** Missing objects that are named in the manifest of an export. */
  exportGapsNamed: 100,
  /** Damaged records and files that are named. */
  bringNamedMax: 100,
  /** `ringpost doctor` reports an older export. */
  exportAgeNoteMs: 604_800_000,
} as const
