/**
 * Claims about process startup, exit and rejoining. They are checked on operations, facts and
 * crashes.
 */
import { formatList, count, formatEach } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver, type Observer } from '../../../../sim-core/checkers/claims/observer.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { NON_RESTART_EXIT_CODE } from '../nodes/errors.ts';
import { checkEachEvent, checkCalls, type FinalCalls } from './call-claims.ts';
import { CallLog, listWork, type CallRecord } from './call-log.ts';
import { DEAD_PEER_EVENTS, DeadPeers, describeDeadPeer } from './dead-peers.ts';
import * as words from './process-claim-words.ts';

/** Returns the exit code if the event is a process exiting by itself, or null. */
function getExitCode({ kind, data }: TraceEvent): number | null {
  const { exit = null } = (data ?? {}) as { readonly exit?: number };
  return kind === 'crash' ? exit : null;
}

function exits(
  claim: ClaimInfo,
  matches: (node: NodeId, code: number) => boolean,
  holdsText = 'No process exited by itself.',
): Claim {
  const observer = (): Observer<Judgement | null> => {
    // A process that exits during discovery has not read any message.
    const joining = new Set<NodeId>();
    return {
      eventKinds: ['crash', 'begin', 'end'],
      state: () => joining,
      see(event) {
        const { kind, type, node, index } = event;
        if (kind === 'begin' && type === 'Proxy') joining.add(node);
        if (kind === 'end' && type === 'Proxy') joining.delete(node);
        const code = getExitCode(event);
        if (code === null || joining.has(node) || !matches(node, code)) return null;
        return violated(`${node}’s process exited with code ${code}.`, [index]);
      },
    };
  };
  return checkEachEvent(claim, observer, holdsText);
}

export function masterExits(master: NodeId): Claim {
  const matches = (node: NodeId, code: number) => node === master && code === NON_RESTART_EXIT_CODE;
  return exits(words.MASTER_EXITS, matches, `No worker’s message made ${master} exit.`);
}

export function workerExits(master: NodeId): Claim {
  return exits(
    words.WORKER_EXITS,
    (node) => node !== master,
    'No worker’s process exited by itself.',
  );
}

export function loopEnds(): Claim {
  return exits(words.LOOP_ENDS, () => true);
}

export function givesUp(): Claim {
  const observer = statelessObserver(['end'], (event) => {
    const { error = '' } = (event.data ?? {}) as { readonly error?: string };
    if (event.kind !== 'end' || event.type !== 'Proxy' || event.why !== 'fail') return null;
    return violated(`${event.node} did not find its peers and gave up: ${error}.`, [event.index]);
  });
  return checkEachEvent(words.GIVES_UP, observer, 'No process gave up looking for its peers.');
}

/** @param expected the number of workers that the master needs */
export function startsWithFewer(master: NodeId, expected: number): Claim {
  const findStart = ({ all }: CallLog) =>
    all.find(({ name, node, outcome }) => name === 'Proxy' && node === master && outcome === 'ok');
  const getListedPeers = (calls: CallLog) => (findStart(calls)?.value ?? []) as readonly NodeId[];
  const judge = ({ calls }: FinalCalls) => {
    const start = findStart(calls);
    const listed = getListedPeers(calls);
    if (!start) return holds(`${master} never started.`, 0);
    if (listed.length >= expected) {
      return holds(`${master} started with ${count(listed.length, 'worker')}.`, 1);
    }
    const found = listed.length === 0 ? 'none' : `${formatList(listed)} only`;
    const sentence = `${master} needs ${count(expected, 'worker')}, but started with ${found}.`;
    return violated(sentence, [start.ended], 1);
  };
  return checkCalls(words.STARTS_WITH_FEWER, judge, (calls) => getListedPeers(calls).length);
}

