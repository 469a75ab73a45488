/** Stalls: who waits for what. They come from open calls, locks, scripts and elections. */
import { getOrAdd } from '../../../../base/get-or-add.ts';
import { getFields, type Fields } from '../../../../base/text/fields.ts';
import { count, formatAlternatives, formatList } from '../../../../base/text/format.ts';
import { formatRoundedTime, type Micros } from '../../../../base/time.ts';
import type { ResourceRequest } from '../../../../checkers/waiting/wait-for.ts';
import { getTermName } from '../../../../trace/words/term.ts';
import { listWaits } from '../../../../trace/words/user-script.ts';
import type { Call } from '../narrator.ts';
import { nameNode, nameNodes } from '../node-words.ts';
import { nameCall } from '../tell-calls.ts';
import type { Telling } from '../telling.ts';
import type { Baseline } from './baseline.ts';
import {
  describeLastExchange,
  findFirstStop,
  findObstacle,
  hasOutage,
  type Statement,
} from './causes.ts';
import type { Ledger } from './ledger.ts';

export interface Moment {
  readonly now: Micros;
  /** True if nothing more happens unless the user acts. */
  readonly isAtRest: boolean;
  /** True from the end of the lesson's ordinary run on. */
  readonly isOver: boolean;
  /** A wait of this length is long. */
  readonly patience: Micros;
  readonly baseline: Baseline;
}

/** One part of an outcome. */
export interface Finding extends Statement {
  /** Its causes, the most important first. */
  readonly details: readonly Statement[];
  /** True if the run without the user's faults has it too. */
  readonly isShared?: boolean;
  /** A few words for the header. */
  readonly stall?: string;
}

const MAX_NAMES_LENGTH = 52;
/** A candidate that has lost this many elections is in a loop. */
const MIN_CANDIDACIES = 3;

/** The most important comes first. */
export function listStalls(moment: Moment, ledger: Ledger, telling: Telling): Finding[] {
  return [findStuckCalls(moment, ledger, telling), findFailedElections(ledger, telling)].filter(
    (one) => one !== null,
  );
}

/** "P1 and P3 wait for “decision”". It leaves out a server that waits for its next request. */
export function findScriptWaits(
  ledger: Ledger,
  { scene }: Telling,
  listsAll: boolean,
): Finding | null {
  const waiters = new Map<string, Set<string>>();
  for (const node of scene.nodes.filter((one) => scene.getStatus(one) === 'up')) {
    for (const [, wait] of listWaits(scene.listParts(node)[0]?.context['$runtime'])) {
      const types = [wait['types'] ?? []].flat().map(String);
      if (types.length === 0 || !(listsAll || isBlocked(node, wait, types, ledger))) continue;
      const awaited = formatAlternatives(types.map((type) => `“${type}”`));
      getOrAdd(waiters, awaited, () => new Set()).add(node);
    }
  }
  const [first, ...details] = [...waiters].map(([awaited, nodes]) => {
    const text = `${nameNodes([...nodes])} ${nodes.size > 1 ? 'wait' : 'waits'} for ${awaited}.`;
    return { text, events: [] };
  });
  const { size } = new Set([...waiters.values()].flatMap((nodes) => [...nodes]));
  const stall = `${count(size, 'node')} ${size > 1 ? 'are' : 'is'} blocked`;
  return first ? { ...first, details: details.slice(0, 2), stall } : null;
}

/** True if the awaited message has been stopped, or the node has begun an exchange for it. */
function isBlocked(node: string, wait: Fields, types: readonly string[], ledger: Ledger): boolean {
  if ('callId' in wait || Object.keys(getFields(wait['received'] ?? null)).length > 0) return true;
  if (ledger.stops.all.some(({ last }) => last.node === node && types.includes(last.type)))
    return true;
  return ledger.sent.has(node) && !types.some((type) => ledger.received.get(node)?.has(type));
}

function findStuckCalls(moment: Moment, ledger: Ledger, telling: Telling): Finding | null {
  const { scene } = telling;
  const hasFault = hasOutage(ledger, scene) || ledger.dropped.length > 0;
  const stuck = scene.calls.flatMap((call) => {
    if (ledger.isRoutine(call)) return [];
    const isPaused = scene.getStatus(call.node) === 'paused';
    const obstacle = isPaused ? null : findObstacle(call.begin, ledger, telling);
    // The lesson's end is no deadline for the user's own command.
    const isSuspect = hasFault || (moment.isOver && !call.command);
    const isLong = isSuspect && moment.now - call.begin.at >= moment.patience;
    // A socket may keep the request until it can connect.
    const peers = [...(ledger.sent.get(call.node)?.keys() ?? [])].filter(
      (one) => one !== call.node,
    );
    const isAlone = peers.length > 0 && !peers.some((peer) => scene.canReach(call.node, peer));
    const isStuck = moment.isAtRest || isPaused || isLong || isAlone || obstacle?.isTotal;
    return isStuck ? [{ call, obstacle }] : [];
  });
  const calls = stuck.map(({ call }) => call);
  const [first] = calls;
  if (!first) return null;
  const isPaused = scene.getStatus(first.node) === 'paused';
  const { obstacle } = stuck.find((one) => one.obstacle) ?? {};
  const hints = isPaused ? [] : [describeLastExchange(first.begin, ledger) ?? []].flat();
  // Without the user's faults, the same call may wait for another reason.
  const isEdited = obstacle?.events.some((event) => {
    return (scene.findEvent(event)?.at ?? 0) >= ledger.firstEditedAt;
  });
  const isShared = !isEdited && calls.every((call) => moment.baseline.isLeftOpen(call));
  const stop = obstacle || isShared ? [] : findFirstStop(ledger, telling);
  const causes = obstacle ? [obstacle] : [...hints, ...stop];
  const isOne = calls.length === 1;
  const stopped = isOne ? 'is stuck' : 'are stuck';
  const since = formatRoundedTime(first.begin.at);
  const waiting = isOne ? `has waited since ${since}` : 'get no answer';
  const verb = moment.isAtRest ? stopped : isOne ? 'waits' : 'wait';
  return {
    text: `${nameCalls(calls, telling)} ${moment.isAtRest ? stopped : waiting}.`,
    events: calls.map(({ begin }) => begin.index),
    details: [...describeMinority(ledger, telling), ...causes],
    isShared,
    stall: `${count(calls.length, 'call')} ${verb}`,
  };
}

