/**
 * Exhaustive interleavings of each race in the family. Each race is reduced to a few moves and runs
 * on the lesson's own servers. Some interleaving must trigger the bug, and none may break the fixed
 * variant.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import { raftServer, register } from './protocol/index.ts';
import { searchInterleavings } from './protocol/testing/interleavings.ts';
import { isDeep } from '../../sim-core/testing/depth.ts';
import { DEFAULT_TIMES } from './lessons/cluster.ts';
import { SCENARIOS } from './scenarios.ts';

const ALL = ['S1', 'S2', 'S3', 'S4'];

const timer = (type) => (to) => ({ to, input: { type, key: '' } });
const campaigns = timer('electionTimeout');
const heartbeat = timer('heartbeat');
const leaderTimeout = timer('leaderTimeout');
const restarts = (to, restart = 'with its disk') => ({ to, restart });

/** @param request `A#1`: A's first */
function requestMove(to, request, type, fields) {
  const [clientId, n] = request.split('#');
  return { to, input: { type, from: clientId, request, clientId, sequenceNum: +n, ...fields } };
}

const submits = (to, request, command, more = {}) =>
  requestMove(to, request, 'ClientRequest', { command, ...more });
const writes = (to, request) => submits(to, request, { op: 'write', value: request });
const adds = (to, request, more) => submits(to, request, { op: 'add', by: 1 }, more);
const reads = (to, request) => requestMove(to, request, 'ClientQuery', { query: { op: 'read' } });
const operates = (to, request, command) => requestMove(to, request, command.op, { command });
const removes = (to, request, oldServer) =>
  operates(to, request, { op: 'RemoveServer', oldServer });

/** Prefix after which S1 is leader and all servers know the commit index. */
const WITH_LEADER = [
  [campaigns('S1'), ALL],
  [heartbeat('S1'), ALL],
];

const WITHOUT_S3 = ['S1', 'S2'];

/** Prefix after which S3 needs a snapshot that covers A's command. */
const BEHIND = [...WITH_LEADER, [adds('S1', 'A#1'), WITHOUT_S3], [heartbeat('S1'), WITHOUT_S3]];

/** Prefix that registers sessions 2 and 3 and commits a command of session 2. */
const REGISTERED = [
  ...WITH_LEADER,
  [operates('S1', 'A#0', { op: 'RegisterClient' }), ALL],
  [operates('S1', 'B#0', { op: 'RegisterClient' }), ALL],
  [adds('S1', 'A#1', { session: 2 }), ALL],
  [heartbeat('S1'), ALL],
];

const SWAP = {
  op: 'ChangeConfiguration',
  changes: [
    { do: 'voter', server: 'S4' },
    { do: 'remove', server: 'S2' },
  ],
};

const LATE_HEARTBEAT = {
  to: 'S3',
  input: {
    type: 'AppendEntries',
    from: 'S1',
    leaderId: 'S1',
    term: 1,
    round: 1,
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 1,
  },
};

/** Three servers are enough for Figure 8. */
function threeServers(variant) {
  const servers = ['S1', 'S2', 'S3'];
  const rules = { commitsOldTerms: variant === 'counts-old-terms', appendsNoOp: false };
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...rules };
  return servers.map((name) => raftServer(name, options));
}

/**
 * Returns a race in which S3 times out and campaigns twice. The race assumes that the other servers
 * do not time out.
 */
function disruption(story, before, breaks, fixes) {
  return {
    race: `S3 campaigns, in story ${story}`,
    lesson: 'disruptive-server',
    parameters: { story },
    before: [...WITH_LEADER, ...before],
    wrong: isDeposed,
    cures: fixes,
    moves: [
      leaderTimeout('S3'),
      campaigns('S3'),
      campaigns('S3'),
      heartbeat('S1'),
      writes('S1', 'B#1'),
    ],
    breaks: Object.fromEntries(breaks.map((variant) => [variant, 'Deposed'])),
  };
}

const REFUSED = 'votes-refused';
const BY_LOGS = 'pre-vote-by-logs';
const REMOVED = [[removes('S1', 'O#1', 'S3'), ALL]];

const isDeposed = ([first]) => (first.value === 'leader' ? null : 'Deposed');

