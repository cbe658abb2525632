import { describe, expect, test } from 'vitest'

import { loginPath, safeNext } from '../../../../../src/web/http/admin/common/paths.ts'

describe('the redirect after sign-in', () => {
  test.each(['/admin', '/admin/comments?status=spam&cursor=x', '/posts/a-post', '/', '/?page=2'])(
    'allows the local path %s',
    (path) => {
      expect(safeNext(path)).toBe(path)
    },
  )

  test.each([
    ['nothing', undefined],
    ['an empty string', ''],
    ['another host', 'https://evil.example/'],
    ['a host without scheme', '//evil.example'],
    ['a backslash for a slash', '/\\evil.example'],
    ['two backslashes', '\\\\evil.example'],
    ['a backslash further on', '/x\\..\\..\\evil'],
    ['a scheme without slashes', 'https:evil.example'],
    ['a script', 'javascript:alert(1)'],
    ['percent-encoded slashes', '/%2f%2fevil.example'],
    ['an upper-case percent-encoded slash', '/%2F/evil.example'],
    ['a percent-encoded backslash', '/%5cevil.example'],
    ['a tab that browsers drop', '/\t/evil.example'],
    ['a line break that browsers drop', '/\n/evil.example'],
    ['header injection', '/admin\r\nset-cookie: a=b'],
    ['a leading space', ' //evil.example'],
    ['a parent segment that exposes a host', '/admin/..//evil.example'],
    ['a dot segment that exposes a host', '/.//evil.example'],
    ['a relative path', 'evil'],
    ['an overlong path', `/${'a'.repeat(1_000)}`],
    ['the login page', '/admin/login?next=/admin/login'],
    ['the logout path', '/admin/logout'],
  ])('falls back to the dashboard for %s', (_what, next) => {
    expect(safeNext(next)).toBe('/admin')
  })

  test('is included in the login URL unless it is the default', () => {
    expect(loginPath('/admin')).toBe('/admin/login')
    expect(loginPath('//evil')).toBe('/admin/login')
    expect(loginPath('/admin/comments?status=spam&x=1')).toBe(
      '/admin/login?next=%2Fadmin%2Fcomments%3Fstatus%3Dspam%26x%3D1',
    )
  })
})
