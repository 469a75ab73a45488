/**
 * Claims about calls that wait, and about what becomes of messages. They read operations and facts.
 */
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

/** What calls of a run came to, when it is over. */
export interface Outcome {
  readonly calls: CallsMade;
  readonly run: RunEnd;
  /** Processes that have died and were not started again, with the event of their death. */
  readonly dead: ReadonlyMap<NodeId, number>;
  /** Sessions that are waited for, by whom, and from whom. */
  readonly awaited: ReadonlyMap<string, { readonly by: NodeId; readonly of: NodeId }>;
}

/** @param more what the judge asks besides `CallsMade.kept`: values, or an order between nodes */
export function ofCalls(
  claim: ClaimWords,
  judge: (outcome: Outcome) => Judgement,
  more: (calls: CallsMade) => Keepable = () => null,
): Claim {
  return {
    ...claim,
    memory: { looksAt: ['begin', 'end', 'crash', 'restart', 'awaits', 'resumes'] },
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
        kept: () => asData([calls, keysOf(dead), awaited, more(calls)]),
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
  if (waited === 0) return 'No call had to wait for an answer.';
  return waited === 1
    ? 'One call waited, and has returned.'
    : `${waited} calls waited, and all returned.`;
}

/** A wait for one peer says so; of a broadcast that is not known, and it waits for all. */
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
        const sentence = `${callWords(call)} waits for an answer from ${lost[0]}, which is dead.`;
        const witness = inOrder([call.begun, lost[1]]);
        return run.cut ? unknown(sentence, witness) : violated(sentence, witness, length);
      }
      return holds('No call waits for a process that is dead.', length);
    }),
  );
}

/** "master’s send to worker_1" */
function callWords({ node, name, key }: Made): string {
  return `${node}’s ${name}${key === '' ? '' : ` to ${key.replaceAll(' ', ', ')}`}`;
}

export function deadlock(): Claim {
  return deadlockFree(words.DEADLOCK);
}

/** Judged as it goes: the first event that is wrong is the verdict. */
export function atOnce(claim: ClaimWords, looking: Looking<Judgement | null>, fine: string): Claim {
  const { memory } = memoryOf(looking);
  return {
    ...claim,
    // Every call is a premise, so the search has to show the claim each `begin`.
    ...(typeof memory === 'object' ? { memory: { looksAt: ['begin', ...memory.looksAt] } } : {}),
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
    const sentence = `${event.node} put ${event.request} into its cache, and no call asks for it.`;
    return violated(sentence, [event.index]);
  });
  return atOnce(words.ARRIVED_AND_NEVER_HANDLED, look, 'Every message that arrived was handled.');
}

/** A call and the work that it asked for have one session. */
export function ackTakenForTheResult(): Claim {
  const look = (): Look<Judgement | null> => {
    const calls = new CallsMade();
    return {
      looksAt: ['begin', 'end'],
      kept: () => calls,
      see(event) {
        const made = calls.see(event);
        if (event.kind !== 'end' || !made || !WAITING.has(made.name) || made.outcome !== 'ok') {
          return null;
        }
        const work = calls.all.find(
          ({ name, request }) => name === 'work' && request === made.request,
        );
        if (made.request === '' || (work && work.ended >= 0)) return null;
        const what = work ? 'the work is still going on' : 'no work has begun';
        const sentence = `${callWords(made)} has returned, but ${what}.`;
        return violated(sentence, [...(work ? [work.begun] : []), event.index]);
      },
    };
  };
  const fine = 'No send returned before its work was done.';
  return atOnce(words.ACK_TAKEN_FOR_THE_RESULT, look, fine);
}

/** It waits for one, and sends the next task only then. */
export function waitsForItsTurn(master: NodeId): Claim {
  return ofCalls(words.WAITS_FOR_ITS_TURN, ({ calls: { all } }) => {
    const sends = all.filter(({ node, name }) => node === master && name === 'send');
    const [first, next] = sends;
    if (!first || !next) {
      const work = all.find(({ node, name }) => node !== master && name === 'work');
      if (!work) return holds('No worker got a task.', 0);
      return holds('No worker had to wait for another one’s answer.', 1);
    }
    const sentence = `${next.key} got its task only when ${first.key} had answered.`;
    return violated(sentence, [first.ended, next.begun], sends.length);
  });
}

/** @param master whose own work is the operation `work` */
export function goesOnAtOnce(master: NodeId): Claim {
  const worksFirst = ({ all }: CallsMade) =>
    all.find(({ name }) => name === 'work')?.node === master;
  const judge = ({ calls, run, dead }: Outcome) => {
    const [own] = workOf(calls, master);
    const [read] = calls.all.filter(({ name, node }) => name === 'work' && node !== master);
    if (!own) {
      if (dead.has(master)) return holds(`${master} died before its own work.`, 0);
      const [call] = calls.waiting;
      return violated(`${master} never gets to its own work.`, [call?.begun ?? run.events - 1], 1);
    }
    if (read && read.begun < own.begun) {
      return violated(
        `${master} began its own work only when it had an answer.`,
        [read.begun, own.begun],
        1,
      );
    }
    return holds(`${master} began its own work while its message was on its way.`, 1, [own.begun]);
  };
  return aboutTheEnd(ofCalls(words.GOES_ON_AT_ONCE, judge, worksFirst));
}

/** Of the workers that run in the end, each has finished something. */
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
    if (silent.length === 0) return holds(`${allOf(nodes)} asked.`, nodes.length, witness);
    return notYet(`${allOf(silent)} asked nothing.`, run, { witness });
  });
}

/** @param late the task that is sent after the word to stop */
export function worksAfterStop(late: string): Claim {
  const look = atEach(['begin'], ({ kind, node, type, index, data }) => {
    const isWork = kind === 'begin' && type === 'work';
    if (!isWork || (data as { readonly key?: string }).key !== late) return null;
    return violated(`${node} began ${late}, which was sent after it was told to stop.`, [index]);
  });
  return atOnce(
    words.WORKS_AFTER_STOP,
    look,
    'No worker began a task that was sent after it was told to stop.',
  );
}
