/** The interface for reading archives, and their errors. */

export interface ArchiveReader {
  /** Messages about entries that were ignored. */
  readonly warnings: readonly string[]
  /**
   * @returns undefined if the file does not exist.
   * @throws ArchiveError
   */
  read(name: string): Promise<AsyncIterable<Uint8Array> | undefined>
  close(): Promise<void>
}

/** The archive cannot be read; the message is for users. */
export class ArchiveError extends Error {
  override readonly name = 'ArchiveError'
}

/** Turns errors while reading into ArchiveErrors. */
export async function* readArchiveChunks(
  stream: AsyncIterable<unknown>,
): AsyncGenerator<Uint8Array> {
  try {
    for await (const chunk of stream) yield chunk as Uint8Array
  } catch (error) {
    throw toArchiveError(error)
  }
}

export function toArchiveError(error: unknown): Error {
  if (!(error instanceof Error)) return new ArchiveError(String(error))
  if (error instanceof ArchiveError) return error
  const { message } = error
  if (/central directory|end of file|unexpected EOF|truncated|overflows file/i.test(message)) {
    return new ArchiveError(`not a complete zip file (${message}): it may be truncated`, {
      cause: error,
    })
  }
  return new ArchiveError(`it cannot be read (${message})`, { cause: error })
}
