/** Claims about a setroot that a rank missed, and about the clients that depended on it. */
import { count } from '../../base/numbers-in-words.ts';
import { holds, type Claim } from '../../checkers/claim.ts';
import { asData } from '../../checkers/kept.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { stated } from '../../checkers/stated.ts';
import { gatherLostWrites, lostWords, WRITES } from './lost-writes.ts';
import { RANKS_CATCH_UP, WATCHER_NEVER_TOLD } from './gap-claim-words.ts';

/** @param watcher a client that reports its view of the key in `believes` facts */
export function watcherNeverTold(watcher: string, key: string): Claim {
  return {
    ...WATCHER_NEVER_TOLD,
    memory: { eventKinds: [...WRITES, 'believes'], isAboutTheEnd: true },
    monitor() {
      let is = { value: '', event: -1 };
      let believed = '';
      const lost = gatherLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const committed = stated(event, 'committed');
          if (committed?.key === key) is = { value: String(committed.value), event: event.index };
          const belief = stated(event, 'believes');
          if (belief?.about === key && event.node === watcher) believed = String(belief.value);
        },
        state: () => asData([is.event >= 0, is.value, believed, lost]),
        verdict(run) {
          if (is.event < 0) return holds(`${key} was never changed.`, 0);
          if (lost.key() !== null) return holds(lostWords(key), 0);
          if (is.value === believed)
            return holds(`${watcher} knows that ${key} is ${is.value}.`, 1);
          const sentence = `${watcher} believes that ${key} is ${believed}, but it is ${is.value}.`;
          return notYet(sentence, run, { witness: [is.event], premises: 1 });
        },
      };
    },
  };
}

/** @param ranks number of ranks, including rank 0 */
export function ranksCatchUp(ranks: number): Claim {
  return {
    ...RANKS_CATCH_UP,
    memory: { eventKinds: ['adopted'] },
    monitor() {
      const versions = new Map<string, number>();
      return {
        see(event) {
          const adopted = stated(event, 'adopted');
          if (adopted) versions.set(event.node, adopted.version);
        },
        state: () => asData(versions),
        verdict(run) {
          const all = [...versions.values()];
          const latest = Math.max(0, ...all);
          const late = all.filter((version) => version < latest).length + ranks - all.length;
          if (late === 0) return holds(`All ranks have version ${latest}.`, ranks);
          return notYet(`${count(late, 'rank')} never reached version ${latest}.`, run);
        },
      };
    },
  };
}
