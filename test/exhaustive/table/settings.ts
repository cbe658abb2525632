/** The rows for the settings, the theme, content types, the menu and the list of additional sites. */

import type { SettingsChange } from '../../../src/store/blog/blog.ts'
import { defineSubject, type Facts, type Operation, type Subject } from '../harness/subject.ts'
import { inSequence } from '../harness/trial.ts'
import type { Fields, User } from '../harness/user.ts'
import { publicUrl } from '../harness/world.ts'
import { createFileForm } from './file-form.ts'
import { createPost, editorPath } from './post-fixture.ts'
import { skipReview } from './account-fixture.ts'

const oldOrigin = 'https://old.example'
const newOrigin = 'https://new.example'

/** Stores each change separately. A stale replica has missed the last. */
const storeSettings =
  (...changes: readonly SettingsChange[]) =>
  async ({ server }: User): Promise<void> => {
    for (const change of changes) await server.blog.changeSettings(change, 'first')
  }

const viaApi = (change: SettingsChange) => async (user: User) => {
  await user.load(user.api('GET', '/api/settings'))
  return user.api('PATCH', '/api/settings', change)
}

const viaForm = (set: Fields | ((form: URLSearchParams) => Fields)) => (user: User) =>
  user.fill('/admin/settings', 'name="seenOrigins"', { set })

const editOrigins = (edit: (text: string) => string) =>
  viaForm((form) => ({ commentOrigins: edit(form.get('commentOrigins') ?? '') }))

async function readSettings({ server }: User): Promise<Facts> {
  const { title, tagline, about, comments, commentOrigins } = await server.blog.settings()
  return {
    title,
    tagline,
    about,
    comments,
    allowsOldOrigin: commentOrigins.includes(oldOrigin),
    allowsNewOrigin: commentOrigins.includes(newOrigin),
  }
}

const closeComments: Operation = {
  name: 'close comments with the API',
  prepare: viaApi({ comments: 'closed' }),
  effect: { comments: 'closed' },
  isRetraction: true,
}

const openComments: Operation = {
  name: 'open comments',
  prepare: viaForm({ comments: 'open' }),
  effect: { comments: 'open' },
}

const settings = defineSubject({
  name: 'the settings',
  pages: { paths: ['/', '/feed.json'], texts: ['Paths', 'Trails', 'Hikes', 'Walks', 'By Ana'] },
  async setUp(user) {
    await createPost(user.server, { status: 'published' })
    await storeSettings(
      { tagline: 'Walks', comments: 'closed' },
      { title: 'Paths', tagline: 'Hikes', about: 'By Ana', comments: 'open' },
    )(user)
  },
  read: readSettings,
  lastWriteWins: ['title'],
  operations: [
    { name: 'retitle', prepare: viaForm({ title: 'Trails' }), effect: { title: 'Trails' } },
    {
      name: 'retitle again',
      follows: 'retitle',
      prepare: viaForm({ title: 'Tracks' }),
      effect: { title: 'Tracks' },
    },
    {
      name: 'restore the earlier tagline with the API',
      regressions: /stale value on a cold server/,
      prepare: viaApi({ tagline: 'Walks' }),
      effect: { tagline: 'Walks' },
    },
    {
      name: 'edit the about text',
      prepare: viaForm({ about: 'By Ana and Ben' }),
      effect: { about: 'By Ana and Ben' },
    },
    {
      name: 'clear the about text',
      prepare: viaForm({ about: '' }),
      effect: { about: '' },
      isRetraction: true,
    },
    closeComments,
  ],
})

const commentSettings = defineSubject({
  name: 'the comment settings',
  setUp: storeSettings({ comments: 'closed', commentOrigins: [oldOrigin] }),
  read: readSettings,
  // On a healthy cluster, closing them again changes nothing, so the form still shows the current retraction.
  whenOrdered: (_first, second) => (second === openComments ? { comments: ['open'] } : undefined),
  operations: [
    openComments,
    closeComments,
    {
      name: 'add an origin',
      prepare: editOrigins((text) => `${text}\n${newOrigin}`),
      effect: { allowsNewOrigin: true },
    },
    {
      name: 'remove that origin',
      follows: 'add an origin',
      namesNoVersion: 'docs/merge.md#stale-forms: it applies to whatever the server reads',
      prepare: viaApi({ commentOrigins: [oldOrigin] }),
      effect: { allowsNewOrigin: false },
      isRetraction: true,
    },
    {
      name: 'remove an origin',
      prepare: editOrigins((text) => text.replace(oldOrigin, '')),
      effect: { allowsOldOrigin: false },
      isRetraction: true,
    },
  ],
})

