/** Claims about blocking calls and message handling. They are checked on operations and facts. */
import type { NodeId } from '../../base/names.ts';
import { allOf, count } from '../../base/numbers-in-words.ts';
import { timeWords } from '../../base/time.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
  type RunEnd,
} from '../../checkers/claim.ts';
import { asData, keysOf, type Keepable } from '../../checkers/kept.ts';
import { atEach, beginLook, memoryOf, type Look, type Looking } from '../../checkers/look.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { deadlockFree } from '../../checkers/waiting/deadlock.ts';
import * as words from './call-claim-words.ts';
import { CallsMade, WAITING, workOf, type Made } from './calls-made.ts';

/** The state of a run's calls at the end of the run. */
export interface Outcome {
  readonly calls: CallsMade;
  readonly run: RunEnd;
  /** Processes that crashed and were not restarted, with the index of the crash event. */
  readonly dead: ReadonlyMap<NodeId, number>;
  /** Awaited sessions, each with the waiting node and the peer that owes the reply. */
  readonly awaited: ReadonlyMap<string, { readonly by: NodeId; readonly of: NodeId }>;
}

/** @param more extra state that `judge` depends on: values, or an order between nodes */
export function ofCalls(
  claim: ClaimWords,
  judge: (outcome: Outcome) => Judgement,
  more: (calls: CallsMade) => Keepable = () => null,
): Claim {
  return {
    ...claim,
    memory: { eventKinds: ['begin', 'end', 'crash', 'restart', 'awaits', 'resumes'] },
    monitor() {
      const calls = new CallsMade();
      const dead = new Map<NodeId, number>();
      const awaited = new Map<string, { readonly by: NodeId; readonly of: NodeId }>();
      return {
        see(event) {
          calls.see(event);
          const { kind, node, index } = event;
          if (kind === 'crash') dead.set(node, index);
          if (kind === 'restart') dead.delete(node);
          const awaits = stated(event, 'awaits');
          if (awaits) awaited.set(awaits.request, { by: node, of: awaits.of });
          const resumes = stated(event, 'resumes');
          if (resumes) awaited.delete(resumes.request);
        },
        state: () => asData([calls, keysOf(dead), awaited, more(calls)]),
        verdict: (run) => judge({ calls, run, dead, awaited }),
      };
    },
  };
}

export function waitsForEver(claim: ClaimWords = words.WAITS_FOR_EVER): Claim {
  return aboutTheEnd(
    ofCalls(claim, ({ calls, run }) => {
      const { length } = calls.all.filter(({ name }) => WAITING.has(name));
      const [first] = calls.waiting;
      if (!first) return holds(returnedWords(length), length);
      const sentence = `${callWords(first)} has waited since ${timeWords(first.at)}.`;
      return run.cut ? unknown(sentence, [first.begun]) : violated(sentence, [first.begun], length);
    }),
  );
}

function returnedWords(waited: number): string {
  if (waited === 0) return 'No call had to wait for a reply.';
  return waited === 1
    ? 'One call waited, and it returned.'
    : `${waited} calls waited, and all returned.`;
}

/** A call that waits for specific peers names them. A broadcast names none and waits for all. */
export function waitsForTheDead(): Claim {
  return aboutTheEnd(
    ofCalls(words.WAITS_FOR_THE_DEAD, ({ calls, run, dead, awaited }) => {
      const { length } = calls.all.filter(({ name }) => WAITING.has(name));
      for (const call of calls.waiting) {
        const named = [...awaited.values()].filter(({ by }) => by === call.node);
        const lost = [...dead].find(([name]) => {
          return named.length === 0 ? name !== call.node : named.some(({ of }) => of === name);
        });
        if (!lost) continue;
        const sentence = `${callWords(call)} waits for a reply from ${lost[0]}, which is dead.`;
        const witness = inOrder([call.begun, lost[1]]);
        return run.cut ? unknown(sentence, witness) : violated(sentence, witness, length);
      }
      return holds('No call waits for a dead process.', length);
    }),
  );
}

/** Example: "master’s send to worker_1". */
function callWords({ node, name, key }: Made): string {
  return `${node}’s ${name}${key === '' ? '' : ` to ${key.replaceAll(' ', ', ')}`}`;
}

export function deadlock(): Claim {
  return deadlockFree(words.DEADLOCK);
}

/** Creates a claim that is checked as the run proceeds. The first bad event violates it. */
export function atOnce(claim: ClaimWords, looking: Looking<Judgement | null>, fine: string): Claim {
  const { memory } = memoryOf(looking);
  return {
    ...claim,
    // Every call is a premise, so the model checker must pass each `begin` to the claim.
    ...(typeof memory === 'object'
      ? { memory: { eventKinds: ['begin', ...memory.eventKinds] } }
      : {}),
    monitor() {
      let begun = 0;
      let found: Judgement | null = null;
      const look = beginLook(looking, () => found);
      return {
        ...look,
        see(event) {
          if (event.kind === 'begin') begun++;
          found ??= look.see(event);
        },
        verdict: () => (found ? { ...found, premises: Math.max(1, begun) } : holds(fine, begun)),
      };
    },
  };
}

