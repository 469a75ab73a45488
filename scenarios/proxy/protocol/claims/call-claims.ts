/** Claims about blocking calls and message handling. They are checked on operations and facts. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { formatList, count } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  unknown,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  type MonitorState,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import {
  statelessObserver,
  startObserver,
  getObserverMemory,
  type Observer,
  type ObserverFactory,
} from '../../../../sim-core/checkers/claims/observer.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../../sim-core/checkers/waiting/deadlock.ts';
import * as words from './call-claim-words.ts';
import { CallLog, BLOCKING_CALLS, listWork, type CallRecord } from './call-log.ts';
import { DEAD_PEER_EVENTS, DeadPeers, describeDeadPeer } from './dead-peers.ts';

/** The state of a run's calls at the end of the run. */
export interface FinalCalls {
  readonly calls: CallLog;
  readonly run: RunEnd;
  /** Processes that crashed and were not restarted, with the index of the crash event. */
  readonly dead: ReadonlyMap<NodeId, number>;
  readonly peers: DeadPeers;
  /** Awaited sessions, each with the waiting node and the peer that owes the reply. */
  readonly awaited: ReadonlyMap<string, { readonly by: NodeId; readonly of: NodeId }>;
}

/** @param extraState extra state that `judge` depends on: values, or an order between nodes */
export function checkCalls(
  claim: ClaimInfo,
  judge: (outcome: FinalCalls, onBreach?: BreachListener) => Judgement,
  extraState: (calls: CallLog) => MonitorState = () => null,
): Claim {
  return {
    ...claim,
    memory: { eventKinds: ['begin', 'end', ...DEAD_PEER_EVENTS, 'awaits', 'resumes'] },
    monitor(onBreach) {
      const calls = new CallLog();
      const peers = new DeadPeers();
      const awaited = new Map<string, { readonly by: NodeId; readonly of: NodeId }>();
      return {
        see(event) {
          calls.see(event);
          const { kind, node } = event;
          if (kind === 'crash') {
            for (const [request, { by }] of awaited) if (by === node) awaited.delete(request);
          }
          peers.see(event);
          const awaits = readFact(event, 'awaits');
          if (awaits) awaited.set(awaits.request, { by: node, of: awaits.of });
          const resumes = readFact(event, 'resumes');
          if (resumes) awaited.delete(resumes.request);
        },
        state: () => serializeState([calls, peers, awaited, extraState(calls)]),
        verdict: (run) => judge({ calls, run, dead: peers.down, peers, awaited }, onBreach),
      };
    },
  };
}

export function waitsForever(claim: ClaimInfo = words.WAITS_FOREVER): Claim {
  return checkedAtEnd(
    checkCalls(claim, ({ calls, run }) => {
      const blocking = calls.all.filter(({ name }) => BLOCKING_CALLS.has(name));
      const { length } = blocking;
      const [first] = calls.waiting;
      if (!first) return holds(describeReturned(blocking), length);
      const sentence = `${describeCall(first)} has waited since ${formatRoundedTime(first.at)}.`;
      return run.cut ? unknown(sentence, [first.begun]) : violated(sentence, [first.begun], length);
    }),
  );
}

function describeReturned(calls: readonly CallRecord[]): string {
  const waited = calls.length;
  const crashed = calls.filter(({ outcome }) => outcome === 'info').length;
  if (crashed > 0) return `${count(crashed, 'call')} ended in a crash, and none is still waiting.`;
  if (waited === 0) return 'No call had to wait for a reply.';
  return waited === 1
    ? 'One call waited, and it returned.'
    : `${waited} calls waited, and all returned.`;
}

/**
 * Violated if a call is still waiting for a crashed process at the end of the run. A broadcast
 * names no peers, so it counts as waiting for every other process.
 */
