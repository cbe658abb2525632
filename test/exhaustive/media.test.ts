import { checkSubject } from './harness/check.ts'
import { mediaSubjects } from './table/media.ts'

mediaSubjects.forEach(checkSubject)
