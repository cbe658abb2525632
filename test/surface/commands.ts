/** Commands and flags of `ringpost` and `riak-admin`, a line each. */

import type { Command, Option } from 'commander'
import { parseBackupCommand } from '../../src/embedded/commands/backup.ts'
import { createProgram } from '../../src/cli/commands/program.ts'
import { runConsole } from '../../src/embedded/console/console.ts'
import helpTexts from '../../src/embedded/console/help-texts.json' with { type: 'json' }
import { consoleNode } from '../support/console-node.ts'

const terminal = {
  print: () => undefined,
  tell: () => undefined,
} as unknown as Parameters<typeof createProgram>[0]

export function ringpostLines(): readonly string[] {
  return linesOf(createProgram(terminal, '0.0.0'), 'ringpost')
}

function linesOf(command: Command, name: string): readonly string[] {
  const sub = command.commands.flatMap((each) => linesOf(each, `${name} ${each.name()}`))
  if (command.commands.length > 0) return sub
  const places = command.registeredArguments.map((each) => {
    const shown = each.variadic ? `${each.name()}...` : each.name()
    return each.required ? `<${shown}>` : `[${shown}]`
  })
  const demanded = command.options.filter(({ mandatory }) => mandatory).map(({ long }) => long)
  return [
    [name, ...places, ...demanded].join(' '),
    ...command.options.flatMap((option) => optionLines(option, name)),
    ...sub,
  ]
}

function optionLines(option: Option, command: string): readonly string[] {
  const name = `${command} ${option.long ?? option.short ?? ''}`
  const takesValue = option.required || option.optional
  const byDefault = option.defaultValue as string | undefined
  return [
    takesValue ? `${name} VALUE` : name,
    ...(option.argChoices ?? []).map((choice) => `${name} ${choice}`),
    ...(byDefault === undefined ? [] : [`${name}: default ${byDefault}`]),
  ]
}

/** Commands of `riak-admin` that have commands of their own. */
const groups = ['cluster', 'bucket-type', 'handoff']

/**
 * It has no list of its commands: a word is one where the answer, alone or with an argument, is not that to an
 * unknown word.
 */
export async function riakAdminLines(): Promise<readonly string[]> {
  const texts = Object.values(helpTexts).flatMap((lines) => (Array.isArray(lines) ? lines : []))
  const words = new Set(texts.join(' ').match(/[a-z]\w+(?:-\w+)*/g))
  const found = ['backup', 'restore'].filter(isBackup)
  for (const group of [[], ...groups.map((name) => [name])]) {
    const unknown = await answerTo([...group, 'no-such-word'])
    for (const word of words) {
      const answers = [
        await answerTo([...group, word]),
        await answerTo([...group, word, 'inbound']),
      ]
      if (answers.some((answer) => answer !== unknown)) found.push([...group, word].join(' '))
    }
  }
  return found.map((command) => `riak-admin ${command}`)
}

/** The node answers for the others; these two are read before. */
function isBackup(verb: string): boolean {
  const words = [verb, 'dev1', 'cookie', 'file']
  return parseBackupCommand(words, (path) => path, 'id') !== undefined
}

async function answerTo(words: readonly string[]): Promise<string> {
  const answer = await runConsole(consoleNode('dev1@127.0.0.1'), words).catch(() => undefined)
  return answer?.stdout ?? 'it failed for want of a real node'
}