export function waitsForTheDead(): Claim {
  return checkedAtEnd(
    checkCalls(words.WAITS_FOR_THE_DEAD, ({ calls, run, dead, peers, awaited }) => {
      const { length } = calls.all.filter(({ name }) => BLOCKING_CALLS.has(name));
      for (const call of calls.waiting) {
        const named = [...awaited.values()].filter(({ by }) => by === call.node);
        const lost = [...peers.of(call.node)].find(([name]) => {
          return named.length === 0 ? name !== call.node : named.some(({ of }) => of === name);
        });
        if (!lost) continue;
        const peer = describeDeadPeer(lost[0], dead);
        const state =
          named.length === 0
            ? `is still waiting, and ${lost[0]} has died`
            : `waits for a reply from ${peer}`;
        const sentence = `${describeCall(call)} ${state}.`;
        const witness = toWitness([call.begun, lost[1]]);
        return run.cut ? unknown(sentence, witness) : violated(sentence, witness, length);
      }
      return holds('No call waits for a dead process.', length);
    }),
  );
}

/** Example: "master’s send to worker_1". */
function describeCall({ node, name, key }: CallRecord): string {
  return `${node}’s ${name}${key === '' ? '' : ` to ${key.replaceAll(' ', ', ')}`}`;
}

export function deadlock(): Claim {
  return deadlockFree(words.DEADLOCK);
}

/** Creates a claim that is checked as the run proceeds. The first bad event violates it. */
export function checkEachEvent(
  claim: ClaimInfo,
  createObserver: ObserverFactory<Judgement | null>,
  holdsText: string,
): Claim {
  const { memory } = getObserverMemory(createObserver);
  return {
    ...claim,
    // Every call is a premise, so the model checker must pass each `begin` to the claim.
    ...(typeof memory === 'object'
      ? { memory: { eventKinds: ['begin', ...memory.eventKinds] } }
      : {}),
    monitor(onBreach) {
      let begun = 0;
      let found: Judgement | null = null;
      const observer = startObserver(createObserver, () => found);
      return {
        ...observer,
        see(event) {
          if (event.kind === 'begin') begun++;
          found = keepFirst(found, observer.see(event), onBreach);
        },
        verdict: () =>
          found ? { ...found, premises: Math.max(1, begun) } : holds(holdsText, begun),
      };
    },
  };
}

export function arrivedAndNeverHandled(): Claim {
  const observer = statelessObserver(['dropped'], (event) => {
    const dropped = readFact(event, 'dropped');
    if (dropped?.why !== 'no call') return null;
    const sentence = `${event.node} put ${event.request} into its cache, and no call retrieves it.`;
    return violated(sentence, [event.index]);
  });
  return checkEachEvent(
    words.ARRIVED_AND_NEVER_HANDLED,
    observer,
    'No message was stranded in a proxy’s cache.',
  );
}

/**
 * Violated if a blocking call returns before the work that it requested is done. Matches the call
 * and the work by session ID.
 */
export function ackTakenForTheResult(): Claim {
  const observer = (): Observer<Judgement | null> => {
    const calls = new CallLog();
    return {
      eventKinds: ['begin', 'end'],
      state: () => calls,
      see(event) {
        const call = calls.see(event);
        if (
          event.kind !== 'end' ||
          !call ||
          !BLOCKING_CALLS.has(call.name) ||
          call.outcome !== 'ok'
        ) {
          return null;
        }
        const work = calls.all.find(
          ({ name, request }) => name === 'work' && request === call.request,
        );
        if (call.request === '' || work?.outcome === 'ok') return null;
        const workStatus = work
          ? `the work ${work.ended < 0 ? 'is still in progress' : 'was lost in a crash'}`
          : 'the work has not started';
        const sentence = `${describeCall(call)} has returned, but ${workStatus}.`;
        return violated(sentence, [...(work ? [work.begun] : []), event.index]);
      },
    };
  };
  const holdsText = 'No send returned before its work was done.';
  return checkEachEvent(words.ACK_TAKEN_FOR_THE_RESULT, observer, holdsText);
}

