import { checkSubject } from './harness/check.ts'
import { postSubjects } from './table/posts.ts'

postSubjects.forEach(checkSubject)
