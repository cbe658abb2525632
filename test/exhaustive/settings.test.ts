import { checkSubject } from './harness/check.ts'
import { settingsSubjects } from './table/settings.ts'

settingsSubjects.forEach(checkSubject)
