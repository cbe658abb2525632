/** Numbers equations and collects their labels. KaTeX's MathML has empty cells for the numbers, and no `\ref`. */

/** Splits TeX at each `\\` outside groups and environments. */
export function splitRows(tex: string): readonly string[] {
  const rows: string[] = []
  let depth = 0
  let start = 0
  for (const { 0: token, index } of tex.matchAll(/\\(?:[a-zA-Z]+|.)|[{}]/g)) {
    if (token === '{' || token === '\\begin') depth += 1
    else if (token === '}' || token === '\\end') depth -= 1
    else if (token === '\\\\' && depth === 0) {
      rows.push(tex.slice(start, index))
      start = index + token.length
    }
  }
  return tex.slice(start).trim() === '' ? rows : [...rows, tex.slice(start)]
}

const numberedEnvironment = /\\begin\{(equation|align|alignat|eqnarray|gather|multline)(\*?)\}/

interface Numbering<Formula> {
  /** The numbers of each formula's numbered rows. */
  readonly rowNumbers: ReadonlyMap<Formula, readonly string[]>
  readonly labels: ReadonlyMap<string, string>
}

export function numberEquations<Formula extends { readonly tex: string }>(
  formulas: readonly Formula[],
): Numbering<Formula> {
  const labels = new Map<string, string>()
  let count = 0
  const numberRows = ({ tex }: Formula): readonly string[] => {
    const [begin = '', name, star] = numberedEnvironment.exec(tex) ?? []
    const body = tex.slice(tex.indexOf(begin) + begin.length, tex.lastIndexOf('\\end'))
    const rows = name === undefined || /equation|multline/.test(name) ? [tex] : splitRows(body)
    return rows.map((row) => {
      const isCounted = star === '' && !/\\no(?:number|tag)\b/.test(row)
      const number =
        /\\tag\*?\{([^{}]{1,40})\}/.exec(row)?.[1] ?? (isCounted ? String(++count) : '')
      const label = /\\label\{([^{}]*)\}/.exec(row)?.[1]
      if (label !== undefined && number !== '') labels.set(label, number)
      return number
    })
  }
  return {
    rowNumbers: new Map(formulas.map((formula) => [formula, numberRows(formula).filter(Boolean)])),
    labels,
  }
}
