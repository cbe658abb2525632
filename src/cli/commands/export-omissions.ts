/** Printed by `ringpost export`, by its help and by the import of an export. */
export const exportOmissions = `An export does not include:
  - accounts, passwords, passkeys, sessions, API tokens and webhooks
    (except the usernames of closed accounts, which stay reserved)
  - view counts, the list of erasures, the import history and change feed cursors
  - unconfirmed subscribers, reply notification preferences, and records of sent
    emails and webmentions
  - the newsletter switch: in a new store, the newsletter is off
  - the session secret, without which unsubscribe links already sent return 404
  - the content of other sites (export each with --site)
To move a complete blog to a cluster, use \`ringpost migrate --to HOST:PORT\`.`
