/** Causes of an outcome: the message that a node lacks, and the faults of the run. */
import { count } from '../../../../base/text/format.ts';
import { asPartition, separates } from '../../../../network/partitions.ts';
import type { TraceEvent } from '../../../../trace/event.ts';
import { stateFault } from '../../../../trace/faults/descriptors.ts';
import type { Scene } from '../narrator.ts';
import { describeAbsence, nameNode, nameNodes } from '../node-words.ts';
import type { Telling } from '../telling.ts';
import type { Ledger } from './ledger.ts';

/** A sentence with the events that it rests on. Another that rests on no more is needless. */
export interface Statement {
  readonly text: string;
  readonly events: readonly number[];
}

interface Obstacle extends Statement {
  /** True if the node has no other request that may still be answered, as a quorum's may. */
  readonly isTotal: boolean;
}

/** The search for an obstacle follows requests through this many nodes. */
const MAX_HOPS = 4;
const MAX_NAMED_DROPS = 2;

/**
 * Finds a message since an event that has not got through, or whose receiver cannot answer. The
 * search starts at a node, and follows its unanswered requests.
 * @param request the id of the awaited call, or ''
 */
export function findObstacle(
  { node: start, index: since, request }: Pick<TraceEvent, 'node' | 'index' | 'request'>,
  ledger: Ledger,
  telling: Telling,
): Obstacle | null {
  const fates = ledger.stops.all.flatMap(({ first, last }) => {
    const isOfCall = request !== '' && last.request === request;
    return (isOfCall ? [last] : [first, last]).find(({ cause }) => cause > since) ?? [];
  });
  const isOwn = (event: TraceEvent) => Number(request !== '' && event.request === request);
  fates.sort((a, b) => isOwn(a) - isOwn(b) || a.cause - b.cause);
  const reached = new Set([start]);
  for (const node of reached) {
    const unanswered = ledger.stops.listUnanswered(node).filter(({ index }) => index > since);
    const isLost = ({ peer }: TraceEvent) =>
      !telling.scene.canReach(node, peer) ||
      fates.some((one) => [one.node, one.peer].includes(peer));
    const isTotal = node === start && unanswered.every(isLost);
    const fate = fates.findLast((one) => one.node === node || one.peer === node);
    if (fate) return { ...describeStop(fate, ledger, telling), isTotal };
    for (const send of unanswered) {
      const silence = describeSilence(send, ledger, telling);
      if (silence) return { ...silence, isTotal };
      if (reached.size < MAX_HOPS) reached.add(send.peer);
    }
  }
  return null;
}

/** Returns the oldest message that a fault still stops, or else the first that the user's lost. */
export function findFirstStop(ledger: Ledger, telling: Telling): Statement[] {
  const stop = ledger.stops.all.find(({ first }) => first.why !== 'loss');
  const hasFault = hasOutage(ledger, telling.scene) || ledger.dropped.length > 0;
  const fate = stop && hasFault ? stop.first : ledger.firstLoss;
  return fate ? [describeStop(fate, ledger, telling)] : [];
}

/** @param fate the event that stopped the message */
function describeStop(fate: TraceEvent, ledger: Ledger, telling: Telling): Statement {
  const { kind, why, node, peer, cause, index } = fate;
  const { scene } = telling;
  const own = ledger.nameMessage(peer, cause);
  const message = `${own} to ${nameNode(node)}`;
  const say = (text: string, ...faults: (TraceEvent | undefined)[]): Statement => {
    return { text, events: [cause, index, ...faults.flatMap((one) => one?.index ?? [])] };
  };
  if (why === 'you') return say(`You ${kind === 'lose' ? 'dropped' : 'are holding'} ${message}.`);
  const crash = ledger.crashes.get(node);
  if (why === 'partition' && kind === 'lose') return say(`A partition dropped ${message}.`);
  if (scene.getStatus(node) === 'down')
    return say(`${nameNode(node)} is down, and has not handled ${own}.`, crash);
  if (why === 'down' || (crash && crash.index > cause))
    return say(`${nameNode(node)} crashed, and lost ${own}.`, crash);
  if (kind === 'deliver')
    return say(`${nameNode(node)} is paused, and has not handled ${own}.`, ledger.pauses.get(node));
  if (kind === 'lose')
    return say(`${message} was lost${why === 'reset' ? ' with a broken connection' : ''}.`);
  return scene.isCut(peer, node)
    ? say(`A partition holds ${message}.`)
    : say(`${message} was held up, and has not arrived yet.`);
}

/**
 * Lists the faults that are in force, and then the past ones, which may have lost something.
 * @param known the events that other sentences have told
 */
