/** Validates custom fields. The store accepts any data, because another server may know more content types. */

import type { PostData } from '../../../buckets/post-fields.ts'
import type { ContentType } from '../../../buckets/sites/content-types.ts'
import { Issues } from '../../kernel/input-issues.ts'
import { checkData } from '../../store/blog/custom-fields.ts'

/**
 * @param type - the content type's name. An unknown type accepts any data.
 * @param fieldPrefix - the prefix of field names in errors.
 * @returns the normalised data.
 * @throws InvalidInputError
 */
export function validateCustomFields(
  contentTypes: readonly ContentType[],
  type: string,
  data: PostData,
  fieldPrefix = 'data',
): PostData {
  const issues = new Issues()
  const contentType = contentTypes.find(({ name }) => name === type)
  const checked = checkData(issues, data, contentType, fieldPrefix)
  if (type === '' && Object.keys(checked).length > 0) {
    issues.add('type', 'the content type that defines the fields in `data`, such as recipe')
  }
  issues.throwIfAny()
  return checked
}
