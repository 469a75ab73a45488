/** Claims about a value that changes while its watchers keep the old one permanently. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { holds, type Claim, type ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';
import { trackLostWrites, describeLostWrite, WRITE_EVENTS } from './lost-writes.ts';
import { VALUE_CHANGES } from './words/unheard-claim-words.ts';

export interface KeyChange {
  readonly key: string;
  /** The final value. `writer` is the node that writes it. */
  readonly value: string;
  readonly writer: NodeId;
}

/**
 * Violated if the watcher still has the old value at the end. A watch that ends with an error is no
 * violation, because its client knows that it may have missed a change.
 */
export function changeMissed(info: ClaimInfo, watcher: NodeId, change: KeyChange): Claim {
  const { key, value, writer } = change;
  return {
    ...info,
    memory: { eventKinds: [...WRITE_EVENTS, 'believes', 'noticed'], isAboutTheEnd: true },
    monitor() {
      let last: { readonly value: Json; readonly event: number } | null = null;
      let written = -1;
      let isDown = false;
      const lost = trackLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          if (event.node === watcher && event.kind === 'crash') isDown = true;
          if (event.node === watcher && event.kind === 'restart') isDown = false;
          const belief = readFact(event, 'believes') ?? readFact(event, 'noticed');
          if (belief === null) return;
          if (event.node === watcher) last = { value: belief.value, event: event.index };
          if (event.node === writer && belief.value === value) written = event.index;
        },
        state: () => serializeState([last && [last.value], written >= 0, lost]),
        verdict(run) {
          if (last === null) return holds(`${watcher} never received a value.`, 0);
          if (written < 0) return holds(`${writer} got no ack for the change.`, 0);
          if (lost.key() !== null) return holds(describeLostWrite(key), 0);
          const { value: received, event } = last;
          if (!isOld(received, value))
            return holds(`${watcher} received ${nameError(String(received))}.`, 1, [event]);
          const sentence = isDown
            ? `${watcher} crashed, and never learned that ${key} is ${value}.`
            : `${watcher} believes ${key} is ${String(received)}, but it is ${value}.`;
          return judgeMissingEvent(sentence, run, {
            witness: toWitness([event, written]),
            premises: 1,
          });
        },
      };
    },
  };
}

/**
 * True if the watcher received a number other than the new value. An error name does not count as
 * old.
 */
function isOld(received: Json, value: string): boolean {
  return received !== value && /^\d+$/.test(String(received));
}

export function valueChanges({ key, value, writer }: KeyChange): Claim {
  return {
    ...VALUE_CHANGES,
    memory: { eventKinds: [...WRITE_EVENTS, 'believes'] },
    monitor() {
      let written = -1;
      const lost = trackLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const belief = event.node === writer ? readFact(event, 'believes') : null;
          if (written < 0 && belief?.value === value) written = event.index;
        },
        state: () => serializeState([written >= 0, lost]),
        verdict(run) {
          if (lost.key() !== null) return judgeMissingEvent(describeLostWrite(key), run);
          if (written < 0)
            return judgeMissingEvent(`${writer} got no ack for setting ${key} to ${value}.`, run);
          return holds(`${key} is ${value}.`, 1, [written]);
        },
      };
    },
  };
}
