/** Derives a label for a session or passkey from its user agent. */

import { fill, type AdminMessages } from '../../i18n/messages.ts'

const browsers: readonly (readonly [RegExp, string])[] = [
  [/\bEdg(?:e|A|iOS)?\//, 'Edge'],
  [/\bOPR\//, 'Opera'],
  [/\b(?:Firefox|FxiOS)\//, 'Firefox'],
  [/\b(?:Chrome|CriOS|Chromium|HeadlessChrome)\//, 'Chrome'],
  [/\bSafari\//, 'Safari'],
  [/^w3m\b/, 'w3m'],
  [/^Lynx\b/, 'Lynx'],
  [/^curl\b/, 'curl'],
]
const systems: readonly (readonly [RegExp, string])[] = [
  [/\b(?:iPhone|iPad)\b/, 'iOS'],
  [/\bAndroid\b/, 'Android'],
  [/\bWindows\b/, 'Windows'],
  [/\bMac OS X\b/, 'macOS'],
  [/\bCrOS\b/, 'ChromeOS'],
  [/\bLinux\b/, 'Linux'],
]

/**
 * @param agent - the `User-Agent` header.
 * @returns a label such as `Firefox on Linux`.
 */
export function browserName(agent: string, messages: AdminMessages['account']): string {
  const browser = browsers.find(([pattern]) => pattern.test(agent))?.[1]
  const system = systems.find(([pattern]) => pattern.test(agent))?.[1]
  if (browser === undefined && system === undefined) return messages.unknownBrowser
  if (browser === undefined) return fill(messages.unknownBrowserOn, { system: system ?? '' })
  return system === undefined ? browser : fill(messages.browserOn, { browser, system })
}