export function allAreRegistered(nodes: readonly NodeId[]): Claim {
  return {
    ...words.ALL_ARE_REGISTERED,
    memory: { eventKinds: ['committed'] },
    monitor() {
      const seen = new Map<NodeId, number>();
      return {
        see(event) {
          const written = readFact(event, 'committed')?.value;
          if (!Array.isArray(written)) return;
          // The value is a Redis hash of names and addresses.
          for (const [name] of written as readonly (readonly [NodeId, string])[]) {
            if (!seen.has(name)) seen.set(name, event.index);
          }
        },
        state: () => serializeState(toKeySet(seen)),
        verdict(run) {
          const missing = nodes.filter((name) => !seen.has(name));
          const witness = toWitness(nodes.flatMap((name) => seen.get(name) ?? []));
          if (missing.length === 0)
            return holds('All processes have registered in Redis.', nodes.length, witness);
          return judgeMissingEvent(`${formatList(missing)} never registered in Redis.`, run, {
            witness,
          });
        },
      };
    },
  };
}

// Returns the work operations for a task. An operation's key names its task.

function findWork({ all }: CallLog, task: string): readonly CallRecord[] {
  return all.filter(({ name, key }) => name === 'work' && key === task);
}

/** Example: "Task 1 and task 2 were never started." */
function describeUnstarted(tasks: readonly string[]): string {
  const names = formatList(tasks);
  const were = tasks.length === 1 ? 'was' : 'were';
  return `${names.slice(0, 1).toUpperCase()}${names.slice(1)} ${were} never started.`;
}

/** Returns the payload that a program passes to its proxy to send. */
function getSentPayload({ kind, peerPart, data }: TraceEvent): string {
  if (kind !== 'call' || peerPart !== 'proxy') return '';
  const { message } = (data ?? {}) as { readonly message?: { readonly payload?: unknown } };
  return String(message?.payload ?? '');
}

/** @param tasks task names; a task that the master never sends does not count as lost */
export function taskLost(tasks: readonly string[]): Claim {
  return {
    ...words.TASK_LOST,
    memory: { eventKinds: ['begin', 'call'], isAboutTheEnd: true },
    monitor() {
      const calls = new CallLog();
      const sent = new Set<string>();
      return {
        see(event) {
          calls.see(event);
          sent.add(getSentPayload(event));
        },
        state: () => tasks.map((task) => [sent.has(task), findWork(calls, task).length > 0]),
        verdict(run) {
          const sentTasks = tasks.filter((task) => sent.has(task));
          const lost = sentTasks.filter((task) => findWork(calls, task).length === 0);
          if (lost.length > 0)
            return judgeMissingEvent(describeUnstarted(lost), run, {
              premises: sentTasks.length,
              subjects: lost,
            });
          const sentence = `${formatEach(sentTasks.length, 'task', 'started')}.`;
          return holds(sentTasks.length === 0 ? 'No task was sent.' : sentence, sentTasks.length);
        },
      };
    },
  };
}

export function executedTwice(tasks: readonly string[]): Claim {
  return checkCalls(words.EXECUTED_TWICE, ({ calls }, onBreach) => {
    let broken: Judgement | null = null;
    for (const task of tasks) {
      const [first, second] = findWork(calls, task).filter(({ outcome }) => outcome === 'ok');
      if (!first || !second) continue;
      const by =
        first.node === second.node ? `${first.node}, twice` : `${first.node} and ${second.node}`;
      const found = violated(
        `${task} was done by ${by}.`,
        [first.ended, second.ended],
        tasks.length,
      );
      broken = keepFirst(broken, found, onBreach);
    }
    if (broken) return broken;
    const done = tasks.filter((task) => findWork(calls, task).length > 0).length;
    return holds(done === 0 ? 'No task was done.' : 'No task was done twice.', done);
  });
}

