/** A claim about producers and a consumer. */
import { count } from '../../../../sim-core/base/text/format.ts';
import { historyClaim } from '../../../../sim-core/checkers/histories/history-claim.ts';
import { holds, violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import type { HistoryOperation } from '../../../../sim-core/checkers/histories/history.ts';
import { EVERY_CHANGE_ARRIVES } from './words/purpose-claim-words.ts';

/**
 * Checks the changes that were acknowledged before the consumer's last read of their entry.
 * @param changes the substrings that producers write to some entry, each once
 */
export function everyChangeArrives(consumer: string, changes: readonly string[]): Claim {
  return historyClaim(EVERY_CHANGE_ARRIVES, (operations) => {
    const reads = operations.filter(({ node, name, outcome }) => {
      return node === consumer && name === 'get' && outcome === 'ok';
    });
    const done = changes.flatMap((change) => {
      const written = operations.find((one) => one.outcome === 'ok' && writes(one, change));
      const after = reads.filter((read) => written && comesAfter(read, written));
      return written && after.length > 0 ? [{ change, written, after }] : [];
    });
    const missing = done.find(({ change, after }) => !after.some((read) => shows(read, change)));
    if (!missing) {
      const read = `${count(done.length, 'change')} acknowledged and read by ${consumer}.`;
      const none = `No change was acknowledged before ${consumer}’s last read.`;
      return holds(done.length === 0 ? none : read, done.length);
    }
    const { change, written, after } = missing;
    const acknowledged = `${written.node} got ok for “${change}”`;
    const sentence = `${acknowledged}, but no later read by ${consumer} showed it.`;
    const witness = [written.ended, ...after.map(({ ended }) => ended)];
    return violated(sentence, witness, done.length);
  });
}

function comesAfter(read: HistoryOperation, { key, ended }: HistoryOperation): boolean {
  return read.key === key && ended < read.begun;
}

function shows({ value }: HistoryOperation, change: string): boolean {
  return String(value).includes(change);
}

function writes({ name, args }: HistoryOperation, change: string): boolean {
  return name !== 'get' && String(args['content']).includes(change);
}
