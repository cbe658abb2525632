/**
 * The ports: interfaces for clocks, random numbers, disks, networks and threads. `src/runtime` implements them on the real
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
  /** Run `task` after everything that waits now, such as requests and answers. Long work pauses in this way. */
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
  /** `event` is always the same sentence; what varies goes into `fields`. Secrets are never logged. */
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

  /** Entries at most; default unlimited. */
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

/** A file that is always read and replaced as a whole. */
export interface WholeFile {
  /** In shared memory, so that it can be passed to a thread. @returns undefined if there is no file. */
  read(): Promise<Uint8Array | undefined>
  /** After a crash the file is either the old or the new one. Survives a power cut. */
  replace(bytes: Uint8Array): Promise<void>
}

/** A file that is only added to. What it has taken outlasts the process, but not a power cut. */
export interface Journal {
  append(text: string): void
  close(): void
  remove(): void
}

/** Nothing here throws: a disk that fails is logged. */
export interface Journals {
  /** Makes it, or goes on with it. */
  begin(name: string): Journal
  /** Those that were not removed. */
  left(): readonly { readonly name: string; readonly text: string }[]
}

/** What a TLS server shows to its clients, and whose certificates it takes from them. All in PEM. */
export interface TlsIdentity {
  readonly cert: string
  readonly key: string
  readonly ca: string
}

/** A byte stream, such as a TCP connection. */
export interface Connection {
  readonly remote: string
  /** Called with each chunk, which the receiver may keep and change. Set it once, at once. */
  onData(receive: (chunk: Uint8Array) => void): void
  /** Called once, when either side has closed or the stream broke. */
  onClose(closed: () => void): void
  /** Queue bytes. Returns false when the peer reads too slowly: stop until `onDrain`. */
  write(bytes: Uint8Array): boolean
  onDrain(drained: () => void): void
  /** Stop, or go on, delivering data (back pressure towards the sender). */
  pause(): void
  resume(): void
  /** Send what is queued, then close. */
  end(): void
  /** Close at once. */
  destroy(): void
  /**
   * Waits for the client to begin TLS. Bytes go through the connection that is returned from then on. Absent: this stream
   * cannot be encrypted.
   *
   * @throws Error if the client does not agree, or shows a certificate that `ca` has not signed.
   */
  startTls?(identity: TlsIdentity): Promise<TlsConnection>
}

export interface TlsConnection extends Connection {
  /** The common name in the client's certificate, if it has shown one. */
  readonly commonName: string | undefined
}

export interface Listening {
  readonly host: string
  readonly port: number
  /** Idempotent. */
  close(): Promise<void>
}

export interface HttpRequest {
  readonly method: string
  /** The request line's target as it came: path and query, percent-encoded. */
  readonly target: string
  /** As received, in order, names in their own case. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  /** The receiver may keep and change it. */
  readonly body: Uint8Array
  readonly remote: string
  /** It came over TLS. */
  readonly isSecure?: boolean
  /** Called once if the client closes the connection before the answer was written. */
  onAbort(aborted: () => void): void
}

export interface HttpAnswer {
  readonly status: number
  /** Default: the status's usual words. */
  readonly reason?: string
  /** In this order, in this case; `Content-Length` is added for bytes, chunks otherwise. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  /** A stream is read as fast as the client reads, and ended by `return()` if the client leaves. */
  readonly body: Uint8Array | AsyncIterable<Uint8Array>
}

export interface HttpNetwork {
  /**
   * Requests of one connection are answered in order, and longer bodies than `bodyBytesMax` with 413.
   *
   * @param at - with `tls`, the same port also speaks HTTPS; it is called when the first client does.
   * @throws OperationError `BLOG_UNAVAILABLE` if the address is in use; the message names it.
   */
  listenHttp(
    at: {
      readonly host: string
      readonly port: number
      readonly bodyBytesMax: number
      readonly tls?: (() => Promise<TlsIdentity>) | undefined
    },
    answer: (request: HttpRequest) => Promise<HttpAnswer>,
  ): Promise<Listening>
}

