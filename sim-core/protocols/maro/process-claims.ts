/**
 * Claims about process startup, exit and rejoining. They are checked on operations, facts and
 * crashes.
 */
import { allOf, count, eachOf } from '../../base/numbers-in-words.ts';
import type { NodeId } from '../../base/names.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
} from '../../checkers/claim.ts';
import { asData, keysOf } from '../../checkers/kept.ts';
import { atEach, type Look } from '../../checkers/look.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { NON_RESTART_EXIT_CODE } from './errors.ts';
import { atOnce, ofCalls, type Outcome } from './call-claims.ts';
import { CallsMade, workOf, type Made } from './calls-made.ts';
import * as words from './process-claim-words.ts';

/** Returns the exit code if the event is a process exiting by itself, or null. */
function exitAt({ kind, data }: TraceEvent): number | null {
  const { exit = null } = (data ?? {}) as { readonly exit?: number };
  return kind === 'crash' ? exit : null;
}

function exits(
  claim: ClaimWords,
  isMeant: (node: NodeId, code: number) => boolean,
  fine = 'No process exited by itself.',
): Claim {
  const look = atEach(['crash'], (event) => {
    const code = exitAt(event);
    if (code === null || !isMeant(event.node, code)) return null;
    return violated(`${event.node}’s process exited with code ${code}.`, [event.index]);
  });
  return atOnce(claim, look, fine);
}

export function masterExits(master: NodeId): Claim {
  const isMeant = (node: NodeId, code: number) => node === master && code === NON_RESTART_EXIT_CODE;
  return exits(words.MASTER_EXITS, isMeant, `No worker’s message made ${master} exit.`);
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
  const look = atEach(['end'], (event) => {
    const { error = '' } = (event.data ?? {}) as { readonly error?: string };
    if (event.kind !== 'end' || event.type !== 'Proxy' || event.why !== 'fail') return null;
    return violated(`${event.node} did not find its peers and gave up: ${error}.`, [event.index]);
  });
  return atOnce(words.GIVES_UP, look, 'No process gave up looking for its peers.');
}

/** @param expected the number of workers that the master needs */
export function startsWithFewer(master: NodeId, expected: number): Claim {
  const startIn = ({ all }: CallsMade) =>
    all.find(({ name, node, outcome }) => name === 'Proxy' && node === master && outcome === 'ok');
  const listedIn = (calls: CallsMade) => (startIn(calls)?.value ?? []) as readonly NodeId[];
  const judge = ({ calls }: Outcome) => {
    const [start, listed] = [startIn(calls), listedIn(calls)];
    if (!start) return holds(`${master} never started.`, 0);
    if (listed.length >= expected) {
      return holds(`${master} started with ${count(listed.length, 'worker')}.`, 1);
    }
    const found = listed.length === 0 ? 'none' : `${allOf(listed)} only`;
    const sentence = `${master} needs ${count(expected, 'worker')}, but started with ${found}.`;
    return violated(sentence, [start.ended], 1);
  };
  return ofCalls(words.STARTS_WITH_FEWER, judge, (calls) => listedIn(calls).length);
}

export function allAreRegistered(nodes: readonly NodeId[]): Claim {
  return {
    ...words.ALL_ARE_REGISTERED,
    memory: { eventKinds: ['committed'] },
    monitor() {
      const seen = new Map<NodeId, number>();
      return {
        see(event) {
          const written = stated(event, 'committed')?.value;
          if (!Array.isArray(written)) return;
          // The value is a Redis hash of names and addresses.
          for (const [name] of written as readonly (readonly [NodeId, string])[]) {
            if (!seen.has(name)) seen.set(name, event.index);
          }
        },
        state: () => asData(keysOf(seen)),
        verdict(run) {
          const missing = nodes.filter((name) => !seen.has(name));
          const witness = inOrder(nodes.flatMap((name) => seen.get(name) ?? []));
          if (missing.length === 0)
            return holds('All processes are registered in Redis.', nodes.length, witness);
          return notYet(`${allOf(missing)} never registered in Redis.`, run, {
            witness,
          });
        },
      };
    },
  };
}

// Returns the work operations for a task. An operation's key names its task.

function doneBy({ all }: CallsMade, task: string): readonly Made[] {
  return all.filter(({ name, key }) => name === 'work' && key === task);
}

/** Example: "Task 1 and task 2 were never started." */
function neverBegun(tasks: readonly string[]): string {
  const names = allOf(tasks);
  const were = tasks.length === 1 ? 'was' : 'were';
  return `${names.slice(0, 1).toUpperCase()}${names.slice(1)} ${were} never started.`;
}

