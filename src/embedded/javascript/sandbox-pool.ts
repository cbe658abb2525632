/**
 * One thread's sandboxes, cached by job and function.
 *
 *     call ──▶ sandbox: runtime, context, prelude, the phase's function ──lines──▶ javascript-engine.ts
 *              kept for the next call of the same job and function, unless a call failed
 *
 * Creating a sandbox takes half a millisecond, which is negligible for a batch of 64 values but significant for a
 * reduce over twenty small ones. Arguments and results are each passed as one string.
 *
 * Invariants: a sandbox runs one function for one job, and is discarded after a failed call. After a result with
 * `isReusable: false` the entire engine must be discarded, because its memory is corrupt or too large. See
 * `open-javascript-engine.ts` for threads and timeouts.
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
import { assert, errorMessage } from '../../common/errors.ts'
import { riakBuiltinNames, riakBuiltins } from './riak-builtins.ts'
import { sandboxPrelude } from './sandbox-prelude.ts'
import quickjsRelease from '@jitl/quickjs-wasmfile-release-sync'

/** An engine with more memory is replaced, because WebAssembly memory never shrinks. */
const reusableMemoryBytesMax = 67_108_864
/** Sandbox cache size: enough for one job's map and reduce functions. */
const cachedSandboxesMax = 2
/** QuickJS's limit for its stack; the stack of the thread is larger. */
const javascriptStackBytesMax = 262_144

export interface SandboxCall {
  readonly fn: JavascriptFunction
  /** As in `JavascriptCall`. */
  readonly argumentLists: readonly string[]
  /** The name of the call's job, unique in this thread. */
  readonly job?: string | undefined
}

export interface SandboxResult {
  /** The prelude's output, in complete lines. */
  readonly lines: string
  /** `broken`: the engine failed and the prelude could not report it. */
  readonly end: 'done' | 'stopped' | 'broken'
  /** The error message of a broken engine. */
  readonly reason: string
  readonly isReusable: boolean
}

export interface SandboxPool {
  /** @param isStopped - polled every few thousand steps of the job's code. */
  run(call: SandboxCall, isStopped: () => boolean): SandboxResult
}

interface CachedSandbox {
  readonly job: string
  readonly fn: JavascriptFunction
  readonly sandbox: Sandbox
}

export async function openSandboxPool(): Promise<SandboxPool> {
  const loaded = await loadQuickjs()
  /** Least recently used first. */
  let cache: readonly CachedSandbox[] = []

  function takeSandbox({ job, fn }: SandboxCall): Sandbox {
    const found = cache.find((entry) => entry.job === job && isDeepStrictEqual(entry.fn, fn))
    cache = cache.filter((entry) => entry !== found)
    return found?.sandbox ?? openSandbox(loaded.quickjs, fn)
  }

  function cacheSandbox(job: string, fn: JavascriptFunction, sandbox: Sandbox): void {
    cache = [...cache, { job, fn, sandbox }]
    for (const entry of cache.slice(0, -cachedSandboxesMax)) entry.sandbox.close()
    cache = cache.slice(-cachedSandboxesMax)
  }

  return {
    run(call, isStopped) {
      const interrupt = { stop: false }
      try {
        const sandbox = takeSandbox(call)
        const { lines, succeeded, reason } = sandbox.run(
          call.argumentLists,
          () => (interrupt.stop ||= isStopped()),
        )
        if (succeeded && call.job !== undefined) cacheSandbox(call.job, call.fn, sandbox)
        else sandbox.close()
        const end = interrupt.stop ? 'stopped' : reason === '' ? 'done' : 'broken'
        return {
          lines,
          end,
          reason,
          isReusable: loaded.memoryBytes() <= reusableMemoryBytesMax,
        }
      } catch (error) {
        // A trap inside the engine, or a sandbox that cannot be closed: the engine is damaged.
        const reason = errorMessage(error)
        return { lines: '', end: interrupt.stop ? 'stopped' : 'broken', reason, isReusable: false }
      }
    },
  }
}

/*
 * Loads the QuickJS WebAssembly module with a memory limit and faster string encoding.
 *
 * The memory is created here so that it has a maximum. A runtime's heap limit ignores fragmentation: with a 128 MiB
 * heap, memory grew to a gigabyte. `TextEncoder` writes a 170 kB batch five times faster than the default encoder.
 */

/** An engine's WebAssembly memory limit, including fragmentation. */
const javascriptMemoryBytesMax = 201_326_592