export function listFaults(
  ledger: Ledger,
  telling: Telling,
  known: readonly number[],
): Statement[] {
  const { scene } = telling;
  const { crashes, pauses, partitions, dropped, healed } = ledger;
  const isNew = ({ index }: TraceEvent) => !known.includes(index);
  const select = (faults: Iterable<TraceEvent>, status: string) => {
    return [...faults].filter((one) => isNew(one) && scene.getStatus(one.node) === status);
  };
  const held = scene.held.filter(isNew).map(({ index }) => index);
  const drops = dropped.filter(isNew);
  const running = scene.nodes.filter((node) => scene.getStatus(node) !== 'down');
  const cuts = partitions.filter(isNew).filter(({ data }) => {
    return running.some((from) => running.some((to) => separates(asPartition(data), from, to)));
  });
  return [
    ...describeNodes(select(crashes.values(), 'down'), (verb) => `${verb} down`),
    ...describeNodes(select(pauses.values(), 'paused'), (verb) => `${verb} paused`),
    ...cuts.map((one) => describePartition(one, scene, false)),
    ...(held.length > 0
      ? [{ text: `You hold ${count(held.length, 'message')}.`, events: held }]
      : []),
    ...(drops.length > MAX_NAMED_DROPS
      ? [{ text: `You dropped ${dropped.length} messages.`, events: [] }]
      : drops.map((one) => describeStop(one, ledger, telling))),
    ...describeNodes(select(crashes.values(), 'up'), () => 'crashed and restarted'),
    ...describeNodes(select(pauses.values(), 'up'), (_, past) => `${past} paused for a time`),
    ...(healed && partitions.length === 0 ? [describePartition(healed, scene, true)] : []),
  ];
}

/** Says what a call last sent or heard, if no fault stands in its way. */
export function describeLastExchange(
  { node, index }: TraceEvent,
  ledger: Ledger,
): Statement | null {
  const heard = [...(ledger.received.get(node)?.values() ?? [])].at(-1);
  const [send] = ledger.stops.listUnanswered(node).sort((a, b) => b.index - a.index);
  if (send && send.index > Math.max(index, heard?.index ?? 0)) {
    const text = `${nameNode(send.peer)} has not answered ${ledger.nameMessage(node, send.index)}.`;
    return { text, events: [send.index] };
  }
  if (!heard || heard.index < index) return null;
  const message = ledger.nameMessage(heard.peer, heard.cause);
  return { text: `${nameNode(node)} last received ${message}.`, events: [heard.cause] };
}

/** True while a node is down or paused, or a link is cut. */
export function hasOutage({ partitions }: Ledger, scene: Scene): boolean {
  const isStopped = scene.nodes.some((node) => scene.getStatus(node) !== 'up');
  return isStopped || partitions.length > 0 || scene.held.length > 0;
}

function describeSilence(send: TraceEvent, ledger: Ledger, telling: Telling): Statement | null {
  const { node, peer, index } = send;
  const { scene } = telling;
  const absence = describeAbsence(scene, peer, node);
  const crash = ledger.crashes.get(peer);
  if (absence === '' && (!crash || crash.index < index)) return null;
  const message = ledger.nameMessage(node, index);
  const status = absence === '' ? 'down' : scene.getStatus(peer);
  const stop = { up: undefined, down: crash, paused: ledger.pauses.get(peer) }[status];
  const cuts = ledger.partitions.filter(({ data }) => separates(asPartition(data), node, peer));
  const events = [send, ...(stop ? [stop] : []), ...cuts].map((one) => one.index);
  const state = absence === '' ? 'crashed before it' : `is ${absence}, and has not`;
  return { text: `${nameNode(peer)} ${state} answered ${message}.`, events };
}

function describeNodes(
  faults: readonly TraceEvent[],
  say: (present: string, past: string) => string,
): Statement[] {
  if (faults.length === 0) return [];
  const names = nameNodes(faults.map(({ node }) => node));
  const text = `${names} ${faults.length > 1 ? say('are', 'were') : say('is', 'was')}.`;
  return [{ text, events: faults.map(({ index }) => index) }];
}

function describePartition(event: TraceEvent, { nodes }: Scene, hasHealed: boolean): Statement {
  const wall = asPartition(event.data);
  const events = hasHealed ? [] : [event.index];
  const sides = wall.type === 'groups' ? wall.groups.toSorted((a, b) => a.length - b.length) : [];
  const isSplit = sides.length === 2 && sides.flat().length === nodes.length;
  const side = wall.type === 'isolate' ? [wall.node] : isSplit && sides[0];
  if (!side) {
    const text = stateFault({ type: 'partition', wall }, { nameNodes, isBrief: true });
    return { text: hasHealed ? 'A partition has healed.' : `${text}.`, events };
  }
  const [present, past] = side.length > 1 ? ['are', 'were'] : ['is', 'was'];
  const state = hasHealed ? `${past} cut off for a time` : `${present} cut off`;
  return { text: `${nameNodes(side)} ${state}.`, events };
}
