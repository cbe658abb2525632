import { Context, Hono } from 'hono';
import { EventEmitter } from 'node:events';

declare class PageBody {
	#private;
	readonly tag: string;
	constructor(text: string, isSentOnce?: boolean);
	get bytes(): number;
	compressed(): Promise<void>;
	encoded(acceptEncoding: string | undefined): Encoded | Promise<Encoded>;
	get packed(): Buffer | undefined;
	text(): Promise<string>;
}
declare const baselineNames: readonly [
	"language",
	"commentsClosed",
	"pinned",
	"unlisted",
	"math"
];
declare const basicNames: readonly [
	"title",
	"body",
	"tags",
	"slug",
	"kind",
	"author",
	"aliases",
	"language",
	"math",
	"comments",
	"relations",
	"at",
	"exact",
	"zone",
	"summary"
];
declare const blogAliases: {
	readonly desk: "adminPosts";
	readonly together: "collaboration";
	readonly copies: "backups";
	readonly keeper: "indexScheduler";
	readonly answers: "replyNotifications";
	readonly walk: "postScan";
	readonly others: "otherSites";
	readonly mailing: "moderationEmailJob";
	readonly leadToTags: "addTagRedirects";
	readonly tagAddresses: "tagRedirects";
	readonly posts: {
		readonly listMany: "flushListings";
		readonly holder: "findOwnerId";
	};
	readonly postScan: {
		readonly look: "readMany";
	};
	readonly tokens: {
		readonly end: "revoke";
	};
	readonly sessions: {
		readonly end: "revoke";
		readonly endAll: "revokeAll";
	};
	readonly passkeys: {
		readonly of: "list";
	};
	readonly drafts: {
		readonly of: "listByAuthor";
		readonly putAside: "archive";
	};
	readonly backups: {
		readonly bring: "restore";
		readonly takeBack: "undoRestore";
		readonly bringMedia: "restoreMedia";
	};
	readonly collaboration: {
		readonly meet: "sync";
		readonly aboutSave: "prepareSave";
	};
	readonly comments: {
		readonly bring: "importMany";
	};
	readonly moderationEmailJob: {
		readonly take: "acquire";
	};
	readonly replyNotifications: {
		readonly told: "markSent";
		readonly work: {
			readonly take: "acquire";
		};
	};
	readonly mentions: {
		readonly work: {
			readonly take: "acquire";
		};
	};
	readonly erasures: {
		readonly look: "preview";
		readonly again: "reapply";
	};
	readonly media: {
		readonly lead: "addRedirects";
		readonly formerlyAt: "findByFormerPath";
		readonly smaller: "readResized";
		readonly keepSmaller: "storeResized";
	};
	readonly views: {
		readonly keepIn: "useJournals";
	};
	readonly subscribers: {
		readonly ask: "requestConfirmation";
		readonly bring: "importOne";
		readonly note: "recordProgress";
	};
	readonly newsletter: {
		readonly turn: "setEnabled";
		readonly postWork: {
			readonly take: "acquire";
		};
		readonly questionWork: {
			readonly take: "acquire";
		};
	};
};
declare const brand: unique symbol;
declare const callKinds: {
	readonly ping: "read";
	readonly serverInfo: "read";
	readonly get: "short read";
	readonly put: "write";
	readonly delete: "write";
	readonly listKeys: "read";
	readonly listBuckets: "read";
	readonly queryIndex: "short read";
	readonly bucketProps: "read";
	readonly setBucketProps: "write";
	readonly resetBucketProps: "write";
	readonly typeProps: "read";
	readonly setTypeProps: "write";
	readonly preflist: "short read";
	readonly mapReduce: "read";
	readonly fetchCounter: "short read";
	readonly updateCounter: "write";
};
declare const checkboxNames: readonly [
	"pinned",
	"unlisted"
];
declare const dateOrders: readonly [
	"newest",
	"oldest"
];
declare const declared: {
	readonly language: {
		readonly kind: "language";
		readonly charsMax: number;
		readonly default: "";
		readonly description: "A BCP 47 tag such as `de` or `pt-BR`, or empty for the site\u2019s language.";
	};
	readonly commentsClosed: {
		readonly kind: "flag";
		readonly default: false;
		readonly description: "Closes the post to new comments. If false, the `comments` and `commentDays` settings apply.";
	};
	readonly pinned: {
		readonly kind: "flag";
		readonly default: false;
		readonly description: "Shows the post first on the home page.";
	};
	readonly unlisted: {
		readonly kind: "flag";
		readonly default: false;
		readonly description: "Excludes the post from listings, feeds, the sitemap, search and email. Its URL still works.";
	};
	readonly math: {
		readonly kind: "flag";
		readonly default: false;
		readonly description: "Renders `$\u2026$`, `\\(\u2026\\)`, `\\[\u2026\\]` and TeX environments as math. `$$\u2026$$` and `math` fences always render.";
	};
	readonly canonicalUrl: {
		readonly kind: "url";
		readonly charsMax: number;
		readonly default: "";
		readonly description: "The http(s) URL of the original, if the post was first published elsewhere. Otherwise empty.";
	};
};
declare const exportedTypes: readonly [
	"posts",
	"revisions",
	"drafts",
	"comments",
	"media",
	"sites",
	"counters",
	"quarantine"
];
declare const faults: {
	readonly empty: "must not be empty";
	readonly tooLong: "at most {count} characters";
	readonly bytes: "at most {count} bytes as UTF-8";
	readonly most: "at most {count}";
	readonly least: "at least {count}";
	readonly number: "must be a number";
	readonly integer: "must be a whole number";
	readonly webAddress: "must be a URL, for example {example}";
	readonly path: "must be one line, without control characters";
	readonly choice: "must be one of {choices}";
	readonly email: "must be a valid email address";
	readonly slug: "must not contain slashes or consecutive dots";
	readonly slugLetters: "must contain a letter or a digit";
	readonly alias: "must not contain \".\" or \"..\" as a path segment";
	readonly relationHow: "add the relation type, as in \u201Ccites: {post}\u201D";
	readonly relationTo: "add the related post, as in \u201C{how}: my-first-post\u201D";
	readonly relationPlace: "the part number must be a whole number, as in \u201Cpart of: my-series (2)\u201D";
	readonly erased: "This post has been permanently erased. Copy your text into a new post.";
	readonly accountName: "use only letters a to z, digits, dots, hyphens and underscores, starting with a letter or a digit (at most {count} characters)";
	readonly ownName: "this name is reserved; choose another";
	readonly taken: "\"{name}\" is already taken";
	readonly unseenRetraction: "this was changed or removed after you opened the page; review it and try again";
	readonly passwordShort: "use at least {count} characters, for example several words";
	readonly weakPassword: "{why}";
	readonly passwordsDiffer: "the passwords do not match";
	readonly role: "This requires the {needed} role. Your role is {role}.";
	readonly draftsOnly: "Contributors cannot publish or change a published post. Ask an editor to do it.";
	readonly othersText: "This post belongs to another account. To hand it over to you, an editor must change its byline to your username, \u201C{author}\u201D, and update the post or save the draft (Ctrl+S).";
	readonly unsignedText: "This post belongs to someone else. Authors can only edit their own posts.";
	readonly discarded: "Somebody discarded these changes while you were editing. You can restore them from the history.";
	readonly otherWriter: "You are now signed in as {name}, but you made these changes as {writer}.";
	readonly fileEmpty: "the file is empty";
	readonly fileSize: "The maximum file size is {size} MB ({bytes} bytes).";
	readonly filesComing: "other uploads are in progress; try again shortly";
	readonly heic: "Most browsers cannot display HEIC. Save the photo as JPEG and upload it again.";
	readonly notMediaKind: "Unsupported file type. Choose an image (PNG, JPEG, GIF, WebP, AVIF, SVG), PDF, video (MP4, WebM) or audio file (MP3, M4A, Ogg).";
	readonly cutOff: "The upload was incomplete. Upload the file again.";
	readonly importSize: "The maximum upload size is {size} GB. Import larger files with \u201Cringpost import FILE\u201D on the server.";
	readonly importing: "{file} is being imported; wait for it to finish";
	readonly language: "must be a language tag such as en, de or pt-BR";
	readonly timeZone: "must be a time zone such as Europe/Berlin, Asia/Tokyo or UTC";
	readonly year: "must be a year from {first} to {last}, or empty";
	readonly wholeNumber: "must be a whole number from {first} to {last}";
	readonly linkName: "line {line}: add a label before the URL";
	readonly linkAddress: "line {line}: must end with a URL, or a path that starts with /";
	readonly pictureAddress: "must be a URL that starts with https://, or a path that starts with /";
	readonly kindFields: "{kind}: at most {count} fields";
	readonly templateField: "{kind}: {gap} in the template does not match any field";
	readonly templateText: "{kind}: {gap} in the template must be on a line of its own";
	readonly notTheme: "the file is not a Ringpost theme: \"ringpost\": \"theme\" is missing";
	readonly themeJson: "the file is not a valid theme: {why}";
	readonly siteName: "use only letters, digits, dots, hyphens and underscores (at most {count})";
	readonly siteAddress: "must be a URL without a path, such as {example}";
	readonly siteTaken: "the site \"{name}\" already uses {host}";
	readonly sitesMost: "a server can host at most {count} sites";
	readonly privateHost: "{host} is a private address; to allow it, add it to RINGPOST_WEBHOOK_HOSTS on the server";
	readonly urlCredentials: "must not contain a username or password";
	readonly webhookEvents: "select at least one event";
	readonly webhookLimit: "a site can have at most {count} webhooks";
	readonly firstSite: "\"{name}\" is the primary site of this server; set its URL with RINGPOST_URL";
	readonly firstSiteAt: "the primary site already uses {host}";
	readonly hostWithoutName: "the primary site is served at {host}; give this site its own hostname";
};
declare const jobPhases: readonly [
	"posts",
	"listings",
	"comments",
	"catalogs"
];
declare const jobStates: readonly [
	"running",
	"completed",
	"failed",
	"interrupted"
];
declare const jobTypes: readonly [
	"verify",
	"rebuild"
];
declare const presetNames: readonly [
	"quiet",
	"magazine",
	"workshop",
	"poster",
	"letter"
];
declare const snapshotReasons: readonly [
	"periodic",
	"deletion",
	"discard",
	"restore",
	"conflict",
	"superseded"
];
declare const statuses: readonly [
	"approved",
	"pending",
	"spam",
	"deleted"
];
declare const storeStates: readonly [
	"unreachable",
	"degraded",
	"rebalancing",
	"recovering",
	"healthy"
];
declare const unreportedFields: readonly [
	"tagNames",
	"relations",
	"carries",
	"withdrawn",
	"feedId",
	"revisedAt",
	"webOnly",
	"inReview",
	"isDoubtful",
	"slugSource",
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
	constructor(code: StoreErrorCode, detail: string | Reason, outcome?: Outcome, options?: StoreErrorOptions);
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
export declare function connectRiak({ dice, callOwn: _ignored, ...options }: ClientOptions): Promise<RiakKv>;
export declare function createApp(options: AppOptions): BlogApp;
export declare function openBlog({ dice, beside, ...options }: OpenOptions): Promise<Blog$1>;
export declare function openStore(options: StoreOptions): Promise<SiteStore>;
export interface BlogApp extends Hono<Env> {
	start(): Promise<void>;
	close(): Promise<void>;
}
export interface ChangeQuery {
	readonly since?: string | null | undefined;
	readonly limit?: number | undefined;
}
export interface Clock {
	nowMs(): number;
	monotonicMs(): number;
	after(delayMs: number, task: () => void): Timer;
	afterTurn(task: () => void): void;
}
export interface Comment extends Pick<CommentView, "id" | "postId" | "parent" | "author" | "email" | "url" | "body" | "status" | "createdAt"> {
	readonly revision?: string;
}
export interface CommentPage extends Page {
	readonly comments: readonly Comment[];
}
export interface ContentStore extends Store {
	readonly posts: Store["posts"] & {
		resolve(base: Pick<Post, "id" | "revision">, resolutions: readonly ConflictResolution[], options?: Pick<WriteOptions, "by">): Promise<Post>;
		render(post: Pick<Post, "body"> & Pick<PostChange, "summary" | "math">): Promise<{
			readonly html: string;
			readonly excerpt: string;
		}>;
		revisions(id: string, paging?: Paging): Promise<RevisionPage | undefined>;
		revision(id: string, revision: string): Promise<PostRevision | undefined>;
	};
	readonly comments: Omit<Store["comments"], "list"> & {
		list(postId: string, paging?: Paging): Promise<CommentPage & {
			readonly total: number;
		}>;
		render(comment: Pick<Comment, "body">): Promise<{
			readonly html: string;
		}>;
	};
	readonly media: {
		upload(file: {
			readonly name: string;
			readonly bytes: Uint8Array | ArrayBuffer;
		}, options?: WriteOptions): Promise<StoredFile>;
		list(query?: Paging & {
			readonly find?: string | undefined;
		}): Promise<MediaPage>;
		delete(hash: string, options?: Pick<WriteOptions, "by">): Promise<void>;
		fetch(request: Request): Promise<Response>;
	};
	readonly changes: Store["changes"] & {
		watch(query?: ChangeQuery & {
			readonly signal?: AbortSignal | undefined;
		}): AsyncIterableIterator<ChangePage$1>;
	};
	search(query: Paging & {
		readonly q: string;
	}): Promise<SearchPage>;
}
export interface FieldQuery extends Omit<PostQuery$1, "data" | "order"> {
	readonly data?: Readonly<Record<string, string | number | boolean | FieldRange | undefined>> | undefined;
	readonly order?: PostQuery$1["order"] | `data.${string}` | `-data.${string}`;
}
export interface Issue extends Reason {
	readonly field: string;
}
export interface Location {
	readonly type: string;
	readonly bucket: string;
	readonly key: string;
}
export interface Log {
	write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void;
}
export interface MediaPage extends Page {
	readonly media: readonly StoredFile[];
}
export interface NewComment extends Pick<Comment, "author" | "body">, Partial<Pick<Comment, "parent" | "email" | "url">> {
	readonly status?: "approved" | "pending" | "spam";
}
export interface Page {
	readonly next: string | null;
	readonly incomplete: boolean;
}
export interface Paging {
	readonly limit?: number | undefined;
	readonly cursor?: string | null | undefined;
}
export interface Post extends Required<Omit<PostChange, AddedFieldName>>, AddedFields {
	readonly id: string;
	readonly revision: string;
	readonly updatedAt: string;
	readonly conflicts: readonly Pick<Conflict, "id" | "field">[];
	readonly isPublic: boolean;
	readonly isPending: boolean;
}
export interface PostPage extends Page {
	readonly posts: readonly Post[];
	readonly total?: number;
}
export interface PostRevision extends Pick<Post, keyof PostChange>, Pick<RevisionSummary, "id" | "parents" | "by" | "savedAt"> {
	readonly postId: string;
}
export interface Random {
	uint32(): number;
	bytes(count: number): Uint8Array;
}
export interface RevisionPage extends Pick<Page, "next"> {
	readonly revisions: readonly Pick<RevisionSummary, "id" | "parents" | "by" | "savedAt" | "title" | "slug" | "changed" | "hasNewData" | "isRelated" | "opened" | "settled" | "with">[];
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
	listKeys(of: BucketLocation, options?: CallOptions): Promise<readonly string[]>;
	listBuckets(type: string, options?: CallOptions): Promise<readonly string[]>;
	queryIndex(query: IndexQuery): Promise<IndexPage>;
	bucketProps(of: BucketLocation): Promise<BucketProps>;
	setBucketProps(of: BucketLocation, props: BucketProps): Promise<void>;
	resetBucketProps(of: BucketLocation): Promise<void>;
	typeProps(type: string): Promise<BucketProps>;
	setTypeProps(type: string, props: BucketProps): Promise<void>;
	preflist(at: Location, options?: CallOptions): Promise<readonly PreflistEntry[]>;
	mapReduce(job: MapReduceJob): Promise<readonly JsonValue[]>;
	updateCounter(at: Location, amount: number, options?: CallOptions): Promise<number>;
	fetchCounter(at: Location, options?: CallOptions): Promise<number | undefined>;
	health(): RiakHealth;
	times?(): readonly NodeTimes[];
	onCall?(listener: (call: CompletedCall) => void): () => void;
	counts(): Readonly<Record<string, number>>;
	stop(): Promise<void>;
}
export interface SearchPage extends PostPage {
	readonly posts: readonly (Post & {
		readonly snippet: string;
	})[];
	readonly total: number;
	readonly isLoose: boolean;
	readonly meant: string | null;
}
export interface Siblings {
	readonly vclock: string;
	readonly siblings: readonly SiblingView[];
	readonly merged: Post | null;
}
export interface SiteStore extends ContentStore {
	readonly posts: Omit<ContentStore["posts"], "list"> & {
		list(query?: FieldQuery): Promise<PostPage>;
	};
	readonly contentTypes: {
		list(): Promise<{
			readonly contentTypes: readonly ContentType$1[];
		}>;
		set(type: ContentType$1 | {
			readonly name: string;
			readonly schema: null;
		}, options?: Pick<WriteOptions, "by">): Promise<void>;
	};
}
export interface Store {
	readonly posts: {
		create(fields: PostChange & {
			readonly title: string;
		}, options?: WriteOptions): Promise<Post>;
		get(id: string): Promise<Post | undefined>;
		list(query?: PostQuery$1): Promise<PostPage>;
		update(base: Pick<Post, "id" | "revision">, change: PostChange & {
			readonly resolves?: readonly string[];
		}, options?: WriteOptions): Promise<Post>;
		delete(base: Pick<Post, "id" | "revision">, options?: WriteOptions): Promise<Post>;
		conflicts(id: string): Promise<readonly Conflict[] | undefined>;
		siblings(id: string): Promise<Siblings | undefined>;
	};
	readonly comments: {
		add(postId: string, fields: NewComment, options?: Pick<WriteOptions, "idempotencyKey">): Promise<Comment>;
		get(postId: string, id: string): Promise<Comment | undefined>;
		list(postId: string, paging?: Paging): Promise<CommentPage>;
		queue(query?: Paging & {
			readonly status?: CommentStatus | undefined;
		}): Promise<CommentPage>;
		moderate(comment: Pick<Comment, "id" | "postId" | "revision">, status: CommentStatus, options?: Pick<WriteOptions, "by">): Promise<Comment>;
	};
	readonly tags: {
		list(): Promise<{
			readonly tags: readonly Tag[];
		}>;
	};
	readonly changes: {
		list(query?: ChangeQuery): Promise<ChangePage$1>;
	};
	close(): Promise<void>;
}
export interface StoredFile extends Pick<MediaFile, "hash" | "name" | "contentType" | "byteLength" | "width" | "height" | "addedAt" | "by"> {
	readonly url: string;
}
export interface Tag {
	readonly tag: string;
	readonly name: string;
	readonly count: number;
}
export interface WriteOptions {
	readonly by?: string;
	readonly idempotencyKey?: string;
}
export type CommentStatus = "approved" | "pending" | "spam" | "deleted";
export type Conflict = Pick<ConflictView, "id" | "field" | "part" | "base" | "hidden" | "shown" | "at">;
export type ConflictResolution = {
	readonly id: string;
	readonly keep: "shown" | "hidden" | "both";
} | {
	readonly id: string;
	readonly text: string;
};
export type Dice = Random;
export type LogLevel = "debug" | "info" | "warn" | "error";
export type Outcome = "definite" | "indefinite";
export type PostChange = Partial<Pick<PostFields, "title" | "slug" | "summary" | "body" | "tags" | "tagNames" | "author"> & Pick<PostFields, "status" | "publishedAt" | "kind" | "relations" | "type" | "data" | "webOnly"> & OptionalFields>;
export type StoreErrorCode = "BLOG_QUORUM_UNMET" | "BLOG_TIMEOUT" | "BLOG_UNAVAILABLE" | "BLOG_OVERLOADED" | "BLOG_NO_BUCKET_TYPE" | "BLOG_SECURITY_ON" | "BLOG_NO_INDEXES" | "BLOG_REFUSED_BY_RIAK" | "BLOG_BAD_REQUEST" | "BLOG_UNREADABLE_VALUE" | "BLOG_TOO_LARGE" | "BLOG_UNSETTLED" | "BLOG_NOT_A_REVISION" | "BLOG_INVALID_INPUT" | "BLOG_KEY_REUSED" | "BLOG_CURSOR_EXPIRED" | "BLOG_NOT_FOUND" | "BLOG_COMMENT_CHANGED";
export type StoreOptions = ({
	readonly data: string;
	readonly nodes?: never;
} | {
	readonly nodes: readonly string[];
	readonly data?: never;
	readonly login?: Pick<RiakLogin, "user" | "password" | "ca" | "certificate">;
	readonly centre?: string;
	readonly testSettleSeconds?: number;
}) & {
	readonly site?: string;
	readonly url?: string;
	readonly log?: Log;
};
interface AdminPostEntry extends Omit<PostView, "body" | "aliases" | "conflicts"> {
	readonly savedBy: string;
	readonly conflicts: number;
}
interface AdminPostList {
	page(request: AdminPostQuery): Promise<AdminPostPage>;
	count(filter: PostStatusFilter, by?: string, viewer?: string): Promise<BoundedCount>;
}
interface AdminPostPage {
	readonly posts: readonly AdminPostEntry[];
	readonly next: string | null;
	readonly searched: number;
	readonly unread: readonly string[];
}
interface AdminPostQuery {
	readonly shelf: PostStatusFilter;
	readonly kind?: PostKind | undefined;
	readonly find?: string | undefined;
	readonly by?: string | undefined;
	readonly viewer?: string | undefined;
	readonly limit: number;
	readonly cursor?: string | undefined;
}
interface Announcement {
	readonly id: string;
	readonly atMs: number;
	readonly isMailed: boolean;
	readonly isPlaceholder?: true;
	readonly publishedMs?: number;
	readonly renewedMs?: number;
	readonly gaps?: readonly QueueGap[];
	readonly requeuedMs?: number;
}
interface AppContext {
	readonly blog: Blog;
	readonly crossposts: Crossposts;
	readonly clock: Clock;
	readonly log: Log;
	readonly config: HttpConfig;
	readonly cluster?: () => Promise<ClusterReport>;
	readonly imports?: Imports;
	readonly sites?: ServedSites;
	readonly library?: Library;
	readonly isAdditionalSite: boolean;
	readonly search?: Search;
	readonly pictures?: ImageScaler;
	readonly downloads?: Downloads;
	readonly webhookClient?: WebhookClient;
	readonly sendLetter?: (email: Readonly<Record<"id" | "blog" | "subject" | "text", string>> & {
		readonly html?: string;
	}, to: string) => Promise<void>;
	readonly testEmails: RateLimit;
	readonly assets: Assets;
	readonly links: Links;
	readonly rendered: RenderedPosts;
	readonly pages: PageServer;
	readonly writer: (headers: Headers) => Promise<Writer | undefined>;
	readonly layoutCache: LayoutCache;
	readonly related: Related;
	readonly renderMemo: RenderMemo;
	readonly uploads: Uploads;
	readonly spam: SpamClassifier;
}
interface AppDeps extends SiteDeps {
	readonly firstApp?: BlogApp | undefined;
}
interface AppGrant {
	readonly client: string;
	readonly grants: readonly string[];
}
interface Apps {
	accountOf(identity: Pick<AuthorView, "name" | "account" | "generation">): Promise<AuthorView | undefined>;
	grant(account: AuthorView, app: AppGrant, secret?: string): Promise<{
		readonly id: string;
		readonly token: string;
	} | undefined>;
	holder(token: string): Promise<TokenHolder | undefined>;
	remember(holder: TokenHolder, revisions: ReadonlyMap<string, string>, accesses?: readonly RevisionAccess[]): Promise<void>;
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
	readonly publishStepScript: Asset;
	readonly imageUploadScript: Asset;
	readonly passkeyScript: Asset;
	readonly icon: Asset;
	readonly themeStyles: Readonly<Record<PresetName | "front" | "home" | "logo", string>>;
	readonly fonts: ReadonlyMap<string, Asset>;
	readonly fontDisplay: "optional" | "block";
	find(path: string): Asset | undefined;
}
interface AtomicFile {
	read(): Promise<Uint8Array | undefined>;
	replace(bytes: Uint8Array): Promise<void>;
}
interface AuthorReadTuning extends ReadTuning {
	readonly seen?: readonly string[];
}
interface AuthorView {
	readonly name: string;
	readonly account: string;
	readonly role: Role | "none";
	readonly roleVersion?: string;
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
	} & Partial<AuthorProfile>, by: string, options?: DisplayedVersion): Promise<AuthorView>;
	read(name: string): Promise<AuthorView | undefined>;
	list(unread?: string[]): Promise<readonly AuthorView[]>;
	sitesOf(name: string, sites: readonly string[]): Promise<readonly string[]>;
	verify(name: string, password: string): Promise<AuthorView | undefined>;
	change(name: string, profile: Partial<AuthorProfile>, by: string): Promise<AuthorView | undefined>;
	setPassword(name: string, password: string, by: string): Promise<AuthorView | undefined>;
	setRole(name: string, role: Role, by: string, options?: DisplayedVersion & {
		readonly reopen?: boolean;
	}): Promise<AuthorView | undefined>;
	close(name: string, by: string): Promise<AuthorView | undefined>;
}
interface BackgroundIndexJobs {
	start(type: IndexJob["type"]): Promise<{
		readonly isStarted: boolean;
		readonly job: IndexJob;
	}>;
	latest(): Promise<IndexJob | undefined>;
	isRunning(): boolean;
}
interface Backups {
	count(): Promise<number>;
	walk(options: {
		readonly addresses: boolean;
	}): AsyncIterable<ExportScanStep>;
	mediaChunks(value: MediaValue): AsyncIterable<Uint8Array>;
	restore(record: ExportRecord, recordSteps?: RecordImportSteps): Promise<RestoreOutcome>;
	compare(record: ExportRecord): Promise<RestoreOutcome>;
	undoRestore(steps: readonly ImportStep[], isDryRun: boolean): Promise<ImportUndoCounts>;
	fieldsAt(id: string, heads: readonly string[]): Promise<PostFields | undefined>;
	restoreMedia(record: ExportRecord, bytes: Uint8Array): Promise<RestoreOutcome>;
	exportedAtMs(): Promise<number | undefined>;
	noteExport(begunMs: number): Promise<void>;
	noteRestored(): Promise<void>;
}
interface Blog {
	readonly site: string;
	readonly posts: Posts;
	readonly adminPosts: AdminPostList;
	readonly drafts: Drafts;
	readonly listings: Listings & PostQueries;
	readonly relations: Relations;
	readonly comments: Comments;
	readonly reports: SpamReports;
	readonly tokens: Tokens;
	readonly apps: Apps;
	readonly authors: Authors;
	readonly sessions: Sessions;
	readonly passkeys: Passkeys;
	readonly workingCopies: WorkingCopies;
	readonly collaboration: Collaboration;
	readonly views: Views;
	readonly media: Media;
	readonly jobs: IndexJobs;
	readonly backgroundJobs: BackgroundIndexJobs;
	readonly postScan: PostScan;
	readonly backups: Backups;
	readonly erasures: Erasures;
	readonly importRuns: ImportRuns;
	readonly importLog: ImportLog;
	readonly jobRunner: JobRunner;
	readonly sweeper: Sweeper;
	readonly indexScheduler: IndexScheduler;
	readonly moderationEmailJob: LeasedJob;
	readonly moderatorEmails: ModeratorEmails;
	readonly replyNotifications: ReplyNotifications;
	readonly mentions: SentMentions;
	readonly subscribers: Subscribers;
	readonly newsletter: Newsletter;
	readonly deliveries: DeliveryRecords;
	readonly ring: Ring;
	readonly monitoring: Monitoring;
	readonly otherSites: OtherSites;
	siblings(): SiblingState;
	spamReport(): Promise<{
		readonly killed: number;
	} | undefined>;
	settings(options?: ReadTuning): Promise<SiteSettings>;
	settingsVersion(): Promise<string>;
	changeSettings(change: SettingsChange, by: string, options?: SettingsOptions): Promise<SiteSettings>;
	hasConfiguredOrigins(): boolean;
	tagRedirects(): Promise<ReadonlyMap<string, string>>;
	addTagRedirects(addresses: ReadonlyMap<string, string>, options?: {
		readonly replace?: boolean;
	}): Promise<void>;
	readonly events: StoreEvents;
	readonly changes: ChangeWatcher;
	readonly changeLog: ChangeLog;
	readonly follower: ChangeFollower;
	readonly webhooks: Webhooks;
	readonly localState: LocalState;
	onChange(listener: (change: StoreChange) => void, options?: {
		poll?: boolean;
	}): () => void;
	health(): Promise<BlogHealth>;
	settle(): Promise<void>;
	stop(): Promise<void>;
}
interface Blog$1 extends WithAliases<Blog, typeof blogAliases> {
	readonly site: string;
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
	readonly judgePassword?: CheckPasswordStrength;
	readonly site: string;
	readonly centre?: string | undefined;
	readonly isSingleNode?: boolean;
	readonly url?: string | undefined;
	readonly isAlone?: boolean;
	readonly firstBlog?: Blog | undefined;
	readonly cacheBytes?: number | undefined;
	readonly eraseFromSearch?: EraseFromSearch | undefined;
}
interface BoundedCount {
	readonly count: number;
	readonly isMore: boolean;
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
	readonly maxTimeoutMs?: number;
	readonly avoid?: string | undefined;
}
interface CatchUpOptions {
	readonly recheck?: "newest" | "day" | "all" | undefined;
	readonly pace?: <T>(request: () => Promise<T>) => Promise<T>;
}
interface Causal<W> extends History {
	readonly id: string;
	readonly heads?: readonly Head<W>[];
}
interface ChangeBatch {
	readonly type: SourceType;
	readonly changes: readonly ChangedKey[];
	readonly isRecheck: boolean;
}
interface ChangeConsumer {
	readonly types: readonly SourceType[];
	readonly checkpoint: CheckpointStore;
	readonly notBeforeMs?: () => Promise<number>;
	readonly includesImports?: boolean;
	readonly comparesEntries?: boolean;
	handle(batch: ChangeBatch): Promise<boolean | {
		readonly failedKeys: readonly string[];
	}>;
}
interface ChangeEntry {
	readonly type: "post" | "comment";
	readonly id: string;
	readonly postId: string;
	readonly action: "created" | "updated" | "deleted";
	readonly eventId: string;
	readonly changedMs: number;
	readonly nextRepeatMs?: number;
}
interface ChangeFollower {
	follow(consumer: ChangeConsumer): ChangeSubscription;
	storedCheckpoint(key: string, per?: "centre" | "site"): CheckpointStore;
}
interface ChangeLog {
	read(request: ChangeRequest): Promise<ChangePage>;
	lagMs(): number;
}
interface ChangePage {
	readonly changes: readonly ChangeEntry[];
	readonly next: string;
	readonly hasMore: boolean;
	readonly isSettled: boolean;
}
interface ChangePage$1 {
	readonly changes: readonly {
		readonly type: "post" | "comment";
		readonly id: string;
		readonly postId: string;
		readonly action: "created" | "updated" | "deleted";
	}[];
	readonly next: string;
	readonly hasMore: boolean;
	readonly isSettled: boolean;
}
interface ChangeRequest {
	readonly audience: ChangeAudience;
	readonly since?: string | undefined;
	readonly limit: number;
	readonly acceptsDelay?: boolean;
}
interface ChangeSubscription {
	catchUp(options?: CatchUpOptions): Promise<{
		readonly isComplete: boolean;
	}>;
	catchUpRecent(): Promise<void>;
	isRecheckDue(): boolean;
}
interface ChangeWatcher {
	isCurrent(isForReader?: boolean): boolean;
	caughtUp(): Promise<void>;
	poll?(options?: {
		readonly acceptsDelay?: boolean;
	}): Promise<boolean>;
	unchangedSinceMs(kind: "post" | "comment"): number;
	onMany(listener: () => void): () => void;
}
interface ChangedKey {
	readonly key: string;
	readonly changedMs: number;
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
interface Checkpoint {
	readonly throughMs: number;
	readonly importedMs?: number | undefined;
}
interface CheckpointStore {
	read(): Promise<Checkpoint>;
	save(checkpoint: Checkpoint): Promise<void>;
}
interface ClusterReport {
	readonly isEmbedded: boolean;
	readonly nodes: readonly ReportedNode[];
	readonly owners: readonly (string | undefined)[];
	readonly members?: readonly ReportedMember[] | undefined;
	readonly transfers?: CommandOutput | undefined;
	readonly servers?: ReportedServers | undefined;
	readonly findings: readonly ReportedFinding[];
	readonly admin: string;
}
interface ClusterRequirements {
	readonly bucket: string;
	readonly types: readonly string[];
}
interface Collaboration {
	sync(postId: string, report: EditorSyncRequest, authorize: (post: PostView) => void): Promise<EditorSyncResult | undefined>;
	prepareSave(postId: string, snapshotRef: string, baseRevisions: readonly string[]): Promise<SharedDocumentSave>;
}
interface CollaborationInfo {
	readonly mark: string;
	readonly writers: readonly string[];
}
interface Command {
	readonly expectedCode: number;
	readonly name: string;
	getRiakMessage(): {
		readonly header: Buffer;
	};
}
interface CommandOutput {
	readonly text: string;
	readonly hasFailed: boolean;
}
interface CommentImportResult {
	readonly created: number;
	readonly unchanged: number;
	readonly refused: readonly {
		readonly id: string;
		readonly reason: string;
	}[];
}
interface CommentInput {
	readonly author: string;
	readonly email?: string;
	readonly url?: string;
	readonly body: string;
	readonly parent?: string | null;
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
interface CommentSelection {
	readonly id: string;
	readonly postId?: string;
	readonly seen?: string;
	readonly was?: CommentStatus;
	readonly ifMatch?: readonly string[];
}
interface CommentSender extends CommentVisitor {
	readonly postId: string;
	readonly permalink: string;
	readonly traps: CommentTraps;
	readonly isEdit?: boolean;
	readonly mustHold?: boolean;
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
interface CommentToImport extends Omit<CommentView, "postId" | "updatedAt" | "byAccount"> {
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
	setIdSecret(secret: string): void;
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
		readonly seen?: string | undefined;
	}, spamCheck?: {
		readonly verdict: "approved" | "pending" | "spam";
		readonly check?: CheckRecord;
		readonly account?: string;
	}): Promise<CommentView | undefined>;
	importMany(postId: string, comments: readonly CommentToImport[], recordSteps?: RecordImportSteps): Promise<CommentImportResult>;
	discard(): void;
	moderate(id: string, status: CommentStatus, by: string, options?: Omit<CommentSelection, "id"> & WriteTuning): Promise<CommentView | undefined>;
	withKey(postId: string, idempotencyKey: string): Promise<CommentView | undefined>;
	read(id: string, postId?: string, options?: ReadTuning): Promise<CommentView | undefined>;
	readForModerator(id: string, postId?: string, options?: ReadTuning): Promise<Omit<QueuedComment, "post"> | undefined>;
	ofPost(postId: string, page: ReadTuning & {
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
	moderateMany(selections: readonly CommentSelection[], status: CommentStatus, by: string, options?: {
		readonly isUndoable?: boolean;
	}): Promise<readonly ModerationResult[]>;
}
interface CompletedCall {
	readonly kind: CallKind;
	readonly durationMs: number;
	readonly errorCode: StoreErrorCode | undefined;
}
interface ConfirmationRequest {
	readonly frequency: Frequency;
	readonly dueMs: number | null;
}
interface ConflictField {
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
interface ConflictView extends ConflictField {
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
	readonly minTimeoutMs?: number;
	readonly login?: RiakLogin | undefined;
	readonly home?: ClusterRequirements | undefined;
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
interface ContentType {
	readonly name: string;
	readonly schema: ContentTypeSchema;
}
interface ContentType$1 {
	readonly name: string;
	readonly schema: ContentTypeSchema & {
		readonly "x-kind"?: "post" | "page";
	};
}
interface ContentTypeChange {
	readonly name: string;
	readonly schema: ContentTypeSchema | null;
}
interface ContentTypeField {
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
interface ContentTypeSchema {
	readonly type: "object";
	readonly title: string;
	readonly properties: Readonly<Record<string, ContentTypeField>>;
	readonly "x-schema-org"?: string;
	readonly "x-template"?: string;
}
interface CreateOptions extends WriteTuning, Pick<SaveOptions, "together" | "isSlugImplicit"> {
	readonly by: string;
	readonly idempotencyKey?: string;
	readonly id?: string;
	readonly isEmpty?: boolean;
	readonly beforeNew?: () => Promise<void>;
	readonly isOneOfMany?: boolean;
}
interface CreatedWebhook extends WebhookView {
	readonly secret: string;
}
interface Crosspost {
	readonly site: string;
	readonly post: string;
	readonly title: string;
}
interface CrosspostEvent {
	readonly kind: "crosspost";
	readonly change: StoreChange;
}
interface CrosspostOrigin {
	readonly url: string;
	readonly site: string;
	readonly id: string;
	readonly revision: string;
	readonly kind?: ContentType;
}
interface Crossposts {
	post(post: PostView): Promise<PostView>;
	entries(entries: readonly PostEntry[]): Promise<readonly PostEntry[]>;
	onChange(listener: (change: StoreChange) => void): void;
	isInUse(): boolean;
	close(): void;
}
interface DeleteOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly rw?: Quorum;
}
interface Delivery {
	readonly againMs: number | null;
	readonly reply: string;
	readonly frequency?: Frequency;
}
interface DeliveryAttempt {
	readonly id: string;
	readonly type: string;
	readonly atMs: number;
	readonly attempt: number;
	readonly durationMs: number;
	readonly status: number | null;
	readonly error: string | null;
}
interface DeliveryCounts {
	readonly attempted: number;
	readonly sent: number;
}
interface DeliveryLog {
	readonly schema: 1;
	readonly clock: number;
	readonly recent: readonly DeliveryAttempt[];
}
interface DeliveryProgress {
	readonly toldMs?: number;
	readonly question?: ConfirmationRequest;
	readonly delivery?: Delivery;
	readonly missed?: readonly MissedPost[];
	readonly isDropped?: boolean;
}
interface DeliveryRecord {
	readonly sent: number;
	readonly pending: number;
	readonly failed: number;
}
interface DeliveryRecords {
	read(postId: string): Promise<DeliveryRecord>;
	readCounts(postIds: readonly string[]): Promise<ReadonlyMap<string, DeliveryCounts | null>>;
	add(postId: string, counts: DeliveryCounts): Promise<void>;
}
interface DeprecatedAppOptions {
	readonly beside?: BlogApp;
}
interface DeprecatedBlogOptions {
	readonly dice?: Random;
	readonly beside?: Blog;
}
interface DeprecatedConnectOptions {
	readonly dice?: Random;
	readonly callOwn?: (at: {
		readonly host: string;
		readonly port: number;
	}) => unknown;
}
interface DisplayedVersion {
	readonly seen?: string | undefined;
}
interface DocumentUpdate {
	readonly epoch: string;
	readonly update: string;
	readonly editedBy: readonly number[];
}
interface Downloads {
	get(url: string, bytesMax: number, options?: FetchOptions): Promise<Uint8Array | FetchFailure>;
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
	save(postId: string, author: string, save: DraftSave, options?: WriteTuning): Promise<DraftView>;
	read(postId: string, author: string, options?: ReadTuning): Promise<DraftView | undefined>;
	listByAuthor(author: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
	}, unread?: string[]): Promise<{
		readonly drafts: readonly DraftView[];
		readonly next: string | null;
	}>;
	settle(postId: string, author: string, versions: readonly string[], options?: WriteTuning): Promise<void>;
	archive(postId: string, author: string, versions: readonly string[]): Promise<void>;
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
interface EditorSyncRequest {
	readonly window: string;
	readonly count: number;
	readonly account: string;
	readonly isClosed: boolean;
	readonly was: readonly string[];
	readonly shared?: SharedDocumentRequest | undefined;
}
interface EditorSyncResult {
	readonly post: PostView;
	readonly others: readonly {
		readonly window: string;
		readonly account: string;
		readonly text: string;
		readonly caret: string;
	}[];
	readonly offer: string | undefined;
	readonly shared: SharedDocumentUpdate | undefined;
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
	readonly isPartial?: true;
}
interface ErasureRecord {
	readonly id: string;
	readonly at: string;
	readonly by: string;
	readonly kind: ErasureKind;
	readonly counts: ErasureCounts;
	readonly isPending?: true;
}
interface ErasureTarget {
	readonly kind: ErasureKind;
	readonly id: string;
	readonly withPosts?: boolean;
}
interface Erasures {
	preview(target: ErasureTarget, options?: PreviewOptions): Promise<ErasurePreview | undefined>;
	erase(target: ErasureTarget, by: string, progress?: (commentsErased: number) => void): Promise<ErasureRecord | undefined>;
	begin(target: ErasureTarget, by: string): Promise<{
		readonly record: ErasureRecord;
		readonly isDone: boolean;
	} | undefined>;
	running(): readonly RunningErasure[];
	reapply(): Promise<number>;
	list(unread?: string[]): Promise<readonly ErasureRecord[]>;
	onErased(listener: (postId: string) => void): () => void;
}
interface Excerpt {
	readonly title: readonly Piece[];
	readonly text: readonly Piece[];
}
interface ExportGap {
	readonly type: ExportRecordType;
	readonly key: string;
	readonly kind: "absent" | "unreadable";
	readonly reason: string;
}
interface ExportRecord {
	readonly type: ExportRecordType;
	readonly key: string;
	readonly json: string;
}
interface Fault {
	readonly code: FaultCode;
	readonly values: Readonly<Record<string, string | number>>;
}
interface FetchFailure {
	readonly reason: string;
	readonly isUnreachable: boolean;
	readonly status?: number;
	readonly retryAfter?: string;
}
interface FetchOptions {
	readonly wholeMs?: number;
	readonly accept?: string;
	readonly agent?: string;
	readonly signal?: AbortSignal;
	readonly onAnswer?: (url: string, type: string, links?: string) => void;
}
interface Fetched {
	readonly context: CausalContext;
	readonly siblings: readonly Sibling[];
}
interface FileToImport extends UploadStream {
	readonly others?: AsyncIterable<UploadStream>;
	readonly isFetching: boolean;
	readonly oldSite?: string | undefined;
	readonly encoding?: string | undefined;
	readonly onCollision?: string | undefined;
	readonly isDryRun?: true;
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
	readonly skipsMembershipCheck?: boolean;
	readonly isBulk?: boolean;
	readonly firstOwnerOnly?: boolean;
}
interface Head<W> {
	readonly id: string;
	readonly write: W;
}
interface History {
	readonly replaced: readonly string[];
	readonly floor: number;
}
interface HttpConfig {
	readonly publicUrl: string;
	readonly trustProxy: number;
	readonly sharedCacheSeconds?: number;
	readonly secret: string;
	readonly setup?: SetupOffer | undefined;
	readonly sendsMail?: boolean;
}
interface ImageDimensions {
	readonly width: number;
	readonly height: number;
}
interface ImageScaler {
	canScale(): Promise<boolean>;
	scale(bytes: Uint8Array, width: number, format?: "jpeg"): Promise<Uint8Array>;
}
interface ImportCounts {
	readonly created: number;
	readonly updated: number;
	readonly unchanged: number;
	readonly failed: number;
}
interface ImportLog {
	begin(name: string, sinceMs: number, id?: string): Promise<() => Promise<void>>;
	readonly note: RecordImportSteps;
	steps(logged: LoggedImport): Promise<readonly ImportStep[]>;
	list(): Promise<readonly LoggedImport[]>;
	history(): Promise<readonly LoggedImport[]>;
	close(): Promise<void>;
	remove(logged: LoggedImport): Promise<void>;
}
interface ImportResult extends ImportCounts {
	readonly brings: "posts" | "comments" | "blog";
	readonly closed?: number;
	readonly missingFiles?: number;
	readonly incomplete?: number;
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
interface ImportUndoCounts {
	readonly comments: Readonly<Record<"deleted" | "restored" | "kept", number>>;
	readonly settings: number;
	readonly subscribers: number;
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
interface IncomingSave {
	readonly revision: string;
	readonly by: string;
	readonly savedAt: string;
	readonly fields: readonly PostFieldName[];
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
interface IndexJob extends Readonly<IndexProgress> {
	readonly id: string;
	readonly type: (typeof jobTypes)[number];
	readonly state: (typeof jobStates)[number];
	readonly startedAtMs: number;
	readonly updatedAtMs: number;
	readonly error: string | null;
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
interface IndexProgress {
	phase: (typeof jobPhases)[number];
	keysMapped: number;
	keysRead: number;
	listingsRead: number;
	differences: number;
	repairs: number;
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
interface IndexScheduler {
	start(): void;
	stop(): Promise<void>;
	state(): IndexSchedulerState;
	verifiedAtMs(): Promise<number | undefined>;
}
interface IndexSchedulerState {
	readonly isRunning: boolean;
	readonly verifiedAtMs?: number;
	readonly tookMs?: number;
	readonly differences?: number;
	readonly healed?: number;
}
interface IndexState {
	readonly posts: number;
	readonly known: number;
	readonly bytes: number;
	readonly isFull: boolean;
}
interface Job extends JobGroup {
	wake(): void;
	isRunning(): boolean;
}
interface JobDefinition {
	readonly isDue?: () => boolean | Promise<boolean>;
	readonly run: (run: JobRun) => void | Promise<void>;
	readonly onDue?: (wake: () => void) => () => void;
	readonly onError?: (error: unknown) => void;
	readonly skipsLease?: boolean;
	readonly everyMs?: number | undefined;
	readonly clock?: Clock;
}
interface JobGroup {
	start(): void;
	stop(): Promise<void>;
	once(): Promise<void>;
}
interface JobRun {
	readonly isOver: () => boolean;
	readonly signal: AbortSignal;
	readonly pace: Pace;
	readonly rest: (ms: number) => void;
}
interface JobRunner {
	define(name: JobName, definition: JobDefinition): Job;
	lease(name: LeasedJobName): LeasedJob;
	statuses(): readonly JobStatus[];
}
interface JobStatus {
	readonly name: JobName;
	readonly state: "stopped" | "idle" | "standby" | "paused" | "running";
	readonly lastRun?: {
		readonly endedAtMs: number;
		readonly tookMs: number;
		readonly outcome: JobOutcome;
	};
	readonly runs: Readonly<Record<JobOutcome, number>>;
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
interface LatencySummary {
	readonly median: number;
	readonly slow: number;
}
interface LayoutCache {
	load(): Promise<LayoutData>;
	loadOrThrow(): Promise<LayoutData>;
	settings(): Promise<SiteSettings>;
	hasSettings(): boolean;
	ensureSettings(): Promise<boolean>;
	cached(): LayoutData;
	current(): LayoutData | undefined;
	takeRemoval(): boolean;
	months(): Promise<readonly string[]>;
	drop(postId?: string): void;
}
interface LayoutData {
	readonly settings: SiteSettings;
	readonly locale: Locale;
	readonly menu: SiteSettings["menu"];
	readonly logoSize: ImageDimensions | undefined;
	readonly tags: readonly TagCount[];
	readonly newest: readonly PostEntry[];
	readonly nextPublicationMs: number | undefined;
	readonly spamKilled: number | undefined;
	readonly hasSpamCheck: boolean;
	readonly hasNewsletter: boolean;
	readonly isComplete: boolean;
}
interface LeasedJob {
	doneMs(): Promise<number>;
	acquire(): Promise<boolean>;
	done(atMs?: number): Promise<void>;
	release(): Promise<void>;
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
	readonly basePath: string;
	readonly isHttps: boolean;
	absolute(path: string): string;
}
interface ListedServer extends ServerIdentity {
	readonly seenAtMs: number;
	readonly isOverdue: boolean;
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
		readonly order?: "newest" | "oldest";
		readonly isHomeOnly?: boolean;
	}, options?: ReadTuning): Promise<ListingPage>;
	tags(): Promise<readonly TagCount[]>;
	months(timeZone?: string): Promise<readonly {
		readonly month: string;
		readonly count: number;
	}[]>;
}
interface LocalState {
	load(file: AtomicFile): Promise<void>;
	sync(): Promise<void>;
	save(): Promise<void>;
	resetAtMs(): Promise<number>;
	reset(): Promise<readonly string[]>;
	diagnose(file: AtomicFile): Promise<{
		readonly resetAtMs: number;
		readonly lostWrite?: string;
	}>;
}
interface Locale {
	readonly messages: Messages;
	readonly admin: AdminMessages;
	readonly dates: SiteDates;
	readonly language: string;
	readonly isEnglish: boolean;
	readonly isRightToLeft: boolean;
	readonly number: (count: number) => string;
	readonly pluralForm: (forms: PluralForms, count: number) => string;
	readonly list: (texts: readonly string[]) => string;
	readonly comma: string;
	readonly stop: string;
	readonly compare: (a: string, b: string) => number;
}
interface LoggedImport {
	readonly id: string;
	readonly name: string;
	readonly sinceMs: number;
	readonly untilMs: number;
}
interface MailedComment extends CommentView {
	readonly wantsAnswers: boolean;
	readonly reader: string;
	readonly seenOptOut?: number | undefined;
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
	open(fileId: string): Promise<OpenMedia | undefined>;
	remove(fileId: string, by: string): Promise<MediaFile | undefined>;
	usage(fileId: string, cursor?: string): Promise<MediaUsage>;
	addRedirects(hash: string, formerPaths: readonly string[]): Promise<void>;
	findByFormerPath(path: string): Promise<MediaFile | undefined>;
	beginning(fileId: string): Promise<Uint8Array | undefined>;
	readResized(fileId: string, width: number, format?: "jpeg"): Promise<Uint8Array | undefined>;
	storeResized(fileId: string, width: number, bytes: Uint8Array, format?: "jpeg"): Promise<void>;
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
	readonly idempotencyKey?: string | undefined;
}
interface MediaUsage {
	readonly postIds: readonly string[];
	readonly next: string | null;
	readonly isReliable: boolean;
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
	readonly deleted?: Retractable<Register<boolean>> | undefined;
	readonly uploadKeys?: readonly string[] | undefined;
}
interface MemoEntry {
	readonly fingerprint: string;
	readonly page: Page$1;
}
interface MemoryBudget {
	readonly pages: number;
	readonly renderMemo: number;
	readonly renderedPosts: number;
	readonly renderedComments: number;
	readonly parsedValues: number;
	readonly searchIndex: number;
	readonly searchTextChars: number;
	readonly replicas: number;
	readonly diskCache: number;
	readonly diskWriteBuffer: number;
	readonly threadYoungHeapMb: number;
	readonly heapGrowthPercent: number;
}
interface MentionProgress {
	readonly source: string;
	readonly version: string;
	readonly links: readonly string[];
	readonly waiting: readonly string[];
	readonly tries: number;
	readonly dueMs?: number;
}
interface MissedPost {
	readonly id: string;
	readonly sinceMs: number;
	readonly failures: number;
	readonly retryMs: number | null;
	readonly isSent: boolean;
}
interface ModerationResult {
	readonly id: string;
	readonly outcome: "done" | "changed" | "gone" | "failed";
	readonly seen?: string;
}
interface ModeratorEmails {
	enable(): Promise<boolean>;
	unsent(): Promise<readonly QueuedComment[]>;
	markSent(comments: readonly Pick<QueuedComment, "id" | "postId">[]): Promise<void>;
}
interface ModeratorNotificationState {
	readonly toldMs: number;
	readonly sent?: readonly string[];
	readonly letter?: {
		readonly untilMs: number;
		readonly againMs: number;
		readonly ids?: readonly string[];
	};
}
interface Monitoring {
	status(): StoreStatus;
	clockSkewMs(): number | undefined;
	onRiakCall(listener: (call: CompletedCall) => void): () => void;
	readonly servers: ServerRegistry;
	replyBacklog(): Promise<number>;
	webmentionBacklog(): Promise<number>;
}
interface Neighbours {
	readonly older: PostEntry | undefined;
	readonly newer: PostEntry | undefined;
	readonly around: readonly PostEntry[];
}
interface Newsletter {
	readonly postWork: LeasedJob;
	readonly questionWork: LeasedJob;
	read(): Promise<NewsletterState>;
	saveStatus(status: {
		readonly sending?: SendingState;
		readonly nodeWait?: NodeWait | null;
	}): Promise<void>;
	renew(id: string): Promise<void>;
	setEnabled(isOn: boolean, by: string, options?: DisplayedVersion): Promise<void>;
	hasNews(): Promise<boolean>;
	announce(pace?: Pace): Promise<void>;
	forecast(posts: readonly (PostFields & {
		readonly id: string;
	})[]): Promise<readonly EmailForecast[]>;
	post(id: string): Promise<PostView | undefined>;
	isUnsettled(): boolean;
}
interface NewsletterState {
	readonly isOn: boolean;
	readonly version?: string;
	readonly posts: readonly Announcement[];
	readonly sending?: SendingState;
	readonly nodeWait?: NodeWait;
}
interface NodeBindings {
	readonly incoming?: {
		readonly url?: string;
		readonly headers: Readonly<Record<string, string | string[] | undefined>>;
		readonly socket: {
			readonly remoteAddress?: string | undefined;
			readonly destroyed?: boolean;
		};
	};
	readonly uncachedTurn?: () => Promise<void>;
	readonly isRevalidation?: true;
}
interface NodeHealth {
	readonly address: string;
	readonly isDown: boolean;
	readonly reason: string;
	readonly isStranger?: boolean;
}
interface NodeTimes {
	readonly address: string;
	readonly reads?: LatencySummary;
	readonly writes?: LatencySummary;
}
interface NodeWait {
	readonly untilMs: number;
	readonly isStalled: boolean;
}
interface NotificationRetry {
	readonly atMs: number;
	readonly mailed: CommentEmailKind | undefined;
}
interface OpenConflict extends ConflictField {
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
interface OpenOutbox {
	readonly value: Outbox;
	save(next: Outbox): Promise<void>;
}
interface OtherSite {
	readonly name: string;
	readonly url: string;
}
interface OtherSites {
	list(): Promise<readonly OtherSite[]>;
	version(): Promise<string>;
	add(site: OtherSite, by: string, firstUrl?: string, options?: DisplayedVersion): Promise<OtherSite>;
	remove(name: string, by: string): Promise<boolean>;
}
interface Outbox extends DeliveryLog {
	readonly cursor: string;
	readonly pending: readonly PendingEvent[];
	readonly skipBeforeMs: number;
	readonly needsResync: boolean;
	readonly creations: readonly string[];
	readonly pausedUntilMs?: number;
}
interface OutdatedBy {
	readonly layoutTag: string;
	readonly dependencies: readonly string[];
}
interface Page$1 {
	readonly status: number;
	readonly headers: Readonly<Record<string, string>>;
	readonly body: string | PageBody;
	readonly dependsOn: readonly string[];
	readonly expiresAtMs?: number | undefined;
	readonly freshMs?: number | undefined;
	readonly isMissing?: boolean;
	readonly isUnbounded?: boolean;
	readonly isFreshOnly?: boolean;
	readonly isProvisional?: boolean;
	readonly memo?: MemoEntry;
	readonly outdatedBy?: OutdatedBy | undefined;
	readonly isCacheable?: boolean;
	readonly post?: Pick<PostView, "id" | "author" | "startedBy">;
}
interface PageServer {
	cached(handler: (c: Context<Env>, isPrivate: boolean) => Promise<Page$1>): (c: Context<Env>) => Promise<Response>;
	cachedApi(c: Context<Env>, key: string, render: () => Promise<Page$1>): Promise<Response | undefined>;
	once(c: Context<Env>, page: Page$1): Promise<Response>;
	privately(c: Context<Env>, page: Page$1): Promise<Response>;
	fromMemory(request: Request, bindings: NodeBindings | undefined): Response | Promise<Response> | undefined;
	sharesRender(request: Request, bindings: NodeBindings | undefined): boolean;
	expired(c: Context<Env>, isUnconditional?: boolean): Promise<Response | undefined>;
}
interface PartitionMove {
	readonly partition: number;
	readonly from: string;
	readonly to: string;
	readonly ageMs: number;
}
interface Passkey {
	readonly id: string;
	readonly publicKey: string;
	readonly agent: string;
	readonly addedAtMs: number;
	readonly usedAtMs: number;
	readonly counter: number;
	readonly passwordIds?: readonly string[];
}
interface Passkeys {
	list(name: string): Promise<readonly Passkey[]>;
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
interface Peer {
	readonly window: string;
	readonly account: string;
	readonly caret: string;
}
interface PendingEvent extends WebhookEvent {
	readonly attempts: number;
	readonly dueMs: number;
}
interface Piece {
	readonly text: string;
	readonly isMatch: boolean;
}
interface PostContent {
	readonly headers: Readonly<Record<string, string>>;
	readonly body: string;
}
interface PostEntry extends Omit<PostRow, "relations"> {
	readonly id: string;
	readonly revision: string;
}
interface PostFields extends Omit<OptionalFields, AddedFieldName> {
	readonly title: string;
	readonly summary: string;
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
	readonly webOnly?: boolean;
	readonly inReview?: boolean;
	readonly slugSource?: string;
	readonly type?: string;
	readonly data?: PostData;
}
interface PostOverview {
	readonly standfirst: string;
	readonly minutes: number;
}
interface PostQueries {
	query(query: PostQuery, tuning?: ReadTuning): Promise<PostQueryPage>;
}
interface PostQuery {
	readonly status?: PostStatusFilter | undefined;
	readonly slug?: string | undefined;
	readonly tag?: string | undefined;
	readonly author?: string | undefined;
	readonly kind?: PostKind | undefined;
	readonly type?: string | undefined;
	readonly fromMs?: number | undefined;
	readonly beforeMs?: number | undefined;
	readonly order?: DateOrder | `data.${string}` | `-data.${string}` | undefined;
	readonly find?: string | undefined;
	readonly by?: string | undefined;
	readonly limit: number;
	readonly cursor?: string | undefined;
}
interface PostQuery$1 extends Paging {
	readonly status?: "draft" | "scheduled" | "published" | "deleted" | "conflict" | undefined;
	readonly slug?: string;
	readonly tag?: string | undefined;
	readonly author?: string | undefined;
	readonly kind?: "post" | "page" | undefined;
	readonly type?: string | undefined;
	readonly data?: Readonly<Record<string, string | number | boolean | undefined>> | undefined;
	readonly from?: string | undefined;
	readonly before?: string | undefined;
	readonly order?: "newest" | "oldest" | undefined;
	readonly total?: boolean | undefined;
}
interface PostQueryPage {
	readonly posts: readonly (PostView | PostEntry)[];
	readonly next: string | null;
	readonly unread: readonly string[];
	readonly isIncomplete: boolean;
	readonly expiresAtMs: number;
}
interface PostRelations {
	readonly mentions: readonly RelatedEntry[];
	readonly mentionsTotal: number;
	readonly parts: readonly RelatedEntry[];
	readonly series: readonly Series[];
	readonly translations: readonly Translation[];
	readonly slugs: readonly string[];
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
interface PostScan {
	changedSince(sinceMs: number): AsyncIterable<readonly {
		readonly id: string;
		readonly changedMs: number;
	}[]>;
	restoredAtMs(): Promise<number>;
	readMany(ids: readonly string[], options?: ReadTuning): Promise<ReadonlyMap<string, PostUpdate>>;
	onSeen(listener: (update: PostUpdate) => void): () => void;
}
interface PostSiblings {
	readonly vclock: string;
	readonly siblings: readonly SiblingView[];
	readonly merged: PostView | null;
}
interface PostStep {
	readonly kind: "post";
	readonly id: string;
	readonly before: readonly string[];
	readonly after: readonly string[];
}
interface PostUpdate {
	readonly post: PostView;
	readonly changedMs: number;
	readonly isErased?: true;
}
interface PostView extends PostFields, Publication {
	readonly id: string;
	readonly slug: string;
	readonly startedBy?: string;
	readonly updatedAt: string;
	readonly savedAt: string;
	readonly formerSlugs?: readonly string[];
	readonly home?: CrosspostOrigin;
	readonly revision: string;
	readonly conflicts: readonly OpenConflict[];
	readonly isPending: boolean;
	readonly isSpreading?: true;
}
interface Posts {
	freshId(): string;
	create(input: PostInput, options: CreateOptions): Promise<SaveResult>;
	save(id: string, input: PostInput, options: SaveOptions): Promise<SaveResult | undefined>;
	complete(id: string): Promise<void>;
	flushListings(): Promise<void>;
	read(id: string, options?: AuthorReadTuning): Promise<PostView | undefined>;
	bySlug(slug: string, options?: ReadTuning & {
		readonly includeDraftSlugs?: boolean;
	}): Promise<SlugResolution>;
	byAlias(path: string): Promise<SlugResolution>;
	findOwnerId(address: PostLocator): Promise<string | undefined>;
	revisions(id: string, page: ReadTuning & {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly seen?: readonly string[];
	}): Promise<{
		readonly revisions: readonly RevisionSummary[];
		readonly next: string | null;
	} | undefined>;
	revision(id: string, revision: string): Promise<PostFields | undefined>;
	revisionAt(id: string, revision: string): Promise<RevisionView | undefined>;
	lastListed(id: string): Promise<PostFields | undefined>;
	conflicts(id: string, options?: AuthorReadTuning): Promise<readonly ConflictView[] | undefined>;
	siblings(id: string, options?: ReadTuning): Promise<PostSiblings | undefined>;
}
interface PreflistEntry {
	readonly partition: number;
	readonly node: string;
	readonly isPrimary: boolean;
}
interface PreparedSave {
	readonly isDiscarded: boolean;
	readonly version: string | undefined;
	readonly writers: readonly string[];
	readonly resolves: readonly string[];
}
interface PreviewOptions {
	readonly estimatesFiles?: boolean;
}
interface Publication extends Pick<PostFields, "status" | "publishedAt"> {
	readonly isDatedBySave?: true;
	readonly isUnconfirmed?: true;
}
interface PublishedComment {
	readonly comment: MailedComment;
	readonly publishedMs: number;
	readonly dueMs?: number | undefined;
	readonly answered: MailedComment | undefined;
	readonly postTitle: string;
	readonly mailed: CommentEmailKind | undefined;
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
	readonly firstOwnerOnly?: boolean;
	readonly isRepeatable?: boolean;
}
interface QueueGap {
	readonly afterMs: number;
	readonly untilMs: number;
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
	readonly otherBodies?: readonly string[];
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
interface RateLimit {
	take(address: string): number;
	refund(address: string): void;
}
interface ReadTuning {
	readonly r?: Quorum;
	readonly pr?: Quorum;
	readonly unchangedSinceMs?: number;
	readonly isBulk?: boolean;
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
	find(post: PostView, layout: Pick<LayoutData, "tags" | "nextPublicationMs">, around: readonly PostEntry[]): Promise<readonly PostEntry[]>;
	month(name: string): Promise<readonly PostEntry[]>;
	neighbours(post: PostView): Promise<Neighbours>;
	relations(post: PostView, language: string): Promise<PostRelations | undefined>;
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
interface Relation {
	readonly type: string;
	readonly to: string;
	readonly properties?: RelationProperties;
}
interface Relations {
	namesOf(post: Pick<PostView, "id" | "slug"> & Partial<PostView>): Promise<readonly string[]>;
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
interface RemoteDataCentre {
	readonly name: string;
	readonly ageMs: number;
	readonly isSilent: boolean;
}
interface RenderMemo {
	page(key: string, parts: readonly (object | undefined)[], data: readonly unknown[], render: () => Page$1 | Promise<Page$1>): Promise<Page$1>;
}
interface RenderWarning {
	readonly kind: "formula" | "element" | "fence";
	readonly source: string;
	readonly reason?: string;
}
interface RenderedPost extends PostOverview {
	readonly html: string;
	readonly description: string;
	readonly gzipBytes: number;
	readonly isProvisional?: true;
	readonly warnings?: readonly RenderWarning[];
}
interface RenderedPosts {
	render(post: RenderedInput): Promise<RenderedPost>;
	preview(text: Pick<PostView, "id" | "body" | "summary" | "math">): Promise<RenderedPost>;
	convert(html: string, task: HtmlTask): Promise<string>;
	close(): Promise<void>;
}
interface ReplyNotifications {
	readonly work: LeasedJob;
	mayBeStale(): boolean;
	due(): Promise<readonly string[]>;
	read(key: string): Promise<PublishedComment | undefined>;
	markSent(key: string, later?: NotificationRetry | number): Promise<void>;
	choicesOf(reader: string): Promise<ReaderChoices>;
	asked(reader: string): Promise<void>;
	choose(reader: string, choice: ReaderChoice, postId: string | undefined, options?: DisplayedVersion): Promise<ReaderChoices>;
	newsOf(email: string): Promise<ModeratorNotificationState>;
	noteNews(email: string, progress: ModeratorNotificationState): Promise<void>;
	onDue(listener: () => void): () => void;
}
interface ReportedFinding {
	readonly isWrong: boolean;
	readonly what: string;
	readonly advice: string | undefined;
}
interface ReportedMember {
	readonly name: string;
	readonly partitions: number;
	readonly isConnected: boolean;
}
interface ReportedNode {
	readonly address: string;
	readonly name: string | undefined;
	readonly version: string;
	readonly isStranger?: boolean;
	readonly roundTripMs: number;
	readonly reads: ResponseTimes | undefined;
	readonly writes: ResponseTimes | undefined;
	readonly numbers: ReportedNodeStats | undefined;
}
interface ReportedNodeStats {
	readonly gets: number;
	readonly puts: number;
	readonly readRepairs: number;
}
interface ReportedServers {
	readonly own: ServerIdentity;
	readonly others: readonly ListedServer[] | undefined;
}
interface ResponseTimes {
	readonly median: number;
	readonly slow: number;
}
interface RetryOptions {
	readonly idempotencyKey?: string | undefined;
}
interface RevisionAccess {
	readonly post: string;
	readonly revision: string;
	readonly use: string;
	readonly isSuperseded?: true;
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
	readonly moves?: readonly PartitionMove[];
	readonly troubleAgeMs?: number;
	readonly incompleteNodes?: readonly string[];
	readonly centre?: string;
	readonly otherCentres?: readonly RemoteDataCentre[];
	readonly lateSinceMs?: number;
}
interface RunningErasure extends ErasureRecord {
	readonly commentsErased: number;
	readonly hasFailed: boolean;
}
interface SaveOptions extends WriteTuning, RetryOptions {
	readonly ifMatch: readonly string[] | "*";
	readonly mode: "replace" | "change";
	readonly by: string;
	readonly resolves?: readonly string[];
	readonly isForm?: boolean;
	readonly together?: CollaborationInfo | undefined;
	readonly isSlugImplicit?: boolean;
	readonly returnsTo?: readonly string[] | undefined;
}
interface SaveResult {
	readonly post: PostView;
	readonly merge: MergeOutcome;
	readonly changed: boolean;
	readonly own: readonly string[];
	readonly isTrailing: boolean;
	readonly cameIn: readonly IncomingSave[];
}
interface Search {
	start(): void;
	stop(): Promise<void>;
	state(): SearchIndexerState;
	find(query: string, at: SearchOptions, signal?: AbortSignal): Promise<SearchResponse>;
}
interface SearchIndexerState extends IndexState {
	readonly isWhole: boolean;
	readonly unread: number;
	readonly archive: number | undefined;
	readonly lagMs?: number;
}
interface SearchOptions {
	readonly offset: number;
	readonly limit: number;
	readonly language?: string;
}
interface SearchResponse {
	readonly results: readonly SearchResult[];
	readonly total: number;
	readonly isLoose: boolean;
	readonly meant: string | undefined;
	readonly state: SearchIndexerState;
}
interface SearchResult extends Excerpt {
	readonly post: PostView;
}
interface SendingState {
	readonly pause?: {
		readonly reply: string;
		readonly attemptMs: number;
		readonly probes: number;
		readonly isExpired: boolean;
	};
	readonly stalledMs?: number;
	readonly connections?: number;
	readonly recent?: readonly {
		readonly endMs: number;
		readonly count: number;
	}[];
}
interface SentMentions {
	readonly work: LeasedJob;
	sinceMs(): Promise<number | undefined>;
	floorMs(): Promise<number>;
	readPost(id: string): Promise<PostView | undefined>;
	due(): Promise<readonly string[]>;
	read(postId: string): Promise<MentionProgress | undefined>;
	write(postId: string, progress: MentionProgress): Promise<void>;
}
interface Series {
	readonly title: string;
	readonly about: PostLink | undefined;
	readonly partNumber: number | undefined;
	readonly before: PostLink | undefined;
	readonly after: PostLink | undefined;
}
interface ServedSites {
	counts(): {
		readonly listed: number;
		readonly awake: number;
	};
	refresh(): Promise<void>;
	invite(site: OtherSite, account: string, by: string): Promise<string | undefined>;
}
interface ServerIdentity {
	readonly name: string;
	readonly version: string;
}
interface ServerRegistry {
	register(server: ServerIdentity): () => Promise<void>;
	list(): Promise<readonly ListedServer[]>;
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
	revoke(name: string, id: string): Promise<boolean>;
	revokeAll(name: string, by: string): Promise<AuthorView | undefined>;
	list(account: AuthorView): Promise<readonly SessionView[]>;
}
interface SettingsOptions extends WriteTuning, DisplayedVersion {
	readonly isGuess?: boolean;
	readonly seenOrigins?: readonly string[];
}
interface SettingsStep {
	readonly kind: "settings";
	readonly before: SiteValue;
	readonly after: SiteValue;
}
interface SetupOffer {
	isOpen(): boolean;
	stateOf(token: string): "open" | "wrong" | "used" | "expired";
	use<T>(create: () => Promise<T>): Promise<T | "used">;
}
interface SharedDocumentRequest {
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
interface SharedDocumentSave {
	readonly writers: readonly string[];
	readonly resolves: readonly string[];
}
interface SharedDocumentUpdate {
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
interface SiblingView {
	readonly vtag: string;
	readonly lastModified: string;
	readonly byteLength: number;
	readonly isTombstone: boolean;
	readonly value: Readonly<Record<string, unknown>> | null;
	readonly error?: string;
}
interface SiteDates {
	longDate(iso: string): string;
	calendarDate(date: string): string;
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
interface SiteDeps extends Pick<AppContext, "blog" | "clock" | "log" | "config" | "cluster" | "search" | "pictures" | "downloads" | "webhookClient" | "sendLetter" | "imports" | "sites" | "library"> {
	readonly spam?: {
		readonly check: SpamCheck;
		readonly mode: "act" | "log";
	};
	readonly copies?: {
		readonly file: AtomicFile;
		readonly version: string;
	};
	readonly memory?: MemoryBudget;
	readonly buildInfo?: {
		readonly version: string;
		readonly build: string;
	};
	readonly stateFile?: AtomicFile;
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
	readonly commentOrigins: readonly string[];
	readonly webmentions: "on" | "off";
	readonly views: "on" | "off";
	readonly look: ThemeSettings;
	readonly kinds: readonly ContentType[];
}
interface SiteValue {
	readonly schema: 1;
	readonly isPartial?: true;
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
	readonly commentOrigins?: StoredOrigins;
	readonly webmentions?: Register<"on" | "off">;
	readonly views?: Register<"on" | "off">;
	readonly look?: Register<ThemeSettings>;
	readonly kinds?: readonly StoredContentType[];
	readonly tagAddresses?: readonly TagRedirect[];
}
interface SnapshotEntry {
	readonly id: string;
	readonly reason: (typeof snapshotReasons)[number];
	readonly atMs: number;
	readonly writers: readonly string[];
	readonly offeredTo: readonly string[];
	readonly dismissedBy: readonly string[];
	readonly ends?: string | undefined;
}
interface SpamCheck {
	check(submission: Submission): Promise<Verdict>;
	report(kind: "spam" | "ham", submission: Submission): Promise<SpamReportResult>;
	verifyKey(): Promise<KeyVerification>;
	state(): CheckState;
	refusal?(): string | undefined;
	stop(): void;
}
interface SpamClassification {
	readonly verdict: CheckRecord["would"];
	readonly check: CheckRecord;
}
interface SpamClassifier {
	judge(input: CommentInput, sender: CommentSender): Promise<SpamClassification>;
	refusal(): string | undefined;
}
interface SpamReports {
	waiting(): Promise<BoundedCount & {
		readonly due: readonly string[];
	}>;
	claim(key: string): Promise<DueReport | undefined>;
	accepted(report: Pick<DueReport, "key" | "want" | "clock"> & Partial<DueReport>): Promise<void>;
	forget(): Promise<number>;
	counted(): number | undefined;
	mayBeWaiting(): boolean;
	onDue(listener: () => void): () => void;
}
interface StoreErrorOptions extends ErrorOptions {
	readonly node?: string | undefined;
}
interface StoreEvents {
	subscribe(listeners: ContentListeners): () => void;
	on<Kind extends StoreEvent["kind"]>(kind: Kind, listener: EventListener<Kind>): () => void;
	emit(event: CrosspostEvent): void;
}
interface StoreStatus {
	readonly state: (typeof storeStates)[number];
	readonly nodes: readonly {
		readonly address: string;
		readonly isDown: boolean;
	}[];
	readonly reachableNodes: number;
	readonly isReadOnly: boolean;
}
interface StoredContentType {
	readonly name: string;
	readonly schema: Retractable<Register<StoredSchema | null>>;
}
interface StoredOrigin {
	readonly origin: string;
	readonly allowed: Register<true | null>;
}
interface StoredOrigins {
	readonly clock: string;
	readonly entries: readonly StoredOrigin[];
}
interface StoredWebhook {
	readonly id: string;
	readonly url: string;
	readonly events: readonly string[];
	readonly includePrivate: boolean;
	readonly secret: string;
	readonly createdMs: number;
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
	readonly question: ConfirmationRequest | undefined;
	readonly delivery: Delivery;
	readonly missed?: readonly MissedPost[];
	readonly importedMs?: number;
	readonly legacyRejectedMs?: number;
	readonly isRestorable?: boolean;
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
	requestConfirmation(email: string, frequency: Frequency): Promise<void>;
	onAsked(listener: () => void): () => void;
	choose(reader: string, subscription: Subscription, by: string, options?: DisplayedVersion): Promise<Subscriber | undefined>;
	importOne(row: SubscriberRow, options?: {
		readonly note?: RecordImportSteps;
		readonly isDryRun?: boolean;
	}): Promise<boolean>;
	count(state: SubscriberState): Promise<number>;
	page(request: {
		readonly state?: SubscriberState;
		readonly limit: number;
		readonly cursor?: string;
	}, unread?: string[]): Promise<{
		readonly subscribers: readonly Subscriber[];
		readonly next: string | null;
	}>;
	list(state: SubscriberState, range?: {
		skip: number;
		limit: number;
	}, unread?: string[]): AsyncIterable<Subscriber>;
	due(queue: EmailTaskPrefix, untilMs: number): AsyncIterable<string>;
	recordProgress(reader: string, progress: DeliveryProgress): Promise<void>;
	restore(reader?: string, displayed?: DisplayedVersion & {
		readonly frequency?: Frequency;
	}): Promise<number>;
	resend(post: Announcement): Promise<number>;
	countUndelivered(post: Announcement): Promise<BoundedCount>;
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
interface SyncRequest extends DocumentUpdate {
	readonly window: string;
	readonly count: number;
	readonly since: string;
	readonly vector: string;
	readonly caret: string;
	readonly isClosed: boolean;
	readonly mayDefer?: boolean | undefined;
	readonly orphan?: DocumentUpdate | undefined;
}
interface SyncResponse {
	readonly state?: SyncState | undefined;
	readonly others: readonly Peer[];
}
interface SyncState {
	readonly epoch: string;
	readonly update: string;
	readonly vector: string;
	readonly was: string;
	readonly saved: FieldValues;
	readonly isDeferred?: true;
}
interface TagCount {
	readonly tag: string;
	readonly name: string;
	readonly count: number;
}
interface TagRedirect {
	readonly at: string;
	readonly tag: string;
	readonly clock?: number;
}
interface ThemeBlock {
	readonly id: string;
	readonly title?: string;
	readonly isHidden?: boolean;
}
interface ThemeMenuItem {
	readonly url: string;
	readonly isHidden?: boolean;
}
interface ThemeSettings {
	readonly preset?: string;
	readonly accent?: string;
	readonly fonts?: string;
	readonly logo?: string;
	readonly icon?: string;
	readonly card?: string;
	readonly home?: string;
	readonly punctuation?: string;
	readonly blocks?: readonly ThemeBlock[];
	readonly menu?: readonly ThemeMenuItem[];
	readonly css?: string;
}
interface Timer {
	cancel(): void;
}
interface TokenHolder {
	readonly id: string;
	readonly name: string;
	readonly scope: Scope;
	readonly app?: AppGrant & {
		readonly account: AuthorView;
	};
	readonly known: ReadonlyMap<string, string>;
	readonly accesses?: readonly RevisionAccess[];
	readonly mayMissAccesses?: boolean;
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
	create(input: TokenInput, options?: WriteTuning): Promise<TokenView & {
		readonly token: string;
	}>;
	list(unread?: string[]): Promise<readonly TokenView[]>;
	authenticate(token: string): Promise<{
		readonly name: string;
		readonly scope: Scope;
	} | undefined>;
	revoke(id: string, options?: WriteTuning): Promise<boolean>;
}
interface Translation extends PostLink {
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
interface UploadStream {
	readonly name: string;
	readonly bytes: AsyncIterable<Uint8Array>;
}
interface UploadedFile {
	readonly name: string;
	readonly bytes: Uint8Array;
}
interface Uploads {
	receive<T>(request: Request, handle: (files: readonly UploadedFile[]) => Promise<T>): Promise<T>;
	hold<T>(bytesMax: number, handle: () => Promise<T>): Promise<T>;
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
	useJournals(journals: Journals): void;
	report(timeZone: string, days: number): Promise<ViewReport>;
}
interface WebhookClient {
	isBlocked(url: URL): Promise<boolean>;
	post(url: string, content: PostContent, signal?: AbortSignal): Promise<number | FetchFailure>;
}
interface WebhookDeliveries {
	readonly pending: number;
	readonly recent: readonly DeliveryAttempt[];
}
interface WebhookDispatch {
	readonly lease: LeasedJob;
	targets(): Promise<readonly StoredWebhook[]>;
	readonly onCreated: (listener: () => void) => () => void;
	openOutbox(id: string): Promise<OpenOutbox>;
	recordTest(id: string, attempt: DeliveryAttempt): Promise<void>;
}
interface WebhookEvent {
	readonly id: string;
	readonly type: string;
	readonly timestampMs: number;
	readonly data: Readonly<Record<string, string>>;
}
interface WebhookInput {
	readonly url: string;
	readonly events?: readonly string[];
	readonly includePrivate?: boolean;
}
interface WebhookView extends Required<WebhookInput> {
	readonly id: string;
	readonly createdAt: string;
}
interface Webhooks {
	create(input: WebhookInput, seed?: string): Promise<CreatedWebhook>;
	list(): Promise<readonly WebhookView[]>;
	get(id: string): Promise<WebhookView | undefined>;
	delete(id: string): Promise<boolean>;
	deliveries(id: string): Promise<WebhookDeliveries>;
	backlog(): Promise<number>;
	readonly dispatch: WebhookDispatch;
}
interface WorkingCopies {
	read(postId: string, zone: string): Promise<WorkingCopyView | undefined>;
	readChanged(postId: string, zone: string, options?: {
		readonly isStrict?: boolean;
	}): Promise<WorkingCopyView | undefined>;
	open(postId: string, initial: PostView | PostFields, zone: string): Promise<{
		readonly copy: WorkingCopyView;
		readonly state: SyncState;
		readonly isStored: boolean;
	}>;
	sync(postId: string, request: SyncRequest, editor: {
		readonly account: string;
		readonly zone: string;
		readonly authorize: (post: PostView | undefined, owner: string) => unknown;
	}): Promise<SyncResponse & {
		post: PostView | undefined;
		copy: WorkingCopyView | undefined;
	}>;
	merge(postId: string, account: string, edit: WorkingCopyEdit): Promise<void>;
	restore(postId: string, account: string, changes: FieldValues): Promise<void>;
	discard(postId: string, version: string): Promise<void>;
	prepareSave(postId: string, account: string, version: string, unsynced?: PostFormValues): Promise<PreparedSave>;
	finishSave(postId: string, version: string, revision: string): Promise<void>;
	readSnapshot(postId: string, id: string): Promise<WorkingCopyEdit | undefined>;
	dismiss(postId: string, account: string, id: string): Promise<void>;
	listByWriter(account: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly isNew?: boolean;
	}): Promise<{
		readonly copies: readonly WorkingCopyView[];
		readonly next: string | null;
	}>;
	readonly recoverLegacyText: (postId: string, account: string) => Promise<void>;
}
interface WorkingCopyEdit {
	readonly changes: FieldValues;
	readonly basedOn: readonly string[];
}
interface WorkingCopyView {
	readonly postId: string;
	readonly version: string;
	readonly basedOn: readonly string[];
	readonly owner: string;
	readonly values: PostFormValues;
	readonly isChanged: boolean;
	readonly writers: readonly string[];
	readonly changedAtMs: number;
	readonly snapshots: readonly SnapshotEntry[];
}
interface WriteTuning {
	readonly w?: Quorum;
	readonly dw?: Quorum;
	readonly pw?: Quorum;
}
interface Writer {
	readonly name: string;
	readonly displayName: string;
}
type AddedFieldName = Exclude<OptionalFieldName, (typeof baselineNames)[number]>;
type AddedFields = Pick<OptionalFields, AddedFieldName>;
type AdminMessages = Messages["admin"];
type AnyListing = ListingName | {
	readonly kind: "author";
	readonly author: string;
} | {
	readonly kind: "pinned";
};
type AppConfig = Omit<AppDeps["config"], "trustProxy" | "secret"> & Partial<Pick<AppDeps["config"], "trustProxy">> & {
	readonly secret: string | Uint8Array;
};
type AppOptions = WithOptionalPorts<Omit<AppDeps, "config">> & {
	readonly config: AppConfig;
} & DeprecatedAppOptions;
type AuthorProfile = Pick<AuthorView, "displayName" | "email" | "url">;
type BucketLocation = Omit<Location, "key">;
type CallKind = keyof typeof callKinds;
type CausalContext = Uint8Array & {
	readonly [brand]: "CausalContext";
};
type ChangeAudience = "public" | "all";
type CheckPasswordStrength = (password: string, known: readonly string[]) => Promise<string | undefined>;
type CheckState = "well" | "unset" | "away" | "refused";
type CheckboxName = (typeof checkboxNames)[number];
type ClientOptions = WithOptionalPorts<ConnectOptions> & DeprecatedConnectOptions;
type CommentEmailKind = "question" | "answer";
type CommentStamp = "good" | "young" | "old" | "absent" | "forged" | "exempt";
type ContentEvent = StoreChange | {
	readonly kind: "erased";
	readonly postId: string;
} | {
	readonly kind: "many";
	readonly missingPostId?: string;
} | CrosspostEvent;
type ContentHash = `'sha256-${string}'`;
type ContentListeners = {
	readonly [Kind in ContentEvent["kind"]]: EventListener<Kind> | null;
};
type DataName = `data.${string}`;
type DataValue = string | number | boolean | readonly string[];
type DateOrder = (typeof dateOrders)[number];
type EmailForecast = {
	readonly kind: "email";
	readonly recipients: Readonly<Record<Frequency, number>>;
} | {
	readonly kind: "none" | "backdated";
};
type EmailTaskPrefix = Frequency | "again" | "retry" | "question" | "unconfirmed";
type Encoding = "br" | "gzip" | "identity";
type Env = {
	Bindings: NodeBindings;
	Variables: {
		isDressed?: true;
	};
};
type EraseFromSearch = (postIds: readonly string[]) => Promise<boolean>;
type ErasureKind = "post" | "comment" | "person";
type EventListener<Kind extends StoreEvent["kind"]> = (event: Extract<StoreEvent, {
	readonly kind: Kind;
}>) => void;
type ExportRecordType = ExportedType;
type ExportScanStep = {
	readonly kind: "post";
	readonly id: string;
	readonly view: PostView | undefined;
} | {
	readonly kind: "rest";
} | {
	readonly kind: "copy";
	readonly copy: ExportRecord;
} | {
	readonly kind: "gap";
	readonly gap: ExportGap;
};
type ExportedType = (typeof exportedTypes)[number];
type FaultCode = keyof typeof faults;
type FieldRange = {
	readonly [Bound in "gt" | "gte" | "lt" | "lte"]?: string | number | undefined;
};
type FieldValues = Readonly<Record<string, string>>;
type FormFieldName = CheckboxName | (typeof basicNames)[number];
type Frequency = "each" | "weekly";
type HtmlTask = "htmlToMarkdown" | "pastedToMarkdown" | "pastedToPattern";
type ImportStep = PostStep | CommentStep | SettingsStep | SubscriberStep;
type JobBucket = BucketLocation & ({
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
type JobName = LocalJobName | LeasedJobName;
type JobOutcome = "succeeded" | "failed" | "interrupted";
type JsonValue = null | boolean | number | string | readonly JsonValue[] | {
	readonly [name: string]: JsonValue;
};
type KeyVerification = {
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
type LeasedJobName = "repair-changes" | "verify-indexes" | "publish-shared-scan" | "sync-search-index" | "index-recent-posts" | "email-moderators" | "email-replies" | "email-confirmations" | "email-newsletter" | "send-webmentions" | "send-webhook";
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
type LocalJobName = "rebuild-listings" | "report-index-job" | "resume-erasures" | "drop-legacy-documents" | "backfill-content-index" | "poll-changes" | "poll-changes-idle" | "read-shared-scan" | "revalidate-pages" | "save-page-snapshots" | "sync-local-state" | "poll-sites" | "update-search-index" | "read-search-status" | "purge-unconfirmed" | "poll-webhooks" | "report-spam" | "flush-views" | "probe-ring" | "check-clock" | "write-heartbeat" | "check-reachability" | "read-verification-time" | "count-backlog";
type MakeConnection = (options: ConnectionOptions) => Connection;
type MapReducePhase = {
	readonly map: JobFunction;
} | {
	readonly reduce: JobFunction;
};
type Member<T, A, Name> = Name extends keyof T ? Name extends keyof A ? WithAliases<T[Name], A[Name]> : T[Name] : never;
type MergeOutcome = "none" | "clean" | "conflict" | "pending";
type MessageTree<File> = {
	readonly [Key in keyof File as Key extends `${infer Name}_${Intl.LDMLPluralRule}` ? Name : Key]: Key extends `${string}_${Intl.LDMLPluralRule}` ? PluralForms : File[Key] extends string ? string : MessageTree<File[Key]>;
};
type Messages = MessageTree<typeof en>;
type NameOfKind<Kind> = {
	[Name in OptionalFieldName]: (typeof declared)[Name]["kind"] extends Kind ? Name : never;
}[OptionalFieldName];
type OpenOptions = WithOptionalPorts<BlogOptions> & DeprecatedBlogOptions;
type OptionalFieldName = keyof typeof declared;
type OptionalFields = {
	readonly [Name in OptionalFieldName]?: Name extends NameOfKind<"flag"> ? boolean : string;
};
type Pace = <T>(work: () => Promise<T>) => Promise<T>;
type PluralForms = {
	readonly other: string;
} & {
	readonly [form in Exclude<Intl.LDMLPluralRule, "other">]?: string;
};
type Port = "clock" | "random" | "log" | "passwords";
type PostData = Readonly<Record<string, DataValue>>;
type PostFieldName = Exclude<keyof PostFields, (typeof unreportedFields)[number]>;
type PostFormValues = Readonly<Record<FormFieldName, string>> & {
	readonly [Name in keyof PostFields & AddedFieldName]?: string;
} & {
	readonly [name: DataName]: string;
};
type PostInput = Partial<PostFields>;
type PostKind = "post" | "page";
type PostLink = Pick<PostEntry, "slug" | "kind" | "title">;
type PostLocator = {
	readonly slug: string;
} | {
	readonly alias: string;
};
type PostStatus = "draft" | "published" | "deleted";
type PostStatusFilter = "draft" | "scheduled" | "published" | "deleted" | "conflict" | "unlisted" | "review";
type PresetName = (typeof presetNames)[number];
type QueuedPost = Pick<PostFields, "title" | "slug" | "kind" | "status">;
type Quorum = "one" | "quorum" | "all" | "default" | number;
type Ranking = readonly (readonly [
	name: string,
	views: number
])[];
type ReaderChoice = "mail" | "post" | "none";
type RecordImportSteps = (steps: readonly ImportStep[]) => Promise<void>;
type RelationProperties = Readonly<Record<string, string | number>>;
type RenderedInput = Pick<PostView, "id" | "revision" | "body" | "summary" | "home" | "math">;
type RestoreOutcome = "created" | "updated" | "unchanged";
type Retractable<W> = W & {
	readonly causal?: Causal<W>;
};
type Role = "admin" | "editor" | "author" | "contributor";
type Scope = "read" | "write" | "admin";
type SettingsChange = Partial<Omit<SiteSettings, "kinds">> & {
	readonly kinds?: readonly ContentTypeChange[];
};
type SlugResolution = {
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
type SourceType = "posts" | "comments";
type SpamReportResult = "accepted" | "refused" | "later";
type StoreChange = {
	readonly kind: "post";
	readonly id: string;
	readonly slugs: readonly string[];
	readonly listings: readonly ListingName[];
	readonly related?: readonly string[];
	readonly isIsolated?: true;
} | {
	readonly kind: "comment";
	readonly postId: string;
} | {
	readonly kind: "settings";
};
type StoreEvent = ContentEvent | {
	readonly kind: "seen";
	readonly update: PostUpdate;
} | ({
	readonly kind: "created";
	readonly type: SourceType;
} & ChangedKey) | {
	readonly kind: "account";
	readonly name: string;
};
type StoredSchema = ContentTypeSchema & {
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
type WithAliases<T, A> = Omit<T, keyof A> & {
	readonly [Name in keyof A]: Member<T, A, A[Name] extends string ? A[Name] : Name>;
};
type WithOptionalPorts<T> = Omit<T, Port> & Partial<Pick<T, Port & keyof T>>;

export {
	Blog$1 as Blog,
	ChangePage$1 as ChangePage,
	ContentType$1 as ContentType,
	PostQuery$1 as PostQuery,
};

export {};
declare const en: any;
