import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../../../src/import-export/import/html/html-to-markdown.ts'
import { autop } from '../../../../../src/import-export/import/html/autop.ts'
import { convertPluginShortcodes } from '../../../../../src/import-export/import/old-blog/plugin-shortcodes.ts'
import type { FindImages } from '../../../../../src/import-export/import/old-blog/shortcodes.ts'

const images: FindImages = ({ ids }) =>
  ids.map((id) => ({ url: `/${id}.jpg`, alt: '', caption: '' }))
const convert = (text: string): string | undefined =>
  htmlToMarkdown(autop(convertPluginShortcodes(text, images).html))

test.each([
  [
    'a layout to its text',
    '[vc_row css=".a{b: c}"][vc_column][vc_column_text]One[/vc_column_text][/vc_column][vc_column]Two[/vc_column][/vc_row]',
    'One\n\nTwo',
  ],
  ['a heading', '[vc_custom_heading text="About us" use_theme_fonts="yes"]', '**About us**'],
  ['a button', '[et_pb_button button_text="Buy" button_url="/shop/"]', '[Buy](/shop/)'],
  [
    'a WPBakery button',
    '[vc_btn title="Read" link="url:https%3A%2F%2Fa.example%2Fb|title:B||"]',
    '[Read](https://a.example/b)',
  ],
  ['an image given by id', '[vc_single_image image="42" img_size="full"]', '![](/42.jpg)'],
  ['an image given by URL', '[et_pb_image src="/a.png" alt="A"][/et_pb_image]', '![A](/a.png)'],
  ['a toggle', '[toggle title="When?"]Now.[/toggle]', '**When?**\n\nNow.'],
  [
    'Base64-encoded HTML',
    `[vc_raw_html]${btoa(encodeURIComponent('<b>é</b>'))}[/vc_raw_html]`,
    '**é**',
  ],
  ['inline text', 'So [highlight color="red"]good[/highlight] it is', 'So good it is'],
  ['a player', '[soundcloud url="https://a.example/b" params="x=1"]', 'https://a.example/b'],
  [
    'slides',
    'So:\n\n[slideshare id=68&doc=a-phpapp02]',
    'So:\n\nhttps://www.slideshare.net/slideshow/embed_code/68',
  ],
  ['a form to nothing', 'Write!\n\n[contact-form-7 id="7" title="Contact"]', 'Write!'],
  [
    'a form with brackets in its subject to nothing',
    "Write!\n\n[contact-form to='a@a.example' subject='[My blog] Hello'][contact-field label='Name' type='name' /][/contact-form]",
    'Write!',
  ],
  [
    'a button that encloses its label',
    '[su_button url="/shop"]Buy[/su_button] now',
    '[Buy](/shop) now',
  ],
  [
    'a testimonial with its author',
    '[testimonial author="Mia"]Good pears.[/testimonial]',
    '> Good pears.\n>\n> *Mia*',
  ],
  [
    'a page builder gallery',
    "[av_gallery ids='4, 5' style='thumbnails']",
    '![](/4.jpg)\n![](/5.jpg)',
  ],
  ['a self-closing map to nothing', 'Here:\n\n[my_map zoom=3 /]', 'Here:'],
  ['a shopping cart to nothing', 'Cart:\n\n[woocommerce_cart]\n\nBye', 'Cart:\n\nBye'],
])('convertPluginShortcodes converts %s', (_what, text, markdown) => {
  expect(convert(text)).toBe(markdown)
})

test.each([
  '[sic]',
  '[my_site]\npath = /a',
  'a [see x = 5] b',
  '[Chorus]',
  'in [my_list] or list[my_index]',
  'thanks [and to <a href="https://a.example/">Ann</a>, too]',
])('keeps brackets that are not shortcodes: %s', (text) => {
  expect(convertPluginShortcodes(text, images)).toEqual({ html: text, removedNames: [] })
})

test('reports each removed shortcode name once', () => {
  const text = '[a_b c="1"][a_b c="2"][d_e]f[/d_e] [[a_b c="3"]]'
  expect(convertPluginShortcodes(text, images).removedNames).toEqual(['a_b', 'd_e'])
})
