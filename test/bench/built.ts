/** Imports modules from `dist`, so that benchmarks measure the shipped code instead of tsx output. */

/** @param path - relative to the project root, without an extension: `src/riak/client/connect-riak`. */
export async function importBuilt<M>(path: string): Promise<M> {
  return (await import(new URL(`../../dist/${path}.js`, import.meta.url).href)) as M
}