export function arrivedAndNeverHandled(): Claim {
  const look = atEach(['dropped'], (event) => {
    const dropped = stated(event, 'dropped');
    if (dropped?.why !== 'no call') return null;
    const sentence = `${event.node} put ${event.request} into its cache, and no call retrieves it.`;
    return violated(sentence, [event.index]);
  });
  return atOnce(words.ARRIVED_AND_NEVER_HANDLED, look, 'Every message that arrived was handled.');
}

/** A call and the work that it requested share a session. */
export function ackTakenForTheResult(): Claim {
  const look = (): Look<Judgement | null> => {
    const calls = new CallsMade();
    return {
      eventKinds: ['begin', 'end'],
      state: () => calls,
      see(event) {
        const made = calls.see(event);
        if (event.kind !== 'end' || !made || !WAITING.has(made.name) || made.outcome !== 'ok') {
          return null;
        }
        const work = calls.all.find(
          ({ name, request }) => name === 'work' && request === made.request,
        );
        if (made.request === '' || (work && work.ended >= 0)) return null;
        const what = work ? 'the work is still in progress' : 'no work has started';
        const sentence = `${callWords(made)} has returned, but ${what}.`;
        return violated(sentence, [...(work ? [work.begun] : []), event.index]);
      },
    };
  };
  const fine = 'No send returned before its work was done.';
  return atOnce(words.ACK_TAKEN_FOR_THE_RESULT, look, fine);
}

/** Violated if the master waits for one worker before it sends the next task. */
export function waitsForItsTurn(master: NodeId): Claim {
  return ofCalls(words.WAITS_FOR_ITS_TURN, ({ calls: { all } }) => {
    const sends = all.filter(({ node, name }) => node === master && name === 'send');
    const [first, next] = sends;
    if (!first || !next) {
      const work = all.find(({ node, name }) => node !== master && name === 'work');
      if (!work) return holds('No worker got a task.', 0);
      return holds('No worker had to wait for another one’s reply.', 1);
    }
    const sentence = `${next.key} got its task only after ${first.key} had replied.`;
    return violated(sentence, [first.ended, next.begun], sends.length);
  });
}

/** @param master the node whose own work is the operation `work` */
export function goesOnAtOnce(master: NodeId): Claim {
  const worksFirst = ({ all }: CallsMade) =>
    all.find(({ name }) => name === 'work')?.node === master;
  const judge = ({ calls, run, dead }: Outcome) => {
    const [own] = workOf(calls, master);
    const [read] = calls.all.filter(({ name, node }) => name === 'work' && node !== master);
    if (!own) {
      if (dead.has(master)) return holds(`${master} crashed before starting its own work.`, 0);
      const [call] = calls.waiting;
      return violated(`${master} never starts its own work.`, [call?.begun ?? run.events - 1], 1);
    }
    if (read && read.begun < own.begun) {
      return violated(
        `${master} started its own work only after it got a reply.`,
        [read.begun, own.begun],
        1,
      );
    }
    return holds(`${master} started its own work while its message was in flight.`, 1, [own.begun]);
  };
  return aboutTheEnd(ofCalls(words.GOES_ON_AT_ONCE, judge, worksFirst));
}

/** Holds if every worker that is running at the end has finished some work. */
export function workIsDone(workers: readonly NodeId[]): Claim {
  return ofCalls(words.WORK_IS_DONE, ({ calls, run, dead }) => {
    const done = (name: NodeId) => workOf(calls, name).find(({ outcome }) => outcome === 'ok');
    const living = workers.filter((name) => !dead.has(name) || done(name));
    const idle = living.filter((name) => !done(name));
    const witness = inOrder(living.flatMap((name) => done(name)?.ended ?? []));
    if (idle.length > 0 || living.length === 0) {
      const names = living.length === 0 ? workers : idle;
      const seen = { witness: [...witness, run.events - 1], premises: 1 };
      return notYet(`${allOf(names)} finished no work.`, run, seen);
    }
    return holds(`${count(living.length, 'worker')} finished some work.`, living.length, witness);
  });
}

export function allAsk(nodes: readonly NodeId[]): Claim {
  return ofCalls(words.ALL_ASK, ({ calls, run }) => {
    const asked = (name: NodeId) =>
      calls.all.find((one) => one.node === name && WAITING.has(one.name));
    const silent = nodes.filter((name) => !asked(name));
    const witness = inOrder(nodes.flatMap((name) => asked(name)?.begun ?? []));
    if (silent.length === 0) return holds(`${allOf(nodes)} sent a request.`, nodes.length, witness);
    return notYet(`${allOf(silent)} sent no request.`, run, { witness });
  });
}

/** @param late the task that is sent after the stop message */
export function worksAfterStop(late: string): Claim {
  const look = atEach(['begin'], ({ kind, node, type, index, data }) => {
    const isWork = kind === 'begin' && type === 'work';
    if (!isWork || (data as { readonly key?: string }).key !== late) return null;
    return violated(`${node} started ${late}, which was sent after the stop message.`, [index]);
  });
  return atOnce(
    words.WORKS_AFTER_STOP,
    look,
    'No worker started a task that was sent after the stop message.',
  );
}
