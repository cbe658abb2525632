/** The expected content of the archives in this folder. Editing this file does not change the archives. */

export const accounts = [
  {
    name: 'ann',
    role: 'admin',
    password: 'seven-kettles-on-a-ring',
    displayName: 'Ann of the Ring',
  },
  { name: 'bob', role: 'author', password: 'eleven-cups-in-a-row', displayName: 'Bob' },
  { name: 'cleo', role: 'editor', password: 'thirteen-spoons-away', displayName: 'Cleo' },
] as const

export const closedAccount = 'cleo'

export const tokens = [
  { name: 'reader', scope: 'read' },
  { name: 'writer', scope: 'write' },
  { name: 'keeper', scope: 'admin' },
] as const

/** The generated token secrets for each archive, in the order of `tokens`. */
export const drawnTokens = {
  '0.7.0.tar.gz': [
    'ringpost_d0gAryH9faS7bsrUMBjEuB-XkD5pcaaPHTER7QdhmOw',
    'ringpost_L_nu8KNiK6zYcmg3ye0izLxX7fnUvv5TAIXdHkCQpIg',
    'ringpost_ikOZ028pQdwVCVRnRisgGxX2vVVUwsEVqfFYr2PAjYI',
  ],
  '0.6.0.tar.gz': [
    'ringpost_ob1QBQQh0BKZbsM6xVo-QuSVZqy8DdXHjICch7lUgd0',
    'ringpost_08T5WFTO6bTj5cmKpPY1lV_wvevePv6w8Fr8C2lCAfw',
    'ringpost_39OXzlBvtFdoMFq_UAPdk5T-RZ4QxTlfc9x97ExNT7Y',
  ],
  '0.5.0.tar.gz': [
    'ringpost_qPQUFAK_PNCgQIDcmmUu89KBQtw8ZeYpGocXjpleb5s',
    'ringpost_XBYJhetkIgyIEEH5JgaZmISWXP5Fy0XcTPLgNzxNpMA',
    'ringpost_j216OfBofWfIB46qPyx-AgN-TmclCpT1aReQ7KVb5GI',
  ],
  '0.4.0.tar.gz': [
    'ringpost_3EdlUkad0yhIWTYDGDbP7_IqOR4zH8psbAXGnLR1AIA',
    'ringpost_F4rhNle8QM6P5RkpCNCBGv4skNWEkmr1-5HI0whxXg8',
    'ringpost_9Bh5_gvwzSfyGCrSbHANcapCWIJXHC633CIOxgbLEHI',
  ],
  '0.3.0.tar.gz': [
    'ringpost_97IdN79lziGiD-SWqDCgpxGLrO45M-GVFEdfXYrCw8o',
    'ringpost_MXbZQ99knvI5gCYmBgBFzxPOsz2YcZYSzyvfuf8BTZM',
    'ringpost_2MY8WEmhY4tu3zUXgM-NmswWCUifAzwxNWKQdmiWNa0',
  ],
  '9b394100.tar.gz': [
    'ringpost_s2_20aAXgos-W5C9hAmPV2-2jLRbwiGvqPI0iM0w5Eg',
    'ringpost_wDdzJzn8NUSO-XppISm0PJZYQm0G5JjaVCk6Hnk2bxI',
    'ringpost_2IraZ3Oli2Wo_YSwd3lrhRoYV1-Byt078LRNjdogzIM',
  ],
  '0.2.0.tar.gz': [
    'ringpost_eFLGO4Df5wQY_tldz1ryiWiVrr15JM537vfgbKVb71Q',
    'ringpost_UOSYX51NorBpc2rBJq3a8bcXnJ1tnFfuTOa1fbg_sK4',
    'ringpost__JIsT0deJJeaJVlwlCClkWfjVcphCCbpesEBdIAJYQs',
  ],
  'adce8297.tar.gz': [
    'ringpost_NThn_qQJeotHGoroUc8KKk4IID4X6zPivdfeSLoz4tk',
    'ringpost_MC59s8APV1hKiLTySMJ3b-OXoweC2dUwI_Xtzw5FAew',
    'ringpost_cu84p5dyzca9wQPmRo0StP0FkrvlCjI9VetSFKROveo',
  ],
  'd67d9d79.tar.gz': [
    'ringpost_vOvPtiDbDmWdFTYronno-2EdQSglisD-qOfHu5hbkkk',
    'ringpost_mNWuK65722LvKYQa0l9LQ31Uyt8kRkMy4y_J2-ejBC8',
    'ringpost_Gtp3oyknQesnE5jKlFOVhGkO1AUspGORCnGoXG8hCgs',
  ],
  'format-2.tar.gz': [
    'ringpost_fe1SDd-loZGxRy0eO_O-ldV7jUs28Avh0RkEyasv3QY',
    'ringpost_wq9R_Va1YQZ4HOZMsrPUdu1hH0mDK2ZqZoL90ibz-Fw',
    'ringpost_GNof_AuQHU8gBSSOYyWZu7nAwsqHRmletFMHb-dqsOQ',
  ],
  'format-1.tar.gz': [
    'ringpost_mermMTOEuW-FWCsqkr8nTMZHG3TYv-Q_72hgAGbFFBE',
    'ringpost_4QkFDLeeZEnfqI4t5JjwYW9VrhH9DeyYN9m6u5qTYec',
    'ringpost_jqZHiWP5O960BecftIDpO3zr3VIJO-Aumjc3xgZSBjg',
  ],
} as const

