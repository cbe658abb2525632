/** Site-wide data: settings, the list of other sites, tag redirects, the import log, uploads and view counts. */

import { z } from 'zod'

import type { Actor } from '../clients/actor.ts'
import { History, type Write } from '../model/history.ts'
import type { Server } from '../world/system.ts'
import { administrator, defineWorkload, siteTitle, type Workload } from './workload.ts'

const weights = {
  changeTagline: 2,
  changeImage: 2,
  closeComments: 1,
  openComments: 2,
  allowOrigin: 2,
  removeOrigin: 1,
  addSite: 2,
  removeSite: 1,
  redirectTag: 1,
  recordMovedFile: 1,
  upload: 1,
  countView: 1,
  readSettings: 2,
  submitStaleForm: 2,
}

const settingsSchema = z.object({
  title: z.string(),
  tagline: z.string(),
  comments: z.string(),
  commentOrigins: z.array(z.string()),
  look: z.record(z.string(), z.unknown()),
})
const uploadSchema = z.object({ url: z.string() })
const acknowledged = (writes: ReadonlyMap<string, Write>): string[] =>
  [...writes].filter(([, write]) => write.isAcknowledged).map(([word]) => word)

export const site: Workload = defineWorkload(
  weights,
  async ({ client, token, session, settings, world }) => {
    const other = { name: 'other', history: new History<'other site is served'>() }
    await client.store(({ otherSites }) =>
      otherSites.add({ name: other.name, url: 'https://other.example.org' }, administrator),
    )
    const origin = { name: 'https://www.example.org', history: new History<'origin may comment'>() }
    await client.store((blog) =>
      blog.changeSettings({ commentOrigins: [origin.name] }, administrator),
    )
    const taglines = new Map<string, Write>()
    const images = ['icon', 'card'].map((key) => ({ key, writes: new Map<string, Write>() }))
    const redirects = new Map<string, Write>()
    const movedFiles = new Map<string, Write>()
    /** By URL. */
    const uploads = new Map<string, string>()
    /** The server that counted each view. */
    const views: Server[] = []

    async function changeSettings(actor: Actor, write: Write, json: object): Promise<void> {
      await actor.send(write, { to: 'PATCH /api/settings', headers: token, json })
    }

    const switchComments = (isOpen: boolean) => (actor: Actor) =>
      changeSettings(actor, settings.set(actor.label, 'site accepts comments', isOpen), {
        comments: isOpen ? 'open' : 'closed',
      })

    const switchOrigin = (isAllowed: boolean) => (actor: Actor) =>
      actor.execute(origin.history.set(actor.label, 'origin may comment', isAllowed), (blog) =>
        blog.changeSettings({ commentOrigins: isAllowed ? [origin.name] : [] }, administrator, {
          seenOrigins: isAllowed ? [] : [origin.name],
        }),
      )

    return {
      operations: {
        changeTagline: (actor) =>
          changeSettings(actor, actor.track(taglines), { tagline: actor.word }),
        changeImage(actor) {
          const { key, writes } = actor.choose.one(images)
          return changeSettings(actor, actor.track(writes), { look: { [key]: `/${actor.word}` } })
        },
        closeComments: switchComments(false),
        openComments: switchComments(true),
        // The form has seen no write, so it can reverse no retraction.
        async submitStaleForm(actor) {
          const form = { seen: '', comments: 'open', commentOrigins: origin.name }
          await actor.send(settings.add(actor.label), {
            to: 'POST /admin/settings',
            headers: session,
            form,
          })
        },
        allowOrigin: switchOrigin(true),
        removeOrigin: switchOrigin(false),
        addSite: (actor) =>
          actor.execute(
            other.history.add(actor.label, { restores: ['other site is served'] }),
            ({ otherSites }) =>
              otherSites.add(
                { name: other.name, url: `https://${actor.word}.example.org` },
                administrator,
              ),
          ),
        async removeSite(actor) {
          const write = other.history.retract(actor.label, 'other site is served')
          await actor.call(
            write,
            async ({ otherSites }) =>
              (await otherSites.remove(other.name, administrator)) || undefined,
          )
        },
        redirectTag: (actor) =>
          actor.execute(actor.track(redirects), (blog) =>
            blog.addTagRedirects(new Map([[actor.word, 't0']])),
          ),
        recordMovedFile: (actor) =>
          actor.execute(actor.track(movedFiles), ({ importLog }) =>
            importLog.addFileRecords([{ id: actor.word, postId: actor.word, source: '' }]),
          ),
        async upload(actor) {
          const content = `%PDF-1.4\n${actor.word}\n%%EOF\n`
          const request = {
            to: `POST /api/media?name=${actor.word}.pdf`,
            headers: token,
            file: content,
          }
          const response = await actor.sendUntracked(request)
          if (response) uploads.set(response.parse(uploadSchema).url, content)
        },
        countView: (actor) =>
          actor.store((blog) => {
            views.push(actor.server)
            blog.views.count('UTC')
            return Promise.resolve()
          }),
        async readSettings(actor) {
          const { title } = (await actor.get('/api/settings')).parse(settingsSchema)
          actor.trace(`${actor.server.name} → ${title}`)
          actor.report.require(
            title === siteTitle,
            'not-found',
            'settings never fall back to defaults',
            `${actor.label} read settings without the site's title.`,
          )
        },
      },
      async check(observer) {
        const { report } = observer
        const response = await observer.get('/api/settings')
        observer.requireSameEverywhere('settings', 'the site', response.text)
        const { title, tagline, comments, commentOrigins, look } = response.parse(settingsSchema)
        const hasTagline = acknowledged(taglines).length === 0 || taglines.has(tagline)
        report.require(
          title === siteTitle && hasTagline,
          'durability',
          'settings do not revert',
          `The settings reverted to the title "${title}" and the tagline "${tagline}".`,
        )
        for (const { key, writes } of images) {
          report.require(
            acknowledged(writes).length === 0 || writes.has(String(look[key]).slice(1)),
            'durability',
            'a change of the theme keeps its other keys',
            `The theme has lost its ${key}.`,
          )
        }
        report.requireAspect(
          { name: 'the site', history: settings },
          'site accepts comments',
          comments === 'open',
        )
        report.requireAspect(origin, 'origin may comment', commentOrigins.includes(origin.name))
        report.requireAspect(
          other,
          'other site is served',
          (await observer.store(({ otherSites }) => otherSites.list())).some(
            ({ name }) => name === other.name,
          ),
        )
        for (const word of acknowledged(redirects)) {
          const isStored = (await observer.store((blog) => blog.tagRedirects())).has(word)
          report.require(
            isStored,
            'durability',
            'a tag redirect is stored',
            `The tag redirect "${word}" is missing.`,
          )
        }
        const moved = acknowledged(movedFiles)
        const records =
          moved.length === 0 ? [] : await observer.store(({ importLog }) => importLog.fileRecords())
        for (const word of moved) {
          report.require(
            records.some(({ postId }) => postId === word),
            'durability',
            'an import remembers a moved file',
            `The record of the moved file "${word}" is missing.`,
          )
        }
        for (const [url, content] of uploads) {
          report.require(
            (await observer.find(url))?.text === content,
            'durability',
            'an upload is served',
            `The upload at ${url} is missing or has the wrong content.`,
          )
        }
        if (views.length === 0) return
        const { days } = await observer.store((blog) => blog.views.report('UTC', 3))
        const counted = days.reduce((sum, day) => sum + day.views, 0)
        // These servers have no journal, and a wrong clock counts a view on another day.
        const durable = views.filter(
          ({ hasRestarted }) => !hasRestarted && !world.hasClockJumped,
        ).length
        report.require(
          counted >= durable,
          'durability',
          'no view is lost',
          `Only ${counted} of ${durable} views were counted.`,
        )
        report.require(
          counted <= views.length,
          'uniqueness',
          'no view is counted twice',
          `${views.length} views were counted as ${counted}.`,
        )
      },
    }
  },
)
