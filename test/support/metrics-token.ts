/** The token with which tests read `/metrics`. */

export const metricsToken = 'the-metrics-token-of-tests'
export const metricsHeaders: Record<string, string> = { authorization: `Bearer ${metricsToken}` }
