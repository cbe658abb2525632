/** The options of `ringpost simulate` and `ringpost chaos`. Their code is in `src/testing/simulator` and loads only when they run. */

import { InvalidArgumentError, Option, type Command } from 'commander'

import type { ChaosFlags } from '../../testing/simulator/cli/chaos.ts'
import type { SimulateFlags } from '../../testing/simulator/cli/simulate.ts'
import { integerInRange } from '../../common/terminal/option-parsers.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'

const parseSeed = integerInRange(0, 2 ** 32 - 1)
const parseSeconds = integerInRange(5, 1_800)
const parseList = (text: string): string[] => text.split(',').map((item) => item.trim())
const exitCodes =
  '\nExit code: 0 if every check passed, 1 on a violation or error, 2 for an invalid option.'

function parseQuorums(text: string): SimulateFlags['quorums'] {
  const pairs = parseList(text === 'strict' ? 'r=2,w=2,pr=2,pw=2' : text)
  if (!pairs.every((pair) => /^(?:[rw]=[1-3]|p[rw]=[0-3])$/.test(pair))) {
    throw new InvalidArgumentError(
      'Use "strict", or a list such as r=2,w=3,pr=0,pw=1. Each object has 3 replicas.',
    )
  }
  return Object.fromEntries(pairs.map((pair) => [pair.slice(0, -2), Number(pair.at(-1))]))
}

function parseHosts(text: string): readonly string[] {
  const hosts = parseList(text)
  if (hosts.every((host) => /^[cns]\d+$/.test(host))) return hosts
  throw new InvalidArgumentError('Use a list of servers and nodes, such as s0,n2.')
}

export function addSimulate(program: Command, terminal: Terminal): void {
  const planOptions = [
    'seed',
    'seeds',
    'nodes',
    'servers',
    'workloads',
    'scenario',
    'duration',
    'faults',
    'quorums',
    'lastWriteWins',
    'poorRing',
  ]
  program
    .command('simulate')
    .description('test partitions and crashes in a deterministic simulation of servers and nodes')
    .option('--seed <n>', 'run one seed (default: a random one)', parseSeed)
    .addOption(
      new Option('--seeds <count>', 'run many seeds, on all cores')
        .argParser(integerInRange(1, 100_000))
        .conflicts(['seed', 'steps']),
    )
    .option('--from <n>', 'the first of those seeds (default: 1)', parseSeed)
    .option('--nodes <n>', 'Riak nodes, up to 32 (default: 3 to 5, by seed)', integerInRange(1, 32))
    .option(
      '--servers <n>',
      'blog servers, up to 8, or 0 with --scenario (default: 2 or 3, by seed)',
      integerInRange(0, 8),
    )
    .option(
      '--faults <list>',
      'partition, one-way, loss, crash, wipe, data-loss, skew, jump, slow, membership or none (default: by seed)',
      parseList,
    )
    .option('--workloads <list>', 'such as posts,comments,accounts (default: by seed)', parseList)
    .addOption(
      new Option(
        '--scenario <file>',
        'run the operations and assertions of your own module',
      ).conflicts('workloads'),
    )
    .option(
      '--duration <seconds>',
      'virtual time over which the steps are spread (default: by seed)',
      parseSeconds,
    )
    .option(
      '--quorums <list>',
      'fixed quorums such as r=2,w=3,pw=1, or "strict" for r=w=pr=pw=2',
      parseQuorums,
    )
    .option('--poor-ring', 'use three nodes, with two replicas of half the keys on one node')
    .option('--last-write-wins', 'set allow_mult=false, and report the writes that this loses')
    .option('--html <file>', 'write a report of the run, or of the first failing one')
    .addOption(new Option('--json', 'print the results as JSON').conflicts(['trace', 'logs']))
    .option('--trace', 'print every request and fault of that run')
    .option('--logs <hosts>', 'also print the logs of these hosts, such as s0,n2', parseHosts)
    .option(
      '--shrink-runs <n>',
      'runs to spend on shrinking the first failure',
      integerInRange(0, 10_000),
      30,
    )
    .option('--steps <ids>', 'run only these steps, as printed after shrinking', (text) =>
      parseList(text).map(integerInRange(0, 9_999)),
    )
    .option('--variant <n>', 'run the same steps with other ids and latencies', parseSeed)
    .option('--save-plan <file>', 'save the shrunk steps as a regression test')
    .addOption(new Option('--plan <files...>', 'replay saved plans').conflicts(planOptions))
    .option('--workers <n>', 'worker processes (default: one per core)', integerInRange(1, 256))
    .addHelpText('after', exitCodes)
    .action(async (flags: SimulateFlags) => {
      const { runSimulate } = await import('../../testing/simulator/cli/simulate.ts')
      await runSimulate(terminal, flags)
    })
}

export function addChaos(program: Command, terminal: Terminal): void {
  program
    .command('chaos')
    .description(
      'test partitions and crashes with real processes, on a temporary cluster or your own',
    )
    .option(
      '--seed <n>',
      'selects the requests and the nodes that fail (default: a random one)',
      parseSeed,
    )
    .option(
      '--seconds <n>',
      'duration of the requests and faults (default: 60, or 300 with --riak)',
      parseSeconds,
    )
    .addOption(
      new Option('--duration <seconds>', 'the same as --seconds')
        .argParser(parseSeconds)
        .conflicts('seconds'),
    )
    .addOption(
      new Option('--nodes <n>', 'nodes of the temporary cluster (default: 3)')
        .argParser(integerInRange(2, 9))
        .conflicts('riak'),
    )
    .option('--servers <n>', 'blog servers to start', integerInRange(2, 8), 2)
    .option('--riak <nodes>', 'use your own cluster: HOST:PORT,… (RIAK_NODES is ignored)')
    .option(
      '--stop <command>',
      'shell command that stops a node; {node} is its position in --riak, from 1',
    )
    .option('--start <command>', 'shell command that starts it again')
    .option(
      '--partition <command>',
      'shell command that separates {node} from the other nodes, but not from clients',
    )
    .option('--heal <command>', 'shell command that ends the partition')
    .option('--yes', 'run those commands; without it they are only printed')
    .option('--html <file>', 'write a report of the run')
    .option('--json', 'print the result as JSON')
    .option('--trace', 'print every request')
    .addHelpText('after', exitCodes)
    .action(async (flags: ChaosFlags) => {
      const { runChaos } = await import('../../testing/simulator/cli/chaos.ts')
      await runChaos(terminal, flags)
    })
}
