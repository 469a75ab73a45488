/** Random draws of a run, grouped by event, and an RNG that replays them up to a given event. */
import type { Choices } from '../../base/random/choices.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';

export interface Draws {
  /** Indices of the events that have a draw, in order. */
  readonly events: readonly number[];
  /** The domains of each such event's draws, such as `latency`, `loss` or `timer`. */
  readonly domains: readonly ReadonlySet<string>[];
  /**
   * Returns an RNG that replays the draws of the first `moment` entries of `events`, and takes all
   * other draws from `other`.
   */
  keeping(moment: number, other: Choices): Choices;
}

interface Draw {
  readonly value: number;
  /** Index of the draw's event in `Draws.events`. */
  readonly eventIndex: number;
}

/** @param run executes the run with the given recorder */
export function recordDraws<RunOutcome extends { readonly events: number }>(
  run: (recorder: Recorder) => RunOutcome,
): { readonly draws: Draws; readonly judged: RunOutcome } {
  const events: number[] = [];
  const domains: Set<string>[] = [];
  /** Nested by domain, key and counter, which avoids building a string for each draw. */
  const drawn = new Map<string, Map<string, Map<number, Draw>>>();
  let next = 0;
  const judged = run({
    event: ({ index }) => void (next = index + 1),
    draw(domain, key, counter, value) {
      const byCounter = getOrCreate(getOrCreate(drawn, domain), key);
      if (byCounter.has(counter)) return;
      const event = Math.max(events.at(-1) ?? 0, DRAWN_AFTER_EVENT.has(domain) ? next - 1 : next);
      if (event !== events.at(-1)) events.push(event);
      (domains[events.length - 1] ??= new Set()).add(domain);
      byCounter.set(counter, { value, eventIndex: events.length - 1 });
    },
  });
  const keeping = (moment: number, other: Choices): Choices => ({
    u32(domain, key, counter) {
      const recorded = drawn.get(domain)?.get(key)?.get(counter);
      return recorded && recorded.eventIndex < moment
        ? recorded.value
        : other.u32(domain, key, counter);
    },
  });
  // Draws after the last event are assigned to the last event.
  const clampedEvents = events.map((event) => Math.min(event, judged.events - 1));
  return { draws: { events: clampedEvents, domains, keeping }, judged };
}

/**
 * Domains whose draw follows the event that it belongs to, such as the send of a message or the
 * start of a write or connection. All other draws precede their event.
 */
const DRAWN_AFTER_EVENT: ReadonlySet<string> = new Set([
  'offset',
  'tail',
  'latency',
  'reordering',
  'overtaken',
  'sync',
  'connect',
]);

function getOrCreate<Key, Value>(
  maps: Map<string, Map<Key, Value>>,
  name: string,
): Map<Key, Value> {
  const map = maps.get(name) ?? new Map<Key, Value>();
  maps.set(name, map);
  return map;
}
