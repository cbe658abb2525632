/** The tables of `/admin/cluster`. */

import type { Child } from 'hono/jsx'

import { useLocale } from '../../i18n/locale.ts'

export function Table(props: {
  label: string
  class?: string
  columns: readonly string[]
  /** The first cell of each row is its header. */
  rows: readonly (readonly Child[])[]
}): Child {
  return (
    <section class="wide" tabindex={0} aria-label={props.label}>
      <table class={props.class === undefined ? 'figures' : `figures ${props.class}`}>
        <thead>
          <tr>
            {props.columns.map((column) => (
              <th scope="col">{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.rows.map(([header, ...cells]) => (
            <tr>
              <th scope="row">{header}</th>
              {cells.map((cell) => (
                <td>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

export function Time({ atMs }: { atMs: number }): Child {
  const iso = new Date(atMs).toISOString()
  return <time datetime={iso}>{useLocale().dates.exactDate(iso)}</time>
}
