/** The version in package.json, which the store cannot read because it has no file access. A test compares the two. */
export const packageVersion = '0.7.0'