const commentPeriod = defineSubject({
  name: 'the comment period',
  setUp: storeSettings({ commentDays: 30 }),
  read: async ({ server }) => ({ days: (await server.blog.settings()).commentDays ?? 'unlimited' }),
  operations: [
    { name: 'extend', prepare: viaForm({ commentDays: '60' }), effect: { days: 60 } },
    {
      name: 'shorten',
      prepare: viaForm({ commentDays: '7' }),
      effect: { days: 7 },
      isRetraction: true,
    },
  ],
})

/**
 * buckets/README.md: the latest write of a setting wins, so across a partition either change to its parts can be lost.
 * A stale form must keep both.
 */
function storedAsOneValue(
  initial: Facts,
): Pick<Subject, 'lastWriteWins' | 'whenConcurrent' | 'whenOrdered'> {
  return {
    lastWriteWins: Object.keys(initial),
    whenConcurrent(one, other) {
      if (one.isFinal || other.isFinal) return undefined
      const changes = Object.entries(one.effect)
      return Object.fromEntries(changes.map(([name, value]) => [name, [value, initial[name]!]]))
    },
    whenOrdered: (first, second) => inSequence(initial, [first, second]),
  }
}

const customise = (set: Fields) => (user: User) =>
  user.fill('/admin/appearance', 'name="was"', { set })

const theme = defineSubject({
  name: 'the theme',
  setUp: storeSettings({ look: { css: 'p{margin:0}', icon: '/icon.png' } }),
  async read({ server }) {
    const { css = '', logo = '', icon = '' } = (await server.blog.settings()).look
    return { css, logo, icon }
  },
  ...storedAsOneValue({ css: 'p{margin:0}', logo: '', icon: '/icon.png' }),
  operations: [
    {
      name: 'set a logo',
      prepare: customise({ logo: '/logo.png' }),
      effect: { logo: '/logo.png' },
    },
    { name: 'remove the icon', prepare: customise({ icon: '' }), effect: { icon: '' } },
    {
      name: 'import a theme file',
      async prepare(user) {
        await user.load('/admin/appearance')
        const file = JSON.stringify({ ringpost: 'theme', css: 'p{margin:1em}' })
        return user.post('/admin/appearance/theme', createFileForm('theme.json', file))
      },
      effect: { css: 'p{margin:1em}' },
    },
  ],
})

const editType = (set: Fields) => (user: User) =>
  user.fill('/admin/kinds?kind=walk', 'name="was"', { button: ['do', 'save'], set })

const removeType = (name: string) => (user: User) =>
  user
    .fill('/admin/kinds', `name="kind" value="${name}"`, { button: ['do', 'remove'] })
    .then(skipReview)

const createType = (title: string) => (user: User) =>
  user.fill('/admin/kinds', 'value="make"', { button: ['do', 'make'], set: { title } })

const walkSchema = { type: 'object', title: 'Walk', properties: {} } as const

const contentType = defineSubject({
  name: 'a content type',
  setUp: storeSettings(
    { kinds: [{ name: 'walk', schema: walkSchema }] },
    {
      kinds: [
        {
          name: 'walk',
          schema: { ...walkSchema, properties: { km: { type: 'number', title: 'Km' } } },
        },
      ],
    },
  ),
  async read({ server }) {
    const [type] = (await server.blog.settings()).kinds
    if (type === undefined) return { isRemoved: true }
    return { title: type.schema.title, fields: Object.keys(type.schema.properties).join() }
  },
  ...storedAsOneValue({ title: 'Walk', fields: 'km' }),
  operations: [
    {
      name: 'rename',
      regressions: /overlaps/,
      prepare: editType({ title: 'Hike' }),
      effect: { title: 'Hike' },
    },
    {
      name: 'add a field',
      prepare: editType({ 'title-1': 'Start' }),
      effect: { fields: 'km,start' },
    },
    {
      name: 'remove',
      prepare: removeType('walk'),
      effect: { isRemoved: true },
      isRetraction: true,
      isFinal: true,
    },
  ],
})