/** Returns the payload that a program passes to its proxy to send. */
function sentBy({ kind, peerPart, data }: TraceEvent): string {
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
      const calls = new CallsMade();
      const sent = new Set<string>();
      return {
        see(event) {
          calls.see(event);
          sent.add(sentBy(event));
        },
        state: () => tasks.map((task) => [sent.has(task), doneBy(calls, task).length > 0]),
        verdict(run) {
          const meant = tasks.filter((task) => sent.has(task));
          const lost = meant.filter((task) => doneBy(calls, task).length === 0);
          if (lost.length > 0) return notYet(neverBegun(lost), run, { premises: meant.length });
          const sentence = `${eachOf(meant.length, 'task', 'started')}.`;
          return holds(meant.length === 0 ? 'No task was sent.' : sentence, meant.length);
        },
      };
    },
  };
}

export function executedTwice(tasks: readonly string[]): Claim {
  return ofCalls(words.EXECUTED_TWICE, ({ calls }) => {
    for (const task of tasks) {
      const [first, second] = doneBy(calls, task).filter(({ outcome }) => outcome === 'ok');
      if (!first || !second) continue;
      const by =
        first.node === second.node ? `${first.node}, twice` : `${first.node} and ${second.node}`;
      return violated(`${task} was done by ${by}.`, [first.ended, second.ended], tasks.length);
    }
    const done = tasks.filter((task) => doneBy(calls, task).length > 0).length;
    return holds(done === 0 ? 'No task was done.' : 'No task was done twice.', done);
  });
}

/** @param tasks in the order of sending */
export function outOfOrder(tasks: readonly string[]): Claim {
  const asBegun = ({ all }: CallsMade) =>
    all.flatMap(({ name, key }) => (name === 'work' ? [key] : []));
  const judge = ({ calls }: Outcome) => {
    const begun = tasks.flatMap((task) => doneBy(calls, task).slice(0, 1));
    for (const [place, next] of begun.entries()) {
      const before = begun.slice(0, place).find((one) => one.begun > next.begun);
      if (!before) continue;
      const sentence = `The worker started ${next.key} before the earlier ${before.key}.`;
      return violated(sentence, [next.begun, before.begun], begun.length);
    }
    const fine = 'The tasks started in the order they were sent.';
    return holds(begun.length === 0 ? 'No task was started.' : fine, begun.length);
  };
  return ofCalls(words.OUT_OF_ORDER, judge, asBegun);
}

export function workerIsOnline(workers: readonly NodeId[]): Claim {
  return ofCalls(words.WORKER_IS_ONLINE, ({ calls, run }) => {
    const done = workers.flatMap((name) => workOf(calls, name)).find(({ ended }) => ended >= 0);
    if (done) return holds(`${done.node} has done ${done.key}.`, 1, [done.ended]);
    return notYet('No worker did anything.', run);
  });
}

/** @param task the broadcast's payload */
export function broadcastIsMissed(workers: readonly NodeId[], task: string): Claim {
  return aboutTheEnd(
    ofCalls(words.BROADCAST_IS_MISSED, ({ calls, dead }) => {
      const told = calls.all.find(({ name }) => name === 'broadcast');
      if (!told) return holds('Nothing was broadcast.', 0);
      const heard = doneBy(calls, task).map(({ node }) => node);
      const living = workers.filter((name) => heard.includes(name) || !dead.has(name));
      const missing = living.filter((name) => !heard.includes(name));
      if (missing.length === 0) {
        return holds('All workers got the broadcast.', living.length, [told.begun]);
      }
      const sentence = `${allOf(missing)} did not get the broadcast.`;
      return violated(sentence, [told.begun], workers.length);
    }),
  );
}

export function listsTheDead(master: NodeId): Claim {
  const look = (): Look<Judgement | null> => {
    const dead = new Map<NodeId, number>();
    return {
      eventKinds: ['crash', 'restart', 'end'],
      state: () => keysOf(dead),
      see({ kind, node, type, why, index, data }) {
        if (kind === 'crash') dead.set(node, index);
        if (kind === 'restart') dead.delete(node);
        if (kind !== 'end' || type !== 'Proxy' || node !== master || why !== 'ok') return null;
        const { value } = data as { readonly value: readonly NodeId[] };
        const name = value.find((one) => dead.has(one));
        const death = dead.get(name ?? '');
        if (death === undefined) return null;
        return violated(`${master} lists ${name ?? ''}, which is dead.`, [death, index]);
      },
    };
  };
  return atOnce(words.LISTS_THE_DEAD, look, 'All listed workers are alive.');
}
