import { describe, expect, test } from 'vitest'

import { SqlRowParser } from '../../../../../src/import-export/import/database/sql-rows.ts'

/** @param step - the chunk size in characters. */
function parseDump(
  dump: string,
  step = dump.length,
): { rows: readonly unknown[]; isComplete: boolean } {
  const wanted = new Set(['id', 'text', 'last'])
  const reader = new SqlRowParser(
    (table) => (table === 'skipped' ? undefined : wanted),
    new Map(),
    (bytes) => Buffer.from(bytes).toString(),
  )
  const rows: unknown[] = []
  const add = (row: ReadonlyMap<string, string>): number => rows.push(Object.fromEntries(row))
  for (let at = 0; at < dump.length; at += step) {
    for (const { table, row } of reader.write(dump.slice(at, at + step)))
      if (table !== 'skipped') add(row)
  }
  for (const { row } of reader.end()) add(row)
  return { rows, isComplete: reader.isComplete }
}

const dump = String.raw`-- Host: db; it's a comment
/*!40101 SET NAMES utf8mb4 */;
SET x = 'INSERT INTO a VALUES (1);';
CREATE TABLE ${'`'}a${'`'} (
  ${'`'}id${'`'} int(11) NOT NULL COMMENT 'a; b',
  ${'`'}other${'`'} text,
  ${'`'}text${'`'} longtext,
  PRIMARY KEY (${'`'}id${'`'})
) ENGINE=InnoDB;
INSERT INTO ${'`'}skipped${'`'} VALUES (1,'(''');
INSERT INTO ${'`'}a${'`'} VALUES (1,'x','It\'s\none; \\ (two), ''three'''),(2,NULL,NULL),
(3,_binary 'y',0x4772c3bcc39f65);
INSERT IGNORE INTO ${'`'}a${'`'} (${'`'}last${'`'}, ${'`'}id${'`'}) VALUES
('山', -4);
UNLOCK TABLES;
-- the end`

const expected = [
  { id: '1', text: "It's\none; \\ (two), 'three'" },
  { id: '2' },
  { id: '3', text: 'Grüße' },
  { id: '-4', last: '山' },
]

describe('SqlRowParser', () => {
  test.each([1, 2, 7, 64, 100_000])('parses the same rows with a chunk size of %d', (step) => {
    expect(parseDump(dump, step)).toEqual({ rows: expected, isComplete: true })
  })

  test.each([
    ['ANSI', 'CREATE TABLE "a" (\n  "id" int,\n  "text" text,\n  KEY "k" ("id")\n);\n', `'b "" c'`],
    ['no', 'CREATE TABLE a (\n  id int,\n  text text,\n  PRIMARY KEY (id)\n);\n', `'b "" c'`],
    ['mydumper’s', 'CREATE TABLE `a` (\n`id` int,\n`text` text\n);\n', String.raw`"b \"\" c"`],
  ])('parses a dump with %s quotes', (_whose, table, value) => {
    const { rows } = parseDump(`${table}INSERT INTO a VALUES (1,${value}),(2,'it''s');`)
    expect(rows).toEqual([
      { id: '1', text: 'b "" c' },
      { id: '2', text: "it's" },
    ])
  })

  test.each(['\r\n', '\r'])('parses the same rows with the line end %j', (end) => {
    expect(parseDump(dump.replaceAll('\n', end), 7)).toEqual({ rows: expected, isComplete: true })
  })

  test('yields the complete rows of a truncated dump', () => {
    const truncated = dump.slice(0, dump.indexOf('(3,'))
    expect(parseDump(truncated, 50)).toEqual({ rows: expected.slice(0, 2), isComplete: false })
  })

  test('parses a long value that arrives in small chunks in linear time', () => {
    const text = "a''\\n".repeat(400_000)
    const { rows } = parseDump(`INSERT INTO a (text) VALUES ('${text}');`, 4_096)
    expect(JSON.stringify(rows).length).toBeGreaterThan(1_500_000)
  })

  test('rejects a row that exceeds the maximum post size', () => {
    expect(() => parseDump(`INSERT INTO a (text) VALUES ('${'a'.repeat(40_000_000)}`)).toThrow(
      'larger than any post',
    )
  })
})