export const settings = {
  title: 'Kettle & Ring',
  tagline: 'What boils, and where',
  about: 'Of *tea*.',
  language: 'en-GB',
}

const dot =
  'iVBORw0KGgoAAAANSUhEUgAAAAIAAAABCAYAAAD0In+KAAAAEUlEQVR42mM4oaHxX0PjxH8AEPMEL3UI5GQAAAAASUVORK5CYII='

export const picture = {
  bytes: new Uint8Array(Buffer.from(dot, 'base64')),
  name: 'dot.png',
  contentType: 'image/png',
  size: { width: 2, height: 1 },
}

/** The image's SHA-256, which is also its key. */
export const pictureHash = '6c7ccea414f515c18c38b31e5996f0fcb42fee61c6d4b675bee11ad974685c0f'

/** Two concurrent edits of the only line in the post `apart`. */
export const sides = { ann: "Ann's line.", bob: "Bob's line." }

/** Bob's autosave. */
export const unsaved = { title: 'Not saved yet', body: 'Half a sen' }

export const posts = [
  {
    title: 'The kettle',
    slug: 'kettle',
    body: 'First.\n\nSecond.',
    summary: 'It boils.',
    tags: ['Tea & Cake', 'ring'],
    status: 'published',
    publishedAt: '2020-02-29T10:00:00.000Z',
    author: 'Ann of the Ring',
    aliases: ['2020/02/kettle.html'],
    edits: [{ body: 'First.\n\nSecond, better.' }, { title: 'The kettle boils' }],
  },
  {
    title: 'Imprint',
    slug: 'imprint',
    body: 'Nobody.',
    kind: 'page',
    status: 'published',
    publishedAt: '2020-01-01T00:00:00.000Z',
  },
  {
    title: 'Much later',
    slug: 'later',
    body: 'Soon.',
    status: 'published',
    publishedAt: '2999-01-01T00:00:00.000Z',
  },
  { title: 'A sketch', slug: 'sketch', body: 'Lines.', status: 'draft' },
  { title: 'Thrown away', slug: 'away', body: 'Gone.', edits: [{ status: 'deleted' }] },
] as const

/** The first post's tags as these versions stored them. */
export const keptTags = ['ring', 'tea-&-cake']

/** The first post's comments. All later ones reply to the first. */
export const comments = [
  { author: 'Dana', email: 'dana@blog.example', body: 'It does *boil*.', status: 'approved' },
  { author: 'Eve', email: '', body: 'Does it?', status: 'approved' },
  { author: 'Finn', email: 'finn@blog.example', body: 'Let me think.', status: 'pending' },
  { author: 'Gus', email: '', body: 'Buy cheap kettles!', status: 'spam' },
  { author: 'Hana', email: '', body: 'Never mind.', status: 'deleted' },
] as const

