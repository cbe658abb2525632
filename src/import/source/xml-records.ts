/**
 * Records of an XML export (posts, comments, threads), read as a stream: one after another, never the whole file.
 *
 *     text ──htmlparser2 (XML)──▶ a tree for each element within the outermost ones
 *
 * Exports are written by templates, not by XML libraries: control characters, bare ampersands, files cut off by a
 * timeout. So the parser is a forgiving one. Entities that a file defines stay the words they are, and nothing
 * outside the file is ever read.
 *
 * Invariant: memory is bounded by `charsMax`, however the file is made. A record that is larger, or nested without
 * end, is reported as `broken`, and reading goes on behind it.
 */

import { Parser, DomHandler, DomUtils } from 'htmlparser2'
import type { Note } from '../text/notes.ts'
import { limits } from '../../kernel/limits.ts'

/** A fault of the whole file: it is cut off, its checksum is wrong, or it defines entities. */
export type FileFault = 'truncated' | 'damaged' | 'entities'

export type XmlPart<T> =
  | T
  /** Something that should have been a record. `name` is how a person finds it; it may be empty. */
  | { readonly kind: 'broken'; readonly name: string; readonly reason: string }
  | { readonly kind: 'fault'; readonly fault: FileFault }

export const fileFaults: Readonly<Record<FileFault, Note>> = {
  truncated: {
    kind: 'files that end before their end',
    text: 'the export is cut off: what came before was taken; export it again for the rest',
  },
  damaged: {
    kind: 'files that are not as their checksum says',
    text: 'all of it was read, and some of it may be wrong: compare it with another copy',
  },
  entities: {
    kind: 'files with entities of their own',
    text: 'entities that the file defines stay the words they are',
  },
}

export interface XmlFormat {
  /** Elements around all records, the outermost first. */
  readonly around: readonly string[]
  /** Elements that are a record each. The first never stands within a record: there it begins the next one. */
  readonly records: readonly string[]
  /** An element within a record that is given by itself, before that, and does not count for its size. */
  readonly apart?: string
  /** The longest record; default `wxrItemCharsMax`. */
  readonly charsMax?: number
}

/** Exports have up to six elements inside one another. */
const depthMax = 64
/** What an element costs in memory without any text, in characters. */
const elementChars = 64
/** Longer than the tag of any record. */
const tagCharsMax = 16

/** Reads one file: write its text in pieces of any size, then `end`. */
export type XmlElement = Extract<
  DomHandler['root']['children'][number],
  { readonly attribs: unknown }
>

export interface XmlTree {
  readonly kind: 'tree'
  readonly tree: XmlElement
  /** The outermost element that is given: the tree itself, unless it is one that comes apart. */
  readonly record: XmlElement
}

/** Reads one file: write its text in pieces of any size, then `end`. */
export class XmlReader {
  readonly #format: XmlFormat
  readonly #parts: XmlPart<XmlTree>[] = []
  #parser = this.#newParser()
  #dom = new DomHandler()
  /** The open elements of the tree that is being built. */
  #open: XmlElement[] = []
  #depth = 0
  /** Written to this parser in all. */
  #writtenChars = 0
  /** Since a tree was last closed: all that the parser and the tree can hold. */
  #heldChars = 0
  /** What was held before the first element that comes apart. */
  #ownChars: number | undefined
  /** Set while the rest of a broken record is skipped: what reading goes on behind, and the last text seen. */
  #skipping: { readonly until: RegExp; readonly before: string } | undefined
  #hasBegun = false
  #hasEnded = false

  constructor(format: XmlFormat) {
    this.#format = format
  }

