/** `ringpost settings`: title, description and other settings of the site. */

import { limits } from '../../common/limits.ts'
import {
  isSettingName,
  parseSetting,
  settingNames,
  formatSetting,
  type SettingName,
} from '../../store/blog/input/settings-text.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { withBlog, type StoreRequest } from '../../assembly/store/open-store.ts'

/** Prints one setting; without a name all of them, each indented below its name. */
export async function getSettings(request: StoreRequest, name: string | undefined): Promise<void> {
  const wanted = name === undefined ? undefined : parseSettingName(name)
  await withBlog(request, async (blog, terminal) => {
    const settings = await blog.settings()
    if (wanted !== undefined) {
      terminal.print(formatSetting(settings, wanted))
      return
    }
    for (const setting of settingNames) {
      const text = formatSetting(settings, setting)
      terminal.print(text === '' ? setting : `${setting}\n${text.replace(/^/gm, '  ')}`)
    }
  })
}

/** @param value - `-` reads the text from standard input. */
export async function setSetting(
  request: StoreRequest,
  name: string,
  value: string,
): Promise<void> {
  const setting = parseSettingName(name)
  const text = value === '-' ? await readStandardInput() : value
  await withBlog(request, async (blog, terminal) => {
    await blog.changeSettings(parseSetting(setting, text), request.program)
    terminal.printStderr(`${setting} is set. Running servers apply it within seconds.`)
  })
}

function parseSettingName(name: string): SettingName {
  if (isSettingName(name)) return name
  throw new CommandError(`no setting "${name}"; available settings: ${settingNames.join(', ')}`, 2)
}

async function readStandardInput(): Promise<string> {
  let text = ''
  process.stdin.setEncoding('utf8')
  for await (const chunk of process.stdin) {
    text += String(chunk)
    if (text.length > limits.settingsFormBytesMax) {
      throw new CommandError('standard input: the text is too long for a setting', 2)
    }
  }
  return text
}