const contentTypeList = defineSubject({
  name: 'the list of content types',
  setUp: storeSettings({ kinds: [{ name: 'walk', schema: walkSchema }] }),
  async read({ server }) {
    const { kinds } = await server.blog.settings()
    const count = (title: string) => kinds.filter(({ schema }) => schema.title === title).length
    return {
      walk: count('Walk'),
      preset: kinds.find(({ name }) => name === 'recipe')?.schema.title ?? 'absent',
      greek: count('Βιβλίο'),
      russian: count('Фильм'),
    }
  },
  lastWriteWins: ['preset'],
  operations: [
    {
      name: 'add a preset',
      prepare: (user) => user.fill('/admin/kinds', 'value="begin"', { button: ['kind', 'recipe'] }),
      effect: { preset: 'Recipe' },
    },
    {
      name: 'rename that preset',
      follows: 'add a preset',
      prepare: (user) =>
        user.fill('/admin/kinds?kind=recipe', 'name="was"', {
          button: ['do', 'save'],
          set: { title: 'Dish' },
        }),
      effect: { preset: 'Dish' },
    },
    {
      name: 'remove that preset',
      follows: 'add a preset',
      prepare: removeType('recipe'),
      effect: { preset: 'absent' },
      isRetraction: true,
    },
    { name: 'create one with a Greek name', prepare: createType('Βιβλίο'), effect: { greek: 1 } },
    {
      name: 'create one with a Russian name',
      prepare: createType('Фильм'),
      effect: { russian: 1 },
    },
    { name: 'remove one', prepare: removeType('walk'), effect: { walk: 0 }, isRetraction: true },
  ],
})

const pageLink = { name: 'Walk', url: '/pages/walk' }
const otherLink = { name: 'Shop', url: 'https://shop.example/' }

const defineMenuSubject = (name: string, isShown: boolean) =>
  defineSubject({
    name,
    async setUp(user) {
      await createPost(user.server, { kind: 'page', status: 'published' })
      await storeSettings({ menu: isShown ? [otherLink, pageLink] : [otherLink] })(user)
    },
    async read({ server }) {
      return { menu: (await server.blog.settings()).menu.map((link) => link.name).join() }
    },
    operations: [
      {
        name: 'toggle "Show in menu"',
        async prepare(user) {
          const button = ['menu', isShown ? 'hidden' : 'shown'] as const
          const request = await user.fill(editorPath, 'id="writing"', { button })
          return { ...request, path: `${editorPath}/menu` }
        },
        effect: { menu: isShown ? 'Shop' : 'Shop,Walk' },
      },
    ],
  })

const addSite = (name: string, url: string) => (user: User) =>
  user.fill('/admin/sites', 'name="url"', { set: { name, url } })

const removeSite = (name: string): Operation => ({
  name: `remove the site ${name}`,
  prepare: (user) => user.fill('/admin/sites', `value="${name}"`, { button: ['do', 'remove'] }),
  effect: { [name]: 'absent' },
  isRetraction: true,
})

const siteList = defineSubject({
  name: 'the list of sites',
  async setUp({ server: { blog } }) {
    for (const name of ['kept', 'old'])
      await blog.otherSites.add({ name, url: `https://${name}.example` }, 'first', publicUrl)
  },
  async read({ server }) {
    const sites = await server.blog.otherSites.list()
    const urls = Object.fromEntries(sites.map(({ name, url }) => [name, url]))
    return { old: 'absent', new: 'absent', ...urls }
  },
  operations: [
    { name: 'add a site', prepare: addSite('new', newOrigin), effect: { new: newOrigin } },
    { ...removeSite('new'), follows: 'add a site' },
    {
      name: 'change the URL of a site',
      prepare: addSite('old', 'https://moved.example'),
      effect: { old: 'https://moved.example' },
    },
    removeSite('old'),
  ],
})

export const settingsSubjects = [
  settings,
  commentSettings,
  commentPeriod,
  theme,
  contentType,
  contentTypeList,
  defineMenuSubject('a page in the menu', true),
  defineMenuSubject('a page outside the menu', false),
  siteList,
]
