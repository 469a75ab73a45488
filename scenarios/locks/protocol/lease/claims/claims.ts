/** Lease claims. They read the facts that the lock holders and the storage report. */
import { formatRoundedTime } from '../../../../../sim-core/base/time.ts';
import { holds, violated, type Claim } from '../../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../../sim-core/checkers/claims/first-breach.ts';
import {
  projectMap,
  serializeState,
  toKeySet,
  type MonitorState,
} from '../../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../../sim-core/checkers/claims/observer.ts';
import { lostUpdate } from '../../../../../sim-core/checkers/lost-update.ts';
import {
  eventually,
  judgeMissingEvent,
} from '../../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../../sim-core/trace/event.ts';
import {
  AN_UPDATE_IS_WRITTEN,
  DEAD_OWNER_BLOCKS,
  TOKEN_GROWS,
  OLDER_TOKEN_AFTER_NEWER,
  UPDATE_LOST,
} from './claim-words.ts';

/**
 * Violated if a process waits for a crashed owner's lock. The owner keeps the lock, because Redis
 * does not know about the crash.
 */
export function deadOwnerBlocks(): Claim {
  return {
    ...DEAD_OWNER_BLOCKS,
    memory: {
      eventKinds: ['committed', 'crash', 'restart', 'wants', 'holds'],
      isAboutTheEnd: true,
    },
    monitor() {
      const waiting = new Map<string, TraceEvent>();
      const down = new Set<string>();
      /** The lock's key. A restart of its owner does not revive it. */
      let key: { owner: string; server: string; event: number; isOrphaned: boolean } | null = null;
      let requests = 0;
      return {
        see(event) {
          const { kind, node, index } = event;
          const written = readFact(event, 'committed');
          if (written?.key === 'lock') {
            const owner = String(written.value);
            key =
              written.value === null
                ? null
                : { owner, server: node, event: index, isOrphaned: down.has(owner) };
          }
          if (readFact(event, 'wants')) {
            waiting.set(node, event);
            requests++;
          }
          if (readFact(event, 'holds')) {
            waiting.delete(node);
            if (key?.owner === node) key.event = index;
          }
          if (kind === 'restart') down.delete(node);
          if (kind !== 'crash') return;
          down.add(node);
          waiting.delete(node);
          if (key?.owner === node) key.isOrphaned = true;
          if (key?.server === node) key = null;
        },
        state: () => serializeState([toKeySet(waiting), down, key?.owner, key?.isOrphaned]),
        verdict(run) {
          const [first] = waiting.values();
          if (!first || !key?.isOrphaned)
            return holds('No process waits for a crashed owner.', requests);
          const since = `${first.node} has waited for lock since ${formatRoundedTime(first.at)}`;
          const why =
            first.node === key.owner
              ? 'but took it before its own crash'
              : `and ${key.owner} never releases it`;
          const witness = toWitness([first.index, key.event]);
          return judgeMissingEvent(`${since}, ${why}.`, run, { witness, premises: requests });
        },
      };
    },
  };
}

export function updateLost(): Claim {
  return lostUpdate(UPDATE_LOST);
}

/**
 * Tracks when Redis granted the lock to each process. A process that was paused, or whose reply was
 * delayed, may learn of its grant only after the next owner has learned of its own.
 */
class Grants {
  private readonly granted = new Map<string, TraceEvent>();
  private readonly acquired = new Map<string, TraceEvent>();

  see(event: TraceEvent): void {
    const written = readFact(event, 'committed');
    if (written?.store === 'Redis' && typeof written.value === 'string') {
      this.granted.set(written.value, event);
    }
    if (readFact(event, 'holds'))
      this.acquired.set(event.node, this.granted.get(event.node) ?? event);
  }

  /**
   * Returns the monitor state: the relative order of the grants and the given events, without their
   * indexes.
   */
  getOrder(events: readonly number[]): MonitorState {
    const grants = [...this.granted.values(), ...this.acquired.values()].map(({ index }) => index);
    const sortedIndexes = toWitness([-1, ...grants, ...events]);
    const getRank = ({ index }: TraceEvent) => sortedIndexes.indexOf(index);
    return [
      projectMap(this.granted, getRank),
      projectMap(this.acquired, getRank),
      events.map((index) => sortedIndexes.indexOf(index)),
    ];
  }

  of(process: string): TraceEvent | undefined {
    return this.acquired.get(process);
  }
}

/** Returns the process that requested a write. */
export function getWriter({ request }: TraceEvent): string {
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
    /** A write belongs to the grant of its read. A restarted process may have a newer one. */
    const readUnder = new Map<string, TraceEvent | undefined>();
    return {
      eventKinds: ['committed', 'holds', 'read'],
      state() {
        const older = [...readUnder].filter(([reader, grant]) => grant !== grants.of(reader));
        const indexes = older.map(([, grant]) => grant?.index ?? -1);
        return [
          older.map(([reader]) => reader),
          grants.getOrder([newest?.acquired ?? -1, ...indexes]),
        ];
      },
      see(event) {
        grants.see(event);
        const writer = getWriter(event);
        if (readFact(event, 'read')) readUnder.set(writer, grants.of(writer));
        if (!readFact(event, 'committed')) return null;
        const grant = readUnder.get(writer) ?? grants.of(writer);
        if (!grant) return null;
        if (newest && grant.index < newest.acquired) {
          const sentence = `${writer} wrote after ${newest.writer}, which got the lock later.`;
          return violated(sentence, [
            grant.index,
            newest.acquired,
            newest.write.index,
            event.index,
          ]);
        }
        newest = { writer, write: event, acquired: grant.index };
        return 'fine';
      },
    };
  });
}

export function tokenGrows(): Claim {
  return firstBreach(TOKEN_GROWS, 'An owner had a higher token than its predecessor', () => {
    const grants = new Grants();
    const tokens: { readonly who: string; readonly acquired: number; readonly number: number }[] =
      [];
    return {
      eventKinds: ['committed', 'holds', 'believes'],
      state: () => [
        grants.getOrder(tokens.map(({ acquired }) => acquired)),
        tokens.map(({ number }) => number),
      ],
      see(event) {
        grants.see(event);
        const believes = readFact(event, 'believes');
        if (believes?.about !== 'number') return null;
        const current = { who: event.node, acquired: grants.of(event.node)?.index ?? -1 };
        const number = Number(believes.value);
        const conflict = tokens.find((token) => {
          return (
            token.number === number || token.acquired > current.acquired === token.number < number
          );
        });
        tokens.push({ ...current, number });
        if (!conflict) return tokens.length > 1 ? 'fine' : null;
        const [earlier, later] =
          conflict.acquired < current.acquired
            ? [conflict.who, current.who]
            : [current.who, conflict.who];
        const which = conflict.number === number ? 'same' : 'lower';
        const when = later === earlier ? 'again' : `after ${earlier}`;
        const sentence = `${later} got the lock ${when}, but has the ${which} token.`;
        return violated(
          sentence,
          [current.acquired, conflict.acquired, event.index].toSorted((a, b) => a - b),
        );
      },
    };
  });
}

export function anUpdateIsWritten(): Claim {
  const observer = statelessObserver(['committed'], (event) => {
    // Ignore writes to the lock key in Redis.
    if (readFact(event, 'committed')?.store !== 'storage') return null;
    return holds(`${getWriter(event)}’s update was written.`, 1, [event.index]);
  });
  return eventually(AN_UPDATE_IS_WRITTEN, observer, 'No update was written.');
}
