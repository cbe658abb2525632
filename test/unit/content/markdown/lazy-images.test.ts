import { expect, test } from 'vitest'

import { renderPost } from '../../../../src/content/markdown/markdown.ts'
import { toPublicMarkdown } from '../../../../src/content/markdown/public-markdown.ts'
import { htmlToMarkdown } from '../../../../src/import-export/import/html/html-to-markdown.ts'

const image = '<img src="/media/chart.png" alt="Chart">'
const fallback = `<noscript>${image}</noscript>`
const blank = 'data:image/gif;base64,R0lGOD'
const svg = "data:image/svg+xml,<svg viewBox='0 0 4 3'></svg>"

test.each([
  ['only a fallback', fallback],
  ['a real source', image + fallback],
  ['data-src', `<img class="lazy" data-src="/media/chart.png">${fallback}`],
  ['data-src and no fallback', `<img src="${blank}" data-src="/media/chart.png" alt="Chart">`],
  ['its fallback first', `${fallback}<img data-src="/media/chart.png">`],
  ['an SVG placeholder', `<img src="${svg}" data-lazy-src="/media/chart.png">${fallback}`],
  ['a placeholder file', `<img src="/1x1.gif" width="1" data-src="/media/chart.png">${fallback}`],
  ['a thumbnail', `<img src="/media/chart-20x15.png" data-src="/media/chart.png">${fallback}`],
  ['another attribute', `<img src="/grey.gif" data-original="/media/chart.png">${fallback}`],
  ['a placeholder in srcset', `<img src="/media/chart.png" srcset="${blank}">${fallback}`],
  ['only a placeholder', `<img src="${blank}">\n${fallback}`],
  ['a hidden placeholder', `<img hidden data-src="/media/chart.png">${fallback}`],
])('an image with %s is shown once, on the page and after an import', (_, html) => {
  const source = `<p>${html}</p>`
  expect(renderPost(source).html.match(/<img[^>]*>/g)).toEqual([
    '<img src="/media/chart.png" alt="Chart" decoding="async" />',
  ])
  expect(htmlToMarkdown(source)?.trim()).toBe('![Chart](/media/chart.png)')
})

test('a fallback for several images adds only those that are missing', () => {
  const { html } = renderPost(`${image}<noscript>${image}<img src="/map.png"></noscript>`)
  expect(html.match(/src="[^"]*"/g)).toEqual(['src="/media/chart.png"', 'src="/map.png"'])
})

const secret = '<img src="/SECRET.png">'

test.each([
  `<noscript>SECRET ${image} <a href="/SECRET">SECRET</a></noscript>`,
  `<noscript><!-- ${secret} -->${image}</noscript>`,
  `<noscript><span hidden>${secret}</span>${image}</noscript>`,
  `<noscript><template>${secret}</template>${image}</noscript>`,
  `<noscript><img src="/SECRET.png" style="display: none">${image}</noscript>`,
  `<noscript><img src="/SECRET.gif" width=1 height=1>${image}</noscript>`,
  `<noscript hidden>${secret}</noscript>${fallback}`,
  `<span hidden><noscript>${secret}</noscript></span>${fallback}`,
  `<!-- <noscript>${secret}</noscript> ${image} -->${fallback}`,
  `<template><noscript>${secret}</noscript></template>${fallback}`,
  `<noscript><img hidden src="/media/chart.png" alt="SECRET"></noscript><img data-src="/media/chart.png">`,
])('only the visible image of %s is public', async (html) => {
  const source = `Text ${html}`
  const markdown = await toPublicMarkdown(source, (text) => Promise.resolve(renderPost(text)))
  for (const text of [renderPost(source).html, renderPost(markdown).html])
    expect(text.match(/<img src="[^"]*"/g)).toEqual(['<img src="/media/chart.png"'])
  expect(renderPost(source).html + markdown).not.toContain('SECRET')
})
