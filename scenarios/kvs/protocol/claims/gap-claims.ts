/**
 * Claims about a node (rank) that misses a root update (`setroot`), and about the clients that
 * depend on that update.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import { holds, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { trackLostWrites, describeLostWrite, WRITE_EVENTS } from './lost-writes.ts';
import { RANKS_CATCH_UP, WATCHER_NEVER_NOTIFIED } from './words/gap-claim-words.ts';

/** @param watcher a client that reports its view of the key in `believes` facts */
export function watcherNeverNotified(watcher: string, key: string): Claim {
  return {
    ...WATCHER_NEVER_NOTIFIED,
    memory: { eventKinds: [...WRITE_EVENTS, 'believes'], isAboutTheEnd: true },
    monitor() {
      let current = { value: '', event: -1 };
      let believed = '';
      let isDown = false;
      const lost = trackLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          if (event.node === watcher && event.kind === 'crash') isDown = true;
          if (event.node === watcher && event.kind === 'restart') isDown = false;
          const committed = readFact(event, 'committed');
          if (committed?.key === key)
            current = { value: String(committed.value), event: event.index };
          const belief = readFact(event, 'believes');
          if (belief?.about === key && event.node === watcher) believed = String(belief.value);
        },
        state: () => serializeState([current.event >= 0, current.value, believed, lost]),
        verdict(run) {
          if (current.event < 0) return holds(`${key} was never changed.`, 0);
          if (lost.key() !== null) return holds(describeLostWrite(key), 0);
          if (current.value === believed)
            return holds(`${watcher} knows that ${key} is ${current.value}.`, 1);
          const subject = isDown ? `${watcher} crashed, and` : watcher;
          const sentence =
            believed === '' || isDown
              ? `${subject} never learned that ${key} is ${current.value}.`
              : `${watcher} believes that ${key} is ${believed}, but it is ${current.value}.`;
          return judgeMissingEvent(sentence, run, { witness: [current.event], premises: 1 });
        },
      };
    },
  };
}

/** @param ranks number of ranks, including rank 0 */
export function ranksCatchUp(ranks: number): Claim {
  return {
    ...RANKS_CATCH_UP,
    memory: { eventKinds: ['adopted', 'read', 'crash'] },
    monitor() {
      const versions = new Map<string, number>();
      return {
        see(event) {
          // A restarted rank fetches its root, and reports that version when a client reads it.
          if (event.kind === 'crash') versions.delete(event.node);
          const { version = 0 } = readFact(event, 'adopted') ?? readFact(event, 'read') ?? {};
          if (version > (versions.get(event.node) ?? 0)) versions.set(event.node, version);
        },
        state: () => serializeState(versions),
        verdict(run) {
          const rankVersions = [...versions.values()];
          const latest = Math.max(0, ...rankVersions);
          const laggingCount =
            rankVersions.filter((version) => version < latest).length + ranks - rankVersions.length;
          if (latest === 0) return holds('No rank is known to be behind.', ranks);
          if (laggingCount === 0) return holds(`All ranks have version ${latest}.`, ranks);
          return judgeMissingEvent(
            `At the end, version ${latest} is not confirmed on ${count(laggingCount, 'rank')}.`,
            run,
          );
        },
      };
    },
  };
}
