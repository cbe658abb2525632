/** The profile of an author or tag: above its list of posts, in that page's head, and below a post. */

import type { Child } from 'hono/jsx'

import type { ProfileName } from '../../../../buckets/sites/profiles.ts'
import { escapeHtml } from '../../../common/encoding/text.ts'
import { deepenHeadings, excerpt } from '../../../content/markdown/html-fragments.ts'
import type { AppContext } from '../context/app-context.ts'
import { useMessages } from '../i18n/locale.ts'
import { findProfile, profileData, type ShownProfile } from '../page-data/profiles.ts'
import { portableImagePath, toResizedUrl } from '../rendering/image-srcset.ts'
import { authorPath } from '../urls/links.ts'
import { Prose } from './entry.tsx'
import type { Head } from './head-tags.ts'
import { toPreviewImage } from './preview-image.ts'
import { Portrait } from './sidebar.tsx'

/** Below a post, a longer description is shortened to half of this. */
const boxCharsMax = 400

/** @param children - the heading. */
export function Profile(props: {
  readonly profile: ShownProfile | null
  readonly isTag?: boolean
  readonly children: Child
}): Child {
  const { html = '', image, links = [] } = props.profile ?? {}
  return (
    <div class="profile">
      {image && props.isTag ? <img class="cover" src={toResizedUrl(image, 1_200)} alt="" /> : null}
      <header>
        {image && !props.isTag ? <Portrait src={image} /> : null}
        <div>{props.children}</div>
      </header>
      <Prose html={html} />
      {links.length === 0 ? null : (
        <p class="meta links">
          {links.map(({ name, url }) => (
            <a href={url} dir="auto">
              {name}
            </a>
          ))}
        </p>
      )}
    </div>
  )
}

/** Shows those of a post's authors who have a profile. */
export function AuthorProfiles(props: {
  readonly web: AppContext
  readonly authors: readonly { readonly name: string; readonly slug: string }[]
}): Child {
  const more = useMessages().list.continueReadingShort
  const boxes = props.authors.flatMap(({ name, slug }) => {
    const profile = findProfile(props.web, `author/${slug}`)
    if (profile === null) return []
    const path = authorPath(slug)
    const start = escapeHtml(excerpt(profile.text, boxCharsMax / 2))
    const html =
      profile.text.length > boxCharsMax
        ? `<p>${start} <a href="${escapeHtml(path)}">${escapeHtml(more)}</a></p>`
        : deepenHeadings(profile.html)
    return (
      <Profile profile={{ ...profile, html }}>
        <h2 dir="auto">
          <a href={path}>{name}</a>
        </h2>
      </Profile>
    )
  })
  return boxes.length === 0 ? null : <div class="profiles">{boxes}</div>
}

/** What the profile adds to the head of its page. */
export function buildProfileHead(
  web: AppContext,
  name: ProfileName,
  { title, path }: Readonly<Record<'title' | 'path', string>>,
): Head {
  if (findProfile(web, name) === null) return {}
  const url = web.links.absolute(path)
  const data = profileData(web, name)
  const { description, image = '' } = data
  const isAuthor = name.startsWith('author/')
  const preview = toResizedUrl(image, 1_200) === image ? image : portableImagePath(image)
  const subject = { '@type': isAuthor ? 'Person' : 'Thing', name: title, url, ...data }
  return {
    ...(description && { description }),
    ...(image && { image: toPreviewImage(preview, url), hasPortrait: isAuthor }),
    jsonLd: {
      '@context': 'https://schema.org',
      ...(isAuthor
        ? { '@type': 'ProfilePage', url, mainEntity: subject }
        : { '@type': 'CollectionPage', url, name: title, about: subject }),
    },
  }
}
