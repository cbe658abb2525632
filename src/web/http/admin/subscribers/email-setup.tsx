/** Instructions for the server's administrator. Like the manual and the CLI, they are in English. */

import { adminPage, type AdminContext } from '../common/admin-page.tsx'

export const emailSetupPath = '/admin/subscribers/email-setup'

export function showEmailSetup(context: AdminContext): Promise<Response> {
  return adminPage(context, {
    title: context.locale.admin.subscribers.emailSetup,
    children: (
      <ol class="instructions" lang="en" dir="ltr">
        <li>Get the SMTP host, username and password from your email provider.</li>
        <li>
          Set these environment variables where the server is started, such as your shell or{' '}
          <code>/etc/ringpost.env</code>:
          <pre class="panel">
            {'SMTP_URL=smtps://NAME:PASSWORD@mail.example\nMAIL_FROM=blog@blog.example'}
          </pre>
          Write an <code>@</code> in the username or password as <code>%40</code>. For a local
          Postfix or Exim, use <code>smtp://localhost</code>.
        </li>
        <li>
          Run <code>ringpost doctor</code>, which tests the login without sending an email.
        </li>
        <li>
          Restart the server, and turn on the newsletter under{' '}
          <a href="/admin/subscribers">Subscribers</a>.
        </li>
      </ol>
    ),
  })
}
