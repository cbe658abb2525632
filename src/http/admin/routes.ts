/** All authenticated admin routes and their required roles, in menu order. Add new pages here. */

import { limits } from '../../kernel/limits.ts'
import { appPaths } from '../urls/links.ts'
import { hasOtherSites } from '../page-data/crossposts.ts'
import {
  accountPath,
  editorPath,
  postIdPattern,
  ownPreviewPath,
  crosspostPath,
  postsPath,
  newPostPath,
  openConflictsPath,
  postLibraryPath,
  lookStylePath,
  importPath,
  exportPath,
  erasingPath,
} from './common/addresses.ts'
import type { Role } from '../../store/blog/blog.ts'
import type { MenuEntry, AdminContext, AdminFormContext } from './common/admin-page.tsx'
import type { Web } from '../context/app-context.ts'
import { overview } from './overview.tsx'
import { changeMany } from './editor/many-posts.tsx'
import { keep } from './editor/typing.tsx'
import { meet } from './editor/together.tsx'
import { history, bringBack, compare } from './merging/history.tsx'
import { around } from './relations/around.tsx'
import { queuePath } from './moderation/moderation-form.ts'
import { appearancePath, lookPreviewPath, themePath } from './appearance/appearance-page.tsx'
import { nextStepPath } from './importing/undoing.tsx'
import * as appearance from './appearance/appearance.tsx'
import * as apps from './apps/apps.tsx'
import * as cluster from './cluster/cluster.tsx'
import * as editor from './editor/editor.tsx'
import * as inMenu from './editor/in-menu.tsx'
import * as others from './editor/others.tsx'
import * as pasted from './editor/pasted.ts'
import * as postList from './editor/post-list.tsx'
import * as preview from './editor/preview.tsx'
import * as erasing from './erasing/erasing.tsx'
import * as importing from './importing/importing.tsx'
import * as kinds from './kinds/kinds.tsx'
import * as crosspost from './library/crosspost-page.tsx'
import * as library from './library/library.tsx'
import * as account from './login/account.tsx'
import * as media from './media/media.tsx'
import * as conflicts from './merging/conflicts.tsx'
import * as moderation from './moderation/moderation.tsx'
import * as people from './people/people.tsx'
import * as tokens from './people/tokens.tsx'
import * as settings from './settings.tsx'
import * as sites from './sites/sites.tsx'
import * as subscribers from './subscribers/subscribers.tsx'

/** The role is checked before `get`, `post` or `upload` is called. */
export interface AdminRoute {
  /** Includes `postIdPattern` if the page concerns one post. */
  readonly path: string
  /** The minimum role. */
  readonly role: Role
  /** The page's menu entry, if it has one. */
  readonly menu?: MenuEntry['name']
  /** The path of a parent page. If set, this page is one of its tabs instead of a menu entry. */
  readonly under?: string | undefined
  /** Whether the page manages the whole server, and so exists only on the primary site. */
  readonly isFirstOnly?: boolean
  /** Whether to show the menu entry. By default it is always shown. */
  readonly isOffered?: (web: Web) => boolean
  /** Must have no side effects. */
  readonly get?: (visit: AdminContext) => Promise<Response>
  readonly post?: (visit: AdminFormContext) => Promise<Response>
  /** A POST with files, which are read only after the role was checked. */
  readonly upload?: (visit: AdminContext) => Promise<Response>
  /** The maximum body size. Defaults to `limits.formBytesMax`. */
  readonly formBytesMax?: number
}

const admin = { role: 'admin' } as const
const author = { role: 'author' } as const
/** Larger body limits, for forms that hold a whole post or all settings. */
const writer = { ...author, formBytesMax: limits.postFormBytesMax }
const designer = { ...admin, formBytesMax: limits.settingsFormBytesMax }
/** A tab of the settings. */
const tab = (menu: MenuEntry['name']) => ({ ...admin, menu, under: settings.path })
const postPage = editorPath(postIdPattern)
const previewPage = ownPreviewPath(postIdPattern)
const crosspostPage = crosspostPath(postIdPattern)

export const adminRoutes: readonly AdminRoute[] = [
  { path: '/admin', ...author, menu: 'overview', get: overview },
  { path: postsPath, ...author, menu: 'posts', get: postList.show, post: changeMany },
  { path: newPostPath, ...author, get: editor.begin },
  { path: postPage, ...writer, get: editor.show, post: editor.save },
  { path: `${postPage}/typing`, ...writer, post: keep },
  { path: `${postPage}/together`, ...writer, post: meet },
  { path: '/admin/pasted', ...writer, post: pasted.convert },
  { path: '/admin/pasted/picture', ...author, post: pasted.copyPicture },
  { path: `${postPage}/others`, ...author, get: others.show },
  { path: `${postPage}/menu`, ...writer, ...admin, post: inMenu.change },
  { path: previewPage, ...writer, get: preview.showSaved, post: preview.showTyped },
  { path: `${postPage}/history`, ...author, get: history, post: bringBack },
  { path: `${postPage}/compare`, ...author, get: compare },
  { path: openConflictsPath, ...author, get: conflicts.listAll },
  { path: `${postPage}/conflicts`, ...writer, get: conflicts.show, post: conflicts.decide },
  { path: `${postPage}/around`, ...author, get: around },
  {
    path: postLibraryPath,
    ...author,
    menu: 'library',
    isOffered: (web) => hasOtherSites(web.library),
    get: library.show,
    post: library.take,
  },
  { path: crosspostPage, ...author, get: crosspost.show, post: crosspost.save },
  { path: media.path, ...author, menu: 'media', get: media.show, upload: media.takeFiles },
  {
    path: queuePath,
    role: 'editor',
    menu: 'comments',
    get: moderation.show,
    post: moderation.decide,
  },
  { path: settings.path, ...designer, menu: 'settings', get: settings.show, post: settings.save },
  {
    path: appearancePath,
    ...designer,
    menu: 'appearance',
    get: appearance.get,
    post: appearance.save,
  },
  { path: lookPreviewPath, ...designer, get: appearance.showTheme, post: appearance.showTyped },
  { path: themePath, ...admin, upload: appearance.takeTheme },
  { path: lookStylePath, ...author, get: appearance.sendStyle },
  { path: kinds.path, ...tab('kinds'), get: kinds.show, post: kinds.act },
  { path: importPath, ...tab('import'), get: importing.show, upload: importing.take },
  { path: nextStepPath, ...admin, post: importing.goOn },
  { path: exportPath, ...admin, post: importing.give },
  { path: people.path, ...tab('people'), get: people.show, post: people.act },
  { path: subscribers.path, ...tab('subscribers'), get: subscribers.show, post: subscribers.act },
  {
    path: subscribers.filePath,
    ...admin,
    get: subscribers.exportSubscribers,
    upload: subscribers.takeFiles,
  },
  { path: tokens.path, ...tab('tokens'), get: tokens.show, post: tokens.act },
  { path: erasingPath, ...tab('erasing'), get: erasing.open, post: erasing.act },
  { path: sites.path, ...tab('sites'), isFirstOnly: true, get: sites.show, post: sites.act },
  { path: '/admin/cluster', ...tab('cluster'), get: cluster.show },
  { path: accountPath, ...author, menu: 'account', get: account.show, post: account.saveProfile },
  { path: account.passwordPath, ...author, post: account.changePassword },
  { path: account.passkeysPath, ...author, post: account.changePasskeys },
  { path: account.sessionsPath, ...author, post: account.endSessions },
  {
    path: appPaths.consent,
    ...author,
    menu: 'apps',
    under: accountPath,
    get: apps.get,
    post: apps.act,
  },
]
