/** An HTTP client that submits forms and stores cookies. It does not run scripts or follow redirects. */

const sameOrigin = { 'sec-fetch-site': 'same-origin' }

export class FormBrowser {
  readonly #url: string
  readonly #cookies: Map<string, string>
  readonly #headers: Readonly<Record<string, string>>

  /** @param headers - added to every request, as by a proxy. */
  constructor(
    url: string,
    cookies: Map<string, string> = new Map<string, string>(),
    headers: Readonly<Record<string, string>> = {},
  ) {
    this.#url = url
    this.#cookies = cookies
    this.#headers = headers
  }

  /** Returns a client for another server with the same cookies, since cookies are not scoped by port. */
  at(url: string): FormBrowser {
    return new FormBrowser(url, this.#cookies, this.#headers)
  }

  cookies(): readonly string[] {
    return [...this.#cookies.values()]
  }

  get(path: string): Promise<Response> {
    return this.#send(path, {})
  }

  post(
    path: string,
    fields: Readonly<Record<string, string>> | URLSearchParams | FormData,
  ): Promise<Response> {
    const body = fields instanceof FormData ? fields : new URLSearchParams(fields)
    return this.#send(path, { method: 'POST', body, headers: sameOrigin })
  }

  async #send(path: string, init: RequestInit): Promise<Response> {
    const cookie = [...this.#cookies].map(([name, value]) => `${name}=${value}`).join('; ')
    const requestHeaders = init.headers as Record<string, string> | undefined
    const headers = { ...this.#headers, ...requestHeaders, cookie }
    const response = await fetch(`${this.#url}${path}`, { ...init, headers, redirect: 'manual' })
    for (const setCookie of response.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(setCookie) ?? []
      this.#cookies.set(name, value)
    }
    return response
  }
}
