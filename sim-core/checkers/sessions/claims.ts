/** Session guarantees as claims. Each claim checks one guarantee, or all four, for every client. */
import { unreachable } from '../../base/assert.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Monitor,
} from '../claims/claim.ts';
import { count } from '../../base/text/format.ts';
import type { ClaimMemory } from '../claims/memory.ts';
import { toWitness } from '../claims/stated.ts';
import {
  checkSessions,
  SESSION_GUARANTEES,
  type VersionScope,
  type SessionViolation,
  type SessionGuarantee,
  type VersionAccess,
} from './check.ts';
import { createSessionRecorder, SESSION_EVENTS } from './record.ts';

export function sessionGuarantee(
  info: ClaimInfo,
  guarantee: SessionGuarantee,
  scope: VersionScope = 'each key',
): Claim {
  return {
    ...info,
    memory: MEMORY,
    monitor: (onBreach) => createMonitor([guarantee], scope, MESSAGES[guarantee], onBreach),
  };
}

/** Claims all four guarantees for the same sessions. */
export function sessionGuarantees(info: ClaimInfo, scope: VersionScope = 'each key'): Claim {
  return {
    ...info,
    memory: MEMORY,
    monitor: (onBreach) => createMonitor(SESSION_GUARANTEES, scope, COMBINED_MESSAGES, onBreach),
  };
}

const MEMORY: ClaimMemory = { eventKinds: SESSION_EVENTS };

interface SuccessMessages {
  /** The verdict if the guarantee holds, given the number of pairs of operations compared. */
  describe(premises: number): string;
  readonly vacuous: string;
}

function createMonitor(
  guarantees: readonly SessionGuarantee[],
  scope: VersionScope,
  messages: SuccessMessages,
  onBreach: BreachListener | undefined,
): Monitor {
  const sessions = createSessionRecorder();
  const { operations, see } = sessions;
  return {
    eventKinds: SESSION_EVENTS,
    ignoresPayloadText: true,
    see,
    state: sessions.state,
    verdict() {
      const found = guarantees.map((guarantee) => checkSessions(operations, guarantee, scope));
      const premises = found.reduce((sum, one) => sum + one.premises, 0);
      const violations = found.flatMap((one) => one.violations).sort(byTime);
      const first = reportFirst(
        violations,
        onBreach,
        (one) => violated(describeViolation(one), buildWitness(one), premises),
        ({ later }) => later.by.operation.begun,
      );
      if (first) return first;
      return holds(premises === 0 ? messages.vacuous : messages.describe(premises), premises);
    },
  };
}

function byTime(a: SessionViolation, b: SessionViolation): number {
  return a.later.by.operation.begun - b.later.by.operation.begun;
}

/** The witness shows both accesses, and that the first call ended before the second began. */
function buildWitness({ earlier, later }: SessionViolation): number[] {
  const before = earlier.by.operation.ended;
  const after = later.by.operation.begun;
  const events = [earlier.event, before, after, later.event];
  return toWitness(events);
}

function describeViolation({ guarantee, earlier, later }: SessionViolation): string {
  const { node, name } = later.by.operation;
  const old = formatVersion(later);
  const earlierName = earlier.by.operation.name;
  const newer = earlier.key === later.key ? `version ${earlier.version}` : formatVersion(earlier);
  switch (guarantee) {
    case 'read your writes':
      return `${node} read ${old} after its ${earlierName} had written ${newer}.`;
    case 'monotonic reads':
      return `${node} read ${old} after it had read ${newer}.`;
    case 'monotonic writes':
      return `${node}'s ${name} wrote ${old}, although its earlier ${earlierName} wrote ${newer}.`;
    case 'writes follow reads':
      return `${node}'s ${name} wrote ${old} after ${node} had read ${newer}.`;
    default:
      return unreachable(guarantee);
  }
}

/** Formats a version: "version 3 of car". */
function formatVersion({ version, key }: VersionAccess): string {
  return `version ${version} of ${key === '.' ? 'the root' : key}`;
}

const MESSAGES: Readonly<Record<SessionGuarantee, SuccessMessages>> = {
  'read your writes': {
    describe: (times) =>
      `${count(times, 'read')} followed the client's own write, and none returned an older ` +
      'version.',
    vacuous: 'No client read a key after its own successful write.',
  },
  'monotonic reads': {
    describe: (times) =>
      `${count(times, 'read')} followed an earlier read, and none returned an older version.`,
    vacuous: 'No client read anything twice.',
  },
  'monotonic writes': {
    describe: (times) =>
      `${count(times, 'write')} followed an earlier write, and none was applied before it.`,
    vacuous: 'No client had two successful writes of one key.',
  },
  'writes follow reads': {
    describe: (times) =>
      `${count(times, 'write')} followed a read, and none preceded the version that was read.`,
    vacuous: 'No client had a successful write of a key that it had read.',
  },
};

const COMBINED_MESSAGES: SuccessMessages = {
  describe: (times) =>
    `No client went back to an older version (${count(times, 'pair')} of calls compared).`,
  vacuous: 'No client followed a successful read or write of a key with another in one session.',
};
