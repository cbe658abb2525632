import { checkSubject } from './harness/check.ts'
import { table } from './table/index.ts'

table.posts.forEach(checkSubject)
