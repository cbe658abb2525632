import { Context, Hono } from 'hono';
import { EventEmitter } from 'node:events';

declare class PageBody {
	#private;
	readonly tag: string;
	constructor(text: string, isSentOnce?: boolean);
	get bytesMax(): number;
	compressed(): Promise<void>;
	encoded(acceptEncoding: string | undefined): Encoded | Promise<Encoded>;
	get packed(): Buffer | undefined;
	text(): Promise<string>;
}
declare const brand: unique symbol;
declare const faults: {
	readonly empty: "must not be empty";
	readonly tooLong: "at most {count} characters";
	readonly bytes: "at most {count} bytes as UTF-8";
	readonly most: "at most {count}";
	readonly least: "at least {count}";
	readonly number: "a number";
	readonly integer: "a whole number";
	readonly webAddress: "a web address, for example {example}";
	readonly path: "one line, without control characters";
	readonly choice: "one of {choices}";
	readonly email: "does not look like a mail address";
	readonly slug: "the last part of an address alone: no slashes, no dots in a row";
	readonly slugLetters: "needs a letter or a digit";
	readonly alias: "no \".\" or \"..\" in a path";
	readonly relationHow: "say how it is related, as in \u201Ccites: {post}\u201D";
	readonly relationTo: "say to what, as in \u201C{how}: my-first-post\u201D";
	readonly relationPlace: "the place of a part is a whole number, as in \u201Cpart of: my-series (2)\u201D";
	readonly erased: "The post was erased meanwhile. Copy your words into a new one.";
	readonly accountName: "letters from a to z, digits, dots, hyphens and underscores; it begins with a letter or a digit; at most {count} characters";
	readonly ownName: "is a name the program uses itself: choose another";
	readonly taken: "\"{name}\" is taken";
	readonly passwordShort: "at least {count} characters; a few words do well";
	readonly weakPassword: "{why}";
	readonly passwordsDiffer: "the passwords do not match";
	readonly role: "This is for the role {needed}; you are signed in as {role}.";
	readonly othersText: "This text is by {author}; the role author is for one\u2019s own texts.";
	readonly unsignedText: "This text is somebody else\u2019s; the role author is for one\u2019s own texts.";
	readonly otherWriter: "You are signed in as {name} now; this text was typed as {writer}.";
	readonly fileEmpty: "is empty";
	readonly fileSize: "A file may have {size} MB: {bytes} bytes at most.";
	readonly filesComing: "other files are on their way: try again soon";
	readonly heic: "Save the photo as JPEG and choose it again: most browsers do not show HEIC.";
	readonly notMediaKind: "Choose a picture (PNG, JPEG, GIF, WebP, AVIF, SVG), a PDF, a film (MP4, WebM) or a sound (MP3, M4A, Ogg): by its bytes this file is none of them.";
	readonly cutOff: "The file did not arrive whole. Send it again.";
	readonly importSize: "A file may have {size} GB here. Import larger ones with \u201Cringpost import FILE\u201D on the server.";
	readonly importing: "{file} is being imported: wait for its end";
	readonly language: "a language tag such as en, de or pt-BR";
	readonly timeZone: "the name of a time zone such as Europe/Berlin, Asia/Tokyo or UTC";
	readonly year: "a year from {first} to {last}, or nothing";
	readonly wholeNumber: "a whole number from {first} to {last}";
	readonly linkName: "line {line}: a name before the address";
	readonly linkAddress: "line {line}: a web address, or a path that begins with /, at the end of the line";
	readonly pictureAddress: "an address that begins with https://, or with / on this site";
	readonly kindFields: "{kind}: at most {count} fields";
	readonly templateField: "{kind}: {gap} in the template is none of its fields";
	readonly templateText: "{kind}: {gap} in the template must stand alone on its line";
	readonly notTheme: "the file is no theme of Ringpost: it has no line \"ringpost\": \"theme\"";
	readonly themeJson: "the file is no theme: {why}";
	readonly siteName: "letters, digits, dots, hyphens and underscores, at most {count}";
	readonly siteAddress: "an address such as {example}, without a path";
	readonly siteTaken: "the site \"{name}\" is at {host}";
	readonly sitesMost: "a server has at most {count} sites";
	readonly firstSite: "\"{name}\" is the first site of this server: its address is RINGPOST_URL";
	readonly firstSiteAt: "the first site is at {host}";
	readonly hostWithoutName: "at {host} this server shows its first site: give this one a name of its own";
};
declare const presetNames: readonly [
	"quiet",
	"magazine",
	"workshop",
	"poster",
	"letter"
];
declare const statuses: readonly [
	"approved",
	"pending",
	"spam",
	"deleted"
];
declare const unnamed: readonly [
	"tagNames",
	"relations",
	"carries",
	"withdrawn",
	"feedId",
	"revisedAt",
	"type",
	"data"
];
export declare abstract class StoreError extends Error {
	abstract readonly code: StoreErrorCode;
	abstract readonly outcome: Outcome;
	readonly node: string | undefined;
	constructor(message: string, options?: StoreErrorOptions);
}
export declare class InvalidInputError extends StoreError {
	readonly code = "BLOG_INVALID_INPUT";
	readonly outcome = "definite";
	readonly issues: readonly Issue[];
	constructor(issues: readonly Issue[]);
}
export declare class OperationError extends StoreError {
	readonly code: StoreErrorCode;
	readonly outcome: Outcome;
	readonly fault: Fault | undefined;
	constructor(code: StoreErrorCode, why: string | Reason, outcome?: Outcome, options?: StoreErrorOptions);
}
export declare class QuorumUnmetError extends StoreError {
	readonly code = "BLOG_QUORUM_UNMET";
	readonly outcome: Outcome;
	readonly required: number;
	readonly answered: number;
	constructor(detail: {
		operation: "read" | "write";
		required: number;
		answered: number;
	}, options?: StoreErrorOptions);
}
export declare function connectRiak({ dice, ...options }: ClientOptions): Promise<RiakKv>;
export declare function createApp({ beside, ...deps }: AppOptions): BlogApp;
export declare function openBlog({ dice, beside, ...options }: OpenOptions): Promise<Blog>;
export interface Blog {
	readonly site: string;
	readonly posts: Posts;
	readonly desk: Desk;
	readonly drafts: Drafts;
	readonly listings: Listings;
	readonly relations: Relations;
	readonly comments: Comments;
	readonly reports: SpamReports;
	readonly tokens: Tokens;
	readonly apps: Apps;
	readonly authors: Authors;
	readonly sessions: Sessions;
	readonly passkeys: Passkeys;
	readonly together: Together;
	readonly views: Views;
	readonly media: Media;
	readonly jobs: IndexJobs;
	readonly walk: PostWalk;
	readonly copies: Copies;
	readonly erasures: Erasures;
	readonly importRuns: ImportRuns;
	readonly importLog: ImportLog;
	readonly sweeper: Sweeper;
	readonly keeper: Keeper;
	readonly mailing: SharedWork;
	readonly answers: Answers;
	readonly mentions: SentMentions;
	readonly subscribers: Subscribers;
	readonly newsletter: Newsletter;
	readonly ring: Ring;
	readonly others: OtherSites;
	siblings(): SiblingState;
	spamReport(): Promise<{
		readonly killed: number;
	} | undefined>;
	settings(): Promise<SiteSettings>;
	changeSettings(change: SettingsChange, by: string, options?: SettingsOptions): Promise<SiteSettings>;
	tagAddresses(): Promise<ReadonlyMap<string, string>>;
	leadToTags(addresses: ReadonlyMap<string, string>): Promise<void>;
	readonly changes: ChangeFeed;
	onChange(listener: (change: StoreChange) => void): () => void;
	health(): Promise<BlogHealth>;
	settle(): Promise<void>;
	stop(): Promise<void>;
}
export interface BlogApp extends Hono<Env> {
	start(): Promise<void>;
	close(): Promise<void>;
}
export interface Clock {
	nowMs(): number;
	monotonicMs(): number;
	after(delayMs: number, task: () => void): Timer;
	afterTurn(task: () => void): void;
}
export interface Location {
	readonly type: string;
	readonly bucket: string;
	readonly key: string;
}
export interface Log {
	write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void;
}
export interface Random {
	uint32(): number;
	bytes(count: number): Uint8Array;
}
export interface RiakKv {
	ping(options?: CallOptions): Promise<void>;
	serverInfo(options?: CallOptions): Promise<{
		readonly node: string;
		readonly version: string;
	}>;
	get(at: Location, options?: GetOptions): Promise<Fetched | undefined>;
	put(at: Location, content: Content, options?: PutOptions): Promise<Fetched | undefined>;
	delete(at: Location, options?: DeleteOptions): Promise<void>;
	listKeys(of: {
		readonly type: string;
		readonly bucket: string;
	}, options?: CallOptions): Promise<readonly string[]>;
	listBuckets(type: string, options?: CallOptions): Promise<readonly string[]>;
	queryIndex(query: IndexQuery): Promise<IndexPage>;
	bucketProps(of: {
		readonly type: string;
		readonly bucket: string;
	}): Promise<BucketProps>;
	setBucketProps(of: {
		readonly type: string;
		readonly bucket: string;
	}, props: BucketProps): Promise<void>;
	resetBucketProps(of: {
		readonly type: string;
		readonly bucket: string;
	}): Promise<void>;
	typeProps(type: string): Promise<BucketProps>;
	setTypeProps(type: string, props: BucketProps): Promise<void>;
	preflist(at: Location, options?: CallOptions): Promise<readonly PreflistEntry[]>;
	mapReduce(job: MapReduceJob): Promise<readonly JsonValue[]>;
	updateCounter(at: Location, amount: number, options?: CallOptions): Promise<number>;
	fetchCounter(at: Location, options?: CallOptions): Promise<number | undefined>;
	health(): RiakHealth;
	times?(): readonly NodeTimes[];
	counts(): Readonly<Record<string, number>>;
	stop(): Promise<void>;
}
export type Dice = Random;
export type Outcome = "definite" | "indefinite";
export type StoreErrorCode = "BLOG_QUORUM_UNMET" | "BLOG_TIMEOUT" | "BLOG_UNAVAILABLE" | "BLOG_OVERLOADED" | "BLOG_NO_BUCKET_TYPE" | "BLOG_SECURITY_ON" | "BLOG_NO_INDEXES" | "BLOG_REFUSED_BY_RIAK" | "BLOG_BAD_REQUEST" | "BLOG_UNREADABLE_VALUE" | "BLOG_TOO_LARGE" | "BLOG_UNSETTLED" | "BLOG_NOT_A_REVISION" | "BLOG_INVALID_INPUT" | "BLOG_KEY_REUSED";
interface Announcement {
	readonly id: string;
	readonly atMs: number;
	readonly isMailed: boolean;
}
interface AnswerTimes {
	readonly median: number;
	readonly slow: number;
}
interface AnswerTimes$1 {
	readonly median: number;
	readonly slow: number;
}
interface Answers {
	readonly work: SharedWork;
	due(): Promise<readonly string[]>;
	read(key: string): Promise<PublishedComment | undefined>;
	told(key: string, later?: LaterLetters): Promise<void>;
	choicesOf(reader: string): Promise<ReaderChoices>;
	asked(reader: string): Promise<void>;
	choose(reader: string, choice: ReaderChoice, postId: string | undefined): Promise<ReaderChoices>;
	newsOf(email: string): Promise<NewsProgress>;
	noteNews(email: string, progress: NewsProgress): Promise<void>;
	onDue(listener: () => void): () => void;
}
interface AppDeps extends Pick<Web, "blog" | "clock" | "log" | "config" | "cluster" | "search" | "pictures" | "downloads" | "sendLetter" | "imports" | "sites" | "library"> {
	readonly spam?: {
		readonly check: SpamCheck;
		readonly mode: "act" | "log";
	};
	readonly copies?: {
		readonly file: WholeFile;
		readonly version: string;
	};
	readonly firstApp?: BlogApp | undefined;
}
interface AppGrant {
	readonly client: string;
	readonly grants: readonly string[];
}
interface Apps {
	accountOf(held: Pick<AuthorView, "name" | "account" | "generation">): Promise<AuthorView | undefined>;
	grant(account: AuthorView, app: AppGrant, secret?: string): Promise<{
		readonly id: string;
		readonly token: string;
	} | undefined>;
	holder(token: string): Promise<TokenHolder | undefined>;
	remember(holder: TokenHolder, revisions: ReadonlyMap<string, string>): Promise<void>;
}
interface Asset {
	readonly path: string;
	readonly contentType: string;
	readonly bytes: Buffer;
	readonly gzip: Buffer;
	readonly br: Buffer;
}
interface Assets {
	readonly stylesheet: Asset;
	readonly inlineStyle: {
		readonly element: string;
		readonly hash: ContentHash;
	};
	readonly adminStylesheet: Asset;
	readonly codeScript: Asset;
	readonly commentScript: Asset;
	readonly mediaScript: Asset;
	readonly importScript: Asset;
	readonly editorScript: Asset;
	readonly listingScript: Asset;
	readonly appearanceScript: Asset;
	readonly copyScript: Asset;
	readonly setupScript: Asset;
	readonly pictureScript: Asset;
	readonly passkeyScript: Asset;
	readonly icon: Asset;
	readonly looks: Readonly<Record<PresetName | "home" | "logo", string>>;
	readonly fonts: ReadonlyMap<string, Asset>;
	readonly fontDisplay: "optional" | "block";
	find(path: string): Asset | undefined;
}
interface AtAGlance {
	readonly standfirst: string;
	readonly minutes: number;
}
interface AuthorView {
	readonly name: string;
	readonly account: string;
	readonly role: Role | "none";
	readonly hasPassword: boolean;
	readonly displayName: string;
	readonly email: string;
	readonly url: string;
	readonly createdAt: string;
	readonly generation: string;
	readonly setAside: readonly {
		readonly account: string;
		readonly createdAt: string;
	}[];
}
interface Authors {
	add(input: {
		readonly name: string;
		readonly role: Role;
		readonly password?: string;
	} & Partial<AuthorProfile>, by: string): Promise<AuthorView>;
	read(name: string): Promise<AuthorView | undefined>;
	list(): Promise<readonly AuthorView[]>;
	sitesOf(name: string, sites: readonly string[]): Promise<readonly string[]>;
	verify(name: string, password: string): Promise<AuthorView | undefined>;
	change(name: string, profile: Partial<AuthorProfile>, by: string): Promise<AuthorView | undefined>;
	setPassword(name: string, password: string, by: string): Promise<AuthorView | undefined>;
	setRole(name: string, role: Role, by: string): Promise<AuthorView | undefined>;
	close(name: string, by: string): Promise<AuthorView | undefined>;
}
interface BlogHealth {
	readonly answers: boolean;
	readonly isSettled: boolean;
	readonly refusal?: string | undefined;
}
interface BlogOptions {
	readonly riak: RiakKv;
	readonly clock: Clock;
	readonly random: Random;
	readonly log: Log;
	readonly passwords: Passwords;
	readonly judgePassword?: JudgePassword;
	readonly site: string;
	readonly centre?: string | undefined;
	readonly isSingleNode?: boolean;
	readonly url?: string | undefined;
	readonly isAlone?: boolean;
	readonly firstBlog?: Blog | undefined;
}
interface BoundedCount {
	readonly count: number;
	readonly isMore: boolean;
}
interface BroughtComments {
	readonly created: number;
	readonly unchanged: number;
	readonly refused: readonly {
		readonly id: string;
		readonly reason: string;
	}[];
}
interface BucketProps {
	readonly n_val?: number;
	readonly allow_mult?: boolean;
	readonly last_write_wins?: boolean;
	readonly dvv_enabled?: boolean;
	readonly notfound_ok?: boolean;
	readonly basic_quorum?: boolean;
	readonly r?: Quorum;
	readonly w?: Quorum;
	readonly dw?: Quorum;
	readonly rw?: Quorum;
	readonly pr?: Quorum;
	readonly pw?: Quorum;
	readonly datatype?: string;
}
interface CallOptions {
	readonly timeoutMs?: number;
	readonly avoid?: string | undefined;
}
interface CameIn {
	readonly revision: string;
	readonly by: string;
	readonly savedAt: string;
	readonly fields: readonly PostFieldName[];
}
interface ChangeFeed {
	isCurrent(isForReader?: boolean): boolean;
	caughtUp(): Promise<void>;
	unchangedSinceMs(kind: "post" | "comment"): number;
	onMany(listener: () => void): () => void;
}
interface CheckRecord {
	readonly atMs: number;
	readonly said: "ham" | "spam" | "discard" | "unknown";
	readonly reason: string;
	readonly would: "approved" | "pending" | "spam" | "discard";
	readonly isLogOnly: boolean;
	readonly traps: CommentTraps;
	readonly permalink: string;
	readonly visitor: CommentVisitor | null;
}
interface ClusterReport {
	readonly isEmbedded: boolean;
	readonly nodes: readonly ReportedNode[];
	readonly owners: readonly (string | undefined)[];
	readonly findings: readonly ReportedFinding[];
	readonly admin: string;
}
interface Command {
	readonly expectedCode: number;
	readonly name: string;
	getRiakMessage(): {
		readonly header: Buffer;
	};
}
interface CommentInput {
	readonly author: string;
	readonly email?: string;
	readonly url?: string;
	readonly body: string;
	readonly parent?: string | null;
}
interface CommentPick {
	readonly id: string;
	readonly postId?: string;
	readonly seen?: string;
	readonly was?: CommentStatus;
}
interface CommentReport {
	readonly want: "spam" | "ham";
	readonly of: string;
	readonly told: "spam" | "ham" | null;
	readonly state: "due" | "withdrawn" | "given up" | "done";
	readonly tries: number;
	readonly dueMs: number;
	readonly clock: number;
}
interface CommentSender extends CommentVisitor {
	readonly postId: string;
	readonly permalink: string;
	readonly traps: CommentTraps;
	readonly isEdit?: boolean;
}
interface CommentStep {
	readonly kind: "comment";
	readonly key: string;
	readonly before: {
		readonly status: (typeof statuses)[number];
		readonly clock: number;
	} | null;
	readonly after: number;
}
interface CommentText {
	readonly author: string;
	readonly email: string;
	readonly url: string;
	readonly body: string;
	readonly clock: number;
}
interface CommentToBring extends Omit<CommentView, "postId" | "updatedAt" | "byAccount"> {
	readonly id: string;
	readonly parent: string | null;
}
interface CommentTraps {
	readonly honeypot: boolean;
	readonly stamp: CommentStamp;
}
interface CommentView {
	readonly id: string;
	readonly postId: string;
	readonly parent: string | null;
	readonly author: string;
	readonly email: string;
	readonly url: string;
	readonly body: string;
	readonly status: CommentStatus;
	readonly createdAt: string;
	readonly updatedAt: string;
	readonly byAccount?: true;
}
interface CommentVisitor {
	readonly address: string;
	readonly userAgent: string;
	readonly referrer: string;
}
interface Comments {
	add(postId: string, input: CommentInput, options: WriteTuning & {
		readonly verdict: "approved" | "pending" | "spam";
		readonly check?: CheckRecord;
		readonly account?: string;
		readonly wantsAnswers?: boolean;
		readonly idempotencyKey?: string;
		readonly postIsKnown?: boolean;
		readonly listsHeldLater?: boolean;
	}): Promise<{
		readonly comment: CommentView;
		readonly changed: boolean;
	} | undefined>;
	edit(id: string, change: {
		readonly body: string;
	}, judged?: {
		readonly verdict: "approved" | "pending" | "spam";
		readonly check?: CheckRecord;
		readonly account?: string;
	}): Promise<CommentView | undefined>;
	bring(postId: string, comments: readonly CommentToBring[], note?: NoteSteps): Promise<BroughtComments>;
	discard(): void;
	moderate(id: string, status: CommentStatus, by: string, options?: Omit<CommentPick, "id">): Promise<CommentView | undefined>;
	withKey(postId: string, idempotencyKey: string): Promise<CommentView | undefined>;
	read(id: string, postId?: string): Promise<CommentView | undefined>;
	ofPost(postId: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly all?: boolean | "found";
		readonly order?: "oldest first" | "newest first";
	}): Promise<{
		readonly comments: readonly CommentView[];
		readonly next: string | null;
		readonly total: number;
		readonly isWhole?: false;
	}>;
	cursorAt(comment: Pick<CommentView, "id" | "createdAt">): string;
	counts(postIds: readonly string[], options?: ReadTuning): Promise<ReadonlyMap<string, number>>;
	queue(request: QueueRequest): Promise<QueuePage>;
	queueCount(status: CommentStatus): Promise<BoundedCount>;
	moderateMany(picks: readonly CommentPick[], status: CommentStatus, by: string): Promise<readonly DecidedComment[]>;
}
interface ConflictPlace {
	readonly field: PostFieldName;
	readonly part?: string;
}
interface ConflictSide {
	readonly revision: string;
	readonly by: string;
	readonly savedAt: string;
	readonly text: string;
	readonly value?: DataValue;
	readonly isUnreadable: boolean;
}
interface ConflictView extends ConflictPlace {
	readonly id: string;
	readonly base: ConflictSide | null;
	readonly hidden: ConflictSide;
	readonly shown: ConflictSide;
	readonly at?: readonly [
		from: number,
		to: number
	];
}
interface ConnectOptions {
	readonly nodes: readonly string[];
	readonly clock: Clock;
	readonly random: Random;
	readonly log: Log;
	readonly mayStartDown?: boolean;
	readonly isInProcess?: boolean;
	readonly login?: RiakLogin | undefined;
	readonly home?: Home$1 | undefined;
	readonly makeConnection?: MakeConnection;
}
interface Connection extends EventEmitter {
	connect(): void;
	execute(command: Command): boolean;
	executeDone(): void;
	close(): void;
}
interface ConnectionOptions {
	readonly remoteAddress: string;
	readonly remotePort: number;
	readonly connectionTimeout: number;
	readonly login: RiakLogin | undefined;
}
interface Content {
	readonly value: Uint8Array;
	readonly contentType: string;
	readonly indexes?: readonly IndexEntry[];
	readonly userMeta?: Readonly<Record<string, string>>;
}
interface Copies {
	count(): Promise<number>;
	walk(options: {
		readonly addresses: boolean;
	}): AsyncIterable<CopyStep>;
	mediaChunks(value: MediaValue): AsyncIterable<Uint8Array>;
	bring(copy: Copy, note?: NoteSteps): Promise<BroughtAs>;
	compare(copy: Copy): Promise<BroughtAs>;
	takeBack(steps: readonly ImportStep[], isDryRun: boolean): Promise<TakenBack>;
	fieldsAt(id: string, heads: readonly string[]): Promise<PostFields | undefined>;
	bringMedia(copy: Copy, bytes: Uint8Array): Promise<BroughtAs>;
	exportedAtMs(): Promise<number | undefined>;
	noteExport(begunMs: number): Promise<void>;
	noteRestored(): Promise<void>;
}
interface Copy {
	readonly type: CopyType;
	readonly key: string;
	readonly json: string;
}
interface CopyGap {
	readonly type: CopyType;
	readonly key: string;
	readonly kind: "absent" | "unreadable";
	readonly reason: string;
}
interface CreateOptions extends WriteTuning {
	readonly by: string;
	readonly idempotencyKey?: string;
	readonly id?: string;
	readonly beforeNew?: () => Promise<void>;
	readonly isOneOfMany?: boolean;
}
interface Crosspost {
	readonly site: string;
	readonly post: string;
	readonly title: string;
}
interface Crossposts {
	post(post: PostView): Promise<PostView>;
	entries(entries: readonly PostEntry[]): Promise<readonly PostEntry[]>;
	onChange(listener: (change: StoreChange) => void): void;
	isInUse(): boolean;
	close(): void;
}
interface DecidedComment {
	readonly id: string;
	readonly outcome: "done" | "changed" | "gone" | "failed";
}
interface DeleteOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly rw?: Quorum;
}
interface Delivery {
	readonly againMs: number | null;
	readonly reply: string;
}
interface Desk {
	page(request: DeskRequest): Promise<DeskPage>;
	count(shelf: Shelf, by?: string): Promise<BoundedCount>;
}
interface DeskEntry extends Omit<PostView, "body" | "aliases" | "conflicts"> {
	readonly savedBy: string;
	readonly conflicts: number;
}
interface DeskPage {
	readonly posts: readonly DeskEntry[];
	readonly next: string | null;
	readonly searched: number;
	readonly unread: readonly string[];
}
interface DeskRequest {
	readonly shelf: Shelf;
	readonly kind?: PostKind | undefined;
	readonly find?: string | undefined;
	readonly by?: string | undefined;
	readonly limit: number;
	readonly cursor?: string | undefined;
}
interface Downloads {
	get(address: string, bytesMax: number, options?: FetchOptions): Promise<Uint8Array | NotFetched>;
}
interface DraftSave {
	readonly fields: PostInput;
	readonly basedOn: readonly string[];
	readonly replaces: readonly string[];
	readonly keeps?: readonly string[];
	readonly id?: string;
	readonly mark?: string;
}
interface DraftVersion {
	readonly id: string;
	readonly fields: PostFields;
	readonly basedOn: readonly string[];
	readonly savedAt: string;
	readonly mark?: string;
}
interface DraftView {
	readonly postId: string;
	readonly author: string;
	readonly versions: readonly DraftVersion[];
}
interface Drafts {
	save(postId: string, author: string, save: DraftSave): Promise<DraftView>;
	read(postId: string, author: string): Promise<DraftView | undefined>;
	of(author: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
	}): Promise<{
		readonly drafts: readonly DraftView[];
		readonly next: string | null;
	}>;
	settle(postId: string, author: string, versions: readonly string[]): Promise<void>;
	putAside(postId: string, author: string, versions: readonly string[]): Promise<void>;
	older(postId: string, author: string): Promise<readonly DraftVersion[]>;
	others(postId: string, author: string): Promise<readonly {
		readonly author: string;
		readonly savedAt: string;
	}[]>;
}
interface DueReport {
	readonly key: string;
	readonly want: "spam" | "ham";
	readonly clock: number;
	readonly comment: Required<CommentInput>;
	readonly createdAtMs: number;
	readonly permalink: string;
	readonly visitor: CommentVisitor;
	readonly said: CheckRecord["said"];
}
interface Encoded {
	readonly encoding: Encoding;
	readonly bytes: Buffer;
}
interface ErasureCounts {
	readonly posts: number;
	readonly revisions: number;
	readonly drafts: number;
	readonly comments: number;
	readonly files: number;
	readonly accounts: number;
	readonly subscriptions?: number;
}
interface ErasurePreview extends ErasureTarget {
	readonly title: string;
	readonly counts: ErasureCounts;
	readonly accounts: readonly string[];
	readonly postsLeft: number;
	readonly isRepeated: boolean;
}
interface ErasureRecord {
	readonly id: string;
	readonly at: string;
	readonly by: string;
	readonly kind: ErasureKind;
	readonly counts: ErasureCounts;
}
interface ErasureTarget {
	readonly kind: ErasureKind;
	readonly id: string;
	readonly withPosts?: boolean;
}
interface Erasures {
	look(target: ErasureTarget): Promise<ErasurePreview | undefined>;
	erase(target: ErasureTarget, by: string, progress?: (commentsErased: number) => void): Promise<ErasureRecord | undefined>;
	begin(target: ErasureTarget, by: string): Promise<{
		readonly record: ErasureRecord;
		readonly isDone: boolean;
	} | undefined>;
	running(): readonly RunningErasure[];
	again(): Promise<number>;
	list(): Promise<readonly ErasureRecord[]>;
	onErased(listener: (postId: string) => void): () => void;
}
interface Excerpt {
	readonly title: readonly Piece[];
	readonly text: readonly Piece[];
}
interface Fault {
	readonly code: FaultCode;
	readonly values: Readonly<Record<string, string | number>>;
}
interface FetchOptions {
	readonly wholeMs?: number;
	readonly accept?: string;
	readonly agent?: string;
	readonly signal?: AbortSignal;
	readonly onAnswer?: (address: string, type: string, links?: string) => void;
}
interface Fetched {
	readonly context: CausalContext;
	readonly siblings: readonly Sibling[];
}
interface FileToImport extends SentFile$1 {
	readonly others?: AsyncIterable<SentFile$1>;
	readonly isFetching: boolean;
	readonly oldSite?: string | undefined;
	readonly encoding?: string | undefined;
	readonly isDryRun?: true;
}
interface Flags {
	readonly commentsClosed?: boolean;
	readonly pinned?: boolean;
	readonly unlisted?: boolean;
}
interface Frame {
	readonly settings: SiteSettings;
	readonly speech: Speech;
	readonly menu: SiteSettings["menu"];
	readonly logoSize: PictureSize | undefined;
	readonly tags: readonly TagCount[];
	readonly newest: readonly PostEntry[];
	readonly nextPublicationMs: number | undefined;
	readonly spamKilled: number | undefined;
	readonly hasSpamCheck: boolean;
	readonly isWhole: boolean;
}
interface Frames {
	load(): Promise<Frame>;
	demand(): Promise<Frame>;
	settings(): Promise<SiteSettings>;
	known(): Frame;
	months(): Promise<readonly string[]>;
	drop(postId?: string): void;
}
interface GetOptions extends CallOptions {
	readonly r?: Quorum;
	readonly pr?: Quorum;
	readonly basicQuorum?: boolean;
	readonly notFoundOk?: boolean;
	readonly head?: boolean;
	readonly deletedContext?: boolean;
	readonly known?: Fetched;
	readonly everywhere?: boolean;
	readonly firstOwnerOnly?: boolean;
}
interface Home {
	readonly url: string;
	readonly site: string;
	readonly id: string;
	readonly revision: string;
	readonly kind?: Kind;
}
interface Home$1 {
	readonly bucket: string;
	readonly types: readonly string[];
}
interface HttpConfig {
	readonly publicUrl: string;
	readonly trustProxy: number;
	readonly secret: string;
	readonly setup?: SetupOffer | undefined;
	readonly sendsMail?: boolean;
}
interface ImportCounts {
	readonly created: number;
	readonly updated: number;
	readonly unchanged: number;
	readonly failed: number;
}
interface ImportLog {
	begin(name: string, sinceMs: number): Promise<() => Promise<void>>;
	readonly note: NoteSteps;
	steps(logged: LoggedImport): Promise<readonly ImportStep[]>;
	list(): Promise<readonly LoggedImport[]>;
	close(): Promise<void>;
	remove(logged: LoggedImport): Promise<void>;
}
interface ImportResult extends ImportCounts {
	readonly brings: "posts" | "comments" | "blog";
	readonly closed?: number;
	readonly missingFiles?: number;
	readonly isStopped: boolean;
}
interface ImportRuns {
	isOneOpen(): Promise<boolean>;
	begin(): Promise<void>;
	end(): Promise<void>;
}
interface ImportState {
	readonly file: string;
	readonly state: "arriving" | "running" | "done" | "failed";
	readonly progress?: {
		readonly done: number;
		readonly total: number;
		readonly what: string;
	};
	readonly lines: readonly string[];
	readonly results?: readonly ImportResult[];
	readonly encodings?: readonly string[];
	readonly undone?: UndoResult;
	readonly isUndo?: true;
	readonly dryRun?: string;
}
interface Imports {
	last(): ImportState | undefined;
	begin(file: FileToImport): Promise<void>;
	undo?(logged: {
		readonly id: string;
		readonly name: string;
	}): void;
	confirm?(dryRun: string): void;
	pack?(signal: AbortSignal): Promise<{
		readonly bytes: AsyncIterable<Uint8Array>;
		readonly byteLength: number;
	}>;
}
interface IndexDifference {
	readonly kind: "missing" | "stale" | "extra" | "unreadable";
	readonly object: string;
	readonly id: string;
	readonly detail: string;
}
interface IndexEntry {
	readonly field: string;
	readonly value: string;
}
interface IndexJobs {
	rebuild(progress?: (done: number) => void): Promise<{
		readonly posts: number;
		readonly written: number;
	}>;
	verify(progress?: (done: number) => void): Promise<readonly IndexDifference[]>;
}
interface IndexPage {
	readonly entries: readonly {
		readonly key: string;
		readonly term?: string;
	}[];
	readonly continuation: Uint8Array | undefined;
}
interface IndexQuery extends CallOptions {
	readonly type: string;
	readonly bucket: string;
	readonly field: string;
	readonly equals?: string;
	readonly from?: string;
	readonly to?: string;
	readonly returnTerms?: boolean;
	readonly maxResults?: number;
	readonly continuation?: Uint8Array | undefined;
}
interface IndexState {
	readonly posts: number;
	readonly known: number;
	readonly bytes: number;
	readonly isFull: boolean;
}
interface Issue extends Reason {
	readonly field: string;
}
interface Journal {
	append(text: string): void;
	close(): void;
	remove(): void;
}
interface Journals {
	begin(name: string): Journal;
	left(): readonly {
		readonly name: string;
		readonly text: string;
	}[];
}
interface Judgement {
	readonly verdict: CheckRecord["would"];
	readonly check: CheckRecord;
}
interface Keeper {
	start(): void;
	stop(): Promise<void>;
	state(): KeeperState;
	verifiedAtMs(): Promise<number | undefined>;
}
interface KeeperState {
	readonly isRunning: boolean;
	readonly verifiedAtMs?: number;
	readonly tookMs?: number;
	readonly differences?: number;
	readonly healed?: number;
}
interface KeptState extends IndexState {
	readonly isWhole: boolean;
	readonly unread: number;
	readonly archive: number | undefined;
}
interface Kind {
	readonly name: string;
	readonly schema: KindSchema;
}
interface KindChange {
	readonly name: string;
	readonly schema: KindSchema | null;
}
interface KindField {
	readonly type: "string" | "number" | "integer" | "boolean" | "array";
	readonly title?: string;
	readonly description?: string;
	readonly enum?: readonly string[];
	readonly "x-schema-org"?: readonly string[];
	readonly format?: "date" | "date-time" | "uri";
	readonly items?: {
		readonly type: "string";
	};
	readonly minimum?: number;
	readonly maximum?: number;
}
interface KindSchema {
	readonly type: "object";
	readonly title: string;
	readonly properties: Readonly<Record<string, KindField>>;
	readonly "x-schema-org"?: string;
	readonly "x-template"?: string;
}
interface LaterLetters {
	readonly atMs: number;
	readonly mailed: CommentLetter | undefined;
}
interface LetterProgress {
	readonly toldMs?: number;
	readonly question?: Question;
	readonly delivery?: Delivery;
	readonly isDropped?: boolean;
}
interface Library {
	sites(): readonly OtherSite[];
	open(site: string): Promise<Blog>;
	sitesOf(account: string): Promise<readonly OtherSite[]>;
	ask(site: OtherSite, path: string): Promise<Response>;
	post(of: Pick<Crosspost, "site" | "post">): Promise<PostView | undefined>;
	tell(site: string, postId: string): void;
	onTold(listener: (site: string, postId: string) => void): () => void;
}
interface Links {
	readonly publicUrl: string;
	readonly origin: string;
	readonly isHttps: boolean;
	absolute(path: string): string;
}
interface ListingPage {
	readonly entries: readonly PostEntry[];
	readonly next: string | null;
	readonly total: number;
	readonly nextPublicationMs: number | undefined;
}
interface Listings {
	page(name: AnyListing, at: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly page?: number | undefined;
		readonly olderThan?: string | undefined;
		readonly isHomeOnly?: boolean;
	}, options?: ReadTuning): Promise<ListingPage>;
	tags(): Promise<readonly TagCount[]>;
	months(timeZone?: string): Promise<readonly {
		readonly month: string;
		readonly count: number;
	}[]>;
}
interface LoggedImport {
	readonly id: string;
	readonly name: string;
	readonly sinceMs: number;
	readonly untilMs: number;
}
interface Look {
	readonly preset?: string;
	readonly accent?: string;
	readonly fonts?: string;
	readonly logo?: string;
	readonly icon?: string;
	readonly card?: string;
	readonly home?: string;
	readonly punctuation?: string;
	readonly blocks?: readonly LookBlock[];
	readonly menu?: readonly LookEntry[];
	readonly css?: string;
}
interface LookBlock {
	readonly id: string;
	readonly title?: string;
	readonly isHidden?: boolean;
}
interface LookEntry {
	readonly url: string;
	readonly isHidden?: boolean;
}
interface MadeLately {
	page(key: string, parts: readonly unknown[], data: readonly unknown[], make: () => Page): Page;
}
interface MailedComment extends CommentView {
	readonly wantsAnswers: boolean;
	readonly reader: string;
}
interface MapReduceJob extends CallOptions {
	readonly inputs: readonly JobKey[] | JobBucket;
	readonly query: readonly MapReducePhase[];
}
interface Media {
	put(input: MediaInput): Promise<{
		readonly file: MediaFile;
		readonly isNew: boolean;
	}>;
	open(mark: string): Promise<OpenMedia | undefined>;
	lead(hash: string, formerPaths: readonly string[]): Promise<void>;
	formerlyAt(path: string): Promise<MediaFile | undefined>;
	beginning(mark: string): Promise<Uint8Array | undefined>;
	smaller(mark: string, width: number): Promise<Uint8Array | undefined>;
	keepSmaller(mark: string, width: number, bytes: Uint8Array): Promise<void>;
	page(request: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly find?: string | undefined;
	}): Promise<{
		readonly files: readonly MediaFile[];
		readonly next: string | null;
		readonly unread: readonly string[];
	}>;
}
interface MediaAdded {
	readonly atMs: number;
	readonly by: string;
}
interface MediaFile {
	readonly hash: string;
	readonly name: string;
	readonly shortName?: string;
	readonly byteLength: number;
	readonly contentType: string;
	readonly width?: number;
	readonly height?: number;
	readonly addedAt: string | null;
	readonly by: string;
}
interface MediaInput {
	readonly bytes: Uint8Array;
	readonly name: string;
	readonly contentType: string;
	readonly by: string;
	readonly size?: {
		readonly width: number;
		readonly height: number;
	} | undefined;
}
interface MediaValue {
	readonly schema: 1;
	readonly hash: string;
	readonly byteLength: number;
	readonly chunkCount: number;
	readonly chunkBytes: number;
	readonly contentType: string;
	readonly names: readonly string[];
	readonly shortName?: string | undefined;
	readonly added?: MediaAdded | undefined;
	readonly pixels?: readonly [
		width: number,
		height: number
	] | undefined;
	readonly formerly?: readonly string[] | undefined;
}
interface Meeting {
	readonly post: PostView;
	readonly others: readonly {
		readonly window: string;
		readonly account: string;
		readonly text: string;
		readonly caret: string;
	}[];
	readonly offer: string | undefined;
	readonly shared: SharedNews | undefined;
}
interface MentionProgress {
	readonly source: string;
	readonly version: string;
	readonly links: readonly string[];
	readonly waiting: readonly string[];
	readonly tries: number;
	readonly dueMs?: number;
}
interface NewsProgress {
	readonly toldMs: number;
	readonly letter?: {
		readonly untilMs: number;
		readonly againMs: number;
	};
}
interface Newsletter {
	readonly postWork: SharedWork;
	readonly questionWork: SharedWork;
	read(): Promise<{
		readonly isOn: boolean;
		readonly posts: readonly Announcement[];
	}>;
	turn(isOn: boolean, by: string): Promise<void>;
	hasNews(): Promise<boolean>;
	announce(): Promise<void>;
	post(id: string): Promise<PostView | undefined>;
	isUnsettled(): boolean;
}
interface NodeBindings {
	readonly incoming?: {
		readonly url?: string;
		readonly headers: Readonly<Record<string, string | string[] | undefined>>;
		readonly socket: {
			readonly remoteAddress?: string | undefined;
		};
	};
	readonly uncachedTurn?: () => Promise<void>;
}
interface NodeHealth {
	readonly address: string;
	readonly isDown: boolean;
	readonly reason: string;
	readonly isStranger?: boolean;
}
interface NodeNumbers {
	readonly gets: number;
	readonly puts: number;
	readonly readRepairs: number;
}
interface NodeTimes {
	readonly address: string;
	readonly reads?: AnswerTimes;
	readonly writes?: AnswerTimes;
}
interface NotFetched {
	readonly reason: string;
	readonly isUnreachable: boolean;
	readonly status?: number;
}
interface OpenConflict extends ConflictPlace {
	readonly id: string;
	readonly base: string | null;
	readonly hidden: string;
	readonly shown: string;
	readonly range?: {
		readonly base: readonly [
			number,
			number
		];
		readonly hidden: readonly [
			number,
			number
		];
		readonly shown: readonly [
			number,
			number
		];
	};
}
interface OpenMedia extends MediaFile {
	bytes(start?: number, end?: number): AsyncIterable<Uint8Array>;
}
interface OtherCentre {
	readonly name: string;
	readonly ageMs: number;
	readonly isSilent: boolean;
}
interface OtherSite {
	readonly name: string;
	readonly url: string;
}
interface OtherSites {
	list(): Promise<readonly OtherSite[]>;
	add(site: OtherSite, by: string, firstUrl?: string): Promise<OtherSite>;
	remove(name: string, by: string): Promise<boolean>;
}
interface OwnTuning extends ReadTuning {
	readonly seen?: readonly string[];
}
interface Page {
	readonly status: number;
	readonly headers: Readonly<Record<string, string>>;
	readonly body: string | PageBody;
	readonly dependsOn: readonly string[];
	readonly expiresAtMs?: number | undefined;
	readonly freshMs?: number | undefined;
	readonly isMissing?: boolean;
	readonly isUnbounded?: boolean;
	readonly isKept?: boolean;
	readonly post?: Pick<PostView, "id" | "author" | "startedBy">;
}
interface PageServer {
	cached(make: (c: Context<Env>, isOwn: boolean) => Promise<Page>): (c: Context<Env>) => Promise<Response>;
	once(c: Context<Env>, page: Page): Promise<Response>;
	privately(c: Context<Env>, page: Page): Promise<Response>;
	fromMemory(request: Request, bindings: NodeBindings | undefined): Response | Promise<Response> | undefined;
	isRenewed(request: Request, bindings: NodeBindings | undefined): boolean;
}
interface Passkey {
	readonly id: string;
	readonly publicKey: string;
	readonly agent: string;
	readonly addedAtMs: number;
	readonly usedAtMs: number;
	readonly counter: number;
}
interface Passkeys {
	of(name: string): Promise<readonly Passkey[]>;
	add(name: string, passkey: Omit<Passkey, "addedAtMs" | "usedAtMs">): Promise<boolean>;
	remove(name: string, id: string): Promise<void>;
	use(name: string, use: Pick<Passkey, "id" | "usedAtMs" | "counter">): Promise<AuthorView | undefined>;
}
interface Passwords {
	hash(password: string): Promise<string>;
	verify(password: string, encoded: string): Promise<{
		readonly isRight: boolean;
		readonly isDated: boolean;
	}>;
}
interface PictureSize {
	readonly width: number;
	readonly height: number;
}
interface Pictures {
	canScale(): Promise<boolean>;
	scale(bytes: Uint8Array, width: number): Promise<Uint8Array>;
}
interface Piece {
	readonly text: string;
	readonly isMatch: boolean;
}
interface PostEntry extends Omit<PostRow, "relations"> {
	readonly id: string;
	readonly revision: string;
}
interface PostFields extends TextFields, Flags {
	readonly title: string;
	readonly body: string;
	readonly tags: readonly string[];
	readonly tagNames?: readonly string[];
	readonly slug: string;
	readonly status: PostStatus;
	readonly kind: PostKind;
	readonly author: string;
	readonly publishedAt: string | null;
	readonly aliases: readonly string[];
	readonly relations?: readonly Relation[];
	readonly carries?: Crosspost;
	readonly withdrawn?: string;
	readonly feedId?: string;
	readonly revisedAt?: string;
	readonly type?: string;
	readonly data?: PostData;
}
interface PostNews {
	readonly post: PostView;
	readonly changedMs: number;
	readonly isErased?: true;
}
interface PostRow {
	readonly slug: string;
	readonly title: string;
	readonly summary: string;
	readonly tags: readonly string[];
	readonly tagNames?: readonly string[];
	readonly kind: PostKind;
	readonly author: string;
	readonly publishedAt: string;
	readonly updatedAt: string;
	readonly relations?: readonly Relation[];
	readonly carries?: Crosspost;
}
interface PostStep {
	readonly kind: "post";
	readonly id: string;
	readonly before: readonly string[];
	readonly after: readonly string[];
}
interface PostView extends PostFields, Publication {
	readonly id: string;
	readonly slug: string;
	readonly startedBy?: string;
	readonly updatedAt: string;
	readonly savedAt: string;
	readonly formerSlugs?: readonly string[];
	readonly home?: Home;
	readonly revision: string;
	readonly conflicts: readonly OpenConflict[];
	readonly isPending: boolean;
	readonly isSpreading?: true;
}
interface PostWalk {
	changedSince(sinceMs: number): AsyncIterable<readonly {
		readonly id: string;
		readonly changedMs: number;
	}[]>;
	restoredAtMs(): Promise<number>;
	look(ids: readonly string[], options?: ReadTuning): Promise<ReadonlyMap<string, PostNews>>;
	onSeen(listener: (news: PostNews) => void): () => void;
}
interface Posts {
	freshId(): string;
	create(input: PostInput, options: CreateOptions): Promise<Saved>;
	save(id: string, input: PostInput, options: SaveOptions): Promise<Saved | undefined>;
	complete(id: string): Promise<void>;
	listMany(): Promise<void>;
	read(id: string, options?: OwnTuning): Promise<PostView | undefined>;
	bySlug(slug: string, options?: ReadTuning): Promise<SlugAnswer>;
	byAlias(path: string): Promise<SlugAnswer>;
	holder(address: PostAddress): Promise<string | undefined>;
	revisions(id: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly seen?: readonly string[];
	}): Promise<{
		readonly revisions: readonly RevisionSummary[];
		readonly next: string | null;
	} | undefined>;
	revision(id: string, revision: string): Promise<PostFields | undefined>;
	revisionAt(id: string, revision: string): Promise<RevisionView | undefined>;
	conflicts(id: string, options?: OwnTuning): Promise<readonly ConflictView[] | undefined>;
}
interface PreflistEntry {
	readonly partition: number;
	readonly node: string;
	readonly isPrimary: boolean;
}
interface Publication extends Pick<PostFields, "status" | "publishedAt"> {
	readonly isDatedBySave?: true;
}
interface PublishedComment {
	readonly comment: MailedComment;
	readonly publishedMs: number;
	readonly answered: MailedComment | undefined;
	readonly postTitle: string;
	readonly mailed: CommentLetter | undefined;
}
interface PutOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly w?: Quorum;
	readonly dw?: Quorum;
	readonly pw?: Quorum;
	readonly returnBody?: boolean;
	readonly ifNoneMatch?: boolean;
	readonly ifNotModified?: boolean;
	readonly ownersOnly?: boolean;
	readonly isRepeatable?: boolean;
}
interface Question {
	readonly frequency: Frequency;
	readonly dueMs: number | null;
}
interface QueuePage {
	readonly comments: readonly QueuedComment[];
	readonly next: string | null;
	readonly searched: number;
	readonly unread: readonly string[];
}
interface QueueRequest {
	readonly status: CommentStatus;
	readonly limit: number;
	readonly cursor?: string | undefined;
	readonly find?: string | undefined;
	readonly sinceMs?: number;
}
interface QueuedCheck extends Omit<CheckRecord, "permalink"> {
	readonly isOfThisText: boolean;
}
interface QueuedComment extends CommentView {
	readonly seen: string;
	readonly decision: {
		readonly status: CommentStatus;
		readonly by: string;
		readonly at: string;
		readonly isOfThisText: boolean;
	};
	readonly post: QueuedPost | undefined;
	readonly check: QueuedCheck | undefined;
	readonly report: Pick<CommentReport, "want" | "state"> | undefined;
}
interface ReadTuning {
	readonly r?: Quorum;
	readonly unchangedSinceMs?: number;
}
interface ReaderChoices {
	readonly wants: boolean | undefined;
	readonly askedMs: number;
	readonly stopped: ReadonlyMap<string, number>;
}
interface Reason {
	readonly message: string;
	readonly fault?: Fault | undefined;
}
interface Register<T> {
	readonly value: T;
	readonly clock: number;
	readonly by: string;
	readonly returnsTo?: number;
}
interface Related {
	of(post: PostView, frame: Pick<Frame, "tags" | "nextPublicationMs">, around: readonly PostEntry[]): Promise<readonly PostEntry[]>;
	month(name: string): Promise<readonly PostEntry[]>;
	relations(post: PostView, language: string): Promise<RelatedToPost | undefined>;
	readonly forget: (postId: string) => void;
}
interface RelatedEntry extends PostEntry {
	readonly relations: readonly Relation[];
}
interface RelatedPosts {
	readonly translations: readonly RelatedEntry[];
	readonly parts: readonly RelatedEntry[];
	readonly others: readonly RelatedEntry[];
	readonly total: number;
}
interface RelatedToPost {
	readonly mentions: readonly RelatedEntry[];
	readonly mentionsTotal: number;
	readonly parts: readonly RelatedEntry[];
	readonly series: readonly Series[];
	readonly translations: readonly Translation[];
	readonly slugs: readonly string[];
}
interface Relation {
	readonly type: string;
	readonly to: string;
	readonly properties?: RelationProperties;
}
interface Relations {
	namesOf(post: PostView): Promise<readonly string[]>;
	to(targets: readonly string[], limit: number): Promise<RelatedPosts>;
	beside(targets: readonly string[], part: Pick<PostView, "id" | "publishedAt"> & {
		readonly relations: readonly Relation[];
	}): Promise<{
		readonly before?: RelatedEntry;
		readonly after?: RelatedEntry;
	}>;
	page(target: string, at: {
		readonly limit: number;
		readonly cursor?: string | undefined;
	}): Promise<{
		readonly entries: readonly RelatedEntry[];
		readonly next: string | null;
	}>;
}
interface RenderedPost extends AtAGlance {
	readonly html: string;
	readonly description: string;
	readonly gzipBytes: number;
}
interface RenderedPosts {
	render(post: RenderedInput): Promise<RenderedPost>;
	preview(text: Pick<PostView, "id" | "body" | "summary">): Promise<RenderedPost>;
	close(): Promise<void>;
}
interface ReportedFinding {
	readonly isWrong: boolean;
	readonly what: string;
	readonly advice: string | undefined;
}
interface ReportedNode {
	readonly address: string;
	readonly name: string | undefined;
	readonly version: string;
	readonly isStranger?: boolean;
	readonly roundTripMs: number;
	readonly reads: AnswerTimes$1 | undefined;
	readonly writes: AnswerTimes$1 | undefined;
	readonly numbers: NodeNumbers | undefined;
}
interface RevisionSummary {
	readonly id: string;
	readonly parents: readonly string[];
	readonly by: string;
	readonly with?: readonly string[];
	readonly savedAt: string;
	readonly title: string;
	readonly slug: string;
	readonly changed: readonly PostFieldName[];
	readonly hasNewData?: true;
	readonly isRelated?: true;
	readonly opened: number;
	readonly settled: number;
}
interface RevisionView {
	readonly id: string;
	readonly parents: readonly string[];
	readonly by: string;
	readonly savedAt: string;
	readonly fields: PostFields;
	readonly conflicts: readonly OpenConflict[];
}
interface RiakHealth {
	readonly up: number;
	readonly of: number;
	readonly changedAtMs: number;
	readonly nodes?: readonly NodeHealth[];
	readonly refusal?: string;
}
interface RiakLogin {
	readonly user: string;
	readonly password: string;
	readonly ca?: string;
	readonly certificate?: {
		readonly cert: string;
		readonly key: string;
	};
	readonly mayBePlain: boolean;
}
interface Ring {
	start(): Promise<void>;
	stop(): void;
	state(): RingState;
}
interface RingState {
	readonly isSettled: boolean;
	readonly nodes?: readonly string[];
	readonly fallbacks?: number;
	readonly troubleAgeMs?: number;
	readonly incompleteNodes?: readonly string[];
	readonly centre?: string;
	readonly otherCentres?: readonly OtherCentre[];
	readonly lateSinceMs?: number;
}
interface RunningErasure extends ErasureRecord {
	readonly commentsErased: number;
	readonly hasFailed: boolean;
}
interface SaveOptions extends WriteTuning {
	readonly ifMatch: readonly string[] | "*";
	readonly mode: "replace" | "change";
	readonly by: string;
	readonly resolves?: readonly string[];
	readonly together?: WrittenTogether | undefined;
	readonly returnsTo?: readonly string[] | undefined;
}
interface Saved {
	readonly post: PostView;
	readonly merge: MergeOutcome;
	readonly changed: boolean;
	readonly own: readonly string[];
	readonly isTrailing: boolean;
	readonly cameIn: readonly CameIn[];
}
interface Search {
	start(): void;
	stop(): Promise<void>;
	state(): KeptState;
	find(query: string, at: {
		readonly offset: number;
		readonly limit: number;
	}, signal?: AbortSignal): Promise<SearchAnswer>;
}
interface SearchAnswer {
	readonly results: readonly SearchResult[];
	readonly total: number;
	readonly isLoose: boolean;
	readonly meant: string | undefined;
	readonly state: KeptState;
}
interface SearchResult extends Excerpt {
	readonly post: PostView;
}
interface SentFile {
	readonly name: string;
	readonly bytes: Uint8Array;
}
interface SentFile$1 {
	readonly name: string;
	readonly bytes: AsyncIterable<Uint8Array>;
}
interface SentMentions {
	readonly work: SharedWork;
	sinceMs(): Promise<number | undefined>;
	due(): Promise<readonly string[]>;
	read(postId: string): Promise<MentionProgress | undefined>;
	write(postId: string, progress: MentionProgress): Promise<void>;
}
interface Series {
	readonly title: string;
	readonly about: Named | undefined;
	readonly place: number | undefined;
	readonly before: Named | undefined;
	readonly after: Named | undefined;
}
interface ServedSites {
	counts(): {
		readonly listed: number;
		readonly awake: number;
	};
	refresh(): Promise<void>;
	invite(site: OtherSite, account: string, by: string): Promise<string | undefined>;
}
interface SessionView {
	readonly id: string;
	readonly startedAt: string;
	readonly seenAt: string;
	readonly agent: string;
}
interface Sessions {
	start(account: AuthorView, about: {
		readonly agent: string;
	}): Promise<{
		readonly token: string;
		readonly id: string;
	}>;
	authenticate(token: string): Promise<{
		readonly id: string;
		readonly account: AuthorView;
	} | undefined>;
	end(name: string, id: string): Promise<boolean>;
	endAll(name: string, by: string): Promise<AuthorView | undefined>;
	list(account: AuthorView): Promise<readonly SessionView[]>;
}
interface SettingsOptions {
	readonly isGuess?: boolean;
}
interface SettingsStep {
	readonly kind: "settings";
	readonly before: SiteValue;
	readonly after: SiteValue;
}
interface SetupOffer {
	isOpen(): boolean;
	stateOf(token: string): "open" | "wrong" | "used" | "expired";
	use<T>(make: () => Promise<T>): Promise<T | "used">;
}
interface SharedNews {
	readonly stamp: string;
	readonly isFull: boolean;
	readonly isSaved: boolean;
	readonly change?: {
		readonly update: string;
		readonly snapshot: string;
	};
	readonly basis?: {
		readonly post: PostView;
		readonly isIncluded: boolean;
	};
	readonly start?: {
		readonly snapshot: string;
		readonly patches: readonly (readonly [
			from: number,
			to: number,
			text: string
		])[];
	};
}
interface SharedReport {
	readonly text: string;
	readonly has: string;
	readonly stamp: string;
	readonly basis: string;
	readonly caret: string;
	readonly typed?: {
		readonly update: string;
		readonly since: string;
		readonly client: number;
	} | undefined;
	readonly joining?: {
		readonly body: string;
		readonly mark: string;
	} | undefined;
}
interface SharedSave {
	readonly writers: readonly string[];
	readonly resolves: readonly string[];
}
interface SharedWork {
	doneMs(): Promise<number>;
	take(): Promise<boolean>;
	done(atMs?: number): Promise<void>;
	release(): Promise<void>;
}
interface Sibling {
	readonly value: Uint8Array;
	readonly contentType: string;
	readonly indexes: readonly IndexEntry[];
	readonly userMeta: Readonly<Record<string, string>>;
	readonly isTombstone: boolean;
	readonly vtag: string;
	readonly lastModifiedMs: number;
}
interface SiblingState {
	readonly largest: number;
	readonly merges: number;
	readonly refused: number;
}
interface SiteDates {
	longDate(iso: string): string;
	wholeDay(date: string): string;
	shortDate(iso: string): string;
	shortDateOfYear(iso: string): string;
	commentDate(iso: string): string;
	exactDate(iso: string): string;
	timeOfDay(ms: number): string;
	exactTime(ms: number): string;
	month(month: string): string;
	monthOfYear(number: string): string;
	shortMonth(number: string): string;
	year(year: string): string;
}
interface SiteLink {
	readonly name: string;
	readonly url: string;
}
interface SiteSettings {
	readonly title: string;
	readonly tagline: string;
	readonly about: string;
	readonly aboutPicture: string;
	readonly colophon: string;
	readonly stuff: readonly {
		readonly name: string;
		readonly url: string;
	}[];
	readonly menu: readonly {
		readonly name: string;
		readonly url: string;
	}[];
	readonly language: string;
	readonly timeZone: string;
	readonly spamSince: number | null;
	readonly spamBefore: number;
	readonly comments: "open" | "closed";
	readonly commentDays: number | null;
	readonly webmentions: "on" | "off";
	readonly views: "on" | "off";
	readonly look: Look;
	readonly kinds: readonly Kind[];
}
interface SiteValue {
	readonly schema: 1;
	readonly title?: Register<string>;
	readonly tagline?: Register<string>;
	readonly about?: Register<string>;
	readonly colophon?: Register<string>;
	readonly stuff?: Register<readonly SiteLink[]>;
	readonly menu?: Register<readonly SiteLink[]>;
	readonly aboutPicture?: Register<string>;
	readonly language?: Register<string>;
	readonly timeZone?: Register<string>;
	readonly spamSince?: Register<number | null>;
	readonly spamBefore?: Register<number>;
	readonly comments?: Register<"open" | "closed">;
	readonly commentDays?: Register<number | null>;
	readonly webmentions?: Register<"on" | "off">;
	readonly views?: Register<"on" | "off">;
	readonly look?: Register<Look>;
	readonly kinds?: readonly StoredKind[];
	readonly tagAddresses?: readonly TagAddress[];
}
interface SpamCheck {
	check(submission: Submission): Promise<Verdict>;
	report(kind: "spam" | "ham", submission: Submission): Promise<ReportAnswer>;
	verifyKey(): Promise<KeyAnswer>;
	state(): CheckState;
	refusal?(): string | undefined;
	stop(): void;
}
interface SpamJudge {
	judge(input: CommentInput, sender: CommentSender): Promise<Judgement>;
	refusal(): string | undefined;
}
interface SpamReports {
	waiting(): Promise<{
		readonly due: readonly string[];
		readonly count: number;
		readonly isMore: boolean;
	}>;
	claim(key: string): Promise<DueReport | undefined>;
	accepted(report: DueReport): Promise<void>;
	forget(): Promise<number>;
	counted(): number | undefined;
	onDue(listener: () => void): () => void;
}
interface Speech {
	readonly words: Words;
	readonly admin: AdminWords;
	readonly dates: SiteDates;
	readonly isEnglish: boolean;
	readonly isRightToLeft: boolean;
	readonly number: (count: number) => string;
	readonly form: (forms: Forms, count: number) => string;
	readonly list: (texts: readonly string[]) => string;
	readonly comma: string;
	readonly stop: string;
	readonly compare: (a: string, b: string) => number;
}
interface StoreErrorOptions extends ErrorOptions {
	readonly node?: string | undefined;
}
interface StoredKind {
	readonly name: string;
	readonly schema: Register<StoredSchema | null>;
}
interface Submission extends Omit<CommentText, "clock">, CommentVisitor {
	readonly createdAtMs: number;
	readonly permalink: string;
	readonly isEdit: boolean;
	readonly language?: string | undefined;
	readonly said?: "true" | "false";
}
interface Subscriber {
	readonly reader: string;
	readonly email: string;
	readonly state: SubscriberState;
	readonly createdMs: number;
	readonly toldMs: number;
	readonly askedMs: number;
	readonly question: Question | undefined;
	readonly delivery: Delivery;
}
interface SubscriberRow {
	readonly email: string;
	readonly state: Subscription;
	readonly createdMs: number | undefined;
}
interface SubscriberStep {
	readonly kind: "subscriber";
	readonly hash: string;
}
interface Subscribers {
	read(reader: string): Promise<Subscriber | undefined>;
	ask(email: string, frequency: Frequency): Promise<void>;
	onAsked(listener: () => void): () => void;
	choose(reader: string, subscription: Subscription, by: string): Promise<Subscriber | undefined>;
	bring(row: SubscriberRow, how?: {
		readonly note?: NoteSteps;
		readonly isDryRun?: boolean;
	}): Promise<boolean>;
	count(state: SubscriberState): Promise<number>;
	list(state: SubscriberState, part?: {
		skip: number;
		limit: number;
	}): AsyncIterable<Subscriber>;
	due(shelf: LetterShelf, untilMs: number): AsyncIterable<string>;
	note(reader: string, progress: LetterProgress): Promise<void>;
	forgetUnconfirmed(): Promise<void>;
}
interface Sweeper {
	start(): void;
	stop(): Promise<void>;
	sweepOnce(sinceMs: number): Promise<{
		readonly seen: number;
		readonly healed: number;
	}>;
	healed(): number;
}
interface TagAddress {
	readonly at: string;
	readonly tag: string;
}
interface TagCount {
	readonly tag: string;
	readonly name: string;
	readonly count: number;
}
interface TakenBack {
	readonly comments: Readonly<Record<"deleted" | "restored" | "kept", number>>;
	readonly settings: number;
	readonly subscribers: number;
}
interface TextFields {
	readonly summary: string;
}
interface Timer {
	cancel(): void;
}
interface Together {
	meet(postId: string, report: WindowReport, admit: (post: PostView) => void): Promise<Meeting | undefined>;
	aboutSave(postId: string, mark: string, was: readonly string[]): Promise<SharedSave>;
}
interface TokenHolder {
	readonly id: string;
	readonly name: string;
	readonly scope: Scope;
	readonly app?: AppGrant & {
		readonly account: AuthorView;
	};
	readonly known: ReadonlyMap<string, string>;
}
interface TokenInput {
	readonly name: string;
	readonly scope: Scope;
	readonly expiresAt?: string | null;
	readonly secret?: string;
}
interface TokenView {
	readonly id: string;
	readonly name: string;
	readonly scope: Scope;
	readonly createdAt: string;
	readonly expiresAt: string | null;
	readonly usedAt: string | null;
	readonly app?: string;
}
interface Tokens {
	create(input: TokenInput): Promise<TokenView & {
		readonly token: string;
	}>;
	list(): Promise<readonly TokenView[]>;
	authenticate(token: string): Promise<{
		readonly name: string;
		readonly scope: Scope;
	} | undefined>;
	end(id: string): Promise<boolean>;
}
interface Translation extends Named {
	readonly language: string;
}
interface UndoResult {
	readonly deleted: number;
	readonly restored: number;
	readonly kept: number;
	readonly staying: readonly {
		readonly id: string;
		readonly title: string;
	}[];
	readonly comments: number;
	readonly settings: number;
	readonly subscribers: number;
}
interface Uploads {
	receive<T>(request: Request, act: (files: readonly SentFile[]) => Promise<T>): Promise<T>;
	hold<T>(bytesMax: number, act: () => Promise<T>): Promise<T>;
}
interface ViewReport {
	readonly days: readonly {
		readonly day: string;
		readonly views: number;
	}[];
	readonly posts: Ranking;
	readonly referrers: Ranking;
}
interface Views {
	count(timeZone: string, postId?: string, referrer?: string): void;
	keepIn(journals: Journals): void;
	report(timeZone: string, days: number): Promise<ViewReport>;
}
interface Web {
	readonly blog: Blog;
	readonly crossposts: Crossposts;
	readonly clock: Clock;
	readonly log: Log;
	readonly config: HttpConfig;
	readonly cluster?: () => Promise<ClusterReport>;
	readonly imports?: Imports;
	readonly sites?: ServedSites;
	readonly library?: Library;
	readonly isFurtherSite: boolean;
	readonly search?: Search;
	readonly pictures?: Pictures;
	readonly downloads?: Downloads;
	readonly sendLetter?: (letter: Readonly<Record<"id" | "blog" | "subject" | "text", string>>, to: string) => Promise<void>;
	readonly assets: Assets;
	readonly links: Links;
	readonly rendered: RenderedPosts;
	readonly pages: PageServer;
	readonly writer: (headers: Headers) => Promise<Writer | undefined>;
	readonly frames: Frames;
	readonly related: Related;
	readonly made: MadeLately;
	readonly uploads: Uploads;
	readonly spam: SpamJudge;
}
interface WholeFile {
	read(): Promise<Uint8Array | undefined>;
	replace(bytes: Uint8Array): Promise<void>;
}
interface WindowReport {
	readonly window: string;
	readonly count: number;
	readonly account: string;
	readonly isClosed: boolean;
	readonly was: readonly string[];
	readonly shared?: SharedReport | undefined;
}
interface WriteTuning {
	readonly w?: Quorum;
	readonly dw?: Quorum;
}
interface Writer {
	readonly name: string;
	readonly displayName: string;
}
interface WrittenTogether {
	readonly mark: string;
	readonly writers: readonly string[];
}
type AdminWords = Words["admin"];
type AnyListing = ListingName | {
	readonly kind: "author";
	readonly author: string;
} | {
	readonly kind: "pinned";
};
type AppOptions = OnMachine<AppDeps> & {
	readonly beside?: BlogApp;
};
type AuthorProfile = Pick<AuthorView, "displayName" | "email" | "url">;
type BroughtAs = "created" | "updated" | "unchanged";
type CausalContext = Uint8Array & {
	readonly [brand]: "CausalContext";
};
type CheckState = "well" | "unset" | "away" | "refused";
type ClientOptions = OnMachine<ConnectOptions> & {
	readonly dice?: Random;
};
type CommentLetter = "question" | "answer";
type CommentStamp = "good" | "young" | "old" | "absent" | "forged" | "exempt";
type CommentStatus = "approved" | "pending" | "spam" | "deleted";
type ContentHash = `'sha256-${string}'`;
type CopyStep = {
	readonly kind: "post";
	readonly id: string;
	readonly view: PostView | undefined;
} | {
	readonly kind: "rest";
} | {
	readonly kind: "copy";
	readonly copy: Copy;
} | {
	readonly kind: "gap";
	readonly gap: CopyGap;
};
type CopyType = "posts" | "revisions" | "drafts" | "comments" | "media" | "sites" | "counters" | "quarantine";
type DataValue = string | number | boolean | readonly string[];
type Encoding = "br" | "gzip" | "identity";
type Env = {
	Bindings: NodeBindings;
	Variables: {
		isDressed?: true;
	};
};
type ErasureKind = "post" | "comment" | "person";
type FaultCode = keyof typeof faults;
type Forms = {
	readonly other: string;
} & {
	readonly [form in Exclude<Intl.LDMLPluralRule, "other">]?: string;
};
type Frequency = "each" | "weekly";
type ImportStep = PostStep | CommentStep | SettingsStep | SubscriberStep;
type JobBucket = {
	readonly type: string;
	readonly bucket: string;
} & ({
	readonly field?: never;
} | {
	readonly field: string;
	readonly equals: string;
} | {
	readonly field: string;
	readonly from: string;
	readonly to: string;
});
type JobFunction = {
	readonly arg?: JsonValue;
	readonly keep?: boolean;
} & ({
	readonly language: "erlang";
	readonly module: string;
	readonly function: string;
} | {
	readonly language: "javascript";
	readonly source: string;
} | {
	readonly language: "javascript";
	readonly name: string;
});
type JobKey = Location & {
	readonly keyData?: JsonValue;
};
type JsonValue = null | boolean | number | string | readonly JsonValue[] | {
	readonly [name: string]: JsonValue;
};
type JudgePassword = (password: string, known: readonly string[]) => Promise<string | undefined>;
type KeyAnswer = {
	readonly kind: "valid";
} | {
	readonly kind: "invalid";
} | {
	readonly kind: "refused";
	readonly reason: string;
} | {
	readonly kind: "unset";
} | {
	readonly kind: "unknown";
	readonly reason: string;
};
type LetterShelf = Frequency | "again" | "question" | "unconfirmed";
type ListingName = {
	readonly kind: "all";
} | {
	readonly kind: "tag";
	readonly tag: string;
} | {
	readonly kind: "month";
	readonly month: string;
	readonly timeZone?: string;
};
type LogLevel = "debug" | "info" | "warn" | "error";
type MakeConnection = (options: ConnectionOptions) => Connection;
type MapReducePhase = {
	readonly map: JobFunction;
} | {
	readonly reduce: JobFunction;
};
type MergeOutcome = "none" | "clean" | "conflict" | "pending";
type Named = Pick<PostEntry, "slug" | "kind" | "title">;
type NoteSteps = (steps: readonly ImportStep[]) => Promise<void>;
type OfMachine = "clock" | "random" | "log" | "passwords";
type OnMachine<T> = Omit<T, OfMachine> & Partial<Pick<T, OfMachine & keyof T>>;
type OpenOptions = OnMachine<BlogOptions> & {
	readonly dice?: Random;
	readonly beside?: Blog;
};
type PhrasesOf<File> = {
	readonly [Key in keyof File as Key extends `${infer Name}_${Intl.LDMLPluralRule}` ? Name : Key]: Key extends `${string}_${Intl.LDMLPluralRule}` ? Forms : File[Key] extends string ? string : PhrasesOf<File[Key]>;
};
type PostAddress = {
	readonly slug: string;
} | {
	readonly alias: string;
};
type PostData = Readonly<Record<string, DataValue>>;
type PostFieldName = Exclude<keyof PostFields, (typeof unnamed)[number]>;
type PostInput = Partial<PostFields>;
type PostKind = "post" | "page";
type PostStatus = "draft" | "published" | "deleted";
type PresetName = (typeof presetNames)[number];
type QueuedPost = Pick<PostFields, "title" | "slug" | "kind" | "status">;
type Quorum = "one" | "quorum" | "all" | "default" | number;
type Ranking = readonly (readonly [
	name: string,
	views: number
])[];
type ReaderChoice = "mail" | "post" | "none";
type RelationProperties = Readonly<Record<string, string | number>>;
type RenderedInput = Pick<PostView, "id" | "revision" | "body" | "summary" | "home">;
type ReportAnswer = "accepted" | "refused" | "later";
type Role = "admin" | "editor" | "author";
type Scope = "read" | "write" | "admin";
type SettingsChange = Partial<Omit<SiteSettings, "kinds">> & {
	readonly kinds?: readonly KindChange[];
};
type Shelf = "draft" | "scheduled" | "published" | "deleted" | "conflict" | "unlisted";
type SlugAnswer = {
	readonly kind: "post";
	readonly post: PostView;
} | {
	readonly kind: "moved";
	readonly slug: string;
	readonly kindOfPost: PostKind;
} | {
	readonly kind: "gone";
} | {
	readonly kind: "hidden";
} | {
	readonly kind: "none";
};
type StoreChange = {
	readonly kind: "post";
	readonly id: string;
	readonly slugs: readonly string[];
	readonly listings: readonly ListingName[];
	readonly related?: readonly string[];
} | {
	readonly kind: "comment";
	readonly postId: string;
} | {
	readonly kind: "settings";
};
type StoredSchema = KindSchema & {
	readonly "x-order"?: readonly string[];
};
type SubscriberState = Subscription | "unconfirmed";
type Subscription = Frequency | "left" | "dropped";
type Verdict = {
	readonly kind: "ham";
} | {
	readonly kind: "spam";
} | {
	readonly kind: "discard";
} | {
	readonly kind: "unknown";
	readonly reason: string;
};
type Words = PhrasesOf<typeof en>;

export {};
declare const en: any;