  /** @returns what became whole with this piece. */
  write(text: string): readonly XmlPart<XmlTree>[] {
    if (this.#skipping === undefined) this.#read(text)
    else this.#skip(text)
    return this.#parts.splice(0)
  }

  /** @param isDamaged - the file was packed, and its checksum is wrong. */
  end(isDamaged: boolean): readonly XmlPart<XmlTree>[] {
    this.#breakOff('the file ends within it')
    if (this.#hasBegun && !this.#hasEnded) this.#parts.push({ kind: 'fault', fault: 'truncated' })
    else if (isDamaged) this.#parts.push({ kind: 'fault', fault: 'damaged' })
    return this.#parts.splice(0)
  }

  /** Ends the open tree. @returns whether it is a record, which is reported as broken. */
  #breakOff(reason: string): boolean {
    const [tree] = this.#open
    this.#dom = new DomHandler()
    this.#open = []
    this.#ownChars = undefined
    if (tree === undefined) return false
    if (this.#format.records.includes(tree.name)) {
      const name = tree.attribs['dsq:id']?.trim() ?? textIn(tree, 'title')
      this.#parts.push({ kind: 'broken', name, reason })
      return true
    }
    // Where only its closing tag is missing, the elements behind it are in it.
    if (tree.children.some((child) => 'attribs' in child))
      this.#parts.push({ kind: 'tree', tree, record: tree })
    return false
  }

  #read(text: string): void {
    const parser = this.#parser
    const before = this.#writtenChars
    const { charsMax = limits.wxrItemCharsMax } = this.#format
    this.#writtenChars += text.length
    this.#heldChars += text.length
    parser.write(text)
    if (this.#depth > depthMax) {
      this.#giveUp('elements inside one another without end')
      this.#skip(text.slice(parser.endIndex + 1 - before))
    } else if (this.#heldChars > charsMax) this.#giveUp(`larger than ${charsMax / 1_048_576} MiB`)
  }

  /** The parser goes with all that it holds; a new one begins at the next record. */
  #giveUp(reason: string): void {
    const names = this.#format.records.join('|')
    const wasOpen = this.#breakOff(reason)
    if (!wasOpen) this.#parts.push({ kind: 'broken', name: '', reason })
    const until = new RegExp(wasOpen ? `</(?:${names})\\s*>` : `(?=<(?:${names})[\\s>])`)
    this.#skipping = { until, before: '' }
    this.#parser = this.#newParser()
    this.#depth = 0
    this.#heldChars = 0
    const around = this.#hasBegun ? this.#format.around.map((name) => `<${name}>`).join('') : ''
    this.#writtenChars = around.length
    this.#parser.write(around)
  }

  #skip(text: string): void {
    if (this.#skipping === undefined) return
    const { until, before } = this.#skipping
    const seen = before + text
    const found = until.exec(seen)
    this.#skipping = found === null ? { until, before: seen.slice(-tagCharsMax) } : undefined
    if (found !== null) this.#read(seen.slice(found.index + found[0].length))
  }

  #onOpen(name: string, attributes: Record<string, string>): void {
    const { around, records, apart } = this.#format
    const isInRecord = records.includes(this.#open[0]?.name ?? '')
    if (isInRecord ? name === records[0] : records.includes(name)) this.#breakOff('it has no end')
    if (name === apart) this.#ownChars ??= this.#heldChars
    const isAround = around.includes(name)
    const begins = records.includes(name) || (this.#hasBegun && !isAround)
    this.#hasBegun ||= isAround
    if (this.#open.length === 0 && !begins) return
    this.#dom.onopentag(name, attributes)
    this.#open.push((this.#open.at(-1) ?? this.#dom.root).children.at(-1) as XmlElement)
  }

  #onClose(): void {
    const [record] = this.#open
    const tree = this.#open.pop()
    if (tree !== undefined) this.#dom.onclosetag()
    if (
      tree !== undefined &&
      record !== undefined &&
      (tree === record || tree.name === this.#format.apart)
    ) {
      // Also the blanks before it, which would pile up.
      if (tree.prev?.nodeType === 3) DomUtils.removeElement(tree.prev)
      DomUtils.removeElement(tree)
      this.#parts.push({ kind: 'tree', tree, record })
      this.#heldChars = Math.min(this.#heldChars, this.#ownChars ?? 0)
    }
    if (this.#open.length > 0) return
    // Nothing is held between two trees.
    this.#heldChars = 0
    this.#ownChars = undefined
  }

  #newParser(): Parser {
    return new Parser(
      {
        onopentag: (name, attributes) => {
          this.#depth += 1
          this.#heldChars += elementChars
          // Each further level costs the parser as much as there are already.
          if (this.#depth > depthMax) this.#parser.pause()
          else this.#onOpen(name, attributes)
        },
        ontext: (text) => {
          if (this.#open.length > 0) this.#dom.ontext(text)
        },
        onclosetag: (name) => {
          this.#onClose()
          this.#depth -= 1
          this.#hasEnded ||= this.#format.around.includes(name)
        },
        onprocessinginstruction: (name) => {
          if (name.toLowerCase() === '!entity')
            this.#parts.push({ kind: 'fault', fault: 'entities' })
        },
      },
      { xmlMode: true, decodeEntities: true },
    )
  }
}

/** The children of an element that have this name. */
export function elementsIn(element: XmlElement, name: string): readonly XmlElement[] {
  return DomUtils.getElementsByTagName(name, element.children, false)
}

/** The text of the first element there; empty where there is none. */
export function textIn(element: XmlElement, ...[name = '', ...deeper]: readonly string[]): string {
  const [found] = elementsIn(element, name)
  if (found === undefined) return ''
  return deeper.length > 0 ? textIn(found, ...deeper) : DomUtils.textContent(found).trim()
}
