/** Generates test certificates with openssl in a temporary folder. */

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export interface Certificate {
  readonly cert: string
  readonly key: string
}

export interface Authority {
  /** The CA certificate. */
  readonly ca: string
  /** @param name - the common name of the node or user. */
  issue(name: string): Certificate
}

const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'] as const

/** @param folder - must be empty. */
export function createAuthority(folder: string): Authority {
  const openssl = (...args: readonly string[]): void => {
    execFileSync('openssl', args, { cwd: folder, stdio: 'pipe' })
  }
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8')
  openssl(
    ...['req', '-x509', ...newKey, '-days', '2', '-subj', '/CN=Test authority'],
    ...['-keyout', 'ca.key', '-out', 'ca.pem'],
  )
  return {
    ca: read('ca.pem'),
    issue: (name) => {
      const files = { key: `${name}.key`, request: `${name}.csr`, cert: `${name}.pem` }
      openssl(
        ...['req', ...newKey, '-subj', `/CN=${name}`, '-addext', `subjectAltName=DNS:${name}`],
        ...['-keyout', files.key, '-out', files.request],
      )
      openssl(
        ...['x509', '-req', '-in', files.request, '-copy_extensions', 'copy', '-days', '2'],
        ...['-CA', 'ca.pem', '-CAkey', 'ca.key', '-CAcreateserial', '-out', files.cert],
      )
      return { cert: read(files.cert), key: read(files.key) }
    },
  }
}
