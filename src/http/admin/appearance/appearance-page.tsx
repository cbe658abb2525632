/** The form of `/admin/appearance`, with a live preview beside it. */

import type { Child } from 'hono/jsx'

import {
  deviceFonts,
  fontNames,
  homeNames,
  knownOrDefault,
  presetNames,
  type ThemeSettings,
} from '../../../../buckets/sites/theme.ts'
import type { SiteSettings } from '../../../store/blog/blog.ts'
import { paletteOf } from '../../themes/themes.ts'
import { navigationOf } from '../../pages/layout.tsx'
import { blocksInOrder } from '../../pages/sidebar.tsx'
import { useAdminWords, useWords } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import { Button, Field } from '../common/field.tsx'
import { linkTo } from '../common/parts.tsx'

export const appearancePath = '/admin/appearance'
export const lookPreviewPath = '/admin/appearance/preview'
export const themePath = '/admin/appearance/theme'

function Choice(
  props: Record<'name' | 'value' | 'label' | 'hint', string> & { isChosen: boolean },
): Child {
  const { name, value, label, hint, isChosen } = props
  return (
    <label class="choice">
      <input type="radio" name={name} value={value} checked={isChosen} />
      <span>
        <strong>{label}</strong> <span class="hint">{hint}</span>
      </span>
    </label>
  )
}

/** Shows the blog's live home page in each theme, so there are no screenshots to keep up to date. */
function Themes({ look }: { look: ThemeSettings }): Child {
  const words = useAdminWords().appearance
  const chosen = knownOrDefault(presetNames, look.preset)
  return (
    <fieldset class="themes">
      <legend>{words.theme}</legend>
      {presetNames.map((preset) => (
        <div>
          <div class="small" inert>
            <iframe
              src={`${lookPreviewPath}?preset=${preset}`}
              title={words.themes[preset].label}
            />
          </div>
          <label class="choice">
            <input
              type="radio"
              name="preset"
              value={preset}
              checked={preset === chosen}
              data-accent={paletteOf({ preset }, 'light').link}
            />
            {words.themes[preset].label}
          </label>
        </div>
      ))}
    </fieldset>
  )
}

/**
 * @param props.place - 1-based position. Without JavaScript, an arrow submits the form, which is returned reordered.
 */
function Order(props: {
  readonly id: string
  readonly place: number
  readonly name: string
  readonly isShown: boolean
  readonly children?: Child
}): Child {
  const { id, place, name, isShown, children } = props
  const words = useAdminWords().appearance
  return (
    <li>
      <input type="hidden" name={`${id}-place`} value={String(place)} />
      <span class="arrows">
        <Button name="up" value={id} label="↑" aria-label={fill(words.up, { name })} />
        <Button name="down" value={id} label="↓" aria-label={fill(words.down, { name })} />
      </span>
      <label class="choice">
        <input type="checkbox" name={`${id}-shown`} value="1" checked={isShown} />
        <span>{name}</span>
      </label>
      {children}
    </li>
  )
}

/** Options for the preview. They are submitted with the form, but are not part of the theme. */
function Views({ hasPost }: { hasPost: boolean }): Child {
  const words = useAdminWords().appearance
  return (
    <p class="preview-choices">
      {hasPost ? (
        <label class="choice">
          <input type="checkbox" form="look" name="post" value="1" /> {words.showPost}
        </label>
      ) : null}
      {(['light', 'dark'] as const).map((scheme) => (
        <label class="choice">
          <input type="radio" form="look" name="scheme" value={scheme} /> {words[scheme]}
        </label>
      ))}
    </p>
  )
}

function Blocks({ settings }: { settings: SiteSettings }): Child {
  const words = useAdminWords().appearance
  const titles = useWords().sidebar
  return (
    <fieldset>
      <legend>{words.sidebar}</legend>
      <p class="hint">{words.sidebarHint}</p>
      <ol class="order">
        {blocksInOrder(settings).map(({ id, title = '', isHidden }, at) => (
          <Order id={`block-${id}`} place={at + 1} name={titles[id]} isShown={isHidden !== true}>
            <input
              type="text"
              name={`block-${id}-title`}
              value={title}
              placeholder={titles[id]}
              aria-label={fill(words.ownTitle, { name: titles[id] })}
            />
          </Order>
        ))}
      </ol>
    </fieldset>
  )
}

