import { Hono } from 'hono';

declare const brand: unique symbol;
export declare abstract class StoreError extends Error {
	abstract readonly code: StoreErrorCode;
	abstract readonly outcome: Outcome;
	readonly node: string | undefined;
	constructor(message: string, options?: StoreErrorOptions);
}
export declare class InvalidInputError extends StoreError {
	readonly code = "BLOG_INVALID_INPUT";
	readonly outcome = "definite";
	readonly issues: readonly {
		readonly field: string;
		readonly message: string;
	}[];
	constructor(issues: readonly {
		readonly field: string;
		readonly message: string;
	}[]);
}
export declare class OperationError extends StoreError {
	readonly code: StoreErrorCode;
	readonly outcome: Outcome;
	constructor(code: StoreErrorCode, message: string, outcome?: Outcome, options?: StoreErrorOptions);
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
export declare function connectRiak(options: ConnectOptions): Promise<RiakKv>;
export declare function createApp(deps: AppDeps): BlogApp;
export declare function openBlog(options: BlogOptions): Promise<Blog>;
export interface Blog {
	readonly site: string;
	readonly posts: Posts;
	readonly desk: Desk;
	readonly drafts: Drafts;
	readonly listings: Listings;
	readonly comments: Comments;
	readonly reports: SpamReports;
	readonly tokens: Tokens;
	readonly authors: Authors;
	readonly sessions: Sessions;
	readonly media: Media;
	readonly jobs: IndexJobs;
	readonly walk: PostWalk;
	readonly copies: Copies;
	readonly importRuns: ImportRuns;
	readonly sweeper: Sweeper;
	readonly keeper: Keeper;
	readonly ring: Ring;
	siblings(): SiblingState;
	spamReport(): Promise<{
		readonly killed: number;
	} | undefined>;
	settings(): Promise<SiteSettings>;
	changeSettings(change: Partial<SiteSettings>, by: string): Promise<SiteSettings>;
	onChange(listener: (change: StoreChange) => void): () => void;
	health(): Promise<{
		readonly answers: boolean;
		readonly isSettled: boolean;
	}>;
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
export interface Dice {
	uint32(): number;
	bytes(count: number): Uint8Array;
}
export interface Location {
	readonly type: string;
	readonly bucket: string;
	readonly key: string;
}
export interface Log {
	write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void;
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
	preflist(at: Location): Promise<readonly PreflistEntry[]>;
	mapReduce(job: MapReduceJob): Promise<readonly JsonValue[]>;
	updateCounter(at: Location, amount: number, options?: CallOptions): Promise<number>;
	fetchCounter(at: Location, options?: CallOptions): Promise<number | undefined>;
	health(): RiakHealth;
	times?(): readonly NodeTimes[];
	counts(): Readonly<Record<string, number>>;
	stop(): Promise<void>;
}
export type Outcome = "definite" | "indefinite";
export type StoreErrorCode = "BLOG_QUORUM_UNMET" | "BLOG_TIMEOUT" | "BLOG_UNAVAILABLE" | "BLOG_OVERLOADED" | "BLOG_NO_BUCKET_TYPE" | "BLOG_SECURITY_ON" | "BLOG_NO_INDEXES" | "BLOG_REFUSED_BY_RIAK" | "BLOG_BAD_REQUEST" | "BLOG_UNREADABLE_VALUE" | "BLOG_TOO_LARGE" | "BLOG_UNSETTLED" | "BLOG_NOT_A_REVISION" | "BLOG_INVALID_INPUT" | "BLOG_KEY_REUSED";
interface AnswerTimes {
	readonly median: number;
	readonly slow: number;
}
interface AnswerTimes$1 {
	readonly median: number;
	readonly slow: number;
}
interface AppDeps {
	readonly blog: Blog;
	readonly clock: Clock;
	readonly log: Log;
	readonly config: HttpConfig;
	readonly cluster?: () => Promise<ClusterReport>;
	readonly search?: Search;
	readonly spam?: {
		readonly check: SpamCheck;
		readonly mode: "act" | "log";
	};
	readonly copies?: {
		readonly file: WholeFile;
		readonly version: string;
	};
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
	verify(name: string, password: string): Promise<AuthorView | undefined>;
	change(name: string, profile: Partial<AuthorProfile>, by: string): Promise<AuthorView | undefined>;
	setPassword(name: string, password: string, by: string): Promise<AuthorView | undefined>;
	setRole(name: string, role: Role, by: string): Promise<AuthorView | undefined>;
	close(name: string, by: string): Promise<AuthorView | undefined>;
}
interface BlogOptions {
	readonly riak: RiakKv;
	readonly clock: Clock;
	readonly dice: Dice;
	readonly log: Log;
	readonly passwords: Passwords;
	readonly site: string;
	readonly isSingleNode?: boolean;
	readonly isAlone?: boolean;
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
	readonly fields: readonly (keyof PostFields)[];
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
interface CommentInput {
	readonly author: string;
	readonly email?: string;
	readonly url?: string;
	readonly body: string;
	readonly parent?: string | null;
}
interface CommentPick {
	readonly id: string;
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
interface CommentToBring {
	readonly id: string;
	readonly parent: string | null;
	readonly author: string;
	readonly email: string;
	readonly url: string;
	readonly body: string;
	readonly status: CommentStatus;
	readonly createdAt: string;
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
		readonly idempotencyKey?: string;
		readonly postIsKnown?: boolean;
	}): Promise<{
		readonly comment: CommentView;
		readonly changed: boolean;
	} | undefined>;
	edit(id: string, change: {
		readonly body: string;
	}, judged?: {
		readonly verdict: "approved" | "pending" | "spam";
		readonly check?: CheckRecord;
	}): Promise<CommentView | undefined>;
	bring(postId: string, comments: readonly CommentToBring[]): Promise<BroughtComments>;
	discard(): void;
	moderate(id: string, status: CommentStatus, by: string, options?: Pick<CommentPick, "seen" | "was">): Promise<CommentView | undefined>;
	read(id: string): Promise<CommentView | undefined>;
	ofPost(postId: string, page: {
		readonly limit: number;
		readonly cursor?: string;
		readonly all?: boolean;
		readonly order?: "oldest first" | "newest first";
	}): Promise<{
		readonly comments: readonly CommentView[];
		readonly next: string | null;
		readonly total: number;
	}>;
	cursorAt(comment: Pick<CommentView, "id" | "createdAt">): string;
	counts(postIds: readonly string[]): Promise<ReadonlyMap<string, number>>;
	queue(request: QueueRequest): Promise<QueuePage>;
	queueCount(status: CommentStatus): Promise<BoundedCount>;
	moderateMany(picks: readonly CommentPick[], status: CommentStatus, by: string): Promise<readonly DecidedComment[]>;
}
interface ConflictSide {
	readonly revision: string;
	readonly by: string;
	readonly savedAt: string;
	readonly text: string;
	readonly isUnreadable: boolean;
}
interface ConflictView {
	readonly id: string;
	readonly field: keyof PostFields;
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
	readonly dice: Dice;
	readonly log: Log;
	readonly mayStartDown?: boolean;
	readonly callOwn?: CallOwn;
}
interface Connection {
	readonly remote: string;
	onData(receive: (chunk: Uint8Array) => void): void;
	onClose(closed: () => void): void;
	write(bytes: Uint8Array): boolean;
	onDrain(drained: () => void): void;
	pause(): void;
	resume(): void;
	end(): void;
	destroy(): void;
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
	bring(copy: Copy): Promise<BroughtAs>;
	bringMedia(copy: Copy, bytes: Uint8Array): Promise<BroughtAs>;
	exportedAtMs(): Promise<number | undefined>;
	noteExport(begunMs: number): Promise<void>;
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
interface DecidedComment {
	readonly id: string;
	readonly outcome: "done" | "changed" | "gone" | "failed";
}
interface DeleteOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly rw?: Quorum;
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
	readonly kind?: PostKind;
	readonly find?: string;
	readonly by?: string;
	readonly limit: number;
	readonly cursor?: string;
}
interface DraftSave {
	readonly fields: PostInput;
	readonly basedOn: readonly string[];
	readonly replaces: readonly string[];
	readonly id?: string;
}
interface DraftVersion {
	readonly id: string;
	readonly fields: PostFields;
	readonly basedOn: readonly string[];
	readonly savedAt: string;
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
		readonly cursor?: string;
	}): Promise<{
		readonly drafts: readonly DraftView[];
		readonly next: string | null;
	}>;
	settle(postId: string, author: string, versions: readonly string[]): Promise<void>;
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
}
interface Excerpt {
	readonly title: readonly Piece[];
	readonly text: readonly Piece[];
}
interface Fetched {
	readonly context: CausalContext;
	readonly siblings: readonly Sibling[];
}
interface GetOptions extends CallOptions {
	readonly r?: Quorum;
	readonly pr?: Quorum;
	readonly basicQuorum?: boolean;
	readonly notFoundOk?: boolean;
	readonly head?: boolean;
	readonly deletedContext?: boolean;
}
interface HttpConfig {
	readonly publicUrl: string;
	readonly trustProxy: number;
	readonly secret: string;
	readonly setup?: SetupOffer;
}
interface ImportRuns {
	isOneOpen(): Promise<boolean>;
	begin(): Promise<void>;
	end(): Promise<void>;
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
	readonly continuation?: Uint8Array;
}
interface IndexState {
	readonly posts: number;
	readonly known: number;
	readonly bytes: number;
	readonly isFull: boolean;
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
	readonly archive: number | undefined;
}
interface ListingPage {
	readonly entries: readonly PostEntry[];
	readonly next: string | null;
	readonly total: number;
	readonly nextPublicationMs: number | undefined;
}
interface Listings {
	page(name: ListingName, at: {
		readonly limit: number;
		readonly cursor?: string;
		readonly page?: number;
		readonly olderThan?: string;
	}, options?: ReadTuning): Promise<ListingPage>;
	tags(): Promise<readonly {
		readonly tag: string;
		readonly count: number;
	}[]>;
	months(): Promise<readonly {
		readonly month: string;
		readonly count: number;
	}[]>;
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
	open(hash: string): Promise<OpenMedia | undefined>;
	beginning(hash: string): Promise<Uint8Array | undefined>;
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
	readonly added?: MediaAdded | undefined;
	readonly pixels?: readonly [
		width: number,
		height: number
	] | undefined;
}
interface NodeBindings {
	readonly incoming?: {
		readonly url?: string;
		readonly headers: Readonly<Record<string, string | string[] | undefined>>;
		readonly socket: {
			readonly remoteAddress?: string | undefined;
		};
	};
}
interface NodeHealth {
	readonly address: string;
	readonly isDown: boolean;
	readonly reason: string;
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
interface OpenConflict {
	readonly id: string;
	readonly field: keyof PostFields;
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
interface OwnTuning extends ReadTuning {
	readonly seen?: readonly string[];
}
interface Passwords {
	hash(password: string): Promise<string>;
	verify(password: string, encoded: string): Promise<{
		readonly isRight: boolean;
		readonly isDated: boolean;
	}>;
}
interface Piece {
	readonly text: string;
	readonly isMatch: boolean;
}
interface PostEntry {
	readonly id: string;
	readonly slug: string;
	readonly title: string;
	readonly summary: string;
	readonly tags: readonly string[];
	readonly kind: PostKind;
	readonly author: string;
	readonly publishedAt: string;
	readonly updatedAt: string;
	readonly revision: string;
}
interface PostFields {
	readonly title: string;
	readonly body: string;
	readonly summary: string;
	readonly tags: readonly string[];
	readonly slug: string;
	readonly status: PostStatus;
	readonly kind: PostKind;
	readonly author: string;
	readonly publishedAt: string | null;
	readonly aliases: readonly string[];
}
interface PostNews {
	readonly post: PostView;
	readonly changedMs: number;
}
interface PostView {
	readonly id: string;
	readonly slug: string;
	readonly title: string;
	readonly body: string;
	readonly summary: string;
	readonly tags: readonly string[];
	readonly status: PostStatus;
	readonly kind: PostKind;
	readonly author: string;
	readonly startedBy?: string;
	readonly publishedAt: string | null;
	readonly updatedAt: string;
	readonly aliases: readonly string[];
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
	look(ids: readonly string[]): Promise<ReadonlyMap<string, PostNews>>;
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
		readonly cursor?: string;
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
interface PutOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly w?: Quorum;
	readonly dw?: Quorum;
	readonly pw?: Quorum;
	readonly returnBody?: boolean;
	readonly ifNoneMatch?: boolean;
	readonly ifNotModified?: boolean;
	readonly isRepeatable?: boolean;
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
	readonly cursor?: string;
	readonly find?: string;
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
	readonly roundTripMs: number;
	readonly reads: AnswerTimes$1 | undefined;
	readonly writes: AnswerTimes$1 | undefined;
	readonly numbers: NodeNumbers | undefined;
}
interface RevisionSummary {
	readonly id: string;
	readonly parents: readonly string[];
	readonly by: string;
	readonly savedAt: string;
	readonly title: string;
	readonly slug: string;
	readonly changed: readonly (keyof PostFields)[];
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
}
interface SaveOptions extends WriteTuning {
	readonly ifMatch: readonly string[] | "*";
	readonly mode: "replace" | "change";
	readonly by: string;
	readonly resolves?: readonly string[];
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
interface SetupOffer {
	isOpen(): boolean;
	stateOf(token: string): OfferState;
	use<T>(make: () => Promise<T>): Promise<T | "used">;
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
	readonly spamSince: number | null;
	readonly spamBefore: number;
}
interface SpamCheck {
	check(submission: Submission): Promise<Verdict>;
	report(kind: "spam" | "ham", submission: Submission): Promise<ReportAnswer>;
	verifyKey(): Promise<KeyAnswer>;
	state(): CheckState;
	stop(): void;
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
interface StoreErrorOptions extends ErrorOptions {
	readonly node?: string | undefined;
}
interface Submission {
	readonly author: string;
	readonly email: string;
	readonly url: string;
	readonly body: string;
	readonly createdAtMs: number;
	readonly permalink: string;
	readonly address: string;
	readonly userAgent: string;
	readonly referrer: string;
	readonly isEdit: boolean;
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
interface Timer {
	cancel(): void;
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
interface WholeFile {
	read(): Promise<Uint8Array | undefined>;
	replace(bytes: Uint8Array): Promise<void>;
}
interface WriteTuning {
	readonly w?: Quorum;
	readonly dw?: Quorum;
}
type AuthorProfile = Pick<AuthorView, "displayName" | "email" | "url">;
type BroughtAs = "created" | "updated" | "unchanged";
type CallOwn = (at: {
	readonly host: string;
	readonly port: number;
}) => Connection | undefined;
type CausalContext = Uint8Array & {
	readonly [brand]: "CausalContext";
};
type CheckState = "well" | "unset" | "away" | "refused";
type CommentStamp = "good" | "young" | "old" | "absent" | "forged" | "exempt";
type CommentStatus = "approved" | "pending" | "spam" | "deleted";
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
type Env = {
	Bindings: NodeBindings;
	Variables: {
		isDressed?: true;
	};
};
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
type KeyAnswer = {
	readonly kind: "valid";
} | {
	readonly kind: "invalid";
} | {
	readonly kind: "unset";
} | {
	readonly kind: "unknown";
	readonly reason: string;
};
type ListingName = {
	readonly kind: "all";
} | {
	readonly kind: "tag";
	readonly tag: string;
} | {
	readonly kind: "month";
	readonly month: string;
};
type LogLevel = "debug" | "info" | "warn" | "error";
type MapReducePhase = {
	readonly map: JobFunction;
} | {
	readonly reduce: JobFunction;
};
type MergeOutcome = "none" | "clean" | "conflict" | "pending";
type OfferState = "open" | "wrong" | "used" | "expired";
type PostAddress = {
	readonly slug: string;
} | {
	readonly alias: string;
};
type PostInput = Partial<Pick<PostFields, "title" | "body" | "summary" | "tags" | "slug" | "status" | "kind" | "publishedAt" | "author" | "aliases">>;
type PostKind = "post" | "page";
type PostStatus = "draft" | "published" | "deleted";
type QueuedPost = Pick<PostFields, "title" | "slug" | "kind" | "status">;
type Quorum = "one" | "quorum" | "all" | "default" | number;
type ReportAnswer = "accepted" | "refused" | "later";
type Role = "admin" | "editor" | "author";
type Scope = "read" | "write" | "admin";
type Shelf = "draft" | "scheduled" | "published" | "deleted" | "conflict";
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
} | {
	readonly kind: "comment";
	readonly postId: string;
} | {
	readonly kind: "settings";
};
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

export {};