/** @param tasks in the order of sending */
export function outOfOrder(tasks: readonly string[]): Claim {
  const getStartOrder = ({ all }: CallLog) =>
    all.flatMap(({ name, key }) => (name === 'work' ? [key] : []));
  const judge = ({ calls }: FinalCalls, onBreach?: BreachListener) => {
    let broken: Judgement | null = null;
    const begun = tasks.flatMap((task) => findWork(calls, task).slice(0, 1));
    for (const [index, next] of begun.entries()) {
      const before = begun
        .slice(0, index)
        .find((one) => one.begun > next.begun && !isSentLater(one, next));
      if (!before) continue;
      const sentence = `The worker started ${next.key} before the earlier ${before.key}.`;
      const found = violated(sentence, [next.begun, before.begun], begun.length);
      broken = keepFirst(broken, found, onBreach, next.begun);
    }
    if (broken) return broken;
    const holdsText = 'The tasks started in the order they were sent.';
    return holds(begun.length === 0 ? 'No task was started.' : holdsText, begun.length);
  };
  return checkCalls(words.OUT_OF_ORDER, judge, getStartOrder);
}

/** Compares session numbers, because a restarted master sends its first tasks again. */
function isSentLater(one: CallRecord, other: CallRecord): boolean {
  const getSession = ({ request }: CallRecord) => Number(/#(\d+)/.exec(request)?.[1] ?? 0);
  return getSession(one) > getSession(other);
}

export function workerIsOnline(workers: readonly NodeId[]): Claim {
  return checkCalls(words.WORKER_IS_ONLINE, ({ calls, run }) => {
    const done = workers
      .flatMap((name) => listWork(calls, name))
      .find(({ outcome }) => outcome === 'ok');
    if (done) return holds(`${done.node} has done ${done.key}.`, 1, [done.ended]);
    return judgeMissingEvent('No worker finished a task.', run);
  });
}

/** @param task the broadcast's payload */
export function broadcastIsMissed(workers: readonly NodeId[], task: string): Claim {
  return checkedAtEnd(
    checkCalls(words.BROADCAST_IS_MISSED, ({ calls, dead }) => {
      const broadcast = calls.all.find(({ name }) => name === 'broadcast');
      if (!broadcast) return holds('No blocking broadcast was made.', 0);
      const recipients = findWork(calls, task).map(({ node }) => node);
      // A worker that was still starting has missed the broadcast, even if it crashes later.
      const starting = calls.all.filter(
        ({ name, begun, ended }) =>
          name === 'Proxy' && begun < broadcast.begun && broadcast.begun < ended,
      );
      const counted = new Set([...recipients, ...starting.map(({ node }) => node)]);
      const living = workers.filter((name) => counted.has(name) || !dead.has(name));
      const missing = living.filter((name) => !recipients.includes(name));
      if (missing.length === 0) {
        const all = living.length < workers.length ? 'All running workers' : 'All workers';
        return holds(`${all} got the broadcast.`, living.length, [broadcast.begun]);
      }
      const sentence = `${formatList(missing)} never handled the broadcast.`;
      return violated(sentence, [broadcast.begun], workers.length);
    }),
  );
}

export function listsTheDead(master: NodeId): Claim {
  const observer = (): Observer<Judgement | null> => {
    const peers = new DeadPeers();
    return {
      eventKinds: [...DEAD_PEER_EVENTS, 'end'],
      state: () => peers,
      see(event) {
        peers.see(event);
        const { kind, node, type, why, index, data } = event;
        if (kind !== 'end' || type !== 'Proxy' || node !== master || why !== 'ok') return null;
        const { value } = data as { readonly value: readonly NodeId[] };
        const dead = peers.of(master);
        const name = value.find((one) => dead.has(one)) ?? '';
        const crashIndex = dead.get(name);
        if (crashIndex === undefined) return null;
        return violated(`${master} lists ${describeDeadPeer(name, peers.down)}.`, [
          crashIndex,
          index,
        ]);
      },
    };
  };
  return checkEachEvent(
    words.LISTS_THE_DEAD,
    observer,
    `${master} listed no worker that had already died.`,
  );
}
