import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { craftedZip } from '../../../support/crafted-zip.ts'
import { emptyForEach, importInto, writeInto } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

test.each([
  [
    'blog.sql',
    '-- PostgreSQL database dump\nCREATE TABLE public.node (\n',
    'database',
    'Tools → Export',
  ],
  ['backup.txt', '///DOTCLEAR|1.2.8|single\n\n[categorie cat_id]\n', 'Dotclear', 'Dotclear 2'],
  ['blog.tar.gz', gzipSync(`${'a.md'.padEnd(257, '\0')}ustar\0`), 'archive format', 'unpack it'],
  ['blog.sql.xz', Buffer.from('fd377a585a000004e6d6b446', 'hex'), 'archive format', 'unpack it'],
  [
    'site.zip',
    craftedZip([
      { name: 'wp-config.php', bytes: '<?php' },
      { name: 'wp-content/plugins/a/README.md', bytes: '# A plugin' },
    ]),
    'WordPress',
    'Tools → Export',
  ],
  ['blog.rar', 'Rar!\x1a\x07\x01\0', 'archive format', 'unpack it'],
  ['blog.sql.gz', gzipSync('-- MySQL dump 10.13\nCREATE TABLE `node` (\n'), 'database', 'feed'],
  [
    'theme.xml',
    `<?xml version="1.0"?>\n<!DOCTYPE html>\n<html xmlns:b='http://www.google.com/2005/gml/b'>`,
    'theme',
    'Back up content',
  ],
  [
    'posts.xlsx',
    craftedZip([
      {
        name: '[Content_Types].xml',
        bytes: '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>',
      },
      { name: 'xl/workbook.xml', bytes: '<workbook/>' },
    ]),
    'office',
    'CSV',
  ],
  ['blog.xml', '<?xml version="1.0"?>\n<mysqldump>\n</mysqldump>', 'database', 'as SQL'],
  ['notes.enex', '<?xml version="1.0"?>\n<en-export><note/></en-export>', 'Evernote', 'Markdown'],
  ['roam.json', '[{"title":"A","create-time":1,"children":[]}]', 'Roam', 'Markdown'],
  ['trip.mp4', '\0\0\0 ftypisom\0\0\0\0', 'is a video, not a blog export', '/admin/media'],
  ['setup.exe', 'MZ\0\0\0\0\0\0\0', 'is an executable', 'not a blog export'],
  ['blog.wpress', 'package.json\0\0\0', 'All-in-One WP Migration', 'Tools → Export'],
])(
  'identifies an unsupported format and suggests an alternative (%s)',
  async (name, text, kind, advice) => {
    writeInto(root, { [name]: text })
    const importing = importInto(blog, join(root, name))
    await expect(importing).rejects.toThrow(kind)
    await expect(importing).rejects.toThrow(advice)
  },
)
