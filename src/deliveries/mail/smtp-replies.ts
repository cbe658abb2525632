/**
 * What an SMTP reply proves about the recipient. Providers also use 550 and "mailbox unavailable" to throttle a sender,
 * so only an enhanced status code (RFC 3463, RFC 7505) or an unambiguous reply is trusted.
 */

const enhancedCode = (reply: string): string =>
  /\b[45]\d\d[ -]#?([45]\.\d+\.\d+)/.exec(reply)?.[1] ?? ''

/** The complete reply of a server without enhanced status codes, such as Exim. */
const unknownUser =
  /(?:^|: )55[013] (?:5\.[01]\.0 )?(?:<[^>]*>:? )?(?:no such user(?: here)?|user unknown|unknown user|unrouteable address)\.?$/i

export function isMailboxMissing(reply: string): boolean {
  return /^5\.(?:1\.(?:[1236]|10)|2\.1)$/.test(enhancedCode(reply)) || unknownUser.test(reply)
}

/** Also matches replies about a full or temporarily unavailable mailbox. */
export function isAboutMailbox(reply: string): boolean {
  return isMailboxMissing(reply) || /^(?:[45]\.2\.2|4\.[12]\.[012])$/.test(enhancedCode(reply))
}

/** Ignores queue ids, counters and times. */
export function areSimilar(one: string, other: string): boolean {
  const wording = (reply: string): string =>
    reply
      .split(/\s+/)
      .filter((word) => !/\d/.test(word))
      .join(' ')
  return wording(one) === wording(other)
}
