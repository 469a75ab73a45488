/** Thread and lock claims. They read only facts and operations. */
import { count } from '../../../../sim-core/base/text/format.ts';
import { holds, violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import { serializeState, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../sim-core/checkers/claims/observer.ts';
import { lostUpdate } from '../../../../sim-core/checkers/lost-update.ts';
import {
  eventually,
  judgeMissingEvent,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../../sim-core/checkers/waiting/deadlock.ts';
import { leftWaiting } from '../../../../sim-core/checkers/waiting/left-waiting.ts';
import { mutualExclusion } from '../../../../sim-core/checkers/waiting/mutual-exclusion.ts';
import { starvationFree } from '../../../../sim-core/checkers/waiting/starvation.ts';
import {
  DEADLOCK,
  EVERY_THREAD_ENDS,
  GETS_THE_LOCK,
  TORN_READ,
  OTHERS_WAIT_FOREVER,
  READER_STARVES,
  UPDATE_LOST,
  WAITS_FOR_ITSELF,
  WRITER_ALONE,
  WRITER_STARVES,
} from './claim-words.ts';

/** A lock lives in its process, so a restarted process has no holders. */
const IN_PROCESS = { onCrash: 'freed' } as const;

export function waitsForItself(): Claim {
  return deadlockFree(WAITS_FOR_ITSELF, IN_PROCESS);
}

export function othersWaitForever(): Claim {
  return leftWaiting(OTHERS_WAIT_FOREVER, IN_PROCESS);
}

export function deadlock(): Claim {
  return deadlockFree(DEADLOCK, IN_PROCESS);
}

export function writerAlone(): Claim {
  return mutualExclusion(WRITER_ALONE);
}

export function updateLost(): Claim {
  return lostUpdate(UPDATE_LOST);
}

/** Default limit on how many times a request may be overtaken. */
const MAX_OVERTAKES = 2;

export function writerStarves(max = MAX_OVERTAKES): Claim {
  return starvationFree(WRITER_STARVES, max, { ...IN_PROCESS, of: 'exclusive' });
}

export function readerStarves(max = MAX_OVERTAKES): Claim {
  return starvationFree(READER_STARVES, max, { ...IN_PROCESS, of: 'shared' });
}

export function getsTheLock(): Claim {
  const observer = statelessObserver(['holds'], (event) => {
    const held = readFact(event, 'holds');
    return held && holds(`${held.by ?? event.node} got ${held.resource}.`, 1, [event.index]);
  });
  return eventually(GETS_THE_LOCK, observer, 'No thread got a lock.');
}

export function everyThreadEnds(): Claim {
  return {
    ...EVERY_THREAD_ENDS,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const open = new Map<string, number>();
      /** Index of the crash event, by process. A crash ends all threads of the process. */
      const crashes = new Map<string, number>();
      let done = 0;
      let interrupted = 0;
      return {
        see({ kind, node, part, index, why }) {
          if (kind === 'crash') crashes.set(node, index);
          if (kind === 'restart') crashes.delete(node);
          if (kind === 'begin') open.set(`${node}/${part}`, index);
          if (kind === 'end' && why === 'info') interrupted++;
          if (kind !== 'end' || why !== 'ok') return;
          open.delete(`${node}/${part}`);
          done++;
        },
        state: () => serializeState(toKeySet(open)),
        verdict(run) {
          const [[thread = '', begun = -1] = []] = open;
          if (done + open.size === 0) return holds('No thread started.', 0);
          const fate =
            interrupted === 0 ? ', all finished' : ` finished, and ${interrupted} ended in a crash`;
          if (open.size === 0) return holds(`${count(done, 'turn')}${fate}.`, done);
          const [node = '', name = thread] = thread.split('/');
          const crash = crashes.get(node);
          const witness = [begun, ...(crash === undefined ? [] : [crash])];
          const why = crash === undefined ? '' : ': its process crashed';
          const premises = done + open.size;
          return judgeMissingEvent(`${name} began a turn and never finished it${why}.`, run, {
            subjects: [name],
            witness,
            premises,
          });
        },
      };
    },
  };
}

/**
 * Detects torn reads. Writers write the same value to both lines, so a reader's lines must match.
 */
export function tornRead(): Claim {
  return firstBreach(TORN_READ, 'A reader got both lines from one writer', () => {
    const history = createHistoryRecorder();
    return {
      eventKinds: ['begin', 'end'],
      state: () => history,
      see(event) {
        const ended = history.see(event);
        if (ended?.name !== 'read' || ended.outcome !== 'ok') return null;
        const [first, second] = String(ended.value).split(' ');
        if (first === second) return 'fine';
        return violated(`${event.part} read one line from ${first} and one from ${second}.`, [
          ended.begun,
          ended.ended,
        ]);
      },
    };
  });
}