/** A server's cluster is the nodes of its group to which it has sent messages in its term. */
function describeMinority(ledger: Ledger, { scene }: Telling): Statement[] {
  const leader = ledger.findLeader();
  const candidates = [...ledger.candidacies.byNode.values()];
  const running = candidates.filter(({ node }) => scene.getStatus(node) === 'up');
  const shares = (leader ? [leader] : running).map(({ node, index }) => {
    const { group } = ledger.nodes.find(({ name }) => name === node) ?? {};
    const members = ledger.nodes.filter((one) => {
      const isPeer = (ledger.sent.get(node)?.get(one.name) ?? -1) > index && one.group === group;
      return isPeer || one.name === node;
    });
    const reached = members.filter(({ name }) => scene.canReach(node, name)).length;
    return { node, reached, all: members.length };
  });
  const [best] = shares.sort((a, b) => b.reached - a.reached);
  if (!best || shares.some(({ reached, all }) => 2 * reached > all)) return [];
  const name = nameNode(best.node);
  const subject = leader ? `The leader, ${name},` : `There is no leader, and ${name}`;
  return [{ text: `${subject} reaches only ${best.reached} of ${best.all} servers.`, events: [] }];
}

function nameCalls(calls: readonly Call[], telling: Telling): string {
  const names = new Set(calls.map((call) => nameCall(call, telling)));
  const listed = formatList([...names]);
  const isBrief = names.size === calls.length && listed.length <= MAX_NAMES_LENGTH;
  if (calls.length === 1 || isBrief) return listed;
  const clients = nameNodes([...new Set(calls.map(({ node }) => node))]);
  return `${calls.length} calls${clients.length <= MAX_NAMES_LENGTH ? ` of ${clients}` : ''}`;
}

export function findLockWait(moment: Moment, ledger: Ledger, { scene }: Telling): Finding | null {
  const { locks, crashes } = ledger;
  const waiters = locks.pendingRequests.filter(({ node, at }) => {
    const isLong = moment.isAtRest || moment.now - at >= moment.patience;
    return isLong && scene.getStatus(node) === 'up';
  });
  const [first] = waiters;
  if (!first) return null;
  const { resource } = first;
  const same = waiters.filter((one) => one.resource === resource);
  // A server that restarts has forgotten the locks that it granted.
  const holders = locks.holdersOf(resource).filter(({ by, node, event }) => {
    return by === node || (crashes.get(node)?.index ?? -1) < event;
  });
  const holds = holders.length > 1 ? 'have not released' : 'has not released';
  const names = nameParties(holders);
  const isNamesake = names === nameParties(same) && holders[0]?.by !== first.by;
  const held = names && `, which ${isNamesake ? `another ${names}` : names} ${holds}`;
  const isThread = scene.nodes.length > 1 && !scene.nodes.includes(first.by);
  const place = isThread ? `At ${nameNode(first.node)}, ` : '';
  const verb = same.length > 1 ? 'wait' : 'waits';
  return {
    text: `${place}${nameParties(same)} ${verb} for ${resource}${held}.`,
    events: [...same, ...holders].map(({ event }) => event),
    details: [],
    stall: `${count(same.length, 'request')} ${same.length > 1 ? 'are' : 'is'} blocked`,
  };
}

/** A thread or a job has a name such as `A/worker` or `A: Q`. */
function nameParties(requests: readonly ResourceRequest[]): string {
  return formatList(requests.map(({ by }) => nameNode(by.replace(/^.*(?:\/|: )/, ''))));
}

function findFailedElections(ledger: Ledger, telling: Telling): Finding | null {
  const { scene, guide } = telling;
  const { count: tries, byNode } = ledger.candidacies;
  const isUp = (node: string) => scene.getStatus(node) === 'up';
  const candidates = [...byNode.values()].filter(({ node }) => isUp(node));
  const [first] = candidates;
  if (!first || tries < MIN_CANDIDACIES || ledger.findLeader()) return null;
  const term = Math.max(...candidates.map(({ data }) => Number(getFields(data)['term'])));
  const names = nameNodes(candidates.map(({ node }) => node).sort());
  const latest = `${getTermName(guide, first.node)} ${term}`;
  const text = `${names} stood for election without winning, up to ${latest}.`;
  return {
    text: 'No leader is elected.',
    events: [],
    details: [
      { text, events: candidates.map(({ index }) => index) },
      ...describeMinority(ledger, telling),
    ],
    stall: 'No leader',
  };
}
