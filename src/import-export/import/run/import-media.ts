/** Stores the images and other files of an import, each once. */

import { systemActors } from '../../../common/blog/reserved-names.ts'
import { limitConcurrency } from '../../../common/concurrency/async.ts'
import type { ImportedFile } from '../source/import-source.ts'
import type { ImportTarget } from './import-target.ts'
import type { ReportBuilder } from './report-builder.ts'

export class ImportMedia {
  readonly #target: ImportTarget
  readonly #tally: ReportBuilder
  readonly #serially = limitConcurrency(1)
  /** The files stored and redirects created in this run. Many posts may use the same file. */
  readonly #stored = new Set<string>()
  readonly #redirected = new Set<string>()

  constructor(target: ImportTarget, tally: ReportBuilder) {
    this.#target = target
    this.#tally = tally
  }

  /** Stores one file at a time, because each may be large. */
  async save(origin: string, files: readonly ImportedFile[]): Promise<void> {
    const target = this.#target
    if (files.length === 0) return
    await this.#serially(async () => {
      for (const file of files) {
        const { hash, name, contentType, oldPaths = [] } = file
        if (!this.#stored.has(hash)) {
          const saved = await target.write(async ({ media }) =>
            media.put({ bytes: await file.bytes(), name, contentType, by: systemActors.importer }),
          )
          if (saved?.isNew !== true) await this.#isDeleted(origin, hash)
          this.#stored.add(hash)
          this.#tally.counts.files += 1
        }
        const fresh = oldPaths.filter((path) => !this.#redirected.has(`${hash} ${path}`))
        if (fresh.length > 0) await target.write(({ media }) => media.addRedirects(hash, fresh))
        for (const path of fresh) this.#redirected.add(`${hash} ${path}`)
      }
    })
  }

  /** Whether somebody has deleted or erased the file, which is then reported. */
  async isRemoved(origin: string, file: ImportedFile | undefined): Promise<boolean> {
    if (file === undefined) return false
    const isErased = await this.#target.read(({ backups }) => backups.isErasedFile(file.hash))
    if (isErased) this.#tally.differs(origin, { kind: 'erased item', name: file.name })
    return isErased || this.#isDeleted(origin, file.hash)
  }

  async #isDeleted(origin: string, hash: string): Promise<boolean> {
    const [difference] = await this.#target.read(({ backups }) => backups.diffFile(hash))
    if (difference !== undefined) this.#tally.differs(origin, difference)
    return difference !== undefined
  }
}
