import { join } from 'node:path'
import { expect, test } from 'vitest'
import { restToMarkdown } from '../../../../../src/import-export/import/rest/rest-to-markdown.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

test.each([
  ['By ``train``, *slowly*, **now**.', 'By `train`, *slowly*, **now**.'],
  [
    'See `the train <https://a.example/b>`_ and bread_.\n\n.. _bread: /rye/',
    'See [the train](https://a.example/b) and [bread](/rye/).',
  ],
  ['Use `my\\_oven`_.\n\n.. _my\\_oven: /my\\_oven/', 'Use [my_oven](/my_oven/).'],
  ['See this__ and `that one`__.\n\n__ /a/\n__ /b/', 'See [this](/a/) and [that one](/b/).'],
  [
    'Long [1]_ notes [#]_.\n\n.. [1] One.\n.. [#] Two\n   lines.',
    'Long [^1] notes [^n1].\n\n[^1]: One.\n\n[^n1]: Two lines.',
  ],
  ['snake_case, 2 * 3 * 4, a_b and x_', 'snake_case, 2 \\* 3 \\* 4, a_b and x\\_'],
  ['Water is H\\ :sub:`2`\\ O; run :code:`ls`.', 'Water is H<sub>2</sub>O; run `ls`.'],
  ['One\n===\n\nTwo\n---\n\nThree\n===', '# One\n\n## Two\n\n# Three'],
  ['So::\n\n    if a:\n        b()\n\nEnd', 'So:\n\n```\nif a:\n    b()\n```\n\nEnd'],
  [
    '.. code-block:: python\n   :linenos:\n\n   a = 1\n\n   b = 2',
    '```python\na = 1\n\nb = 2\n```',
  ],
  [
    '- one\n- two\n  goes on\n\n  - inner\n\n1. a\n2. b',
    '- one\n- two goes on\n  - inner\n\n1. a\n2. b',
  ],
  ['.. figure:: sea.png\n   :alt: The sea\n\n   At noon', '![The sea](sea.png "At noon")'],
  [
    '.. note:: Bring salt.\n\n.. warning::\n\n   Hot!',
    '> [!NOTE]\n> Bring salt.\n\n> [!WARNING]\n> Hot!',
  ],
  ['.. youtube:: abcdefghijk', '<https://www.youtube.com/watch?v=abcdefghijk>'],
  [
    '=====  ===\nName   Sum\n=====  ===\nSalt   3\n=====  ===',
    '| Name | Sum |\n| --- | --- |\n| Salt | 3 |',
  ],
  [
    '+------+-----+\n| Name | Sum |\n+======+=====+\n| Salt | 3   |\n+------+-----+',
    '| Name | Sum |\n| --- | --- |\n| Salt | 3 |',
  ],
  ['| Roses\n| Violets', 'Roses\\\nViolets'],
  ['.. contents::\n\n.. a remark\n\nText <b>', 'Text \\<b>'],
])('converts the reStructuredText %j to %j', (rest, markdown) => {
  expect(restToMarkdown(rest).trim()).toBe(markdown)
})

test('imports a Pelican reStructuredText post with its date, tags and images', async () => {
  writeInto(root, {
    'pelicanconf.py': "SITENAME = 'Trips'\nPATH = 'content'\n",
    'content/porto.rst':
      'To Porto\n########\n\n:date: 2019-03-05 10:20\n:tags: trains, sea\n:slug: porto\n\n.. image:: images/sea.png\n\nA day\n=====\n\nSlowly.\n',
    'content/images/sea.png': png,
  })
  expect(await importInto(blog, root)).toMatch('created 1')
  const post = await postAt(blog, 'porto')
  expect(post).toMatchObject({ title: 'To Porto', tags: ['sea', 'trains'] })
  expect(post.publishedAt).toBe('2019-03-05T10:20:00.000Z')
  expect(post.body).toMatch(/^!\[\]\(\/media\/sea-\w+\.png\)\n\n## A day\n\nSlowly\.\n*$/)
})

test('imports Nikola .txt posts with inline or separate metadata', async () => {
  writeInto(root, {
    'conf.py': 'BLOG_TITLE = "Trips"\nPOSTS = (("posts/*.txt", "posts", "post.tmpl"),)\n',
    'posts/one.txt': '.. title: One\n.. date: 2019-03-05\n\nSee `it <https://a.example/>`_.\n',
    'posts/two.txt': 'See `it`__.\n\n__ https://a.example/\n',
    'posts/two.meta': '.. title: Two\n.. date: 2019-03-06\n',
  })
  expect(await importInto(blog, join(root))).toMatch('created 2')
  for (const slug of ['one', 'two']) {
    expect((await postAt(blog, slug)).body.trim()).toBe('See [it](https://a.example/).')
  }
})
