/** Session guarantees as claims. Each claim checks one guarantee, or all four, for every client. */
import { unreachable } from '../../base/assert.ts';
import { holds, violated, type Claim, type ClaimWords, type Monitor } from '../claim.ts';
import { count } from '../../base/numbers-in-words.ts';
import type { Memory } from '../memory.ts';
import { inOrder } from '../stated.ts';
import {
  judgeSessions,
  SESSION_GUARANTEES,
  type Scope,
  type SessionBreach,
  type SessionGuarantee,
  type VersionAccess,
} from './judge.ts';
import { gatherSessions, SESSION_EVENTS } from './record.ts';

export function sessionGuarantee(
  words: ClaimWords,
  guarantee: SessionGuarantee,
  scope: Scope = 'each key',
): Claim {
  return {
    ...words,
    memory: MEMORY,
    monitor: () => monitorOf([guarantee], scope, KEPT[guarantee]),
  };
}

/** Claims all four guarantees for the same sessions. */
export function sessionGuarantees(words: ClaimWords, scope: Scope = 'each key'): Claim {
  return {
    ...words,
    memory: MEMORY,
    monitor: () => monitorOf(SESSION_GUARANTEES, scope, ALL_KEPT),
  };
}

const MEMORY: Memory = { eventKinds: SESSION_EVENTS };

interface Kept {
  /** The verdict if the guarantee holds, given the number of pairs of operations compared. */
  describe(premises: number): string;
  readonly vacuous: string;
}

function monitorOf(guarantees: readonly SessionGuarantee[], scope: Scope, kept: Kept): Monitor {
  const sessions = gatherSessions();
  const { operations, see } = sessions;
  return {
    see,
    state: sessions.state,
    verdict() {
      const found = guarantees.map((guarantee) => judgeSessions(operations, guarantee, scope));
      const premises = found.reduce((sum, one) => sum + one.premises, 0);
      const breaches = found.flatMap((one) => one.violations.slice(0, 1)).sort(byTime);
      const [first] = breaches;
      if (first) return violated(sentenceOf(first), witnessOf(first), premises);
      return holds(premises === 0 ? kept.vacuous : kept.describe(premises), premises);
    },
  };
}

function byTime(a: SessionBreach, b: SessionBreach): number {
  return a.later.by.operation.begun - b.later.by.operation.begun;
}

/** The witness shows both accesses, and that the first call ended before the second began. */
function witnessOf({ earlier, later }: SessionBreach): number[] {
  const [before, after] = [earlier.by.operation.ended, later.by.operation.begun];
  const events = [earlier.event, before, after, later.event];
  return inOrder(events);
}

function sentenceOf({ guarantee, earlier, later }: SessionBreach): string {
  const { node, name } = later.by.operation;
  const [old, own] = [versionWords(later), earlier.by.operation.name];
  const newer = earlier.key === later.key ? `version ${earlier.version}` : versionWords(earlier);
  switch (guarantee) {
    case 'read your writes':
      return `${node} read ${old} after its ${own} had written ${newer}.`;
    case 'monotonic reads':
      return `${node} read ${old} after it had read ${newer}.`;
    case 'monotonic writes':
      return `${node}'s ${name} wrote ${old}, although its earlier ${own} wrote ${newer}.`;
    case 'writes follow reads':
      return `${node}'s ${name} wrote ${old} after ${node} had read ${newer}.`;
    default:
      return unreachable(guarantee);
  }
}

/** Formats a version: "version 3 of car". */
function versionWords({ version, key }: VersionAccess): string {
  return `version ${version} of ${key}`;
}

const KEPT: Readonly<Record<SessionGuarantee, Kept>> = {
  'read your writes': {
    describe: (times) =>
      `${count(times, 'read')} followed the client's own write, and none returned an older ` +
      'version.',
    vacuous: 'No client read a key that it had written.',
  },
  'monotonic reads': {
    describe: (times) =>
      `${count(times, 'read')} followed an earlier read, and none returned an older version.`,
    vacuous: 'No client read anything twice.',
  },
  'monotonic writes': {
    describe: (times) =>
      `${count(times, 'write')} followed an earlier write, and none was applied before it.`,
    vacuous: 'No client wrote anything twice.',
  },
  'writes follow reads': {
    describe: (times) =>
      `${count(times, 'write')} followed a read, and none preceded the version that was read.`,
    vacuous: 'No client wrote a key that it had read.',
  },
};

const ALL_KEPT: Kept = {
  describe: (times) =>
    `No client went back to an older version (${count(times, 'pair')} of calls compared).`,
  vacuous: 'No client returned to a key that it had read or written.',
};
