describe('an invitation with an email address', () => {
  const email = 'cleo@example.org'
  const sendLetter = vi.fn<(message: { text: string }, to: string) => Promise<void>>()
  const inviteByEmail = (to = email) =>
    send({ do: 'invite', name: 'Cleo', role: 'editor', email: to })

  beforeEach(async () => {
    app = openTestApp({ sendLetter: sendLetter.mockReset().mockResolvedValue() })
    app.blog.addAccount('ann', 'admin')
    session = await app.blog.signIn('ann')
  })

  test('is emailed, and lets the user correct the address', async () => {
    const path = await linkIn(await inviteByEmail())
    expect(sendLetter.mock.calls.map(([{ text }, to]) => [text.includes(path), to])).toEqual([
      [true, email],
    ])
    expect(await (await app.get(path)).text()).toContain(`value="${email}"`)
    await join(path, { email: 'new@example.org' })
    expect((await app.blog.authors.read('cleo'))?.email).toBe('new@example.org')
  })

  test('still shows a working link if the email fails', async () => {
    sendLetter.mockRejectedValue(new Error('550'))
    const response = await inviteByEmail()
    expect(await response.clone().text()).toContain(`could not be emailed to ${email}`)
    await join(await linkIn(response))
    expect(await app.blog.authors.read('cleo')).toMatchObject({ email, hasPassword: true })
  })

  test('is rejected if the address is invalid', async () => {
    expect((await inviteByEmail('cleo')).status).toBe(422)
    expect(await app.blog.authors.read('cleo')).toBeUndefined()
  })
})

test('a password link cannot change the email address of an active account', async () => {
  await join(await linkIn(await send({ do: 'link', name: 'bob' })), { email: 'new@example.org' })
  expect((await app.blog.authors.read('bob'))?.email).toBe('bob@example.org')
})
