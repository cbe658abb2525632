/** The report's stylesheet. Each kind of request, fault and replica sets `--mark`, for charts and legends alike. */

export const styles = `
:root {
  color-scheme: light dark;
  --page: light-dark(#f7f6f3, #131519);
  --card: light-dark(#fff, #1c1f25);
  --line: light-dark(#e2e0da, #323741);
  --text: light-dark(#1d2026, #e9ebef);
  --muted: light-dark(#585e69, #a6adb9);
}
.acknowledged { --mark: light-dark(#17754a, #56c78f) }
.merged { --mark: light-dark(#5b3cc4, #b6a1ff) }
.rejected { --mark: var(--muted) }
.unavailable { --mark: light-dark(#c25400, #ffa257) }
.violation { --mark: light-dark(#c1122f, #ff7b8c) }
.network, .diverged { --mark: light-dark(#fbe7b5, #51421d) }
.down, .removed { --mark: light-dark(#f5c9cc, #612c34) }
.skew { --mark: light-dark(#3d8bd4, #5aa9f0) }
.current, .added { --mark: light-dark(#cdebd9, #21493a) }
.stale { --mark: light-dark(#dcdee3, #3c414c) }
.siblings { --mark: light-dark(#d9cefb, #4d3d8a) }

body { margin: 0; background: var(--page); color: var(--text); font: 15px/1.5 system-ui, sans-serif }
main { max-width: 1160px; margin: auto; padding: 28px 16px; overflow-wrap: anywhere }
h1 { margin: 0; font-size: 1.7rem; letter-spacing: -.02em }
h1 span { display: inline-block; margin-left: 6px; padding: 2px 12px; border-radius: 1em; background: var(--mark);
  color: var(--card); font-size: .85rem; letter-spacing: 0; vertical-align: middle }
h2 { margin: 0 0 4px; font-size: 1.1rem }
h3 { margin: 16px 0 0; font: 600 .85rem ui-monospace, monospace }
p { margin: 4px 0; color: var(--muted) }
code { display: inline-block; color: var(--text); font: .85rem ui-monospace, monospace }
dl { display: flex; flex-wrap: wrap; gap: 10px; margin: 18px 0 0 }
dl div { flex: 1 1 100px; white-space: nowrap }
dl div, section { padding: 10px 14px; border: 1px solid var(--line); border-radius: 10px; background: var(--card) }
section { margin-top: 14px; padding: 16px 20px }
dt, summary, .legend, .symbols { color: var(--muted); font-size: .82rem }
dd { margin: 0; font-size: 1.6rem; font-weight: 650 }
summary { padding: 3px 0; cursor: pointer }
table { border-collapse: collapse; font-size: .82rem; white-space: nowrap }
th, td { padding: 3px 18px 3px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: baseline }
td:has(pre) { width: 100%; min-width: 20rem; padding-right: 0 }
pre { margin: 3px 0; padding: 4px 8px; border-radius: 6px; background: var(--page); font: .75rem/1.5 ui-monospace, monospace; white-space: pre-wrap }
pre span { display: block }
.removed, .added { background: var(--mark) }
mark { padding: 0 3px; border-radius: 3px; background: light-dark(#c1122f, #ff7b8c); color: var(--card); font-weight: bold }
section.violation { border-color: var(--mark) }
.cases { margin: 4px 0 0; padding: 0; font-size: .9rem; list-style: none; white-space: pre-wrap }
.cases li + li { margin-top: 10px }
.cases b { margin-right: 6px; color: var(--mark) }
.legend, .symbols { display: inline-flex; flex-wrap: wrap; gap: 0 16px; margin: 0 16px 0 0; padding: 0; list-style: none }
.legend li::before { content: ''; display: inline-block; width: 16px; height: 10px; margin-right: 6px; border-radius: 2px;
  background: var(--mark) }
.symbols b { color: var(--mark) }
.scroll { overflow-x: auto }

svg { display: block; min-width: 960px }
svg rect { fill: var(--mark) }
svg text { fill: var(--text); font: 10.5px ui-monospace, monospace }
svg .lane { fill: var(--page) }
svg .name { font: 12px system-ui, sans-serif }
svg .tick { fill: var(--muted); font: 11px system-ui, sans-serif; text-anchor: middle }
svg .recovery { stroke: var(--muted); stroke-dasharray: 3 3 }
.line path { stroke: var(--mark); stroke-width: 1.5 }
.line text { fill: var(--mark); font-weight: bold }
.request path { stroke: var(--mark); opacity: .5 }
.request text { fill: var(--mark); font: 11px system-ui, sans-serif; text-anchor: middle; cursor: default }
`
