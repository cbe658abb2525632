/** `ringpost`: all commands with their options. The code of a command is loaded only when it is called. */

import { Command, Option } from 'commander'
import { importFormats } from '../import/source/import-source.ts'
import { fullCommandName, open, actionsOf } from './program-options.ts'
import {
  addRiak,
  addRiakAdmin,
  javascriptOption,
  nodeSettings,
  syncOption,
  type Host,
  type NodeOptions,
} from '../embedded/index.ts'
import type { ExportFlags } from './export.ts'
import { addChaos, addSimulate } from './fault-testing.ts'
import { readEnvironment } from '../bootstrap/environment.ts'
import type { Terminal } from '../terminal/terminal.ts'

/** For the commands of embedded nodes: they hold the blog. */
const nodeHost: Host = {
  readEnvironment,
  open,
  tenant: async () => (await import('./store/tenant.ts')).blogTenant,
  openLabTexts: async (dataFolder) => {
    const { openLabTexts } = await import('./lab-texts.ts')
    return openLabTexts(await open({ RINGPOST_DATA: dataFolder }))
  },
}

/** @param version - of the package. */
export function createProgram(terminal: Terminal, version: string): Command {
  const program = new Command('ringpost')
    .description('A blog store that stays writable and readable while machines fail.')
    .version(version, '--version')
    .helpCommand('help [command]', 'the same as --help')
    .showHelpAfterError('(ringpost --help lists the commands)')
    .configureOutput({ writeErr: (text) => process.stderr.write(text) })
    .exitOverride()
  addServe(program, terminal, version)
  addImport(program, terminal)
  addImports(program, terminal)
  addExport(program, terminal, version)
  addIndex(program, terminal)
  addCache(program, terminal)
  addToken(program, terminal)
  addAuthor(program, terminal)
  addSettings(program, terminal)
  addSites(program, terminal)
  addGraph(program, terminal)
  addErase(program, terminal)
  addRiak(program, terminal, nodeHost)
    .command('bucket-types')
    .description('the bucket types a cluster needs, a line each: name and properties as JSON')
    .action(async () => {
      const { bucketTypesForRiakAdmin } = await import('../../buckets/bucket-types.ts')
      for (const { type, json } of bucketTypesForRiakAdmin()) terminal.print(`${type} ${json}`)
    })
  addRiakAdmin(program, 'riak-admin', nodeHost)
  addDoctor(program, terminal)
  addSimulate(program, terminal)
  addChaos(program, terminal)
  for (const command of program.commands) if (ofAnySite.has(command.name())) addSiteOption(command)
  for (const command of program.commands) inherit(command, program)
  return program
}

const ofAnySite = new Set('imports index cache graph token author settings erase doctor'.split(' '))

function addSiteOption(command: Command): void {
  if (command.commands.length === 0) command.addOption(siteOption())
  for (const sub of command.commands) addSiteOption(sub)
}

function inherit(command: Command, from: Command): void {
  command
    .copyInheritedSettings(from)
    .helpCommand(false)
    .showHelpAfterError(`(see ${fullCommandName(command)} --help)`)
  for (const sub of command.commands) inherit(sub, command)
}

function addServe(program: Command, terminal: Terminal, version: string): void {
  program
    .command('serve')
    .description('the blog: pages on PORT, an embedded Riak node unless RIAK_NODES is set')
    .addOption(syncOption())
    .addOption(javascriptOption())
    .action(async (options: NodeOptions) => {
      const opened = await open({}, 'server')
      const { serve } = await import('./serve.ts')
      await serve({ ...opened, terminal, version, ...nodeSettings(options) })
    })
}

function addImport(program: Command, terminal: Terminal): void {
  const { onStore } = actionsOf(terminal, () => import('./import.ts'))
  program
    .command('import')
    .description(
      'a blog of another program, comments of Disqus, or a whole blog from an export; safe to run again',
    )
    .argument(
      '<path>',
      'a folder, also as .zip, or one file: Markdown, or what the other program exports; docs/import.md lists both',
    )
    .addOption(
      new Option(
        '--format <format>',
        'the format (default: recognised from the path and the file); json: an export of `ringpost export`, in either of its forms',
      ).choices([...importFormats, 'json']),
    )
    .addOption(siteOption())
    .option('--dry-run', 'reads everything, tells what would be done, and writes nothing')
    .addOption(
      new Option(
        '--html <how>',
        'WordPress: converts texts to Markdown, with HTML for what it lacks, or keeps all HTML',
      )
        .choices(['markdown', 'keep'])
        .default('markdown'),
    )
    .option(
      '--media <folder>',
      "WordPress: the site's uploads (default: wp-content/uploads or uploads beside the file)",
    )
    .option(
      '--fetch-media',
      'downloads missing files from the old site, only from public addresses (default: no downloads)',
    )
    .option(
      '--old-site <address>',
      'the address of the old site, for --fetch-media where the file does not name it (Ghost, Joomla, Drupal)',
    )
    .option(
      '--encoding <name>',
      'Markdown, Movable Type: the encoding of files that are not UTF-8, such as windows-1252 (default: they are named and left out)',
    )
    .option(
      '--skip-check',
      'does not compare the rendered posts with their sources, which is faster',
    )
    .addOption(syncOption())
    .action(onStore((code) => code.runImport))
}

