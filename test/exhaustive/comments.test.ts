import { checkSubject } from './harness/check.ts'
import { commentSubjects } from './table/comments.ts'

commentSubjects.forEach(checkSubject)
