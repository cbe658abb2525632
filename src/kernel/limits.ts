/** Limits, sizes and times that several files share, with their units. One that a single file uses is a constant there. */

export const limits = {
  // What is stored
  /**
   * Riak warns of objects above 5 MB, and refuses them above 50 MB. The longest text takes 1.8 MB if it is all quotation
   * marks, and 5.5 MB if it is all control characters; where two are merged, twice that.
   */
  objectBytesMax: 16_777_216,
  /** Riak recommends at most 1 MiB for an object: the longest texts of a larger post are in `revisions` alone. */
  postBytesMax: 1_048_576,
  /** Listings are split into segments of this size. */
  segmentBytesMax: 65_536,
  /** As UTF-8. */
  postBodyBytesMax: 921_600,
  titleCharsMax: 300,
  summaryCharsMax: 2_000,
  slugCharsMax: 120,
  tagsMax: 100,
  tagCharsMax: 100,
  /** The author's name in a post, and the name of who saved it. */
  authorCharsMax: 200,
  /** Old addresses of one post that redirect to it. */
  aliasesMax: 100,
  aliasCharsMax: 1_000,
  /** Relations that an author gives one post. */
  relationsMax: 100,
  relationTypeCharsMax: 40,
  /** Browsers and search engines accept addresses up to this length. */
  urlCharsMax: 2_000,
  /** A comment and its author's name. */
  commentBodyBytesMax: 32_768,
  commentAuthorCharsMax: 100,
  /** Fields of one kind. */
  kindFieldsMax: 50,
  /** The highest number for spam that an earlier program blocked. */
  spamBeforeMax: 1_000_000_000,
  /** Files are stored in pieces of this size. */
  mediaChunkBytesMax: 983_040,
  /** The largest file that can be uploaded. */
  mediaBytesMax: 67_108_864,

  // Reading and writing
  /** Objects that one operation reads at the same time, so that pages need not wait for others. */
  storeConcurrency: 8,
  /** Cache of parsed values for a command with its own embedded node, and for each further site of a server. */
  parsedBytesAloneMax: 1_048_576,
  /** Cache of revision ids whose snapshots are stored, so that they are not stored again. */
  acknowledgedRemembered: 10_000,
  /** An object with so many siblings is named in the log, once. Riak warns at the same number. */
  siblingsMany: 25,

  // Sweeps: every `…EveryMs`, objects that changed in the last `…WindowMs` are checked again
  /** Keys on a page of an index query, and in a MapReduce job. */
  sweepPageKeys: 1_000,
  /** Cache of sources whose listings are up to date, so that unchanged ones are not read every minute. */
  sweepRemembered: 100_000,
  /** Sources that are processed together; each listing is written once for all of them. */
  sweepBatch: 64,
  /** After each batch a sweep pauses for as long as the batch took, at most this long. */
  sweepRestMsMax: 1_000,
  /** Time of the first sweep after the start. */
  sweepFirstMs: 3_000,
  /** A sweep begins this long before the end of the last one, for writes that were under way then. */
  sweepOverlapMs: 600_000,

  // The keeper, which verifies the listings every night
  /** After two nights without a verification of the listings, it runs by day. */
  keeperOverdueMs: 172_800_000,
  /** If a server dies while it verifies or sends mail, another one takes over after this. */
  leaseMs: 600_000,

  // The embedded node
  /** The largest message. Riak also closes the connection for a larger one. */
  pbFrameBytesMax: 67_108_864,
  /** Further connections are closed at once. */
  pbConnectionsMax: 8_192,
  /** A client that reads nothing of its answer for this long is disconnected. */
  pbStallMsMax: 300_000,
  /** When a connection is closed, the client has this long to read the rest. */
  pbLingerMsMax: 10_000,
  /** How long the answer to a wrong password takes, so that guessing is slow. */
  riakRefusalMs: 5_000,
  /** The longest time for one command. */
  controlMsMax: 60_000,
  /** Riak's object.siblings.maximum. */
  siblingsMax: 100,
  /** Riak's object.size.maximum. */
  riakObjectBytesMax: 52_428_800,
  /** Maps within maps in a data type: each is read with several calls on the stack. */
  riakMapDepthMax: 32,
  /** The longest key of an object. */
  keyBytesMax: 65_536,
  /** Values of all puts that are under way in a node; further ones are refused as `overload`. */
  putBytesInFlightMax: 268_435_456,

  // MapReduce in the embedded node
  /** Phases of a job; some 500 would overflow the stack. */
  mapReducePhasesMax: 100,
  /** The length of an error message. */
  javascriptErrorCharsMax: 1_000,

  // Time
  /** Riak's own default of 60 s would be too long for a page. */
  riakTimeoutMsDefault: 4_000,
  /** If a vnode did not answer a read in time, "not found" is not reliable for this long. */
  doubtMs: 10_000,
  /** While nodes are away, pages read from a quorum; after this they read with r=1. */
  unsettledReadTimeoutMs: 300,
  /** A request waits this long for the update of listings; after that it goes on in the background. */
  derivedInlineMsMax: 300,
  /** After a node went away or came back, "not found" is not reliable for this long. */
  unsettledMs: 300_000,

  // Looks at the ring: whether any node of the cluster is away
  /** Pause between two looks at the ring, each some dozen small requests. */
  ringLookMs: 5_000,
  /** Keys of the first look: enough to meet each of 20 nodes with a probability of 98 %. */
  ringFirstKeys: 24,
  /** New keys in later looks, besides those that meet every known node. */
  ringExploredKeys: 4,
  ringKeysMax: 32,
  /** Number of different keys: 1,024 are enough for a ring of 256. */
  ringCandidates: 1_024,
  /** Time for a primary to answer. */
  ringProbeMs: 2_000,

  // MapReduce jobs as the program sends them
  /** After a refusal a kind of job is tried again after this, because the module may have been loaded. */
  jobRefusalMs: 3_600_000,

  // Connections to the Riak nodes
  /** A request that should avoid a node waits this long for another one. */
  riakElsewhereMs: 100,
  /** When all nodes are lost, a request has them asked again, and is refused if none answers in this time. */
  riakAskAgainMs: 500,

  // Checks of `ringpost doctor` and of a server with RIAK_NODES
  /** A check of many objects stops after this, and reports what it saw. */
  checkWalkMs: 7_000,
  /** Objects that the doctor names for each finding. */
  checkNamedMax: 5,
  /** Keys that are tried to find one on a certain node. */
  checkKeysTried: 100,
  /** An object with more siblings is reported. */
  siblingsNote: 10,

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

  // Connections to the pages, and to the HTTP port of the embedded node
  /** Time for the headers of a request. */
  httpHeadersMs: 15_000,
  /** Time for a whole request. */
  httpRequestMs: 60_000,
  /** Longer than that of common proxies (60 s): the proxy must close a connection first. */
  httpKeepAliveMs: 65_000,

  // Search
  searchQueryCharsMax: 200,
  /** Results on all pages together. */
  searchResultsMax: 1_000,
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
  crosspostFreshMs: 1_000,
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

  // Imports
  /** A file that is imported in the browser. */
  importFileBytesMax: 1_073_741_824,
  /** A post of a WordPress export without its comments. */
  wxrItemCharsMax: 33_554_432,
  /** All comments of one post, which are held in memory: some 300,000 of usual length. */
  wxrCommentsCharsMax: 268_435_456,
  /** Old addresses of tags, which the settings of a blog hold. */
  tagAddressesMax: 2_000,
  /** All texts that several posts of an export share (patterns), and a post with those that it contains. */
  wxrSharedCharsMax: 2_097_152,
  /** An export that is one JSON document, such as that of Ghost, needs about three times as much memory. */
  jsonExportBytesMax: 268_435_456,
  /** A text without embedded files; HTML may be twice as long as the post. */
  importTextCharsMax: 2_097_152,
  /** Redirects of a download. */
  fetchRedirectsMax: 5,
} as const
