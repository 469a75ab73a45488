/** Claims about broker crashes: which clients are cut off, and which errors they get. */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { holds, violated, type Claim, type Judgement, type Monitor } from '../../checkers/claim.ts';
import { gatherHistory } from '../../checkers/history.ts';
import { asData, keptUntil, keysOf } from '../../checkers/kept.ts';
import type { Look } from '../../checkers/look.ts';
import { eventually } from '../../checkers/progress/eventually.ts';
import { shown } from '../../checkers/models/shown.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { gatherFailures, type Failures, type Tree } from '../flux/index.ts';
import { ALL_IS_WRITTEN, DONE_AND_NOT_TOLD, OTHERS_ARE_CUT_OFF } from './outage-claim-words.ts';

const BROKEN: readonly string[] = ['ECONNRESET', 'EHOSTUNREACH'];

export interface Outage {
  /** The broker that crashes first, which may force others to restart. */
  readonly failed: NodeId;
  /** Clients of other brokers. */
  readonly clients: readonly NodeId[];
  readonly tree: Tree;
}

/**
 * Ignores clients that lose their broker for another reason, since the user may inject more faults.
 */
export function othersAreCutOff(outage: Outage): Claim {
  return {
    ...OTHERS_ARE_CUT_OFF,
    memory: {
      eventKinds: ['crash', 'restart', 'linkDown'],
      monitor: () => cutOffMonitor(outage, gatherFailures(outage.tree, 'who is down')),
    },
    monitor: () => cutOffMonitor(outage, gatherFailures(outage.tree)),
  };
}

function cutOffMonitor({ failed, clients }: Outage, failures: Failures): Monitor {
  const history = gatherHistory();
  let hasFailed = false;
  let calls = 0;
  let broken: Judgement | null = null;
  return {
    see(event) {
      failures.see(event);
      if (event.kind === 'crash' && event.node === failed) hasFailed = true;
      const ended = history.see(event);
      // An idle client also counts as cut off.
      if (event.kind === 'linkDown' && clients.includes(event.node)) {
        const failure = failures.findCause(event);
        const sentence = `${failed} failed, and ${event.node} lost its broker.`;
        if (failure?.node === failed) broken ??= violated(sentence, [failure.event, event.index]);
      }
      if (!ended || !clients.includes(ended.node) || !hasFailed) return;
      if (!BROKEN.includes(ended.error)) calls++;
    },
    state: () => keptUntil(broken, failures),
    verdict: () =>
      broken ?? holds(`${count(calls, 'call')} of other clients completed normally.`, calls),
  };
}

export function doneAndNotTold(): Claim {
  return {
    ...DONE_AND_NOT_TOLD,
    memory: { eventKinds: ['begin', 'end', 'committed'] },
    monitor() {
      const history = gatherHistory();
      const committed = new Map<string, number>();
      return {
        see(event) {
          history.see(event);
          if (stated(event, 'committed')) committed.set(event.request, event.index);
        },
        state: () => {
          const told = history.operations.filter(
            ({ name, error }) => name === 'commit' && BROKEN.includes(error),
          );
          return asData([history, keysOf(committed), new Set(told.map(({ request }) => request))]);
        },
        verdict() {
          const commits = history.operations.filter(({ name }) => name === 'commit');
          const wronged = commits.find(
            ({ error, request }) => BROKEN.includes(error) && committed.has(request),
          );
          if (!wronged)
            return holds('No commit that returned an error took effect.', commits.length);
          const { node, key, args, error, begun, request } = wronged;
          const what = `${node}'s write of ${shown(args['value'] ?? null)} to ${key}`;
          const sentence = `${what} was committed, but ${node} got ${error}.`;
          return violated(
            sentence,
            inOrder([begun, committed.get(request) ?? begun]),
            commits.length,
          );
        },
      };
    },
  };
}

/** @param last final value that must be committed, by key */
export function allIsWritten(last: Readonly<Record<string, string>>): Claim {
  const keys = Object.keys(last);
  const shown = (): Look<Judgement | null> => {
    const done = new Map<string, number>();
    return {
      eventKinds: ['committed'],
      state: () => keysOf(done),
      see(event) {
        const committed = stated(event, 'committed');
        if (committed && last[committed.key] === committed.value)
          done.set(committed.key, event.index);
        const all = keys.every((key) => done.has(key));
        return all
          ? holds('Every final value was written.', keys.length, [...done.values()])
          : null;
      },
    };
  };
  return eventually(ALL_IS_WRITTEN, shown, 'At least one final value was never written.');
}