/** What the archives also hold from adce8297 on. Records of a post belong to the first post. */
export const records = {
  /** A new post that was typed in the editor and never saved. */
  autosavedDraft: { title: 'Only autosaved', body: 'Typed, not saved.' },
  workingCopy: { title: 'The kettle whistles', body: 'Not published yet.' },
  /** The content that `workingCopy` replaced. */
  snapshot: { title: 'The kettle hums', body: 'An earlier attempt.' },
  subscribers: [
    { email: 'ida@blog.example', state: 'each' },
    { email: 'jon@blog.example', state: 'weekly' },
    { email: 'kim@blog.example', state: 'left' },
  ],
  deliveries: { attempted: 3, sent: 2 },
  mentions: {
    source: 'https://blog.example/posts/kettle',
    version: 'first',
    links: ['https://tea.example/'],
    waiting: [],
    tries: 0,
  },
  otherSite: { name: 'garden', url: 'https://garden.example' },
  referrer: 'tea.example',
} as const

/** The values that each release generated for `records`. */
export const generated = {
  '0.7.0': {
    atMs: 1799443191372,
    session: 'u6XUjPX7zx8T7tuhnYgSQ_h5sQaO7KzwLFSWLG28_-U',
    cursor: 'WyJiMjUzNDliMyIsMTc5OTQ0MzEzOTM1MiwxNzk5NDQzMTkxMjg5LG51bGwsbnVsbF0g',
    autosavedId: '01MBVJQDBZ9SRVV7R70W0A80JP',
    erasedId: '01MBVJQFEXBDX74XE392FRNM93',
    webhook: {
      id: '4VTZX9THVGGDAW0VEKEQ0C1HX0',
      url: 'http://127.0.0.1:20172/hook',
      secret: 'whsec_hIcshEUUd9OnDQZNtAdSBgmXB7v/3ZmJOGSnuOQfQcY=',
    },
  },
  '0.6.0': {
    atMs: 1799097209415,
    session: 'AwrfTmnppF75CWPYSThLEJ4YuEpBv_OmQb3X5bSAPzE',
    cursor: 'WyJiMjUzNDliMyIsMTc5OTA5NzE1Nzc1NCwxNzk5MDk3MjA5NDAxLG51bGwsbnVsbF0g',
    autosavedId: '01MBH8R5K9PTV8XRG2A5NQFYJD',
    erasedId: '01MBH8R5VZ2HZZYEW5S2PZ05TS',
    webhook: {
      id: '0GANX9M7GRHYV7580A5FWCZXRD',
      url: 'http://127.0.0.1:20116/hook',
      secret: 'whsec_M9//oIqaX3igVw70jC73xKG5l70mXD62DJVDdqzL2X8=',
    },
  },
  '0.5.0': {
    atMs: 1799055129049,
    session: 'jDgB3EMvNy-yvD_MvHQJ20VGPgnFRHEJwjPjYVFrubo',
    cursor: 'WyJiMjUzNDliMyIsMTc5OTA1NTA3OTA2OCwxNzk5MDU1MTI5MDI4LG51bGwsbnVsbF0g',
    autosavedId: '01MBG0M3C9VRD96ZTH19FAD2CR',
    erasedId: '01MBG0M3PCY52XBY88512NFDA1',
    webhook: {
      id: '4RBZHTZS44G89JY4K2XZX0QWVG',
      url: 'http://127.0.0.1:20052/hook',
      secret: 'whsec_TDEySPfWsSWmOd3ulJuUucf2oukOcsZHh0ZH5hdgxTw=',
    },
  },
  '0.4.0': {
    atMs: 1798922656848,
    session: 'Two3vHQ6QoDyZaGO_fWFO-i1bM5CVucoEpvAVkGZ2m0',
    cursor: 'WyJiMjUzNDliMyIsMTc5ODkyMjYxMTM3NCwxNzk4OTIyNjU2NDMzLG51bGwsbnVsbF0g',
    autosavedId: '01MBC2AF7VTBDG7FZ9AXAF5Y1B',
    erasedId: '01MBC2AH4F65H4MA4ER5QKQ8N7',
    webhook: {
      id: '3BCZMZGGHCMDSJTFG4G7152T16',
      url: 'http://127.0.0.1:20240/hook',
      secret: 'whsec_2/V95LzTNAxjVDyDQ3kRL76MaMvlG9rQGVhioueut2M=',
    },
  },
  '0.3.0': {
    atMs: 1798822913474,
    session: 'h6tAQOfgWHMFQbHgk3Mhgb-o8fV4rMagX6lBkt4LXN8',
    cursor: 'WyJiMjUzNDliMyIsMTc5ODgyMjg2NDIwMCwxNzk4ODIyOTEzMzk1LG51bGwsbnVsbF0g',
    autosavedId: '01MB935NGVZAXCRRTT9X3N9WCC',
    erasedId: '01MB935PFK8RFFJHXT7RJN0009',
    webhook: {
      id: '5GYCQHHN88HE09DZ7QKFZM8W5P',
      url: 'http://127.0.0.1:20312/hook',
      secret: 'whsec_ZnnnD8+Va8aJE2hpzPsEjGhYzzW6wZ7IVeaKegR1Weo=',
    },
  },
  '9b394100': {
    atMs: 1798764529320,
    session: 'So78UT5yYAXmAlRPHFFX4UNwcOumSY6T4oa1jM1sJGg',
    cursor: 'WyJiMjUzNDliMyIsMTc5ODc2NDQ4NTQ2NiwxNzk4NzY0NTI5MjU3LG51bGwsbnVsbF0g',
    autosavedId: '01MB7BGSCBCW2JK5041N5TW3T0',
    erasedId: '01MB7BGSZ2BKV2EABF7PQZ1WB3',
    webhook: {
      id: '0VYCCJZ4FRNGESKTFQ83XNDDGT',
      url: 'http://127.0.0.1:20190/hook',
      secret: 'whsec_OGZPDbUjgjyq65NerWyQbOaKDXjHDca0EyM7VZPzMkc=',
    },
  },
  '0.2.0': {
    atMs: 1798715609592,
    session: 'aUmbnK1Q7rIMbpzUa4c3R7cg87W8JDt8ho2TUjpUCHk',
    cursor: 'WyJiMjUzNDliMyIsMTc5ODcxNTU1NTAzNCwxNzk4NzE1NjA5NDc4LG51bGwsbnVsbF0g',
    autosavedId: '01MB5WV844JFFWX58FKX4QYK9K',
    erasedId: '01MB5WV97BPB2CJ13DTA58Y44W',
    webhook: {
      id: '0MMVN5JP6XW0DWG6HMPSX4YJT4',
      url: 'http://127.0.0.1:20210/hook',
      secret: 'whsec_y+/ZkSh9CunYlT77rc2eVrnnripRSeinPKCd+mwmneY=',
    },
  },
  adce8297: {
    atMs: 1798570446243,
    session: '5wj-7TDA_xj3MMYkrCt5BXClUGmOPCsycK9BCrbJPAQ',
    cursor: 'WyJiMjUzNDliMyIsMTc5ODU3MDM5NzA1NywxNzk4NTcwNDQ2MTMwLG51bGwsbnVsbF0g',
    autosavedId: '01MB1JDNC76GG82Z94KF6J9HTX',
    erasedId: '01MB1JDPS4EXWK52BGAJREXVFF',
    webhook: {
      id: '50M1NHMQGME6Q5ETY9VS7F4ZKG',
      url: 'http://127.0.0.1:27114/hook',
      secret: 'whsec_v8uSMM1QrLPkS5Ypzhe49dyIdhw7hjc0zojodDrVYC8=',
    },
  },
} as const