/** Violated if the master waits for one worker before it sends the next task. */
export function waitsForItsTurn(master: NodeId): Claim {
  return checkCalls(words.WAITS_FOR_ITS_TURN, ({ calls: { all } }) => {
    const sends = all.filter(({ node, name }) => node === master && name === 'send');
    // A send that a crash ended had no reply.
    const first = sends.find(({ outcome }) => outcome === 'ok');
    const next = first && sends[sends.indexOf(first) + 1];
    if (!first || !next) {
      const work = all.find(({ node, name }) => node !== master && name === 'work');
      if (!work) return holds('No worker got a task.', 0);
      return holds('No worker had to wait for another one’s reply.', 1);
    }
    const sentence = `The send to ${next.key} began only after ${first.key} had replied.`;
    return violated(sentence, [first.ended, next.begun], sends.length);
  });
}

/** @param master the node whose own work is the operation `work` */
export function goesOnAtOnce(master: NodeId): Claim {
  const worksFirst = ({ all }: CallLog) => all.find(({ name }) => name === 'work')?.node === master;
  const judge = ({ calls }: FinalCalls) => {
    const [masterWork] = listWork(calls, master);
    const [read] = calls.all.filter(({ name, node }) => name === 'work' && node !== master);
    if (!masterWork) {
      const call = calls.all.find(({ node, name }) => node === master && BLOCKING_CALLS.has(name));
      if (!call) return holds(`${master} has not sent its message.`, 0);
      return violated(`${master} never starts its own work.`, [call.begun], 1);
    }
    if (read && read.begun < masterWork.begun) {
      return violated(
        `${master} started its own work only after ${read.node} had read the message.`,
        [read.begun, masterWork.begun],
        1,
      );
    }
    return holds(`${master} started its own work without waiting for its message to be read.`, 1, [
      masterWork.begun,
    ]);
  };
  return checkedAtEnd(checkCalls(words.GOES_ON_AT_ONCE, judge, worksFirst));
}

/** Holds if every worker that is running at the end has finished some work. */
export function workIsDone(workers: readonly NodeId[]): Claim {
  const claim = checkCalls(words.WORK_IS_DONE, ({ calls, run, dead }) => {
    const done = (name: NodeId) => listWork(calls, name).find(({ outcome }) => outcome === 'ok');
    const living = workers.filter((name) => !dead.has(name) || done(name));
    const idle = living.filter((name) => !done(name));
    const witness = toWitness(living.flatMap((name) => done(name)?.ended ?? []));
    if (idle.length > 0 || living.length === 0) {
      const names = living.length === 0 ? workers : idle;
      const seen = { witness: [...witness, run.events - 1], subjects: names };
      return judgeMissingEvent(`${formatList(names)} finished no work.`, run, seen);
    }
    return holds(`${formatList(living)} finished some work.`, living.length, witness);
  });
  return { ...claim, coordinator: 'master' };
}

export function allAsk(nodes: readonly NodeId[]): Claim {
  return checkCalls(words.ALL_ASK, ({ calls, run }) => {
    const findRequest = (name: NodeId) =>
      calls.all.find((one) => one.node === name && BLOCKING_CALLS.has(one.name));
    const silent = nodes.filter((name) => !findRequest(name));
    const witness = toWitness(nodes.flatMap((name) => findRequest(name)?.begun ?? []));
    if (silent.length === 0)
      return holds(`${formatList(nodes)} sent a request.`, nodes.length, witness);
    const sentence = `${formatList(silent)} never began a blocking send or broadcast.`;
    return judgeMissingEvent(sentence, run, { witness, subjects: silent });
  });
}

/** @param late the task that is sent after the stop message */
export function worksAfterStop(late: string): Claim {
  const observer = statelessObserver(['begin'], ({ kind, node, type, index, data }) => {
    const isWork = kind === 'begin' && type === 'work';
    if (!isWork || (data as { readonly key?: string }).key !== late) return null;
    return violated(`${node} started ${late}, which was sent after the stop message.`, [index]);
  });
  return checkEachEvent(
    words.WORKS_AFTER_STOP,
    observer,
    'No worker started a task that was sent after the stop message.',
  );
}
