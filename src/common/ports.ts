/**
 * The ports: interfaces for clocks, random numbers, disks, networks and threads. `src/common/adapters` implements them on the real
 * machine. Tests have their own implementations, so that a run can be repeated from its seed: nothing else may read a
 * clock or make random numbers.
 */

export interface Timer {
  /** Idempotent; a cancelled task never runs. */
  cancel(): void
}

export interface Clock {
  /** Wall time in whole milliseconds since 1970-01-01 UTC. May jump, in both directions. */
  nowMs(): number
  /** Milliseconds from an arbitrary origin, fractions allowed. Never goes back. */
  monotonicMs(): number
  /** Run `task` once, not before `delayMs` (≥ 0) have passed. Does not keep the process alive. */
  after(delayMs: number, task: () => void): Timer
  /** Runs `task` after pending I/O callbacks. Long-running work uses this to yield to the event loop. */
  afterTurn(task: () => void): void
}

export interface Random {
  /** Uniform integer in [0, 2^32). */
  uint32(): number
  /** `count` random bytes; from the system's cryptographic source in production. */
  bytes(count: number): Uint8Array
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error'

export interface Log {
  /** `event` is a constant message; variable data goes in `fields`. Secrets are never logged. */
  write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void
}

/** A change of an ordered store. An empty value must be one byte: classic-level 3.0 never frees empty ones. */
export type DiskChange =
  | { readonly kind: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly kind: 'del'; readonly key: Uint8Array }

/** Byte order, `gte` inclusive, `lt` exclusive. */
export interface DiskRange {
  readonly gte: Uint8Array
  readonly lt: Uint8Array

