import { checkSubject } from './harness/check.ts'
import { workingCopySubjects } from './table/working-copies.ts'

workingCopySubjects.forEach(checkSubject)
