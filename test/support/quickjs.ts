/** Runs a JavaScript MapReduce phase in an isolated QuickJS context. */

import quickjsRelease from '@jitl/quickjs-wasmfile-release-sync'
import { newQuickJSWASMModuleFromVariant, type QuickJSSyncVariant } from 'quickjs-emscripten-core'
import type { JsonValue } from '../../src/common/encoding/json.ts'

export interface JavascriptPhase {
  /** @throws if the phase throws. */
  readonly call: (...args: readonly JsonValue[]) => JsonValue
  readonly close: () => void
}

/** @param source - the source of an anonymous function. */
export async function openPhase(source: string): Promise<JavascriptPhase> {
  // The package's types describe its CommonJS build, which nests `default` one level deeper.
  const release = quickjsRelease as unknown as QuickJSSyncVariant
  const quickjs = await newQuickJSWASMModuleFromVariant(release)
  const context = quickjs.newContext()
  const code = `(function (given) { return JSON.stringify((${source}).apply(null, JSON.parse(given))) })`
  const phase = context.unwrapResult(context.evalCode(code))
  return {
    call: (...args) => {
      using argument = context.newString(JSON.stringify(args))
      using result = context.unwrapResult(context.callFunction(phase, context.undefined, argument))
      return JSON.parse(context.getString(result)) as JsonValue
    },
    close: () => {
      phase.dispose()
      context.dispose()
    },
  }
}