const wasmPageBytes = 65_536
/** The initial size that the module requires. */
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
  // The package's types describe the CommonJS build, where `default` is nested once more.
  const release = quickjsRelease as unknown as QuickJSSyncVariant
  const variant = newVariant(release, { wasmMemory: memory })
  const load = await variant.importModuleLoader()
  assert(typeof load === 'function', 'a variant with custom memory must have a loader function')
  const encoder = new TextEncoder()
  const quickjs = await newQuickJSWASMModuleFromVariant({
    ...variant,
    importModuleLoader: () =>
      Promise.resolve(async (options) => {
        const module = await load(options)
        module.lengthBytesUTF8 = (text) => Buffer.byteLength(text)
        module.stringToUTF8 = (text, offset, bytesMax = 0) => {
          const bytes = new Uint8Array(memory.buffer, offset, bytesMax)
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

/** The heap limit of a JavaScript engine. */
const javascriptHeapBytesMax = 134_217_728

interface RunResult {
  /** The prelude's output, in complete lines. */
  readonly lines: string
  /** Whether every argument list produced a result. */
  readonly succeeded: boolean
  /** An engine error that the prelude could not report, or an empty string. */
  readonly reason: string
}

interface Sandbox {
  /** @throws Error if the engine has crashed. */
  run(argumentLists: readonly string[], isStopped: () => boolean): RunResult
  /** @throws Error if the engine has crashed. */
  close(): void
}

function openSandbox(quickjs: QuickJSWASMModule, fn: JavascriptFunction): Sandbox {
  const runtime = quickjs.newRuntime()
  runtime.setMemoryLimit(javascriptHeapBytesMax)
  runtime.setMaxStackSize(javascriptStackBytesMax)
  let isStopped = (): boolean => false
  runtime.setInterruptHandler(() => isStopped())
  const context = runtime.newContext()
  const scope = new Scope()
  // The prelude is trusted code, so a failure here is an engine error rather than a job error.
  const evaluated = context.evalCode(sandboxPrelude, 'prelude', { type: 'global' })
  const prelude = scope.manage(context.unwrapResult(evaluated))
  installBuiltins(context, prelude)
  let f: QuickJSHandle | undefined

  return {
    run: (argumentLists, checkStopped) =>
      Scope.withScope((local) => {
        isStopped = checkStopped
        const result = start(local, argumentLists)
        // Collect the output written before an interrupt or error.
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

  function start(local: Scope, argumentLists: readonly string[]): Omit<RunResult, 'lines'> {
    if (!f) {
      const compiled = compile(context, fn)
      if (compiled.error) {
        if (isStopped()) return toRunStatus(context, local, compiled)
        const reported = invoke(context, local, prelude, 'fail', local.manage(compiled.error))
        return toRunStatus(context, local, reported)
      }
      f = scope.manage(compiled.value)
    }
    const lists = local.manage(context.newString(`[${argumentLists.join(',')}]`))
    return toRunStatus(context, local, invoke(context, local, prelude, 'run', f, lists))
  }
}

type CallResult = ReturnType<QuickJSContext['callFunction']>

/** For a built-in the result is its name, which the prelude looks up. */
function compile(context: QuickJSContext, fn: JavascriptFunction): CallResult {
  if (fn.kind === 'name') {
    return context.evalCode(JSON.stringify(fn.name), phaseFile, { type: 'global' })
  }
  // The parentheses make an anonymous function parse as an expression.
  return context.evalCode(`(${fn.source}\n)`, phaseFile, { type: 'global' })
}

function installBuiltins(context: QuickJSContext, prelude: QuickJSHandle): void {
  Scope.withScope((local) => {
    const names = local.manage(context.newArray())
    riakBuiltinNames.forEach((name, offset) => {
      context.setProp(names, offset, local.manage(context.newString(name)))
    })
    const source = local.manage(context.newString(riakBuiltins))
    const installed = invoke(context, local, prelude, 'offer', names, source)
    local.manage(context.unwrapResult(installed))
  })
}

function invoke(
  context: QuickJSContext,
  local: Scope,
  prelude: QuickJSHandle,
  name: string,
  ...args: readonly QuickJSHandle[]
): CallResult {
  const f = local.manage(context.getProp(prelude, name))
  return context.callFunction(f, context.undefined, ...args)
}

function toRunStatus(
  context: QuickJSContext,
  local: Scope,
  result: CallResult,
): Omit<RunResult, 'lines'> {
  if (!result.error)
    return { succeeded: context.dump(local.manage(result.value)) === 1, reason: '' }
  // The call was interrupted, or the prelude had too little memory to report the error.
  const message = local.manage(context.getProp(local.manage(result.error), 'message'))
  return { succeeded: false, reason: context.getString(message) || 'broken' }
}
