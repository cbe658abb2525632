import { checkSubject } from './harness/check.ts'
import { webhookSubjects } from './table/webhooks.ts'

webhookSubjects.forEach(checkSubject)