function Menu({ settings }: { settings: SiteSettings }): Child {
  const words = useAdminWords().appearance
  return (
    <fieldset>
      <legend>{words.menu}</legend>
      <p class="hint">{fillWith(words.menuHint, { settings: linkTo('/admin/settings') })}</p>
      <ol class="order">
        {navigationOf(settings, useWords()).map(({ url, name, isHidden }, at) => (
          <Order id={`menu-${at}`} place={at + 1} name={name} isShown={!isHidden}>
            <input type="hidden" name={`menu-${at}-url`} value={url} />
          </Order>
        ))}
      </ol>
    </fieldset>
  )
}

export function AppearanceForm(props: {
  readonly settings: SiteSettings
  readonly was: string
  readonly hasPost: boolean
}): Child {
  const { settings, was, hasPost } = props
  const { look } = settings
  const words = useAdminWords().appearance
  const fontChoices = [
    ['', words.fontsOfTheme] as const,
    ...fontNames.map((name) => [name, words.fontPairs[name]] as const),
    [deviceFonts, words.fontsOfDevice] as const,
  ]
  const fonts = fontChoices.some(([name]) => name === look.fonts) ? look.fonts : ''
  const home = knownOrDefault(homeNames, look.home)
  return (
    <div class="appearance">
      <form method="post" action={appearancePath} id="look">
        {/* Enter in a field activates the first button, so that button must not save anything. */}
        <p class="buttons">
          <Button
            id="look-preview"
            formaction={lookPreviewPath}
            formtarget="look"
            label={words.preview}
          />
          <Button class="strong" label={words.save} />
        </p>
        <input type="hidden" name="was" value={was} />
        <Themes look={look} />
        <fieldset>
          <legend>{words.accent}</legend>
          <label class="choice">
            <input
              type="checkbox"
              name="hasAccent"
              value="1"
              checked={look.accent !== undefined}
              id="has-accent"
            />
            <span>
              {words.ownColour} <span class="hint">{words.ownColourHint}</span>
            </span>
          </label>
          <input
            type="color"
            name="accent"
            id="accent"
            value={look.accent ?? paletteOf(look, 'light').link}
            aria-label={words.colour}
          />
        </fieldset>
        <fieldset>
          <legend>{words.fonts}</legend>
          {fontChoices.map(([value, about]) => (
            <Choice name="fonts" value={value} {...about} isChosen={value === fonts} />
          ))}
          <label class="choice punctuation">
            <input
              type="checkbox"
              name="punctuation"
              value="typed"
              checked={look.punctuation === 'typed'}
            />
            <span>
              {words.asTyped} <span class="hint">{words.asTypedHint}</span>
            </span>
          </label>
        </fieldset>
        <fieldset>
          <legend>{words.home}</legend>
          {homeNames.map((name) => (
            <Choice name="home" value={name} {...words.homes[name]} isChosen={name === home} />
          ))}
        </fieldset>
        <Menu settings={settings} />
        <Blocks settings={settings} />
        <fieldset>
          <legend>{words.pictures}</legend>
          <p class="hint">{fillWith(words.picturesHint, { media: linkTo('/admin/media') })}</p>
          <Field name="logo" {...words.logo} value={look.logo ?? ''} />
          <Field name="icon" {...words.icon} value={look.icon ?? ''} />
          <Field name="card" {...words.card} value={look.card ?? ''} />
        </fieldset>
        <details>
          <summary>{words.css}</summary>
          <label for="css">{words.cssLabel}</label>
          <textarea id="css" name="css" rows={12} spellcheck={false}>
            {`\n${look.css ?? ''}`}
          </textarea>
        </details>
      </form>
      <div class="look-shown">
        <noscript>
          <p class="hint">{words.previewHint}</p>
        </noscript>
        <Views hasPost={hasPost} />
        <div class="frame">
          <iframe name="look" title={words.preview}></iframe>
        </div>
      </div>
      <form class="theme" method="post" action={themePath} enctype="multipart/form-data">
        <h2>{words.file}</h2>
        <p>
          {fillWith(words.saveFile, {
            save: (text) => (
              <a href={`${appearancePath}?file=theme`} download="theme.json">
                {text}
              </a>
            ),
          })}
        </p>
        <label for="file">{words.takeFile}</label>
        <input id="file" name="file" type="file" accept="application/json,.json" required={true} />
        <button type="submit">{words.useIt}</button>
      </form>
    </div>
  )
}
