import { checkSubject } from './harness/check.ts'
import { table } from './table/index.ts'

table.profiles.forEach(checkSubject)
