import { expectTypeOf, test } from 'vitest'

import type { AdminContext } from '../../src/web/http/admin/common/admin-page.tsx'

test('an admin page cannot save a post without the publishing function', () => {
  type Posts = AdminContext['web']['blog']['posts']
  expectTypeOf<Posts['create']>().toBeNever()
  expectTypeOf<Posts['save']>().toBeNever()
})
