/** JavaScript phases in real worker threads. No function may block the server process. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { monitorEventLoopDelay } from 'node:perf_hooks'

import { afterEach, describe, expect, test } from 'vitest'

import type {
  JavascriptEngine,
  JavascriptResult,
} from '../../../src/embedded/javascript/javascript-engine.ts'
import { openJavascriptEngine } from '../../../src/embedded/javascript/open-javascript-engine.ts'
import type { EngineOptions } from '../../../src/embedded/javascript/open-javascript-engine.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { workerThreads } from '../../../src/common/adapters/worker-threads.ts'
import { until } from '../../support/program.ts'
import { rounds } from '../../support/rounds.ts'

let engine: JavascriptEngine

afterEach(async () => {
  await engine.close()
})

function open(options: EngineOptions = {}): void {
  const deps = { clock: systemClock(), log: { write: () => undefined }, threads: workerThreads() }
  engine = openJavascriptEngine(deps, options)
}

const run = (source: string, timeoutMs = 60_000): Promise<readonly JavascriptResult[]> =>
  engine.call({ fn: { kind: 'source', source }, argumentLists: ['[1]'], timeoutMs })

const one = 'function (a) { return [a] }'
const list = [{ kind: 'list', json: '[1]' }]

/** Functions that never return. The uninterruptible ones rarely reach the engine's interrupt check. */
const endless = {
  'a loop': 'function () { while (1); }',
  'a pattern': 'function () { return [/^(a+)+$/.test(new Array(80).join("a") + "b")] }',
  'uninterruptible search of a long string': `function () {
    var text = new Array(10e6).join('x')
    while (text.indexOf('y' + text.length) < 0);
  }`,
  'uninterruptible recursion that catches stack overflows':
    'function f() { try { return f() } catch (e) { return f() } }',
  'uninterruptible sort of a large array': `function () {
    var many = []
    for (var i = 0; i < 5e5; i++) many.push('x' + Math.random())
    while (1) many.sort()
  }`,
}
const memoryHogs = {
  'a list': 'function () { var a = []; while (1) a.push(new Array(1e5).fill(1.5)) }',
  'a text': 'function () { var s = "x"; while (1) s += s + s.length }',
  'a result': 'function () { return [new Array(2e7).join("x")] }',
  'bound functions': 'function () { var f = function () {}; while (1) f = f.bind(null) }',
}

describe('a non-terminating function', () => {
  test.each(Object.entries(endless))(
    '%s times out, and the next call succeeds',
    async (_what, source) => {
      open({ callMsMax: 300 })
      expect(await run(source)).toMatchObject([{ kind: 'error', fault: 'timeout' }])
      expect(await run(one)).toEqual(list)
    },
  )

  const tenSources = [...Object.values(endless), ...Object.values(endless)]

  test('ten concurrent calls do not block other calls', async () => {
    const hourMs = 3_600_000
    open({ quickMs: 50, callMsMax: hourMs })
    const firstToEnd = Promise.race(tenSources.map((source) => run(source, hourMs)))
    for (let n = 0; n < 3; n++) expect(await Promise.race([firstToEnd, run(one)])).toEqual(list)
  })

  test('ten concurrent calls each time out', async () => {
    open({ quickMs: 50 })
    const results = await Promise.all(tenSources.map((source) => run(source, 500)))
    expect(results).toMatchObject(tenSources.map(() => [{ fault: 'timeout' }]))
    expect(await run(one)).toEqual(list)
  })
})

describe('the server process', () => {
  test('keeps its event loop responsive while untrusted code runs', async () => {
    open({ callMsMax: 300 })
    await run(one)
    const delay = monitorEventLoopDelay({ resolution: 1 })
    delay.enable()
    await Promise.all(
      [...Object.values(endless), ...Object.values(memoryHogs)].map((each) => run(each)),
    )
    delay.disable()
    // On the main thread, each function would block for at least 300 ms. The measured delay is 4 to 12 ms.
    expect(delay.percentile(99) / 1e6).toBeLessThan(100)
  })

  const hostileCalls = rounds(16, 200)
  test(`does not leak memory over ${hostileCalls} hostile calls`, async () => {
    open({ callMsMax: 100 })
    const loops = Object.values(endless).slice(0, 2)
    const sources = [...Object.values(memoryHogs), ...loops, 'function () { throw 1 }', 'no source']
    const call = async (n: number): Promise<void> => {
      const [result] = await run(sources[n % sources.length] ?? one)
      expect(result?.kind, sources[n % sources.length]).toBe('error')
    }
    const hostile = async (count: number): Promise<void> => {
      for (let n = 0; n < count; n += 2) await Promise.all([call(n), call(n + 1)])
    }
    await hostile(sources.length)
    const before = process.memoryUsage.rss()
    await hostile(hostileCalls)
    // Each leaked engine would add at least 64 MB.
    await until('memory is released', 30_000, () => process.memoryUsage.rss() < before + 200e6)
    expect(await run(one)).toEqual(list)
  }, 300_000)

  test('exits when idle, even while a function loops forever', async () => {
    open()
    const script = `import { openJavascriptEngine } from './src/embedded/javascript/open-javascript-engine.ts'
      import { systemClock } from './src/common/adapters/system-clock.ts'
      import { workerThreads } from './src/common/adapters/worker-threads.ts'
      const alive = setInterval(() => undefined, 1_000)
      const log = { write: () => undefined }
      const engine = openJavascriptEngine({ clock: systemClock(), log, threads: workerThreads() })
      const call = (source) =>
        engine.call({ fn: { kind: 'source', source }, argumentLists: ['[1]'], timeoutMs: 60_000 })
      console.log(JSON.stringify(await call('function (a) { return [a] }')))
      void call('function () { while (1); }')
      clearInterval(alive)`
    const child = spawn(process.execPath, ['--eval', script], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    let output = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text))
    const killTimer = setTimeout(() => child.kill(), 30_000)
    expect(await once(child, 'close')).toEqual([0, null])
    clearTimeout(killTimer)
    expect(output).toBe('[{"kind":"list","json":"[1]"}]\n')
  })

  test('starts workers from TypeScript sources, as in tests and development', async () => {
    const deps = { clock: systemClock(), log: { write: () => undefined }, threads: workerThreads() }
    engine = openJavascriptEngine(deps)
    expect(await run(one)).toEqual(list)
  })
})
