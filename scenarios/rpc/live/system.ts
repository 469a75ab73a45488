/** A live RPC server that keeps an account, and its clients, which follow the Lazy Pirate. */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import type { FaultModel } from '../../../sim-core/lesson/fault-model.ts';
import { answeredOrGivenUp, threeSendsAtMost } from '../protocol/claims.ts';
import { rpcClient, rpcServer } from '../protocol/index.ts';
import type { ClientOptions, ServerOptions } from '../protocol/index.ts';
import {
  executedIfAcknowledged,
  lateReplyTaken,
  noneExecutedTwice,
} from '../protocol/retry-claims.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { FAMILY } from '../family-info.ts';
import { LABELS } from '../lessons/labels.ts';
import { prose, within } from '../../shared/vocabulary.ts';
import { RpcNarrator } from './captions/narrator.ts';
import { withQueuedCommands } from '../../shared/live/commands-end.ts';
import type { LiveSystem } from '../../shared/live/system.ts';
import { SUGGESTIONS } from './suggestions.ts';

const CLIENTS = ['A', 'B', 'C', 'D', 'E'];

const COMMANDS: ClientOptions['commands'] = {
  deposit: {
    about: 'Adds to the balance, so it is not idempotent',
    args: [{ name: 'amount', isInteger: true, example: '10' }],
  },
  balance: { about: 'Reads the balance', args: [] },
  audit: { about: 'Reads the balance slowly: the work takes longer than the timeout', args: [] },
};

const WORK: ServerOptions['work'] = {
  takes: [within(200, 300)],
  of: { audit: within(3000, 3000) },
};

const FAULT_MODEL: FaultModel = {
  assumptions: [
    {
      sentence: 'Idempotency keys assume that the server keeps its disk.',
      source: 'ZeroMQ guide, chapter 4, Idempotent Services',
      neededFor: 'safety',
      claims: ['executed-twice'],
      faults: ['disk-loss'],
      nodes: ['S'],
      lesson: 'raft/recovery',
    },
  ],
};

const WORDS = FAMILY.guide?.words;

const GUIDE: Guide = {
  ...FAMILY.guide,
  words: {
    ...WORDS,
    reads: {
      call: 'body.procedure',
      amount: 'body.amount',
      request: 'body.number',
      balance: 'body.result',
    },
  },
  keeps: [{ shape: 'rows', part: 'server', field: 'account', title: 'Account' }],
  labels: {
    messages: {
      ...LABELS.messages,
      request: [
        '{body.client}#{body.number} {body.procedure} {body.amount}',
        '{body.client}#{body.number} {body.procedure}',
        '{body.procedure}',
      ],
      reply: ['{body.client}#{body.number}: balance {body.result}', 'balance {body.result}'],
    },
    operations: Object.fromEntries(
      Object.keys(COMMANDS).map((name) => [
        name,
        [
          `${name} {amount} → {result.result}`,
          `{amount=}${name} → {result.result}`,
          `{error=no reply}${name} {amount}: no reply`,
          `{error=no reply}${name}: no reply`,
          `${name} {amount}`,
          name,
        ],
      ]),
    ),
  },
};

const BUGS: LiveSystem['bugs'] = [
  {
    id: 'no-keys',
    title: 'no duplicate detection',
    about: 'The server executes every copy of a request, so a retry repeats a deposit.',
    lesson: 'rpc/executed-twice',
    violates: ['executed-twice'],
  },
  {
    id: 'keys-in-memory',
    title: 'duplicates detected only in memory',
    about: 'The server forgets the executed requests when it crashes, but keeps the balance.',
    lesson: 'rpc/executed-twice',
    violates: ['executed-twice'],
  },
  {
    id: 'no-timeout',
    title: 'no timeout',
    about: 'A client sends its request once, and waits for ever if the request or reply is lost.',
    lesson: 'rpc/blocked-forever',
    violates: ['answered-or-given-up'],
  },
  {
    id: 'late-reply',
    title: 'any reply is accepted',
    about: prose`A client keeps its socket after a timeout and does not check request numbers, so
      a call that follows an audit can get the audit’s reply.`,
    lesson: 'rpc/reconnect',
    violates: ['late-reply-taken-for-the-new-one', 'executed-if-acknowledged'],
  },
];

export const rpc: LiveSystem = {
  id: 'rpc',
  title: 'RPC',
  about: prose`The server S keeps an account, and executes one call at a time. A client waits 2.5 s
    for a reply, and gives up after three attempts.`,
  source: { document: 'ZeroMQ guide, chapter 4', where: 'Lazy Pirate; Idempotent Services' },
  family: FAMILY,
  guide: GUIDE,
  picture: {
    holds: [{ name: 'balance', part: 'server', path: ['account', 'balance'], nodes: ['S'] }],
  },
  faultModel: FAULT_MODEL,
  seed: 1,
  size: { of: 'clients', least: 2, usual: 3, most: CLIENTS.length },
  folds: { messages: { 'zmtp.ready': 'handshakes', 'tcp.fin': 'handshakes' } },
  pace: ms(600),
  featured: [
    { node: 'B', command: 'audit' },
    { node: 'C', command: 'balance' },
  ],
  connect: (size) => CLIENTS.slice(0, size).map((name) => [name, 'S']),
  starts: ms(900),
  settles: seconds(20),
  bugs: BUGS,
  suggestions: SUGGESTIONS,
  narrate: (bugs, size) => new RpcNarrator(bugs, size),
  build(bugs, size) {
    const relaxed = { renews: false, compares: false, socket: { relaxed: true } };
    const client: ClientOptions = {
      servers: ['S'],
      commands: COMMANDS,
      ...(bugs.includes('no-timeout') && { patience: [] }),
      ...(bugs.includes('late-reply') && relaxed),
    };
    const keeps = bugs.includes('keys-in-memory') ? 'in memory' : 'with the effect';
    const remembers = bugs.includes('no-keys') ? 'nothing' : keeps;
    return {
      nodes: [
        ...CLIENTS.slice(0, size).map((name) => rpcClient(name, client)),
        rpcServer('S', { work: WORK, remembers, keepsAccount: true }),
      ],
      network: {
        links: 'ordered',
        rules: [{ type: 'latency', latency: { shape: 'uniform', ...within(280, 400) } }],
      },
      claims: [
        noneExecutedTwice(),
        executedIfAcknowledged(),
        lateReplyTaken(),
        threeSendsAtMost(),
        withQueuedCommands(answeredOrGivenUp(ms(7500))),
      ],
    };
  },
};