/** A thread. Messages are copied by structured clone. */
export interface Thread {
  post(message: unknown): void
  /** Set once, at once after the start. */
  onMessage(receive: (message: unknown) => void): void
  /** Called once, whether it failed, was terminated, or ended by itself. */
  onEnd(ended: (reason: string) => void): void
  /** Ends it at once. Idempotent. */
  terminate(): Promise<void>
}

export interface Threads {
  /** The thread does not keep the process alive. @param file - its program, which gets `data`. */
  start(
    file: URL,
    limits: { readonly stackMiB: number; readonly heapMiB: number; readonly data: unknown },
  ): Thread
}

/** Password hashes that are slow to guess. They are calculated on other threads, a few at a time. */
export interface Passwords {
  /** @returns hash, salt and parameters in one text, for `verify`. */
  hash(password: string): Promise<string>
  /**
   * @param encoded - the result of `hash`. For anything else the password is wrong, and the check takes as long.
   * @returns `isDated` if the hash was made with weaker parameters than `hash` uses now.
   */
  verify(
    password: string,
    encoded: string,
  ): Promise<{ readonly isRight: boolean; readonly isDated: boolean }>
}

/** Why a password is easy to guess, and what helps; undefined for a good one. @param known - names and addresses. */
export type JudgePassword = (
  password: string,
  known: readonly string[],
) => Promise<string | undefined>

/** Makes smaller copies of pictures. Call `scale` for one picture at a time: it takes much memory. */
export interface Pictures {
  /** False where the library for it is missing. */
  canScale(): Promise<boolean>
  /**
   * @param bytes - a JPEG, PNG, WebP or AVIF.
   * @returns a WebP of this width, or of its own if that is smaller; upright and without metadata.
   * @throws Error for a picture that is damaged, has too many pixels or takes too long.
   */
  scale(bytes: Uint8Array, width: number): Promise<Uint8Array>
}

/** Why a file was not fetched. */
export interface NotFetched {
  /** For people: the end of a sentence that begins with the address. */
  readonly reason: string
  /** No answer came at all. */
  readonly isUnreachable: boolean
  /** What its server answered, where that was not 200. */
  readonly status?: number
}

export interface FetchOptions {
  /** Until it is given up, with all redirects. */
  readonly wholeMs?: number
  /** The media types that are wanted, as in `Accept`. */
  readonly accept?: string
  /** Its `User-Agent`. */
  readonly agent?: string
  /** Gives it up. */
  readonly signal?: AbortSignal
  /**
   * Called before the bytes are read.
   *
   * @param address - where redirects led. @param type - `Content-Type`, or empty. @param links - the headers `Link`.
   */
  readonly onAnswer?: (address: string, type: string, links?: string) => void
}

/** Downloads from the public internet, never from this machine or its network. */
export interface Downloads {
  /** @param address - http or https. @param bytesMax - a longer file is refused. */
  get(address: string, bytesMax: number, options?: FetchOptions): Promise<Uint8Array | NotFetched>
}

/** Also sends forms there. */
export interface PublicWeb extends Downloads {
  /** @returns undefined where its server has accepted the form. */
  post(
    address: string,
    form: URLSearchParams,
    options?: FetchOptions,
  ): Promise<NotFetched | undefined>
}

export interface Network {
  /** @throws OperationError `BLOG_UNAVAILABLE` if the address is in use; the message names it. */
  listen(
    at: { readonly host: string; readonly port: number },
    accept: (connection: Connection) => void,
  ): Promise<Listening>
}

/** A network in which this program also connects to others, as the nodes of a cluster do. */
export interface PeerNetwork extends Network {
  /** @throws OperationError `BLOG_UNAVAILABLE` without a connection within `timeoutMs`. */
  connect(at: {
    readonly host: string
    readonly port: number
    readonly timeoutMs: number
  }): Promise<Connection>
}
