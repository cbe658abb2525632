/** Reports an unsupported Node.js version, which would otherwise fail with an obscure module error. */
const minimum = 26

export function checkNodeVersion() {
  const { node } = process.versions
  if (Number.parseInt(node, 10) >= minimum) return
  console.error(
    `ringpost: Node.js ${minimum} or later is required, but this is ${node}. Install it from https://nodejs.org`,
  )
  process.exit(2)
}
