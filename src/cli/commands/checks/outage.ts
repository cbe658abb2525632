/** Reports a node that is down as one finding, instead of one for each check that it affects. */

import type { StoreError } from '../../../common/errors.ts'
import { joinWithAnd } from '../../../common/encoding/text.ts'
import type { NamedFinding, OutageRole } from './finding.ts'

/** Whether a node that is down or hung can cause this error in a request to another node. */
export function isOutageError({ code }: StoreError): boolean {
  return ['BLOG_TIMEOUT', 'BLOG_UNAVAILABLE', 'BLOG_QUORUM_UNMET'].includes(code)
}

/** A `wrong` finding always remains: the cause is one, unless an unreachable address is. */
export function summariseOutage(findings: readonly NamedFinding[]): readonly NamedFinding[] {
  const filterByRole = (role: OutageRole) =>
    findings.filter(({ outageRole }) => outageRole === role)
  const [cause] = filterByRole('cause')
  if (cause === undefined) return findings.map(removeRole)
  const unreachable = filterByRole('unreachable')
  // Several addresses keep their own findings, because each has its own error.
  const parts = unreachable.length === 1 ? [...unreachable, cause] : [cause]
  const [first = cause] = parts
  const unchecked = filterByRole('unchecked')
  const names = [...new Set(unchecked.map(({ check }) => check))]
  const advice = parts.flatMap((part) => part.advice ?? [])
  if (names.length > 0) advice.push(`not checked because of this: ${joinWithAnd(names)}`)
  const summary = {
    ...first,
    what: parts.map(({ what }) => what).join('; '),
    advice: advice.join(';\n'),
  }
  const omitted = new Set([...parts, ...unchecked, ...filterByRole('effect')])
  return findings
    .map((finding) => (finding === first ? summary : finding))
    .filter((finding) => !omitted.has(finding))
    .map(removeRole)
}

function removeRole({ outageRole: _role, ...finding }: NamedFinding): NamedFinding {
  return finding
}