const RACES = [
  {
    race: 'a voter restarts between two candidates',
    lesson: 'forgotten-vote',
    before: [],
    moves: [campaigns('S1'), campaigns('S3'), restarts('S2'), restarts('S1')],
    breaks: { 'in-memory': 'Election Safety' },
    cures: ['on-the-disk'],
  },
  {
    race: 'a message is overtaken, and then another server becomes leader',
    lesson: 'truncation',
    moves: [writes('S1', 'A#1'), writes('S1', 'B#1'), campaigns('S2')],
    breaks: { always: 'Leader Completeness' },
    cures: ['on-conflict'],
  },
  {
    race: 'two old-term entries share an index, and both their servers campaign',
    lesson: 'figure-8',
    servers: threeServers,
    before: [
      [campaigns('S1'), ALL],
      [writes('S1', 'A#1'), []],
      [campaigns('S3'), ['S2', 'S3']],
      [writes('S3', 'B#1'), []],
      ...['S1', 'S3'].flatMap((server) =>
        [restarts(server), campaigns(server)].map((one) => [one, []]),
      ),
    ],
    moves: [campaigns('S1'), writes('S1', 'A#2'), campaigns('S3')],
    breaks: { 'counts-old-terms': 'Leader Completeness' },
    cures: ['counts-its-own-term'],
  },
  {
    race: 'a command is retried at the old leader and at a new one',
    lesson: 'duplicate-command',
    moves: [
      ...['S1', 'S1', 'S2'].map((to) => submits(to, 'A#1', { op: 'acquire', owner: 'A' })),
      campaigns('S2'),
    ],
    breaks: { 'no-session': 'Once only' },
    cures: ['session'],
  },
  {
    race: 'a command is retried while the clocks of two servers advance',
    lesson: 'expired-session',
    before: REGISTERED,
    moves: [
      ...['S1', 'S2'].map((to) => ({ to, passes: ms(600) })),
      adds('S1', 'B#1', { session: 3 }),
      adds('S1', 'A#1', { session: 2 }),
      restarts('S3'),
      heartbeat('S1'),
    ],
    breaks: { 'own-clocks': /Same state|Once only/, 'a-new-session': 'Once only' },
    cures: ['by-the-log'],
  },
  {
    race: 'the old leader serves a read after a new leader has overwritten the value',
    lesson: 'stale-read',
    moves: [
      campaigns('S2'),
      writes('S2', 'B#1'),
      reads('S1', 'A#1'),
      heartbeat('S1'),
      leaderTimeout('S3'),
    ],
    breaks: { local: 'Reads', 'check-quorum': 'Reads' },
    cures: ['read-index'],
  },
  {
    race: 'a new leader serves a read of a value that the old leader wrote',
    lesson: 'stale-read',
    moves: [writes('S1', 'B#1'), campaigns('S2'), reads('S2', 'A#1')],
    breaks: { local: 'Reads' },
    cures: ['read-index'],
  },
  {
    race: 'a server leads twice, and a heartbeat of its first term is delayed',
    lesson: 'stale-read',
    before: [...WITH_LEADER, [restarts('S1'), []], ...WITH_LEADER],
    moves: [LATE_HEARTBEAT, campaigns('S2'), writes('S2', 'B#1'), reads('S1', 'A#1')],
    breaks: { local: 'Reads' },
    cures: ['read-index'],
  },
  {
    race: 'the old leader serves a read after a new leader has served a read',
    lesson: 'stale-read',
    before: [...WITH_LEADER, [writes('S1', 'B#1'), ['S2']]],
    moves: [campaigns('S2'), reads('S2', 'A#1'), reads('S1', 'A#2')],
    breaks: { local: 'Reads' },
    cures: ['read-index'],
  },
  {
    race: 'a read is retried, with another read in between',
    lesson: 'read-token-reuse',
    moves: [
      ...['A#1', 'A#1', 'B#1'].map((request) => reads('S1', request)),
      campaigns('S2'),
      writes('S2', 'C#1'),
    ],
    breaks: { 'named-by-the-caller': 'Reads' },
    cures: ['numbered-by-the-leader'],
  },
  {
    race: 'two leaders have a command at one index',
    lesson: 'reappearing-index',
    moves: [writes('S1', 'A#1'), campaigns('S2'), writes('S2', 'B#1'), heartbeat('S2')],
    breaks: { 'by-index': 'Answers' },
    cures: ['by-index-and-term'],
  },
  {
    race: 'a snapshot is delivered again after the next entry',
    lesson: 'snapshot',
    parameters: { after: 2 },
    before: BEHIND,
    moves: [heartbeat('S1'), adds('S1', 'B#1'), leaderTimeout('S3'), campaigns('S2')],
    breaks: { 'takes-every-snapshot': 'Leader Completeness' },
    cures: ['state-and-sessions'],
  },
  {
    race: 'a command is retried at a leader that has it in a snapshot',
    lesson: 'snapshot',
    parameters: { after: 2 },
    before: BEHIND,
    moves: [heartbeat('S1'), leaderTimeout('S2'), campaigns('S3'), adds('S3', 'A#1')],
    breaks: { 'without-sessions': 'Once only' },
    cures: ['state-and-sessions'],
  },
  {
    race: 'a follower restarts, and the third server campaigns',
    lesson: 'recovery',
    before: [...WITH_LEADER, [writes('S1', 'A#1'), ALL], [writes('S1', 'A#2'), ALL]],
    moves: (variant) => [
      writes('S1', 'A#3'),
      heartbeat('S1'),
      campaigns('S3'),
      restarts('S2', variant === 'an-empty-disk' ? 'empty' : 'with its disk'),
    ],
    breaks: { 'an-empty-disk': 'Leader Completeness' },
    cures: ['its-log', 'snapshot-and-log'],
  },
  {
    race: 'a learner replaces a follower, and the third server campaigns',
    lesson: 'recovery',
    before: [...WITH_LEADER, [operates('S1', 'O#1', { op: 'AddLearner', newServer: 'S4' }), ALL]],
    moves: [operates('S1', 'O#2', SWAP), campaigns('S3')],
    breaks: {},
    cures: ['as-a-new-member'],
  },
  {
    race: 'two leaders each remove the other',
    lesson: 'membership',
    before: [...WITH_LEADER, [removes('S1', 'O#1', 'S2'), []]],
    moves: [campaigns('S2'), removes('S2', 'O#2', 'S1'), campaigns('S1')],
    breaks: { 'as-published': 'Leader Completeness' },
    cures: ['repaired', 'joint-consensus'],
  },
  disruption(0, [], ['plain', REFUSED, BY_LOGS], ['pre-vote']),
  // PreVote that only compares logs is omitted. It is a fix here only if S3 does not campaign after
  // catching up.
  disruption(1, [[writes('S1', 'A#1'), WITHOUT_S3]], ['plain', REFUSED], ['pre-vote']),
  disruption(2, REMOVED, ['plain', BY_LOGS], [REFUSED, 'pre-vote']),
  disruption(3, REMOVED, ['plain'], [REFUSED, BY_LOGS, 'pre-vote']),
];

describe.each(RACES)('raft/$lesson: $race', ({ lesson, breaks, cures, ...race }) => {
  const { build } = SCENARIOS.find((one) => one.lesson.id === `raft/${lesson}`);
  const search = (variant) => {
    const { parameters = {}, before = WITH_LEADER, moves, wrong } = race;
    const nodes = race.servers?.(variant) ?? build(variant, parameters).nodes;
    const servers = nodes.filter(({ group }) => group === 'servers');
    const variantMoves = typeof moves === 'function' ? moves(variant) : moves;
    return searchInterleavings({ servers, before, moves: variantMoves, wrong });
  };

  it.each(Object.entries(breaks))('fails in some interleaving: %s', (variant, property) => {
    expect(search(variant).broken).toMatch(property);
  });

  // The fixes of membership changes have more interleavings than all the others together.
  const isSearched = lesson !== 'membership' || isDeep('raft/membership');
  it.each(isSearched ? cures : [])('passes in every interleaving: %s', (variant) => {
    const { broken, path, states } = search(variant);
    expect({ broken, path }).toEqual({ broken: null, path: [] });
    expect(states).toBeGreaterThan(50);
  });
});
