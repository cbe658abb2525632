/** Reports an unsupported Node.js version, which would otherwise fail with an obscure module error. */
const minimum = [20, 19]

export function checkNodeVersion() {
  const { node } = process.versions
  const [major, minor] = node.split('.').map(Number)
  if (major > minimum[0] || (major === minimum[0] && minor >= minimum[1])) return
  console.error(
    `ringpost: Node.js ${minimum.join('.')} or later is required, but this is ${node}. Install 24 or 26 from https://nodejs.org`,
  )
  process.exit(2)
}
