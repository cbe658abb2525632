/** `/api/settings`. */

import { z } from 'zod'

import { contentTypeSchema } from '../../../buckets/sites/content-types.ts'
import { themeSettingsSchema } from '../../../buckets/sites/theme.ts'
import { limits } from '../../kernel/limits.ts'
import type { SettingsChange, SiteSettings } from '../../store/blog/blog.ts'
import { endpoint, type Endpoint } from './endpoint.ts'
import { answers, optional, takesOnly } from './schema-names.ts'

const links = z.array(z.object({ name: z.string(), url: z.string() }))

const fields = {
  title: z.string(),
  tagline: z.string(),
  about: z.string().describe('Markdown, beside every page.'),
  aboutPicture: z.string().describe('An https address, or a path of this site; empty: none.'),
  colophon: z.string().describe('Markdown.'),
  stuff: links.describe('Stuff I use.'),
  menu: links.describe("Pages that the navigation names beside the blog's own sections."),
  language: z.string().describe('In which the blog is written, such as `en`.'),
  timeZone: z
    .string()
    .describe('In whose days and months the blog is read: an IANA name, such as `Asia/Tokyo`.'),
  spamSince: z.int().nullable().describe('The year from which on spam was counted.'),
  spamBefore: z.int().describe('Spam killed before this store began to count.'),
  comments: z.enum(['open', 'closed']).describe('`closed`: no post takes further comments.'),
  commentDays: z
    .int()
    .nullable()
    .describe('Days for which a new post takes comments; null: for ever.'),
  views: z.enum(['on', 'off']).describe('`off`: views are not counted.'),
  webmentions: z.enum(['on', 'off']).describe('`on`: pages that new posts link to are told.'),
  look: themeSettingsSchema.describe('The theme, as a theme file holds it; empty: the usual one.'),
  kinds: z
    .array(z.object({ name: z.string(), schema: contentTypeSchema }))
    .describe('Kinds of posts with fields of their own, each a JSON Schema.'),
} satisfies Record<keyof SiteSettings, z.ZodType>

const settingsSchema = answers(
  'Settings',
  "The site's own words, as every page shows them.",
  fields,
)

const changeSchema: z.ZodType<SettingsChange> = takesOnly(
  'SettingsChange',
  'What is to be another; the rest stays.',
  {
    ...optional(fields),
    kinds: z
      .array(z.object({ name: z.string(), schema: contentTypeSchema.nullable() }))
      .describe('Those that are added or changed; one without a schema (null) is removed.')
      .exactOptional(),
  },
)

export const siteEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'readSettings',
    at: 'GET /api/settings',
    summary: 'The title of the blog, and what stands beside its pages.',
    scope: 'none',
    answer: settingsSchema,
    statuses: { 200: 'All of them.' },
    run: async ({ web }) => ({ value: await web.blog.settings() }),
  }),
  endpoint({
    id: 'changeSettings',
    at: 'PATCH /api/settings',
    summary: 'Change some of it.',
    scope: 'admin',
    body: changeSchema,
    answer: settingsSchema,
    statuses: { 200: 'All of them, as they are now.' },
    async run({ web, caller, body }) {
      const sent = await body(limits.settingsFormBytesMax)
      return { value: await web.blog.changeSettings(sent, caller.name) }
    },
  }),
]