function addExport(program: Command, terminal: Terminal, version: string): void {
  const { onStore } = actionsOf(terminal, () => import('./export.ts'))
  program
    .command('export')
    .description(
      'the whole blog as files, while it is served: posts with every revision, comments, media, settings',
    )
    .argument('<path>', 'a folder that is not there yet, or a file that ends in .zip')
    .addOption(
      new Option('--format <format>', 'json: for tools and backups; markdown: for people as well')
        .choices(['json', 'markdown'])
        .default('json'),
    )
    .option('--without-addresses', 'leaves out mail addresses, and who sent a comment')
    .option(
      '--replace',
      'an older export may stand there: it is replaced when the new one is whole',
    )
    .addOption(siteOption())
    .addHelpText('after', exportHelp)
    .action(
      onStore(
        (code) => (request, place: string, flags: ExportFlags) =>
          code.runExport(request, place, { ...flags, version }),
      ),
    )
}

const exportHelp = `
\`ringpost import PATH\` brings it back: into an empty store the same blog, page for page; into another one
it is merged, and nothing that is there is lost.

Not in it: accounts, passwords, sessions and tokens; who sent a comment, once nobody needs it any more.
Each object is as it was at some moment between begin and end; what is written meanwhile may be missing.

Exit code 1: something is missing, and is named; the export is there all the same. \`sha256sum -c SHA256SUMS\`
in its folder says whether it is still as it was written.`

function addIndex(program: Command, terminal: Terminal): void {
  const index = program
    .command('index')
    .description('the listings of posts: compares them with the posts, or makes them again')
  const { onBlog } = actionsOf(terminal, () => import('./index-jobs.ts'))
  index
    .command('rebuild')
    .description('make every listing again from the posts; loses no write made meanwhile')
    .action(onBlog((code) => code.rebuildIndexes))
  index
    .command('verify')
    .description('compare; prints each difference and exits 1 where there is one')
    .action(onBlog((code) => code.verifyIndexes))
}

function addCache(program: Command, terminal: Terminal): void {
  const { onBlog } = actionsOf(terminal, () => import('./cache.ts'))
  program
    .command('cache')
    .description('the pages, settings and search indexes that servers cache')
    .command('reset')
    .description('make all servers discard them; run it after a restore from backup')
    .action(onBlog((code) => code.resetCaches))
}

function addToken(program: Command, terminal: Terminal): void {
  const token = program.command('token').description('tokens for the JSON API')
  const { onBlog } = actionsOf(terminal, () => import('./token.ts'))
  token
    .command('create')
    .description('prints a new token as its last line; it is not shown again')
    .requiredOption('--name <name>', 'whose revisions and comments the token makes')
    .addOption(
      new Option('--scope <scope>', 'what it may do; each includes the one before')
        .choices(['read', 'write', 'admin'])
        .default('write'),
    )
    .option('--expires <time>', 'when it ends by itself, such as 2027-01-01 (default: never)')
    .action(onBlog((code) => code.createToken))
  token
    .command('list')
    .description('prints those that are valid: id, scope, when made, last used and ending, name')
    .action(onBlog((code) => code.listTokens))
  token
    .command('end')
    .description('ends a token for good; other servers notice within seconds')
    .argument('<id>', 'as `ringpost token list` prints it, or the beginning of it')
    .action(onBlog((code) => code.endToken))
}

function addSettings(program: Command, terminal: Terminal): void {
  const settings = program
    .command('settings')
    .description("the site's own words: title, tagline, sidebar, language")
  const { onStore } = actionsOf(terminal, () => import('./settings.ts'))
  settings
    .command('get')
    .description('prints one, or all of them')
    .argument('[name]', 'such as title')
    .action(onStore((code) => code.getSettings))
  settings
    .command('set')
    .description('changes one; the others stay')
    .argument('<name>', 'such as title')
    .argument('<value>', 'the text; "-": what comes on standard input')
    .action(onStore((code) => code.setSetting))
}

