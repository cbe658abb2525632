/** The settings page. */

import { addImagePickers } from '../admin/image-picker.ts'

addImagePickers()
