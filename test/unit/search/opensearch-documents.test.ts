import { expect, test } from 'vitest'

import { toDocument } from '../../../src/search/opensearch/documents.ts'

test('a post with a name of 200,000 parts becomes an OpenSearch document', async () => {
  const fields = { title: '', text: 'a.'.repeat(200_000), tags: [], author: '', language: '' }
  const post = { ...fields, facets: [], id: 'A', changedMs: 1, version: 1, shownFromMs: 0 }
  const options = { siteLanguage: 'en', nowMs: 1, pause: () => Promise.resolve() }
  expect(await toDocument(post, options)).toMatchObject({ id: 'A' })
})
