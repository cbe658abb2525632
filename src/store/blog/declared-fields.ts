import type { DeclaredFields } from '../../../buckets/posts/fields/declared-fields.ts'
import type { Blog } from './blog.ts'

/**
 * Reads the settings only if this server has never done so. Later changes arrive through the change watcher.
 * @throws StoreError
 */
export async function loadDeclaredFields(
  blog: Pick<Blog, 'settings' | 'declaredFields'>,
): Promise<DeclaredFields | undefined> {
  if (blog.declaredFields() === undefined) await blog.settings()
  return blog.declaredFields()
}
