/** Five demo blogs customised only through `/admin/appearance`, for screenshots and theme checks. */

import sharp from 'sharp'

import type { ThemeSettings } from '../../buckets/sites/theme.ts'
import { fillScreenshotBlog } from './screenshot-blog.ts'
import type { TestApp } from './test-app.ts'

interface DemoBlog {
  readonly title: string
  readonly tagline: string
  readonly about: string
  readonly look: ThemeSettings
  readonly colours: readonly [sky: string, sun: string, ...hills: string[]]
  /** The posts, newest first. */
  readonly posts: readonly (readonly [title: string, tag: string, body: string])[]
}

const longer = `

## What we learnt

> Good things take as long as they take.

- begin earlier than you think you must
- write down what you did, not what you meant to do
- stop while it is still fun

Next week we try it again, with less wind and better shoes.`

export const demoBlogs: Readonly<Record<string, DemoBlog>> = {
  magazine: {
    title: 'The Long Table',
    tagline: 'Food, and the people who grow it',
    about: 'Written in a kitchen with one good window.',
    look: { preset: 'magazine', home: 'excerpts' },
    colours: ['#f3d9b1', '#d9583b', '#c98b4b', '#7d8f4e', '#47613c'],
    posts: [
      [
        'A soup that takes all Sunday',
        'winter',
        `Put the beans to soak on Saturday night, and you have done the hard part. The rest is a pot, a window that steams up, and somebody who asks every hour whether it is ready.${longer}`,
      ],
      [
        'Three orchards before noon',
        'farms',
        'We left in the dark and came home with eleven kinds of apples, two of which nobody could name.',
      ],
      [
        'Bread for people who forget',
        'baking',
        'This dough does not mind. Leave it for a night, or for two, and it only gets better.',
      ],
    ],
  },
  workshop: {
    title: 'bench-notes',
    tagline: 'small machines, taken apart and put together',
    about: 'One bench, two lamps, **no spare screws**.',
    look: { preset: 'workshop' },
    colours: ['#dfe8dc', '#f2b84b', '#7fa08a', '#3f6a55', '#1f3d31'],
    posts: [
      [
        'A clock that listens to the mains',
        'clocks',
        `The mains hums at 50 Hz, and over a day it is right to the second. So the clock counts it.

\`\`\`c
ISR(INT0_vect) {            // twice a wave
  if (++halves == 100) {
    halves = 0;
    seconds++;
  }
}
\`\`\`

| part | costs | found in |
|---|--:|---|
| ATtiny85 | 1.20 | the drawer |
| optocoupler | 0.30 | an old printer |
${longer}`,
      ],
      ['Why the lamp flickered', 'repairs', 'It was the switch. It is always the switch.'],
      ['Sorting 4,000 resistors', 'order', 'Colours first, then a multimeter, then tea.'],
    ],
  },
  poster: {
    title: 'Slow Wheels',
    tagline: 'We ride on Thursdays. Everybody waits for everybody.',
    about: 'A cycling club without a clock. Come along!',
    look: { preset: 'poster', home: 'excerpts', accent: '#0f6b5c' },
    colours: ['#ffd9a0', '#ff7a59', '#5bb5a2', '#2c7f86', '#1d4e68'],
    posts: [
      [
        'Forty kilometres, nine cakes',
        'rides',
        `The plan said thirty-two. Then somebody knew a bakery on the other side of the hill, and the plan was over.${longer}`,
      ],
      [
        'Lights on: winter begins',
        'winter',
        'Two lamps, one bell, and gloves that you can brake in.',
      ],
      ['How to mend a tube in the rain', 'repairs', 'First, find a bus stop. It has a roof.'],
    ],
  },
  letter: {
    title: 'Letters from the Marsh',
    tagline: 'one a month, when the light is right',
    about: 'I live where the road ends, and write about what passes.',
    look: { preset: 'letter' },
    colours: ['#efe3cb', '#e0a458', '#b9b08a', '#8c8a63', '#5d5f45'],
    posts: [
      [
        'The geese are early',
        'november',
        `They came on Tuesday, in the fog, so that I heard them for an hour before I saw one. By evening the whole meadow was talking.

I had meant to write to you about the roof.${longer}`,
      ],
      [
        'On borrowed boats',
        'october',
        'A borrowed boat teaches you more about its owner than about the sea.',
      ],
      [
        'What the tide left',
        'september',
        'A glove, a chair, half a letter in a bottle. I answered it.',
      ],
    ],
  },
}

/** Draws a landscape to give the pages realistic images. */
function drawHills([sky, sun, ...hills]: DemoBlog['colours'], variant: number): Promise<Buffer> {
  const [width, height] = [1600, 900]
  const shapes = hills.map((colour, at) => {
    const points = Array.from({ length: 41 }, (_, step) => {
      const wave =
        Math.sin(step / (5 - at) + variant * 2 + at) + Math.sin(step / 2.3 + variant + at * 2) / 4
      return `${step * 40},${Math.round(430 + at * 140 - wave * 70)}`
    })
    return `<polygon fill="${colour}" points="0,${height} ${points.join(' ')} ${width},${height}"/>`
  })
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">` +
    `<rect width="100%" height="100%" fill="${sky}"/>` +
    `<circle cx="${350 + variant * 420}" cy="${300 + variant * 30}" r="120" fill="${sun}"/>${shapes.join('')}</svg>`
  return sharp(Buffer.from(svg)).jpeg({ quality: 85 }).toBuffer()
}

/** @param name - a key of `demoBlogs`. Any other name selects the blog in the README screenshots. */
export async function fillDemoBlog({ blog, clock }: TestApp, name: string): Promise<void> {
  const demo = demoBlogs[name]
  if (demo === undefined) return fillScreenshotBlog(blog, clock)
  const { title, tagline, about, look } = demo
  await blog.changeSettings({ title, tagline, about, look, stuff: [] }, 'vilem')
  for (const [at, [heading, tag, body]] of demo.posts.entries()) {
    const bytes = await drawHills(demo.colours, at)
    const about = { bytes, name: 'hills.jpg', contentType: 'image/jpeg', by: 'vilem' }
    const { file } = await blog.media.put(about)
    const image = `![Hills under a low sun](/media/${file.hash}/hills.jpg)`
    const [first = '', ...rest] = body.split('\n\n')
    const input = {
      title: heading,
      tags: [tag],
      status: 'published' as const,
      body: [first, image, ...rest].join('\n\n'),
      publishedAt: `2026-11-${22 - at * 6}T08:00:00Z`,
    }
    const { post } = await blog.posts.create(input, { by: 'vilem' })
    if (at > 0) continue
    const written = { author: 'Radia', body: 'I would have *stayed at home*. Thank you for going.' }
    const parentComment = await blog.comments.add(post.id, written, { verdict: 'approved' })
    const reply = { author: 'Tony', body: 'So would I!', parent: parentComment?.comment.id ?? null }
    await blog.comments.add(post.id, reply, { verdict: 'approved' })
  }
}
