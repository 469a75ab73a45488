/**
 * Node state as plain data, for model checking. A description holds everything that determines the
 * node's future behaviour, but no times, event indexes, or message and timer counts. Two nodes with
 * the same description react identically to every input.
 *
 * A `Description<T>` must list every field of `T`, so a new field does not compile until it is
 * included or explicitly omitted.
 */
import { cacheCanonical, toMultiset, type LooseJson } from '../../base/json.ts';
import { RANDOM_COUNTER } from '../world/decisions.ts';
import type { PendingAction } from '../world/perform.ts';
import { RANDOM } from '../parts/part.ts';
import { readHistory, readState, type MachineState } from '../parts/stepper.ts';
import type { ThreadCall } from '../world/thread-calls.ts';
import type {
  Mail,
  NodeState,
  PartState,
  SuspendedStep,
  ThreadState,
  World,
} from '../world/world.ts';
import { listConnectedPeers, listAllParts, type Entry } from './node.ts';

type Description<T> = { readonly [Field in keyof T]: LooseJson };

/** Marks a field that is constant, derived or irrelevant. */
const OMITTED = undefined;

/** @param entries the node's entries in the event queue */
export function describeNode(world: World, node: NodeState, entries: readonly Entry[]): LooseJson {
  const fields: Description<NodeState> = {
    name: node.name,
    spec: OMITTED,
    index: OMITTED,
    parts: Object.fromEntries(listAllParts(node).map((part) => [part.name, describePart(part)])),
    threads: node.threads.map(describeThread),
    running: node.running,
    paused: node.paused,
    late: node.late.map(describeEntry),
    opened: OMITTED,
    lives: node.lives,
    clock: node.clock.offset,
    sync: node.sync.high > 0,
    operations: node.operations,
    process: node.process,
    counters: Object.fromEntries([...node.counters].filter(([what]) => affectsState(node, what))),
  };
  const connected = toMultiset(listConnectedPeers(world, node).map(({ name }) => name));
  const planned = toMultiset(entries.map(({ action }) => describeEntry(action)));
  const calls = listThreadCalls(entries).map(describeEntry);
  return Object.assign(fields, { connected, planned, calls });
}

/** Returns the in-flight calls between a node's threads, in FIFO order. */
export function listThreadCalls(entries: readonly Entry[]): ThreadCall[] {
  const calls = entries.map(({ action }) => action).filter((what) => what.happens === 'threadCall');
  return calls.sort((a, b) => a.n - b.n);
}

/** Describes a pending action of a node. Actions from before a crash have no effect. */
export function describeEntry(what: PendingAction): LooseJson {
  switch (what.happens) {
    case 'timer':
      return what.label;
    case 'start':
      return [what.happens, what.node.name];
    case 'respawn':
      return [what.happens, what.node.name, what.life];
    case 'served':
      return [what.happens, what.thread.node.name, what.life, what.thread.name];
    case 'threadCall':
      return [what.happens, what.life, describeMail(what.mail)];
    case 'synced': {
      const { part, image, step, life } = what;
      const steps = [part.thread.waiting, ...part.thread.syncing];
      const waits = steps.findIndex((rest) => rest?.stepContext.step === step);
      return [what.happens, part.address, life, part.unsynced.indexOf(image), waits];
    }
    default:
      return what.happens;
  }
}

/** For a closed instance, describes only what it left on disk. */
function describePart(part: PartState): Description<PartState> | undefined {
  const { snapshot, durable, operation } = part;
  const isOpen = part.node.parts.includes(part);
  if (!isOpen && durable === null) return OMITTED;
  return {
    spec: OMITTED,
    name: isOpen,
    node: OMITTED,
    thread: OMITTED,
    address: OMITTED,
    index: OMITTED,
    mayBlock: OMITTED,
    snapshot: snapshot && describeSnapshot(part, snapshot),
    durable: durable && withSets(part, durable),
    blank: durable === null && part.blank ? withSets(part, part.blank) : OMITTED,
    unsynced: part.unsynced,
    timers: OMITTED,
    operation: operation && [operation.n, operation.type, operation.key, operation.request],
  };
}

/** A machine's state is immutable and recurs in many nodes. It is most of a node's text. */
const SNAPSHOTS = new WeakMap<MachineState, DescribedSnapshot>();

interface DescribedSnapshot {
  readonly sets: PartState['spec']['sets'];
  readonly description: LooseJson;
}

function describeSnapshot(part: PartState, snapshot: MachineState): LooseJson {
  const { sets } = part.spec;
  const known = SNAPSHOTS.get(snapshot);
  if (known && known.sets === sets) return known.description;
  const { value, context } = readState(snapshot);
  const description = cacheCanonical([value, withSets(part, context), readHistory(snapshot)]);
  SNAPSHOTS.set(snapshot, { sets, description });
  return description;
}

function withSets(part: PartState, data: LooseJson): LooseJson {
  const { sets } = part.spec;
  if (!sets || typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map((item: LooseJson) => withSets(part, item));
  const fields = Object.entries(data).map(([field, value]: [string, LooseJson]) => {
    return [
      field,
      Array.isArray(value) && sets.includes(field) ? toMultiset(value) : withSets(part, value),
    ];
  });
  return Object.fromEntries(fields);
}

function describeThread(thread: ThreadState): Description<ThreadState> {
  return {
    name: OMITTED,
    node: OMITTED,
    starts: thread.starts.map(({ part, opened }) => [part.name, opened]),
    calls: thread.calls.map(describeMail),
    inbox: thread.inbox.map(describeMail),
    busy: thread.busy && describeMail(thread.busy),
    waiting: thread.waiting && describeSuspendedStep(thread.waiting),
    syncing: thread.syncing.map(describeSuspendedStep),
    blocking: toMultiset(thread.blocking.map(({ part }) => part.name)),
    awake: OMITTED,
  };
}

/** The input already contains the type, sender, request id and reply address. */
function describeMail({ part, input, timer }: Mail): LooseJson {
  return [part.address, input, timer?.label];
}

function describeSuspendedStep({
  stepContext,
  effects,
  next,
  within,
  freed,
  for: what,
}: SuspendedStep): LooseJson {
  const { part, replyTo, request, locks } = stepContext;
  // Effects are plain data. Their interfaces just lack an index signature.
  const rest = effects
    .slice(next)
    .map((effect) => [effect.type, 'params' in effect && effect.params]);
  const replyAddress = replyTo && `${replyTo.node.name}/${replyTo.part}`;
  return [part.name, replyAddress, request, locks, rest as LooseJson, within, freed, what];
}

/**
 * True if the counter numbers draws that affect a state machine or a disk. Other counters affect
 * only timing.
 */
function affectsState(node: NodeState, counter: string): boolean {
  if (counter.startsWith('torn ') || counter.startsWith(RANDOM_COUNTER)) return true;
  if (!counter.startsWith('reads ')) return false;
  return listAllParts(node).some(({ address, spec }) => {
    const prefix = `reads ${address} `;
    return (
      counter.startsWith(prefix) && spec.reads?.[counter.slice(prefix.length)]?.includes(RANDOM)
    );
  });
}
