import { Body } from '../working-copy/body.ts'

/** The body of the post that is being edited. `modes.ts` opens it. */
export const body = new Body()
