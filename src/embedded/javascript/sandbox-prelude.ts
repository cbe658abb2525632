/**
 * The harness that runs inside the sandbox. It calls the job's function for each argument list and writes one line per
 * result.
 *
 *     L["tag","key"]            a list, as JSON
 *     E"fault\0message\0stack"  the error that ended the call; the last line
 *     S"file\0words"            written by ejsLog
 *
 * It captures the built-ins it needs before the job's code runs, so a job that overwrites `JSON` or `Array.prototype`
 * affects only itself. Each line comes from the original `JSON.stringify` and contains no line break. Errors are
 * written as strings, because arrays would invoke a `toJSON` that the job put on a prototype.
 */

import { limits } from '../../common/limits.ts'

/** The largest result of a JavaScript call, as JSON. */
export const javascriptResultBytesMax = 16_777_216
/** Limits on the number and length of lines that one call may log with `ejsLog`. */
export const javascriptLogLinesMax = 100
export const javascriptLogCharsMax = 1_000

export const sandboxPrelude: string = `(function (global) {
  'use strict'
  var parse = JSON.parse
  var stringify = JSON.stringify
  var isArray = Array.isArray
  var apply = Reflect.apply
  var ErrorClass = Error
  var text = String
  var call = Function.prototype.call
  var define = Object.defineProperty
  var evaluate = eval
  var slice  = call.bind(String.prototype.slice)
  var split = call.bind(String.prototype.split)
  var lines = ''
  var logCount = 0

  function fail(fault, message, stack) {
    lines += 'E' + stringify(fault + '\\0' + message + '\\0' + stack) + '\\n'
  }

  function failWith(error) {
    var message = ''
    var stack = ''
    try {
      if (error instanceof ErrorClass) {
        var name = text(error.name)
        message = text(error.message)
        if (name !== 'Error') message = name + ': ' + message
        stack = slice(text(error.stack), 0, 4096)
      } else {
        message = 'uncaught exception: ' + text(error)
      }
      message = slice(message, 0, ${limits.javascriptErrorCharsMax})
    } catch (nestedError) {
      message = 'undefined error'
    }
    fail('exception', message, stack)
  }

  function resultOf(list, f, self) {
    var result = apply(f, self, list)
    if (result === undefined) return fail('undefined', 'Expression returned undefined', '')
    var json = isArray(result) ? stringify(result) : undefined
    if (typeof json !== 'string' || json[0] !== '[') {
      return fail('not-a-list', 'non_list_result', '')
    }
    if (lines.length + json.length > ${javascriptResultBytesMax}) {
      return fail('too-large', 'the result is too large', '')
    }
    lines += 'L' + json + '\\n'
    return true
  }

  /** Returns [function, its this], or reports Riak's error message. */
  function find(name) {
    var parts = split(name, '.')
    var self = undefined
    var here = global
    for (var i = 0; i < parts.length && here !== undefined && here !== null; i++) {
      self = here
      here = here[parts[i]]
      if (here === undefined && i === 0 && parts.length > 1) {
        return fail('exception', 'ReferenceError: ' + parts[0] + ' is not defined', '')
      }
    }
    if (here !== undefined) return [here, parts.length > 1 ? self : undefined]
    return fail('exception', 'uncaught exception: ' + name + ' not defined', '')
  }

  global.ejsLog = function ejsLog(file, words) {
    if (arguments.length !== 2 || ++logCount > ${javascriptLogLinesMax}) return false
    lines += 'S' + stringify(slice(text(file), 0, 255) + '\\0' + slice(text(words), 0, ${javascriptLogCharsMax})) + '\\n'
    return true
  }

  return {
    fail: failWith,
    /** Defines the built-ins on demand: most jobs supply their own function. */
    offer: function (names, source) {
      function build() {
        names.forEach(function (name) {
          delete global[name]
        })
        evaluate(source)
      }
      names.forEach(function (name) {
        define(global, name, {
          configurable: true,
          enumerable: true,
          get: function () {
            build()
            return global[name]
          },
          set: function (value) {
            build()
            global[name] = value
          },
        })
      })
    },
    /**
     * Stops at the first error.
     * @param f - a function, or a built-in's name.
     * @returns 1 on success
     */
    run: function (f, lists) {
      try {
        var found = typeof f === 'string' ? find(f) : [f, undefined]
        if (found === undefined) return 0
        var parsed = parse(lists)
        for (var i = 0; i < parsed.length; i++) {
          if (resultOf(parsed[i], found[0], found[1]) !== true) return 0
        }
        return 1
      } catch (error) {
        failWith(error)
        return 0
      }
    },
    take: function () {
      var taken = lines
      lines = ''
      logCount = 0
      return taken
    },
  }
})(this)`
