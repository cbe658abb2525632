/** Functions whose source text is inlined into a job. */
export const pieces: readonly ((...given: readonly unknown[]) => unknown)[]
