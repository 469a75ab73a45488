/** Lease claims. They read the facts that the lock holders and the storage report. */
import { holds, violated, type Claim } from '../../checkers/claim.ts';
import { firstBreach } from '../../checkers/first-breach.ts';
import { byKey, type Keepable } from '../../checkers/kept.ts';
import { atEach } from '../../checkers/look.ts';
import { lostUpdate } from '../../checkers/lost-update.ts';
import { eventually } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { leftWaiting } from '../../checkers/waiting/left-waiting.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  AN_UPDATE_IS_WRITTEN,
  DEAD_OWNER_BLOCKS,
  TOKEN_GROWS,
  OLDER_TOKEN_AFTER_NEWER,
  UPDATE_LOST,
} from './claim-words.ts';

/** A crashed process keeps its lock, because Redis does not know about the crash. */
export function deadOwnerBlocks(): Claim {
  return leftWaiting(DEAD_OWNER_BLOCKS, { onCrash: 'kept' });
}

export function updateLost(): Claim {
  return lostUpdate(UPDATE_LOST);
}

/**
 * Tracks when Redis granted the lock to each process. A process may learn of its grant after the
 * next owner does, if it was paused or its reply was delayed.
 */
class Grants {
  private readonly granted = new Map<string, TraceEvent>();
  private readonly acquired = new Map<string, TraceEvent>();

  see(event: TraceEvent): void {
    const written = stated(event, 'committed');
    if (written?.store === 'Redis' && typeof written.value === 'string') {
      this.granted.set(written.value, event);
    }
    if (stated(event, 'holds'))
      this.acquired.set(event.node, this.granted.get(event.node) ?? event);
  }

  /** Returns only the relative order of the grants and the given events. */
  getOrder(events: readonly number[]): Keepable {
    const grants = [...this.granted.values(), ...this.acquired.values()].map(({ index }) => index);
    const all = inOrder([-1, ...grants, ...events]);
    const placeOf = ({ index }: TraceEvent) => all.indexOf(index);
    return [
      byKey(this.granted, placeOf),
      byKey(this.acquired, placeOf),
      events.map((index) => all.indexOf(index)),
    ];
  }

  of(process: string): TraceEvent | undefined {
    return this.acquired.get(process);
  }
}

/** Returns the process that requested a write. */
function writerOf({ request }: TraceEvent): string {
  return request.slice(0, request.lastIndexOf('#'));
}

export function olderTokenAfterNewer(): Claim {
  return firstBreach(OLDER_TOKEN_AFTER_NEWER, 'The latest lock owner wrote', () => {
    const grants = new Grants();
    let newest: {
      readonly writer: string;
      readonly write: TraceEvent;
      readonly acquired: number;
    } | null = null;
    return {
      eventKinds: ['committed', 'holds'],
      state: () => grants.getOrder(newest ? [newest.acquired] : []),
      see(event) {
        grants.see(event);
        if (!stated(event, 'committed')) return null;
        const writer = writerOf(event);
        const own = grants.of(writer);
        if (!own) return null;
        if (newest && own.index < newest.acquired) {
          const sentence = `${writer} wrote after ${newest.writer}, which got the lock later.`;
          return violated(sentence, [own.index, newest.acquired, newest.write.index, event.index]);
        }
        newest = { writer, write: event, acquired: own.index };
        return 'fine';
      },
    };
  });
}

export function tokenGrows(): Claim {
  return firstBreach(TOKEN_GROWS, 'An owner had a higher token than its predecessor', () => {
    const grants = new Grants();
    const numbers: { readonly who: string; readonly acquired: number; readonly number: number }[] =
      [];
    return {
      eventKinds: ['committed', 'holds', 'believes'],
      state: () => [
        grants.getOrder(numbers.map(({ acquired }) => acquired)),
        numbers.map(({ number }) => number),
      ],
      see(event) {
        grants.see(event);
        const believes = stated(event, 'believes');
        if (believes?.about !== 'number') return null;
        const mine = { who: event.node, acquired: grants.of(event.node)?.index ?? -1 };
        const number = Number(believes.value);
        const wrong = numbers.find((one) => {
          return one.number === number || one.acquired > mine.acquired === one.number < number;
        });
        numbers.push({ ...mine, number });
        if (!wrong) return numbers.length > 1 ? 'fine' : null;
        const [earlier, later] =
          wrong.acquired < mine.acquired ? [wrong.who, mine.who] : [mine.who, wrong.who];
        const which = wrong.number === number ? 'same' : 'lower';
        const sentence = `${later} got the lock after ${earlier}, but has the ${which} token.`;
        return violated(
          sentence,
          [mine.acquired, wrong.acquired, event.index].toSorted((a, b) => a - b),
        );
      },
    };
  });
}

export function anUpdateIsWritten(): Claim {
  const shown = atEach(['committed'], (event) => {
    // Ignore writes to the lock key in Redis.
    if (stated(event, 'committed')?.store !== 'storage') return null;
    return holds(`${writerOf(event)}’s update was written.`, 1, [event.index]);
  });
  return eventually(AN_UPDATE_IS_WRITTEN, shown, 'No update was written.');
}
