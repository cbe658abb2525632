/**
 * The sandboxes of one thread: runs each call in a new one, or in the one that its job and function had before.
 *
 *     call ──▶ sandbox: runtime, context, prelude, the phase's function ──lines──▶ javascript-engine.ts
 *              kept for the next call of the same job and function, unless a call failed
 *
 * Making a sandbox takes half a millisecond: little beside a batch of 64 values, much beside a reduce call of
 * twenty small ones. Values enter as one text, and results leave as one.
 *
 * Invariants: a sandbox runs one function for one job; after a failed call it is not used again. After an answer
 * with `isFit: false` the whole engine must not be used: its memory is damaged, or has grown.
 * Not here: threads and time (`javascript-worker.ts`, `open-javascript-engine.ts`).
 *
 * Source: basho/riak_kv src/riak_kv_js_vm.erl (`define_anon_js`, `invoke_js`).
 */

import { isDeepStrictEqual } from 'node:util'
import { type JavascriptFunction, phaseFile } from './javascript-engine.ts'
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSSyncVariant,
  type QuickJSWASMModule,
  Scope,
  type QuickJSContext,
  type QuickJSHandle,
} from 'quickjs-emscripten-core'
import { assert } from '../../kernel/errors.ts'
import { riakBuiltinNames, riakBuiltins } from './riak-builtins.ts'
import { sandboxPrelude } from './sandbox-prelude.ts'
import quickjsRelease from '@jitl/quickjs-wasmfile-release-sync'

/** An engine with more memory is replaced, because WebAssembly memory never shrinks. */
const javascriptMemoryBytesKept = 67_108_864
/** Compiled functions that an engine keeps: the map and the reduce function of a job. */
const javascriptSandboxesKept = 2
/** QuickJS's limit for its stack; the stack of the thread is larger. */
const javascriptStackBytesMax = 262_144

export interface SandboxCall {
  readonly what: JavascriptFunction
  /** As in `JavascriptCall`. */
  readonly argumentLists: readonly string[]
  /** The name of the call's job, unique in this thread. */
  readonly job?: string | undefined
}

export interface SandboxAnswer {
  /** The prelude's output; whole lines. */
  readonly lines: string
  /** `broken`: the engine failed and the prelude could not report it. */
  readonly end: 'done' | 'stopped' | 'broken'
  /** The error message of a broken engine. */
  readonly reason: string
  readonly isFit: boolean
}

export interface SandboxPool {
  /** @param isStopped - asked after every few thousand steps of the job's code. */
  run(call: SandboxCall, isStopped: () => boolean): SandboxAnswer
}

interface KeptSandbox {
  readonly job: string
  readonly what: JavascriptFunction
  readonly sandbox: Sandbox
}

export async function openSandboxPool(): Promise<SandboxPool> {
  const loaded = await loadQuickjs()
  /** In order of their last use. */
  let kept: readonly KeptSandbox[] = []

  function takeSandbox({ job, what }: SandboxCall): Sandbox {
    const found = kept.find((each) => each.job === job && isDeepStrictEqual(each.what, what))
    kept = kept.filter((each) => each !== found)
    return found?.sandbox ?? openSandbox(loaded.quickjs, what)
  }

  function keepSandbox(job: string, what: JavascriptFunction, sandbox: Sandbox): void {
    kept = [...kept, { job, what, sandbox }]
    for (const each of kept.slice(0, -javascriptSandboxesKept)) each.sandbox.close()
    kept = kept.slice(-javascriptSandboxesKept)
  }

  return {
    run(call, isStopped) {
      const told = { stop: false }
      try {
        const sandbox = takeSandbox(call)
        const { lines, isWell, reason } = sandbox.run(
          call.argumentLists,
          () => (told.stop ||= isStopped()),
        )
        if (isWell && call.job !== undefined) keepSandbox(call.job, call.what, sandbox)
        else sandbox.close()
        const end = told.stop ? 'stopped' : reason === '' ? 'done' : 'broken'
        return {
          lines,
          end,
          reason,
          isFit: loaded.memoryBytes() <= javascriptMemoryBytesKept,
        }
      } catch (error) {
        // A trap inside the engine, or a sandbox that cannot be closed: the engine is damaged.
        const reason = error instanceof Error ? error.message : String(error)
        return { lines: '', end: told.stop ? 'stopped' : 'broken', reason, isFit: false }
      }
    },
  }
}

/*
 * The WebAssembly module of QuickJS, with a limit on its memory and a faster way to pass texts.
 *
 * The memory is created here, so that it has a maximum. (The heap limit of a runtime does not count gaps
 * between its blocks: with 128 MiB of heap the memory grew to a gigabyte.) Texts are written by the platform's
 * encoder instead of character by character: a batch of 170 kB takes a fifth of the time.
 */

/** WebAssembly memory of an engine: its heap and the gaps in it. */
const javascriptMemoryBytesMax = 201_326_592

const wasmPageBytes = 65_536
/** The size that the module itself asks for. */
const wasmPagesInitial = 256

interface QuickjsModule {
  readonly quickjs: QuickJSWASMModule
  /** The memory never shrinks. */
  memoryBytes(): number
}

