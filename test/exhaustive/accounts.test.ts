import { checkSubject } from './harness/check.ts'
import { accountSubjects } from './table/accounts.ts'
import { tokenSubjects } from './table/tokens.ts'

accountSubjects.forEach(checkSubject)
tokenSubjects.forEach(checkSubject)
