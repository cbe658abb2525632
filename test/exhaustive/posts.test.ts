import { checkSubject } from './harness/check.ts'
import { postInApps } from './table/app-posts.ts'
import { newPosts } from './table/new-posts.ts'
import { postSubjects } from './table/posts.ts'

for (const subject of [...postSubjects, newPosts, postInApps]) checkSubject(subject)
