/** A live ring: the repaired protocol with a standby Master, one spare member and two clients. */
import { ms } from '../../../sim-core/base/time.ts';
import { twoMemberListsAtWork } from '../protocol/claims/claims.ts';
import { resultRecordedTwice, submittedOnceRunTwice } from '../protocol/claims/fault-claims.ts';
import { ring as buildRing } from '../protocol/index.ts';
import { everyJobGetsAResult, everyResizeFinishes } from '../protocol/claims/live-claims.ts';
import { ringConsole } from '../protocol/programs/console.machine.ts';
import { executedTwice } from '../protocol/claims/progress-claims.ts';
import type { Repairs } from '../protocol/nodes/repaired.ts';
import { datagrams } from '../../raft/lessons/cluster.ts';
import { masterServer } from '../../shared/ring-document.ts';
import { FAMILY } from '../family-info.ts';
import { within } from '../../shared/vocabulary.ts';
import { RingNarrator } from './captions/narrator.ts';
import { withQueuedCommands } from '../../shared/live/commands-end.ts';
import type { LiveSystem } from '../../shared/live/system.ts';
import { FAULT_MODEL } from './fault-model.ts';
import { GUIDE } from './guide.ts';
import { CLIENTS, CLOCK, DEPUTY, MEMBERS, read, refuse } from './cluster/nodes.ts';
import { SUGGESTIONS } from './suggestions.ts';

const LATENCY = within(40, 46);
const JOB = within(90, 110);

/**
 * The Master confirms a reply within two checks, because four messages and a job take less. A lease
 * therefore lasts for three checks. The lease and a job fit into the four intervals of five checks.
 */
const TIMES = { check: ms(150), checks: 5, lease: ms(480), failover: ms(400) };

export const ring: LiveSystem = {
  id: 'ring',
  title: 'Ring',
  about:
    'The members divide jobs among themselves, and the Master resizes their ring. Deputy is its ' +
    'standby, Record stores decisions and results, and X and Y are clients.',
  source: masterServer('ring resizing'),
  family: FAMILY,
  guide: GUIDE,
  faultModel: FAULT_MODEL,
  seed: 1,
  size: { of: 'members', least: 2, usual: 3, most: MEMBERS.length - 1 },
  folds: { messages: { ALIVE: 'health checks' }, nodes: [...CLIENTS, 'Record', DEPUTY] },
  pace: ms(100),
  featured: [{ node: 'X', command: 'batch' }],
  starts: ms(200),
  settles: ms(10_000),
  bugs: [
    {
      id: 'no-detector',
      title: 'no failure detector',
      about: 'The Master never drops a silent member, so a resize waits for a crashed one.',
      lesson: 'ring/member-dies',
      violates: ['every-resize-finishes', 'every-job-gets-a-result'],
    },
    {
      id: 'no-resend',
      title: 'no resend of a lost step',
      about:
        'The Master sends “stop”, “catch up” and “resume” only once, so one lost message blocks ' +
        'a resize.',
      lesson: 'ring/lost-release',
      violates: ['every-resize-finishes', 'every-job-gets-a-result'],
    },
    {
      id: 'no-fencing',
      title: 'no lease or fencing',
      about: 'A dropped member keeps working, and the record accepts its results.',
      lesson: 'ring/false-suspicion',
      violates: ['two-member-lists-at-work', 'result-recorded-twice', 'executed-twice'],
    },
    {
      id: 'no-keys',
      title: 'retry without idempotency key',
      about: 'The record treats a retried submission as a new job.',
      lesson: 'ring/jobs',
      violates: ['handed-in-once-run-twice'],
    },
  ],
  suggestions: SUGGESTIONS,
  narrate(bugs, size) {
    const { checks = TIMES.checks, resends = true, lease } = chooseRepairs(bugs);
    return new RingNarrator({ checks, resends, hasLeases: lease !== null }, size);
  },
  build(bugs, size) {
    const all = MEMBERS.slice(0, size + 1);
    const members = all.slice(0, size);
    const nodes = buildRing({
      clock: CLOCK,
      jobs: 0,
      members,
      to: members,
      resize: within(0, 0),
      work: Object.fromEntries(all.map((name) => [name, JOB])),
      repairs: chooseRepairs(bugs),
    });
    const clients = CLIENTS.map((name) => ringConsole(name, all));
    return {
      // Record is last, but belongs next to the clients.
      nodes: [...clients, ...nodes.slice(-1), ...nodes.slice(0, -1)],
      live: bugs.includes('no-detector') ? {} : { maxMissedChecks: TIMES.checks },
      network: datagrams([], LATENCY),
      claims: [
        executedTwice(),
        resultRecordedTwice(null),
        twoMemberListsAtWork(),
        submittedOnceRunTwice(),
        withQueuedCommands(everyJobGetsAResult()),
        everyResizeFinishes(members),
      ],
    };
  },
  connect(size) {
    const masters = ['Master', DEPUTY];
    const members = MEMBERS.slice(0, size + 1);
    return [
      ...[...CLIENTS, ...masters, ...members].map((name) => [name, 'Record'] as const),
      ...masters.flatMap((master) => members.map((name) => [master, name] as const)),
    ];
  },
  read,
  refuse,
};

function chooseRepairs(bugs: readonly string[]): Repairs {
  return {
    ...TIMES,
    isLive: true,
    deputies: [DEPUTY],
    resends: !bugs.includes('no-resend'),
    jobKeys: !bugs.includes('no-keys'),
    ...(bugs.includes('no-detector') && { checks: Infinity }),
    ...(bugs.includes('no-fencing') && { lease: null, refuses: false }),
  };
}
