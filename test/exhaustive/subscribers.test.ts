import { checkSubject } from './harness/check.ts'
import { subscriberSubjects } from './table/subscribers.ts'

subscriberSubjects.forEach(checkSubject)
