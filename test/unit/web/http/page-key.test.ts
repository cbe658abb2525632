import { describe, expect, test } from 'vitest'
import {
  publicPageKey,
  getPageParameter,
  sharedKey,
} from '../../../../src/web/http/cache/page-key.ts'

describe('page cache keys', () => {
  test.each([
    ['/', '/'],
    ['/?utm_source=x&fbclid=y', '/'],
    ['/posts/one?utm_source=x', '/posts/one'],
    ['/?page=2', '/?page=2'],
    ['/?utm=x&page=2&gclid=3', '/?page=2'],
    ['/?page=1', '/'],
    ['/tags/riak?page=3', '/tags/riak?page=3'],
    ['/archive/2016/03?page=2', '/archive/2016/03?page=2'],
    ['/#x', '/'],
    ['/?p=42', '/?p=42'],
    ['/?utm=x&page_id=7&y=1', '/?page_id=7'],
    ['/?p=forty', '/'],
    ['/tags/riak?p=42', '/tags/riak'],
    ['/posts/one#page=2', '/posts/one'],
  ])('%s has the key %s', (target, key) => {
    expect(sharedKey(target)).toBe(key)
  })

  test('ignores ?page= on paths without pagination', () => {
    for (const path of ['/posts/one', '/pages/about', '/feed.atom', '/tags', '/archive/2016']) {
      expect(sharedKey(`${path}?page=7`)).toBe(path)
    }
  })

  test('normalises percent-encoding as the router does', () => {
    expect(sharedKey('/posts/%6f%6Ee')).toBe('/posts/one')
    expect(sharedKey('/tags/caf%c3%a9')).toBe('/tags/caf%C3%A9')
    // Reserved characters and invalid escapes stay unchanged.
    expect(sharedKey('/posts/a%2Fb')).toBe('/posts/a%2Fb')
    expect(sharedKey('/posts/%zz')).toBe('/posts/%zz')
  })

  test.each(['reply=1', 'comment=held', 'comments=x&reply=1', 'preview=1', 'a=b&reply=1'])(
    'a post URL with ?%s has no shared key and falls back to the public page',
    (query) => {
      expect(sharedKey(`/posts/one?${query}`)).toBeUndefined()
      expect(publicPageKey(`/posts/one?${query}`)).toBe('/posts/one')
      // On other paths, the parameter does not bypass the cache.
      expect(sharedKey(`/?${query}`)).toBe('/')
    },
  )

  test('includes the cursor of a later page of comments, and no other parameter', () => {
    expect(sharedKey('/posts/one?utm=1&comments=a:b&comments=c')).toBe('/posts/one?comments=a%3Ab')
    expect(sharedKey('/posts/one/comments.atom?comments=a')).toBe('/posts/one/comments.atom')
    expect(sharedKey(`/posts/one?comments=${'a'.repeat(200)}`)).toBeUndefined()
  })

  test.each(['/api/posts?tag=a', '/%61pi/posts?tag=a'])('of %s includes the filter', (target) => {
    expect(sharedKey(target)).toBe('/api/posts?tag=a')
  })

  test('reads only the first parameter that is named exactly page', () => {
    expect(getPageParameter('/?page=2&page=3')).toBe('2')
    expect(getPageParameter('/?homepage=2')).toBeUndefined()
  })
})
