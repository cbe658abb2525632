/** The CPU time this process has used. Unlike wall-clock time, it does not depend on machine load. */
export const cpuMs = (): number => process.cpuUsage().user / 1_000
