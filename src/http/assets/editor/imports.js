// The editor's files are concatenated into one module (see `src/bundler/compile.ts`), so they all share these imports.

import { formatMessage, formatPlural, formatToParts } from '../../../browser/admin/format.ts'
import {
  describeUploadError,
  imageTypes,
  isRetryable,
  isUploaded,
  upload,
} from '../../../browser/admin/upload.ts'
import { messages } from '../../../browser/shared/messages.ts'