  /** The maximum number of entries. Unlimited by default. */
  readonly limit?: number
  /** Values are not needed, and may be empty. */
  readonly keysOnly?: boolean
}

/**
 * An ordered key-value store, in which the embedded node stores everything.
 *
 * `write` is atomic: after a crash either all its changes are there or none. With `sync` it resolves
 * only when they survive a power cut.
 */
export interface Disk {
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  /** Values in the order of `keys`. No snapshot: a write may come between two. */
  getMany(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]>
  write(changes: readonly DiskChange[], options: { readonly sync: boolean }): Promise<void>
  /** A consistent snapshot as of the first `next()`; ends early by `return()`. */
  scan(range: DiskRange): AsyncIterable<readonly [key: Uint8Array, value: Uint8Array]>
  close(): Promise<void>
}

/** A file that is read in full and replaced atomically. */
export interface AtomicFile {
  /**
   * In shared memory, so that it can be passed to a thread.
   * @returns undefined if there is no file.
   */
  read(): Promise<Uint8Array | undefined>
  /** After a crash the file is either the old or the new one. Survives a power cut. */
  replace(bytes: Uint8Array): Promise<void>
}

/** A cache file that erasures delete, in what is called a purge. Its writer must not put the erased content back. */
export interface SnapshotFile extends AtomicFile {
  /** The number of purges by any process. Absent if this file is never purged. */
  readonly countPurges?: () => Promise<number>
  /** @param purges - the count from before the content was last checked against the store. If it has changed, nothing is saved. */
  replace(bytes: Uint8Array, purges?: number): Promise<void>
}

/** An append-only file. Its contents survive a process crash, but not a power failure. */
export interface Journal {
  append(text: string): void
  close(): void
  remove(): void
}

/** Journal operations never throw. Disk errors are logged. */
export interface Journals {
  /** Opens a journal for appending, creating it if necessary. */
  begin(name: string): Journal
  /** Reads all journals that have not been removed. */
  left(): readonly { readonly name: string; readonly text: string }[]
}

/** A TLS server's certificate and key, and the CA for client certificates, all in PEM. */
export interface TlsIdentity {
  readonly cert: string
  readonly key: string
  readonly ca: string
}

/** A byte stream, such as a TCP connection. */
export interface Connection {
  readonly remote: string
  /** Registers the data handler, which takes ownership of each chunk. Call it once, immediately. */
  onData(receive: (chunk: Uint8Array) => void): void
  /** Called once, when either side has closed or the stream broke. */
  onClose(closed: () => void): void
  /** Queue bytes. Returns false when the peer reads too slowly: stop until `onDrain`. */
  write(bytes: Uint8Array): boolean
  onDrain(drained: () => void): void
  /** Pauses or resumes data delivery, for backpressure. */
  pause(): void
  resume(): void
  /** Send what is queued, then close. */
  end(): void
  /** Closes immediately, discarding queued data. */
  destroy(): void
  /**
   * Waits for the client's TLS handshake. Use the returned connection afterwards. Absent if the stream does not support
   * TLS.
   *
   * @throws Error if the handshake fails or the client certificate is not signed by `ca`.
   */
  startTls?(identity: TlsIdentity): Promise<TlsConnection>
}

export interface TlsConnection extends Connection {
  /** The common name of the client certificate, if one was presented. */
  readonly commonName: string | undefined
}

export interface NetworkAddress {
  readonly host: string
  readonly port: number
}

export interface Listening extends NetworkAddress {
  /** Idempotent. */
  close(): Promise<void>
}

export interface HttpRequest {
  readonly method: string
  /** The raw request target: path and query, percent-encoded. */
  readonly target: string
  /** Raw headers, with their original order and case. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  /** The handler takes ownership of this buffer. */
  readonly body: Uint8Array
  readonly remote: string
  /** Whether the request arrived over TLS. */
  readonly isSecure?: boolean
  /** Called once if the client disconnects before the response is written. */
  onAbort(aborted: () => void): void
  /** Closes the connection without a response. */
  disconnect?(): void
}

export interface HttpResponse {
  readonly status: number
  /** Defaults to the standard reason phrase. */
  readonly reason?: string
  /** Order and case are preserved. Buffers get a `Content-Length`, and streams use chunked encoding. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  /** A stream respects backpressure, and is closed with `return()` if the client disconnects. */
  readonly body: Uint8Array | AsyncIterable<Uint8Array>
}

export interface HttpNetwork {
  /**
   * Handles each connection's requests in order. Bodies larger than `bodyBytesMax` get a 413.
   *
   * @param at - with `tls`, the port also accepts HTTPS. The function is not called until a TLS client connects.
   * @throws OperationError `BLOG_UNAVAILABLE` if the address is in use.
   */
  listenHttp(
    at: NetworkAddress & {
      readonly bodyBytesMax: number
      readonly tls?: (() => Promise<TlsIdentity>) | undefined
    },
    handler: (request: HttpRequest) => Promise<HttpResponse>,
  ): Promise<Listening>
}

/** A thread. Messages are copied by structured clone. */
export interface Thread {
  post(message: unknown): void
  /** Call it once, immediately after starting the thread. */
  onMessage(receive: (message: unknown) => void): void
  /** Called once, whether it failed, was terminated, or ended by itself. */
  onEnd(ended: (reason: string) => void): void
  /** Stops the thread immediately. Idempotent. */
  terminate(): Promise<void>
}

export interface Threads {
  /**
   * The thread does not keep the process alive.
   * @param file - the worker module, which receives `data`.
   */
  start(
    file: URL,
    limits: { readonly stackMiB: number; readonly heapMiB: number; readonly data: unknown },
  ): Thread
}

/** Slow password hashing, run off the main thread with limited concurrency. */
export interface Passwords {
  /** @returns the hash, salt and parameters as one string, for `verify`. */
  hash(password: string): Promise<string>
  /**
   * @param encoded - the result of `hash`. Any other value fails verification in the same amount of time.
   * @returns `isDated` if the hash was made with weaker parameters than `hash` uses now.
   */
  verify(
    password: string,
    encoded: string,
  ): Promise<{ readonly isRight: boolean; readonly isDated: boolean }>
}

/**
 * Explains why a password is weak, or returns undefined.
 * @param known - the user's names and email addresses.
 */
export type CheckPasswordStrength = (
  password: string,
  known: readonly string[],
) => Promise<string | undefined>

/** Resizes images. Call `scale` for one image at a time, because it uses a lot of memory. */
export interface ImageScaler {
  /** False if the image library is unavailable. */
  canScale(): Promise<boolean>
  /**
   * @param bytes - a JPEG, PNG, WebP or AVIF.
   * @param format - defaults to WebP. In a JPEG, transparent areas become white.
   * @returns an auto-oriented image without metadata. It is never enlarged.
   * @throws Error if the image is corrupt, has too many pixels or takes too long.
   */
  scale(bytes: Uint8Array, width: number, format?: 'jpeg'): Promise<Uint8Array>
}

/** Why a file was not fetched. */
export interface FetchFailure {
  /** A human-readable reason, shown after the URL. */
  readonly reason: string
  /** No response was received. */
  readonly isUnreachable: boolean
  /** The HTTP status, if it was not 200. */
  readonly status?: number
  /** The response's `Retry-After` header. */
  readonly retryAfter?: string
}

export interface FetchOptions {
  /** The total timeout, including redirects. */
  readonly wholeMs?: number
  /** The `Accept` header. */
  readonly accept?: string
  /** The `User-Agent` header. */
  readonly agent?: string
  readonly signal?: AbortSignal
  /** Called before the body is read, with the final URL and the `Content-Type` (or '') and `Link` headers. */
  readonly onAnswer?: (url: string, type: string, links?: string) => void
}

/** Downloads from the public internet, never from this machine or its network. */
export interface Downloads {
  /**
   * @param url - http or https.
   * @param bytesMax - larger files are rejected.
   */
  get(url: string, bytesMax: number, options?: FetchOptions): Promise<Uint8Array | FetchFailure>
}

/** Adds form submission to `Downloads`. */
export interface PublicWeb extends Downloads {
  /** @returns undefined if the server accepted the form. */
  post(
    url: string,
    form: URLSearchParams,
    options?: FetchOptions,
  ): Promise<FetchFailure | undefined>
}

export interface PostContent {
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

/** Posts to the public internet, and to private hosts that the operator allows. */
export interface WebhookClient {
  /** Whether the host is private and not allowed. False if it cannot be resolved. Opens no connection. */
  isBlocked(url: URL): Promise<boolean>
  /**
   * Does not follow redirects or read the response body.
   *
   * @returns the HTTP status, or a failure if there was no response or an unsuccessful one with `Retry-After`.
   */
  post(url: string, content: PostContent, signal?: AbortSignal): Promise<number | FetchFailure>
}

export interface Network {
  /** @throws OperationError `BLOG_UNAVAILABLE` if the address is in use; the message names it. */
  listen(at: NetworkAddress, accept: (connection: Connection) => void): Promise<Listening>
}

/** A network that also makes outgoing connections, for cluster nodes. */
export interface PeerNetwork extends Network {
  /** @throws OperationError `BLOG_UNAVAILABLE` without a connection within `timeoutMs`. */
  connect(at: NetworkAddress & { readonly timeoutMs: number }): Promise<Connection>
}

/** The result of an operator's shell command. */
export interface CommandOutput {
  readonly text: string
  readonly hasFailed: boolean
}
