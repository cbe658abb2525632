/** Checks that exactly one of several data centres is set to send email and webmentions. */

import type { RingState } from '../../../store/blog/blog.ts'
import { note, ok, wrong, type Findings } from './finding.ts'

const failover = 'follow "Email and webmentions" in docs/data-centres.md'

export function checkSendingCentre(
  sender: string | undefined,
  { centre, otherCentres = [] }: Pick<RingState, 'centre' | 'otherCentres'>,
): Findings {
  if (centre === undefined) return []
  if (sender === undefined) {
    const severity = otherCentres.length === 0 ? note : wrong
    return [
      severity(
        'every data centre sends email and webmentions, so a replication delay sends them twice',
        'set RINGPOST_SENDING_CENTRE to the same name on the servers of all data centres',
      ),
    ]
  }
  if (sender === centre) return [ok(`this data centre, ${centre}, sends email and webmentions`)]
  const other = otherCentres.find(({ name }) => name === sender)
  if (other === undefined) {
    const what = `RINGPOST_SENDING_CENTRE is ${sender}, but no such data centre replicates with this one`
    return [wrong(what, `correct the name, or ${failover}`)]
  }
  const what = `the data centre ${sender} sends email and webmentions`
  return [
    other.isSilent ? wrong(`${what}, and is unreachable`, `if it is down, ${failover}`) : ok(what),
  ]
}