/** Adds `author`. A password may also come from a pipe, as one line. */
function addAuthor(program: Command, terminal: Terminal): void {
  const author = program.command('author').description('accounts: who may sign in, and as what')
  const { onStore, onBlog } = actionsOf(terminal, () => import('./author.ts'))
  author
    .command('add')
    .description('a new account, or a closed one opened again; the password on standard input')
    .argument('<name>', 'by which it signs in')
    .addOption(roleOption().makeOptionMandatory())
    .option('--display-name <name>', 'what readers see (default: the name)')
    .action(onStore((code) => code.addAuthor))
  author
    .command('list')
    .description('name, role, since when, and the name readers see')
    .action(onBlog((code) => code.listAuthors))
  author
    .command('password')
    .description('a new password, on standard input; ends every session')
    .argument('<name>')
    .action(onStore((code) => code.setAuthorPassword))
  author
    .command('role')
    .description('another role; ends every session')
    .argument('<name>')
    .addOption(roleOption().makeOptionMandatory())
    .action(onBlog((code) => code.setAuthorRole))
  author
    .command('close')
    .description('nobody signs in with it any more; what it wrote stays')
    .argument('<name>')
    .action(onBlog((code) => code.closeAuthor))
  author
    .command('sessions')
    .description('where it is signed in: since, last seen, browser')
    .argument('<name>')
    .option('--end', 'and end them all')
    .action(onBlog((code) => code.authorSessions))
}

function roleOption(): Option {
  return new Option(
    '--role <role>',
    'author: own account; editor: moderates; admin: settings as well',
  ).choices(['admin', 'editor', 'author'])
}

function addDoctor(program: Command, terminal: Terminal): void {
  const { onStore } = actionsOf(terminal, () => import('./doctor.ts'))
  program
    .command('doctor')
    .description(
      'checks configuration, nodes, clocks, types, siblings and listings; says what to do',
    )
    .option(
      '--json',
      'one JSON object: findings (check, state, what, advice), and how many are wrong',
    )
    .option('--all', 'looks at every object and listing, however long it takes')
    .action(onStore((code) => code.examine))
}

function addImports(program: Command, terminal: Terminal): void {
  const imports = program.command('imports').description('lists imports, and takes one back')
  const { onBlog } = actionsOf(terminal, () => import('./imports.ts'))
  imports
    .command('list')
    .description('the last 20 that wrote posts: id, time and file')
    .action(onBlog((code) => code.listImports))
  imports
    .command('undo')
    .description('tells what taking an import back would do; posts that were changed since stay')
    .argument('[id]', 'as the list has it (default: the last import)')
    .option('--yes', 'takes it back')
    .action(onBlog((code) => code.undo))
}

function addSites(program: Command, terminal: Terminal): void {
  const site = program
    .command('site')
    .description('further sites that this server shows, each at an address of its own')
  const { onBlog } = actionsOf(terminal, () => import('./site.ts'))
  site
    .command('add')
    .description('shows a site, new or stored already; or gives it another address')
    .argument('<name>', 'its name in the store, as in RINGPOST_SITE')
    .requiredOption('--url <address>', 'its public address, such as https://garden.example')
    .action(onBlog((code) => code.addSite))
  site
    .command('list')
    .description('name and address of each, the first one first')
    .action(onBlog((code) => code.listSites))
  site
    .command('remove')
    .description('shows it no more; nothing that it holds is deleted')
    .argument('<name>')
    .action(onBlog((code) => code.removeSite))
}

function siteOption(): Option {
  return new Option('--site <name>', 'the blog it is for (default: RINGPOST_SITE, else "blog")')
}

function addGraph(program: Command, terminal: Terminal): void {
  const { onStore } = actionsOf(terminal, () => import('./graph.ts'))
  program
    .command('graph')
    .description('published posts and how they are related')
    .command('export')
    .description('all of them for a graph database, while the blog is served')
    .argument('[place]', 'a new file, of CSV a new folder (default: standard output)')
    .addOption(
      new Option(
        '--format <format>',
        'cypher: statements for Neo4j; graphml: for Gephi, yEd and others; csv: for neo4j-admin',
      )
        .choices(['cypher', 'graphml', 'csv'])
        .makeOptionMandatory(),
    )
    .action(onStore((code) => code.exportGraph))
}

function addErase(program: Command, terminal: Terminal): void {
  const erase = program
    .command('erase')
    .description('removes posts, comments or all data of a person for good; cannot be undone')
  const { onBlog } = actionsOf(terminal, () => import('./erase.ts'))
  const yes = ['--yes', 'asks nothing, for scripts'] as const
  erase
    .command('post')
    .description('a post with every revision, its comments, addresses, and files of its own')
    .argument('<id>', 'as in the address of its editor, /admin/posts/ID')
    .option(...yes)
    .action(onBlog((code) => code.erasePost))
  erase
    .command('comment')
    .description('a comment, with name, mail address and check')
    .argument('<id>', 'as in its link, /posts/…#comment-ID')
    .option(...yes)
    .action(onBlog((code) => code.eraseComment))
  erase
    .command('person')
    .description('all comments with a mail address, and the account with its unsaved texts')
    .argument('<who>', 'a mail address, or the name of an account')
    .option('--posts', 'and the posts that they began, or that carry their name')
    .option(...yes)
    .action(onBlog((code) => code.erasePerson))
  erase
    .command('again')
    .description('removes again what a node or a backup has brought back')
    .action(onBlog((code) => code.eraseAgain))
  erase
    .command('list')
    .description('when, by whom, what kind, and how much; never what')
    .action(onBlog((code) => code.listErasures))
}
