import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { DeclarationComparer } from './breaking-changes.ts'

/** A member of an exported interface before and after a change, and what is reported. */
const cases: readonly (readonly [before: string, after: string, ...reported: string[]])[] = [
  ['f(a?: number): void', 'f(a?: { ms: number }): void', 'f(a): was number'],
  ['f(a: string | number): void', 'f(a: string): void', 'f(a): was number'],
  ['f(a: { x?: 1; y: 1 }): void', 'f(a: { y: 1 }): void', 'f(a).x: removed'],
  ['f(a: { x: 1 }[]): void', 'f(a: { x: 1; y: 1 }[]): void', 'f(a).y: now required'],
  ['f(): void', 'f(a: 1): void', 'f: requires more arguments'],
  ['f(a: 1): void', 'f(): void', 'f(a): removed'],
  ['f(): void', 'g(): void', 'f: removed'],
  ['f(): Promise<{ x: 1 }>', 'f(): Promise<{ x?: 1 }>', 'f().x: now optional'],
  ['f(): string', 'f(): string | null', 'f(): was string'],
  ['f(): string', 'f(): Promise<string>', 'f(): was string'],
  ['f(): 1[]', 'f(): readonly 1[]', 'f(): was 1[]'],
  ['x: "a" | "b"', 'x: "a" | "c"', 'x: was "b"'],
  ['x: Record<string, { a?: 1 }>', 'x: Record<string, { b?: 1 }>', 'x[key].a: removed'],
  ['x: Readonly<{ a?: 1 }>', 'x: Readonly<{ b?: 1 }>', 'x.a: removed'],
  [
    'on(f: (a: { x: 1 }) => void): void',
    'on(f: (a: { y: 1 }) => void): void',
    'on(f)(a).x: removed',
  ],
  ['on(f: () => { x: 1 }): void', 'on(f: () => { x: 1; y: 1 }): void', 'on(f)().y: now required'],
  ['f(a: { x: 1 }): void', 'f(a: { x?: 1 | 2; y?: 1 }, b?: 1): number'],
  ['f(): { x?: "a" | "b" }', 'f(): { x: "a" | "b" | "c"; y: 1 }; g(): void'],
  ['on(f: () => void): void', 'on(f: (a: 1) => void): void'],
  [
    'f<T>(): T extends 1 ? { x: 1 } : null',
    'f<T>(): T extends 1 ? { y: 1 } : null',
    'f().x: removed',
  ],
  [
    'f<K extends "a" | "b">(): Extract<{ k: "a"; x: 1 }, { k: K }>',
    'f<K extends "a" | "b">(): Extract<{ k: "a"; x: 1; y: 1 }, { k: K }>',
  ],
  [
    'f<K extends "a" | "b">(): Extract<{ k: "a"; x: 1 }, { k: K }>',
    'f<K extends "a" | "b">(): Extract<{ k: "a"; y: 1 }, { k: K }>',
    'f().x: removed',
  ],
  ['next: Api', 'next: Api; previous: Api'],
]

const folder = mkdtempSync(join(tmpdir(), 'ringpost-changes-'))
const files = new Map<string, string>()
for (const member of new Set(cases.flatMap((each) => each.slice(0, 2)))) {
  const file = join(folder, `${files.size}.d.ts`)
  writeFileSync(file, `export interface Api { ${member} }`)
  files.set(member, file)
}
const comparer = new DeclarationComparer([...files.values()], [])
rmSync(folder, { recursive: true })

test.each(cases)('classifies the change from `%s` to `%s`', (before, after, ...reported) => {
  const changes = comparer.breakingChanges(files.get(before)!, files.get(after)!)
  expect(changes).toEqual(reported.map((text): unknown => expect.stringContaining(`Api.${text}`)))
})
