/** Fixes the fast-check seed, except under `npm run test:all`. */

import * as fc from 'fast-check'

if (process.env['TEST_ALL'] === undefined) fc.configureGlobal({ seed: 1 })
