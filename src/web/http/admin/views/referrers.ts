/** Groups the hosts and apps of one service into one row. It runs on the report, so it also covers past days. */

import { compareText } from '../../../../common/encoding/text.ts'

/** Android apps send their package name as the host. The first match wins. */
const services: Readonly<Record<string, RegExp>> = {
  Bluesky: /(?:^|\.)bsky\.app$|^xyz\.blueskyweb\.app$/,
  Facebook: /(?:^|\.)facebook\.com$|^fb\.me$|^com\.facebook\./,
  Gmail: /^mail\.google\.com$|^com\.google\.android\.gm$/,
  Google: /^google\.(?:com?\.)?[a-z]{2,3}$|^com\.google\.android\.googlequicksearchbox$/,
  Instagram: /(?:^|\.)instagram\.com$|^com\.instagram\.android$/,
  LinkedIn: /(?:^|\.)linkedin\.com$|^lnkd\.in$|^com\.linkedin\./,
  Mastodon: /^org\.joinmastodon\./,
  Outlook: /^outlook\.(?:live|office|office365)\.com$|^com\.microsoft\.office\.outlook$/,
  Pinterest: /(?:^|\.)pinterest\.com$|^com\.pinterest$/,
  Reddit: /(?:^|\.)reddit\.com$|^com\.reddit\./,
  Slack: /(?:^|\.)slack\.com$|^com\.slack$/,
  Telegram: /^t\.me$|^web\.telegram\.org$|^org\.telegram\./,
  WhatsApp: /(?:^|\.)whatsapp\.com$|^com\.whatsapp$/,
  X: /(?:^|\.)(?:twitter|x)\.com$|^t\.co$|^com\.twitter\./,
  YouTube: /(?:^|\.)youtube\.com$|^com\.google\.android\.youtube$/,
}

/** Subdomains for mobile pages and link redirectors, as in `en.m.wikipedia.org`. */
const variantLabel = /(?<=^|\.)(?:m|mobile|amp|l|lm)\.(?=[^.]{4,}\.)/

/** @returns the rows with the most views first. */
export function groupReferrers(
  hosts: readonly (readonly [host: string, views: number])[],
): readonly { readonly name: string; readonly views: number }[] {
  const totals = new Map<string, number>()
  for (const [host, views] of hosts) {
    const [name = host.replace(variantLabel, '')] =
      Object.entries(services).find(([, pattern]) => pattern.test(host)) ?? []
    totals.set(name, (totals.get(name) ?? 0) + views)
  }
  return Array.from(totals, ([name, views]) => ({ name, views })).sort(
    (a, b) => b.views - a.views || compareText(a.name, b.name),
  )
}
