/** Tests of Raft's assumptions on a run. */
import { getFields } from '../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../sim-core/base/names.ts';
import { ms } from '../../sim-core/base/time.ts';
import { citeEvent, findLateMessage, selectEvents } from '../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun, ObservedRun } from '../../sim-core/lesson/evidence/faulty-run.ts';
import {
  findMissingMajority,
  isUndisturbed,
  selectNodes,
} from '../../sim-core/lesson/evidence/quorum.ts';
import { FROZEN_CLOCK_PPM } from '../../sim-core/network/faults.ts';

export function findMissingVoters(run: ObservedRun): string | null {
  return (
    listElectorates(run)
      .map((voters) => findMissingMajority(run, voters))
      .find(Boolean) ?? null
  );
}

export function hasUndisturbedMajority(run: ObservedRun): boolean {
  const voters = [...new Set(listElectorates(run).flat())];
  const group = run.end.findLargestGroup(voters);
  return findMissingVoters(run) === null && isUndisturbed(run, group, voters);
}

/** Lists the voters of the latest configuration, and of the last one that is committed. */
function listElectorates(run: ObservedRun): (readonly NodeId[])[] {
  return ['appended', 'applied'].flatMap((type) => {
    const latest = selectEvents(run, { kind: 'fact', type })
      .map(({ data }) => getFields(data))
      .filter(({ configuration }) => configuration)
      .toSorted(
        (a, b) => Number(a['term']) - Number(b['term']) || Number(a['index']) - Number(b['index']),
      )
      .at(-1);
    if (!latest) return [listFirstVoters(run)];
    const { voters, outgoing } = getFields(latest['configuration'] ?? null);
    return [voters, outgoing].flatMap((names) =>
      Array.isArray(names) && names.length > 0 ? [names.map(String)] : [],
    );
  });
}

/** The first candidate asks every other voter. */
function listFirstVoters(run: ObservedRun): NodeId[] {
  const change = run.events.find(
    ({ kind, data }) => kind === 'fact' && getFields(data)['configuration'],
  );
  const requests = run.events.slice(0, change?.index).filter(({ kind, type }) => {
    return kind === 'send' && (type === 'RequestVote' || type === 'PreVote');
  });
  const voters = new Set(requests.flatMap(({ node, peer }) => [node, peer]));
  return voters.size > 0 ? [...voters] : selectNodes(run, 'S*');
}

export function findReusedNumber(run: FaultyRun): string | null {
  const calls = selectEvents(run, { kind: 'begin' });
  const reused = calls.find(
    (call) => calls.find(({ request }) => request === call.request) !== call,
  );
  return citeEvent(reused, ({ node }) => `${node} used a sequence number again`);
}

/** Finds a server whose faulty clock stopped, or that started an election or lost its lead. */
export function findUntimelyServer(run: FaultyRun): string | null {
  const frozen = selectEvents(run, { kind: 'clock', data: { ppm: FROZEN_CLOCK_PPM } });
  if (frozen.length > 0) return citeEvent(frozen[0], ({ node }) => `${node}’s clock stopped`);
  const change = run.events.findLast(({ kind, type, node }) => {
    const isChange = kind === 'fact' && (type === 'stands' || type === 'resigns');
    return isChange && run.faults.some((fault) => fault.node === node);
  });
  return citeEvent(
    change,
    ({ node, type }) => `${node} ${type === 'stands' ? 'started an election' : 'stepped down'}`,
  );
}

/** Finds a server that no connected majority includes. */
export function findExcludedServer(run: FaultyRun, server: NodeId): string | null {
  const { end } = run;
  if (!end.isRunning(server)) return `${server} is not running at the end.`;
  const peers = selectNodes(run, 'S*').filter((node) => end.isRunning(node));
  const lost = peers.find((node) => !end.isConnected(node, server));
  return lost ? `${server} is still cut off from ${lost} at the end.` : null;
}

/** A lease is a tenth shorter than the election timeout, and two clocks may drift apart. */
const TOLERATED_PPM = 50_000;

export function findWrongRate(run: FaultyRun): string | null {
  const changes = selectEvents(run, { kind: 'clock' });
  for (const { node, data } of changes) {
    const { ppm = 0, timers } = getFields(data);
    const drift = Math.abs(Number(ppm));
    if (timers) return `${node}’s timers jumped.`;
    if (drift > TOLERATED_PPM) return `${node}’s clock drifted by ${Math.round(drift / 10_000)}%.`;
  }
  // The other faults of clocks are timers that fire early.
  return run.faults.length > changes.length ? '' : null;
}

/** Finds a late message, other than one to a server that was down. */
export function findSlowServer(run: FaultyRun): string | null {
  const changes = run.events.filter(({ kind }) => kind === 'crash' || kind === 'restart');
  const sends = run.sends.filter(({ peer, at }) => {
    const last = changes.findLast((one) => one.node === peer && one.at <= at + PROMPTLY);
    return last?.kind !== 'crash';
  });
  return findLateMessage(PROMPTLY)({ ...run, sends });
}

const PROMPTLY = ms(10);

/** A missing majority would explain the lack of a leader by itself. */
export function findNoLeader(run: FaultyRun): string | null {
  if (findMissingVoters(run) !== null) return null;
  const isLeader = (server: NodeId): boolean => {
    const last = run.events.findLast(({ node, kind, type }) => {
      return node === server && (kind === 'crash' || type === 'leads' || type === 'resigns');
    });
    return last?.type === 'leads' && run.end.isRunning(server);
  };
  return selectNodes(run, 'S*').some(isLeader) ? null : 'No server is leader at the end.';
}

/** A client saves its command's number first. If it crashes then, it skips that command. */
export function findUnsentCommand(run: FaultyRun): string | null {
  const crash = selectEvents(run, { kind: 'crash' }).find(({ node, index }) => {
    const last = run.events.findLast((one) => {
      return one.index < index && one.node === node && ['persist', 'send'].includes(one.kind);
    });
    return last?.kind === 'persist' && last.part === 'client';
  });
  return citeEvent(crash, ({ node }) => `${node} crashed before it had sent its command`);
}