async function loadQuickjs(): Promise<QuickjsModule> {
  const memory = new WebAssembly.Memory({
    initial: wasmPagesInitial,
    maximum: javascriptMemoryBytesMax / wasmPageBytes,
  })
  // Its types describe the CommonJS build, where `default` is nested once more.
  const release = quickjsRelease as unknown as QuickJSSyncVariant
  const variant = newVariant(release, { wasmMemory: memory })
  const load = await variant.importModuleLoader()
  assert(typeof load === 'function', 'a variant with a memory of its own loads by a function')
  const encoder = new TextEncoder()
  const quickjs = await newQuickJSWASMModuleFromVariant({
    ...variant,
    importModuleLoader: () =>
      Promise.resolve(async (options) => {
        const module = await load(options)
        module.lengthBytesUTF8 = (text) => Buffer.byteLength(text)
        module.stringToUTF8 = (text, at, bytesMax = 0) => {
          const bytes = new Uint8Array(memory.buffer, at, bytesMax)
          const { written } = encoder.encodeInto(text, bytes)
          bytes[written] = 0
        }
        return module
      }),
  })
  return { quickjs, memoryBytes: () => memory.buffer.byteLength }
}

/*
 * A sandbox: one QuickJS runtime that holds the function of one phase.
 *
 *     what ──compiled once──▶ f          lists ──one JSON text──▶ prelude.run(f, lists) ──▶ lines
 *
 * Invariant: only the handles of the prelude and of the function outlive a call.
 */

/** Heap of a JavaScript engine. */
const javascriptHeapBytesMax = 134_217_728

interface RunAnswer {
  /** The prelude's output; whole lines. */
  readonly lines: string
  /** Every list of arguments has a result. */
  readonly isWell: boolean
  /** The engine's own error, which the prelude could not report; else empty. */
  readonly reason: string
}

interface Sandbox {
  /** @throws Error where the engine itself is broken. */
  run(argumentLists: readonly string[], isStopped: () => boolean): RunAnswer
  /** @throws Error where the engine itself is broken. */
  close(): void
}

function openSandbox(quickjs: QuickJSWASMModule, what: JavascriptFunction): Sandbox {
  const runtime = quickjs.newRuntime()
  runtime.setMemoryLimit(javascriptHeapBytesMax)
  runtime.setMaxStackSize(javascriptStackBytesMax)
  let isStopped = (): boolean => false
  runtime.setInterruptHandler(() => isStopped())
  const context = runtime.newContext()
  const scope = new Scope()
  // The prelude is ours: if it fails, the engine is broken and not the job.
  const evaluated = context.evalCode(sandboxPrelude, 'prelude', { type: 'global' })
  const prelude = scope.manage(context.unwrapResult(evaluated))
  offerBuiltins(context, prelude)
  let f: QuickJSHandle | undefined

  return {
    run: (argumentLists, askIsStopped) =>
      Scope.withScope((local) => {
        isStopped = askIsStopped
        const result = start(local, argumentLists)
        // Lines written before a stop or an error count, too.
        isStopped = () => false
        const lines = invoke(context, local, prelude, 'take')
        return { ...result, lines: context.getString(local.manage(context.unwrapResult(lines))) }
      }),
    close() {
      scope.dispose()
      context.dispose()
      runtime.dispose()
    },
  }

  function start(local: Scope, argumentLists: readonly string[]): Omit<RunAnswer, 'lines'> {
    if (!f) {
      const compiled = compile(context, what)
      if (compiled.error) {
        if (isStopped()) return endOf(context, local, compiled)
        const told = invoke(context, local, prelude, 'fail', local.manage(compiled.error))
        return endOf(context, local, told)
      }
      f = scope.manage(compiled.value)
    }
    const lists = local.manage(context.newString(`[${argumentLists.join(',')}]`))
    return endOf(context, local, invoke(context, local, prelude, 'run', f, lists))
  }
}

type CallResult = ReturnType<QuickJSContext['callFunction']>

/** For a built-in the result is its name, which the prelude looks up. */
function compile(context: QuickJSContext, what: JavascriptFunction): CallResult {
  if (what.kind === 'name') {
    return context.evalCode(JSON.stringify(what.name), phaseFile, { type: 'global' })
  }
  // In brackets: a function without a name is an expression, not a statement.
  return context.evalCode(`(${what.source}\n)`, phaseFile, { type: 'global' })
}

function offerBuiltins(context: QuickJSContext, prelude: QuickJSHandle): void {
  Scope.withScope((local) => {
    const names = local.manage(context.newArray())
    riakBuiltinNames.forEach((name, at) => {
      context.setProp(names, at, local.manage(context.newString(name)))
    })
    const source = local.manage(context.newString(riakBuiltins))
    const offered = invoke(context, local, prelude, 'offer', names, source)
    local.manage(context.unwrapResult(offered))
  })
}

function invoke(
  context: QuickJSContext,
  local: Scope,
  prelude: QuickJSHandle,
  name: string,
  ...given: readonly QuickJSHandle[]
): CallResult {
  const f = local.manage(context.getProp(prelude, name))
  return context.callFunction(f, context.undefined, ...given)
}

function endOf(
  context: QuickJSContext,
  local: Scope,
  result: CallResult,
): Omit<RunAnswer, 'lines'> {
  if (!result.error) return { isWell: context.dump(local.manage(result.value)) === 1, reason: '' }
  // Stopped, or too little memory for the prelude to report the error.
  const message = local.manage(context.getProp(local.manage(result.error), 'message'))
  return { isWell: false, reason: context.getString(message) || 'broken' }
}
