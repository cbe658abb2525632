import { expect, test } from 'vitest'
import {
  cypherNode,
  cypherRelation,
  graphTables,
  graphText,
} from '../../../../src/import-export/export/graph/graph-export.ts'
import type { GraphSource } from '../../../../src/import-export/export/graph/graph-export.ts'
import type { PostInput } from '../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'

async function createSource(): Promise<GraphSource & { readonly missed: string[] }> {
  const blog = await blogOn(memoryRiak())
  const write = (title: string, input: PostInput = {}) =>
    blog.posts.create({ title, status: 'published', ...input }, { by: 'ann', id: toPostId(title) })
  await write('a', {
    tags: ['CI/CD'],
    relations: [
      { type: 'part of', to: 'b', properties: { place: 2, by: 'x' } },
      { type: 'cites', to: 'draft' },
    ],
  })
  await write('b', {
    title: '=1+1 <&"\'\\u0027',
    slug: 'b',
    body: '[a](https://blog.example/posts/a)',
  })
  await write('draft', { status: 'draft', body: '[a](/posts/a)' })
  const missed: string[] = []
  const missing = (id: string): void => void missed.push(id)
  return { blog, nowMs: Date.now() + 1_000, url: 'https://blog.example', missing, missed }
}

const toPostId = (title: string): string =>
  `01HZ000000000000000000000${title.charAt(0).toUpperCase()}`
const collect = async <T>(items: AsyncIterable<T>): Promise<T[]> => {
  const found: T[] = []
  for await (const item of items) found.push(item)
  return found
}

test('the CSV export has neo4j-admin headers, no dangling relations and no formulas', async () => {
  const rows = await collect(graphTables(await createSource()))
  const lines = (table: string): string[] =>
    rows.flatMap((row) => (row.table === table ? [row.line.trim()] : []))
  const [header, ...nodes] = lines('nodes')
  expect(header).toBe('id:ID,title,url,publishedAt:datetime,:LABEL')
  const ids = new Set(nodes.map((line) => line.split(',')[0]))
  expect(ids).toEqual(
    new Set(
      [
        'post:' + toPostId('a'),
        'post:' + toPostId('b'),
        'post:draft',
        'tag:ci/cd',
        'person:ann',
      ].map((id) => `"${id}"`),
    ),
  )
  expect(nodes.join()).toContain(`"'=1+1 <&""'\\u0027"`)
  const [relationHeader, ...relations] = lines('relations')
  expect(relationHeader).toBe(':START_ID,:END_ID,:TYPE,place:long,language,note,properties')
  for (const line of relations) {
    const [from, to] = line.split(',')
    expect([ids.has(from), ids.has(to)]).toEqual([true, true])
  }
  const [a, b] = [toPostId('a'), toPostId('b')]
  expect(relations).toContain(`"post:${a}","post:${b}","PART_OF",2,,,"{""by"":""x""}"`)
  expect(relations).toContain(`"post:${b}","post:${a}","MENTIONS",,,,`)
})

test('the Cypher and GraphML exports escape user text', async () => {
  const graphml = (await collect(graphText(await createSource(), 'graphml'))).join('')
  expect(graphml).toContain(`<data key="title">=1+1 &lt;&amp;&quot;'\\u0027</data>`)
  expect(graphml.match(/<node /g)).toHaveLength(5)
  const title = `it's \\ \\u0027 \n`
  expect(cypherNode({ id: 'tag:x', kind: 'tag', title })).toBe(
    `MERGE (n:Node {id: 'tag:x'}) SET n:Tag, n += {title: 'it\\'s \\\\ \\\\' + 'u0027 \\n'};\n`,
  )
  expect(
    cypherRelation({ from: 'a', to: 'b', type: 'x`]->() delete', properties: { 'a`b': 1 } }),
  ).toBe(
    `MATCH (a:Node {id: 'a'}) MATCH (b:Node {id: 'b'}) MERGE (a)-[r:\`X_DELETE\`]->(b) SET r += {\`a_b\`: 1};\n`,
  )
})
