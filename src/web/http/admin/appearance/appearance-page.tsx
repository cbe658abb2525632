/** The form of `/admin/appearance`, with a live preview beside it. */

import type { Child } from 'hono/jsx'

import {
  deviceFonts,
  fontNames,
  homeNames,
  knownOrDefault,
  presetNames,
  type ThemeSettings,
} from '../../../../../buckets/sites/theme.ts'
import type { SiteSettings } from '../../../../store/blog/blog.ts'
import { buildPalette } from '../../themes/themes.ts'
import { buildNavigation } from '../../pages/layout.tsx'
import { blocksInOrder } from '../../pages/sidebar.tsx'
import { useAdminMessages, useMessages } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { Button, Field } from '../common/field.tsx'
import { linkTo } from '../common/components.tsx'

export const appearancePath = '/admin/appearance'
export const themePreviewPath = '/admin/appearance/preview'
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
  const messages = useAdminMessages().appearance
  const chosen = knownOrDefault(presetNames, look.preset)
  return (
    <fieldset class="themes">
      <legend>{messages.theme}</legend>
      {presetNames.map((preset) => (
        <div>
          <div class="small" inert>
            <iframe
              src={`${themePreviewPath}?preset=${preset}`}
              title={messages.themes[preset].label}
            />
          </div>
          <label class="choice">
            <input
              type="radio"
              name="preset"
              value={preset}
              checked={preset === chosen}
              data-accent={buildPalette({ preset }, 'light').link}
            />
            {messages.themes[preset].label}
          </label>
        </div>
      ))}
    </fieldset>
  )
}

/**
 * @param props.position - 1-based position. Without JavaScript, an arrow submits the form, which is returned reordered.
 */
function SortableItem(props: {
  readonly id: string
  readonly position: number
  readonly name: string
  readonly isShown: boolean
  readonly children?: Child
}): Child {
  const { id, position, name, isShown, children } = props
  const messages = useAdminMessages().appearance
  return (
    <li>
      <input type="hidden" name={`${id}-place`} value={String(position)} />
      <span class="arrows">
        <Button name="up" value={id} label="↑" aria-label={fill(messages.up, { name })} />
        <Button name="down" value={id} label="↓" aria-label={fill(messages.down, { name })} />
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
function PreviewOptions({ hasPost }: { hasPost: boolean }): Child {
  const messages = useAdminMessages().appearance
  return (
    <p class="preview-choices">
      {hasPost ? (
        <label class="choice">
          <input type="checkbox" form="look" name="post" value="1" /> {messages.previewPost}
        </label>
      ) : null}
      {(['light', 'dark'] as const).map((scheme) => (
        <label class="choice">
          <input type="radio" form="look" name="scheme" value={scheme} /> {messages[scheme]}
        </label>
      ))}
    </p>
  )
}

function Blocks({ settings }: { settings: SiteSettings }): Child {
  const messages = useAdminMessages().appearance
  const titles = useMessages().sidebar
  return (
    <fieldset>
      <legend>{messages.widgets}</legend>
      <p class="hint">{messages.widgetsHint}</p>
      <ol class="order">
        {blocksInOrder(settings).map(({ id, title = '', isHidden }, at) => (
          <SortableItem
            id={`block-${id}`}
            position={at + 1}
            name={titles[id]}
            isShown={isHidden !== true}
          >
            <input
              type="text"
              name={`block-${id}-title`}
              value={title}
              placeholder={titles[id]}
              aria-label={fill(messages.customTitle, { name: titles[id] })}
            />
          </SortableItem>
        ))}
      </ol>
    </fieldset>
  )
}

function Menu({ settings }: { settings: SiteSettings }): Child {
  const messages = useAdminMessages().appearance
  return (
    <fieldset>
      <legend>{messages.menu}</legend>
      <p class="hint">{fillWith(messages.menuHint, { settings: linkTo('/admin/settings') })}</p>
      <ol class="order">
        {buildNavigation(settings, useMessages()).map(({ url, name, isHidden }, at) => (
          <SortableItem id={`menu-${at}`} position={at + 1} name={name} isShown={!isHidden}>
            <input type="hidden" name={`menu-${at}-url`} value={url} />
          </SortableItem>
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
  const messages = useAdminMessages().appearance
  const fontChoices = [
    ['', messages.themeFonts] as const,
    ...fontNames.map((name) => [name, messages.fontPairs[name]] as const),
    [deviceFonts, messages.systemFonts] as const,
  ]
  const fonts = fontChoices.some(([name]) => name === look.fonts) ? look.fonts : ''
  const home = knownOrDefault(homeNames, look.home)
  return (
    <div class="appearance">
      <Form action={appearancePath} id="look">
        {/* Enter in a field activates the first button, so that button must not save anything. */}
        <p class="buttons">
          <Button
            id="look-preview"
            formaction={themePreviewPath}
            formtarget="look"
            label={messages.preview}
          />
          <Button class="strong" label={messages.save} />
        </p>
        <input type="hidden" name="was" value={was} />
        <Themes look={look} />
        <fieldset>
          <legend>{messages.accent}</legend>
          <label class="choice">
            <input
              type="checkbox"
              name="hasAccent"
              value="1"
              checked={look.accent !== undefined}
              id="has-accent"
            />
            <span>
              {messages.customColour} <span class="hint">{messages.customColourHint}</span>
            </span>
          </label>
          <input
            type="color"
            name="accent"
            id="accent"
            value={look.accent ?? buildPalette(look, 'light').link}
            aria-label={messages.colour}
          />
        </fieldset>
        <fieldset>
          <legend>{messages.fonts}</legend>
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
              {messages.plainPunctuation} <span class="hint">{messages.plainPunctuationHint}</span>
            </span>
          </label>
        </fieldset>
        <fieldset>
          <legend>{messages.home}</legend>
          {homeNames.map((name) => (
            <Choice
              name="home"
              value={name}
              {...messages.homeLayouts[name]}
              isChosen={name === home}
            />
          ))}
        </fieldset>
        <Menu settings={settings} />
        <Blocks settings={settings} />
        <fieldset>
          <legend>{messages.images}</legend>
          <p class="hint">{fillWith(messages.imagesHint, { media: linkTo('/admin/media') })}</p>
          <Field name="logo" {...messages.logo} value={look.logo ?? ''} />
          <Field name="icon" {...messages.icon} value={look.icon ?? ''} />
          <Field name="card" {...messages.card} value={look.card ?? ''} />
        </fieldset>
        <details>
          <summary>{messages.css}</summary>
          <label for="css">{messages.cssLabel}</label>
          <textarea id="css" name="css" rows={12} spellcheck={false}>
            {`\n${look.css ?? ''}`}
          </textarea>
        </details>
      </Form>
      <div class="look-shown">
        <noscript>
          <p class="hint">{messages.previewHint}</p>
        </noscript>
        <PreviewOptions hasPost={hasPost} />
        <div class="frame">
          <iframe name="look" title={messages.preview}></iframe>
        </div>
      </div>
      <Form class="theme" action={themePath} enctype="multipart/form-data">
        <h2>{messages.file}</h2>
        <p>
          {fillWith(messages.exportTheme, {
            save: (text) => (
              <a href={`${appearancePath}?file=theme`} download="theme.json">
                {text}
              </a>
            ),
          })}
        </p>
        <label for="file">{messages.importFile}</label>
        <input id="file" name="file" type="file" accept="application/json,.json" required={true} />
        <button type="submit">{messages.importTheme}</button>
      </Form>
    </div>
  )
}
