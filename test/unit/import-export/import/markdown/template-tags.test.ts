import { describe, expect, test } from 'vitest'
import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import { convertTemplateTags } from '../../../../../src/import-export/import/markdown/template-tags.ts'

describe('convertTemplateTags', () => {
  test.each([
    ['{{< figure\n  src="a.png"\n  link="b.png"\n>}}', '[![](<a.png>)](<b.png>)'],
    ['{{< youtube abc-123 >}}', '<https://www.youtube.com/watch?v=abc-123>'],
    ['{{ youtube(id="abc", autoplay=true) }}', '<https://www.youtube.com/watch?v=abc>'],
    ['{{ figure(src="a.png", alt="A", wide=true) }}', '![A](<a.png>)'],
    ['{% quote(author="Ann") %}Words{% end %}', '\n> Words\n>\n> — **Ann**\n'],
    ['{{ photo(path="a.jpg", alt="A") }}', '![A](<a.jpg>)'],
    ['{% gist 1347171 Dump.java %}', '<https://gist.github.com/1347171>'],
    ['{{< img src="a.jpg" alt="A" >}}', '![A](<a.jpg>)'],
    ['{{< figure "a.jpg" "A" >}}', '![A](<a.jpg>)'],
    ['{% image "./a b.jpg", "A cat", "(min-width: 30em) 50vw" %}', '![A cat](<./a b.jpg>)'],
    ['{% figure "/a.jpg", "", "center" %}', '![](</a.jpg>)'],
    ['{% picture wide a.jpg --alt A cat --link b %}', '![A cat](<a.jpg>)'],
    ['{% responsive_image path: a.jpg alt: "A cat" %}', '![A cat](<a.jpg>)'],
    [
      '{{ video(url="https://www.youtube.com/embed/abc", preview="a.jpg") }}',
      '<https://www.youtube.com/watch?v=abc>',
    ],
    ['{{< film src="https://player.vimeo.com/video/12" >}}', '<https://player.vimeo.com/video/12>'],
    ['{{< sound "waves.mp3" >}}', '<audio src="waves.mp3" controls></audio>'],
    ['{{< html5video src="waves.mp4" >}}', '<video src="waves.mp4" controls></video>'],
    ['[x]({{< ref "b.md#part" >}})', '[x](b.md#part)'],
    ['[x]({{% relref path="b" %}})', '[x](b.md)'],
    ['[x]({% post_url 2020-01-02-b %})', '[x](/2020-01-02-b.md)'],
    ['[x]({% link _posts/b.md %})', '[x](/_posts/b.md)'],
    ['![x]({{ site.baseurl }}/a.png)', '![x](/a.png)'],
    ["![x]({{ '/a.png' | relative_url }})", '![x](/a.png)'],
    ['{% link https://dev.to/ann/oven %}', '<https://dev.to/ann/oven>'],
    ['{% github ann/oven %}', '<https://github.com/ann/oven>'],
    ['{% post ann/my-oven-1ab %}', '<https://dev.to/ann/my-oven-1ab>'],
    ['{% gist ann/123456 %}', '<https://gist.github.com/ann/123456>'],
    ['{{< gist ann 123456 >}}', '<https://gist.github.com/ann/123456>'],
    ['{{< tweet user="ann" id="1234567890" >}}', '<https://twitter.com/i/status/1234567890>'],
    ['{% include youtube.html id="a-b" %}', '<https://www.youtube.com/watch?v=a-b>'],
    ['{% include video id="7" provider="vimeo" %}', '<https://vimeo.com/7>'],
    ['{% include youtube.html content="https://youtu.be/x" %}', '<https://youtu.be/x>'],
    ['{% include alerts/tip.html content="Bring salt." %}', 'Bring salt.'],
    ['{% raw %}{{ x }} {% y %}{% endraw %}', '{{ x }} {% y %}'],
  ])('converts %j', (text, expected) => {
    const notes: Note[] = []
    expect(convertTemplateTags(`Before ${text} after`, notes)).toBe(`Before ${expected} after`)
    expect(notes).toEqual([])
  })

  test.each([
    ['{% plantuml %}\na -> b\n{% endplantuml %}', '```plantuml\na -> b\n```'],
    ['{% highlight ruby linenos %}\nputs `1`\n{% endhighlight %}', '```ruby\nputs `1`\n```'],
    ['{{< highlight go "a=1" >}}\n```\n{{< /highlight >}}', '````go\n```\n````'],
  ])('puts the fences of %j on lines of their own', (text, expected) => {
    const notes: Note[] = []
    expect(convertTemplateTags(`Before ${text} after`, notes)).toBe(`Before \n${expected}\n after`)
    expect(notes).toEqual([])
  })

  test.each([
    ['{{< figure src="a b.png" caption="A [map]" >}}', '![A \\[map\\]](<a b.png> "A [map]")'],
    ['{{< figure src="a.png" alt="A" caption="B" />}}', '![A](<a.png> "B")'],
    ['{{< figure src="a.png" alt="A" title="B" caption="C" >}}', '![A](<a.png> "B – C")'],
    ['{{< figure src="a.png" link="/b" title="B" >}}', '[![B](<a.png> "B")](</b>)'],
    [
      '{{figure(\n  src = "a.png",\n  caption = "A long\nword"\n)}}',
      '![A long word](<a.png> "A long word")',
    ],
    [
      '{{ figure(src="a.png", caption="By [B](/b)") }}',
      '<figure><img src="a.png" alt="By B"><figcaption>By <a href="/b">B</a></figcaption></figure>',
    ],
    [
      '{{ figure(src="a.png", credits="By [B](/b)") }}',
      '<figure><img src="a.png" alt=""><figcaption>By <a href="/b">B</a></figcaption></figure>',
    ],
    ['{{< figure src="a.png" alt="A" attr="By B" >}}', '![A](<a.png> "By B")'],
    ['{% include figure.html image_path="a.png" caption="A" %}', '![A](<a.png> "A")'],
  ])('keeps the caption of %j in paragraphs, lists and tables', (text, expected) => {
    const gap = expected.startsWith('<') ? '\n\n' : '\n'
    expect(convertTemplateTags(`${text}\n${text}\n`, [])).toBe(`${expected}${gap}${expected}\n`)
    expect(convertTemplateTags(`One ${text} two`, [])).toBe(`One \n\n${expected}\n\n two`)
    expect(convertTemplateTags(`- One\n  ${text}\n  two`, [])).toBe(
      `- One\n  \n  ${expected}\n\n  two`,
    )
    expect(convertTemplateTags(`| One | ${text} |`, [])).toBe(`| One | ${expected} |`)
  })

  test.each([
    ['{{< highlight go >}}\na()\n{{< / highlight >}}', '```go\na()\n```'],
    ['{{% notice tip %}}\nSalt.\n{{% / notice %}}', '::: tip\nSalt.\n:::'],
    ['{{% button href="/rye" %}}Bake *it*{{% /button %}}', '[Bake *it*](</rye>)'],
    ['{{< tabs >}}\n{{< tab "Rye" >}}\nOne\n{{< /tab >}}\n{{< /tabs >}}', '\n**Rye**\n\n\nOne\n\n'],
    ['{{< tabs >}}{{% tab name="Rye" %}}One{{% /tab %}}{{< /tabs >}}', '**Rye**\n\nOne'],
    ['So {{< highlight go "hl_inline=true" >}}a(){{< /highlight >}}!', 'So `` a() ``!'],
    ['{{< mermaid >}}\na-->b\n{{< /mermaid >}}', '```mermaid\na-->b\n```'],
    ['{{% thumbnail "/r.png" alt="Rye" %}}In May{{% /thumbnail %}}', '![Rye](</r.png>)\n\nIn May'],
    ['{{% media url="https://a.example/r" %}}', '<https://a.example/r>'],
    ['{{< instagram CxOWiQNP2MO >}}', '<https://www.instagram.com/p/CxOWiQNP2MO/>'],
    ['{{% media url=https://youtu.be/a?t=1&b=2 %}}', '<https://youtu.be/a?t=1&b=2>'],
    ['{{< data `{"a": {"b": 1}}` >}}x', 'x'],
    ['`{{</* ref "a.md" */>}}` {{%/* b */%}}', '`{{< ref "a.md" >}}` {{% b %}}'],
    ['```\n{{/* film(id="x") */}}\n{%/* b() */%}\n```', '```\n{{ film(id="x") }}\n{% b() %}\n```'],
    ['```\n{{/* Words of Go */}}\n```', '```\n{{/* Words of Go */}}\n```'],
  ])('converts %j as its generator documents', (text, expected) => {
    expect(convertTemplateTags(text, [], { hasCallouts: true })).toBe(expected)
  })

  test.each([
    ['{% link Anna list https://a.example external %}', '[Anna list](<https://a.example>)'],
    ['{% btn /rye, Bake it, home %}', '[Bake it](</rye>)'],
    ['{% label primary@hot %} {% label warm %}', 'hot warm'],
    ['{% link Rye, https://a.example/rye, /r.png %}', '[Rye](<https://a.example/rye>)'],
    ['{% label warm bread orange %}', 'warm bread'],
    [
      '{% kbd Ctrl %} {% emp salt %} {% checkbox green checked, Bake it %}',
      '<kbd>Ctrl</kbd> salt Bake it',
    ],
    ['{% hideInline Twelve hours,How long?,#fff %}', 'Twelve hours'],
    ['{% folding blue open, The oven %}\nHot\n{% endfolding %}', '::: details The oven\nHot\n:::'],
    ['{% inlineImg /r.png 150px %}', '![](</r.png>)'],
    ['{% image /r.png, alt=Rye bread, width=400px %}', '![Rye bread](</r.png>)'],
    ['{% pdf rye.pdf %}', '[rye.pdf](<rye.pdf>)'],
    [
      '{% tabs A %}\n<!-- tab Rye@icon -->\nOne\n<!-- endtab -->\n{% endtabs %}',
      '\n**Rye**\n\nOne\n\n',
    ],
  ])('keeps the text of the Hexo theme tag %j', (text, expected) => {
    expect(convertTemplateTags(text, [], { hasTags: true, hasCallouts: true })).toBe(expected)
  })

  test('unwraps unknown wrappers but leaves conditionals unchanged', () => {
    const notes: Note[] = []
    const text =
      '{{< notice title="Mind" >}}\nOne\n{{< /notice >}}\n{% note info %}Two{% endnote %}\n{% if a %}Three{% endif %}'
    expect(convertTemplateTags(text, notes)).toBe(
      '**Mind**\n\n\nOne\n\nTwo\n{% if a %}Three{% endif %}',
    )
    expect(notes.map((note) => note.text.split(' ')[0])).toEqual(['notice', 'note', 'if'])
  })

  test("matches Zola's generic end tag in nested blocks", () => {
    const notes: Note[] = []
    const text =
      '{% info(title="Mind") %}\nOne\n{% aside() %}Two{% end %}\n{% end %}\n`{% end %}` {{ chart(id=1) }}'
    expect(convertTemplateTags(text, notes)).toBe(
      '**Mind**\n\n\nOne\nTwo\n\n`{% end %}` {{ chart(id=1) }}',
    )
    expect(notes.map((note) => note.text.split(' ')[0])).toEqual(['info', 'aside', 'chart'])
  })

  test('hides an unknown tag and reports it once', () => {
    const notes: Note[] = []
    const text =
      'A {{< chart 1 >}}b\n\n{{< chart 2 -- 3 >}}\n\n{% include a.html %}\n{{ a.b }} `{{< youtube x >}}`'
    const plain = 'A b\n\n<!-- {{< chart 2 - - 3 >}} -->\n\n'
    // Without a recognised generator, Liquid-style tags may be literal text.
    expect(convertTemplateTags(text, notes)).toBe(
      `${plain}{% include a.html %}\n{{ a.b }} \`{{< youtube x >}}\``,
    )
    expect(convertTemplateTags(text, [], { hasTags: true })).toBe(
      `${plain}<!-- {% include a.html %} -->\n{{ a.b }} \`{{< youtube x >}}\``,
    )
    expect(notes.map((note) => note.text.split(' ')[0])).toEqual(['chart', 'include'])
    expect(renderPostMarkdown(convertTemplateTags('{{< a >}}\n\nB', []))).toBe('\n<p>B</p>\n')
  })

  test("separates a tag's text from adjacent words", () => {
    const text = 'We came{{< toggled "by slow train" >}}, and left{{< toggled "by boat at" >}}noon.'
    expect(convertTemplateTags(text, [])).toBe('We came by slow train, and left by boat at noon.')
  })

  test("keeps a sentence among a tag's arguments", () => {
    const text = 'A {% aside "Not so fast" %} {% chart "b_c", title="D e" %}{% assign x = "y z" %}'
    expect(convertTemplateTags(text, [], { hasTags: true })).toBe('A Not so fast ')
  })

  test('leaves tags in code unchanged and unreported', () => {
    const notes: Note[] = []
    const code = '```\n{% highlight ruby %}\n{{< ref "x" >}}\n```\n'
    expect(convertTemplateTags(code, notes, { hasTags: true })).toBe(code)
    expect(notes).toEqual([])
    const indented = 'a:\n\n    {% if a %}\n'
    expect(convertTemplateTags(indented, notes, { hasTags: true })).toBe(indented)
  })

  test('does not link an invalid video id, and keeps the text of an unclosed block', () => {
    expect(convertTemplateTags('{{< youtube "a>b" >}}', [])).toMatch(/^<!--/)
    const open = 'a {% highlight x %} b {{< youtube y >}}'
    expect(convertTemplateTags(open, [])).toBe(open)
  })

  test('scans 1 MiB of unclosed tags in linear time', () => {
    for (const hostile of ['{{<', '{%', '{{', '{% highlight x %}', '{{< a ', '{{<     ']) {
      const text = hostile.repeat(Math.floor(1_000_000 / hostile.length))
      expect(convertTemplateTags(text, [])).toBe(text)
    }
  })
})
