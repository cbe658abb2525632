import { expect, test } from 'vitest'
import { shortcodesToHtml } from '../../../../../src/import-export/import/old-blog/shortcodes.ts'

test.each([
  ['[wpvideo 802yP2nw]', 'https://videopress.com/v/802yP2nw'],
  ['[videopress 802yP2nw w=640]', 'https://videopress.com/v/802yP2nw'],
  ['[youtube 3IcwG0jUFxU]', 'https://www.youtube.com/watch?v=3IcwG0jUFxU'],
  ['[vimeo 141358]', 'https://vimeo.com/141358'],
  ['[vimeo clip_id="141358" width="400"]', 'https://vimeo.com/141358'],
  ['[dailymotion id=x8oma9]', 'https://www.dailymotion.com/video/x8oma9'],
  ['[gist https://gist.github.com/12ab34 /]', 'https://gist.github.com/12ab34'],
  ['[googlemaps https://maps.example/embed?pb=1]', 'https://maps.example/embed?pb=1'],
])('converts the embed shortcode %s to a standalone URL', (text, url) => {
  expect(shortcodesToHtml(`So: ${text}`, () => [])).toBe(`So: \n\n${url}\n\n`)
})
