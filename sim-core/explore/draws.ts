/** The luck of one run, event by event; and luck that is this run's up to an event only. */
import type { Choices } from '../base/choices.ts';
import type { Recorder } from '../kernel/recorder.ts';

export interface Draws {
  /** The events for which something was drawn, in order. */
  readonly events: readonly number[];
  /** For each of them, the kinds of its luck: `latency`, `loss`, `timer`. */
  readonly domains: readonly ReadonlySet<string>[];
  /** What was drawn for the first `moment` of these events; for all else, `other`. */
  keeping(moment: number, other: Choices): Choices;
}

interface Draw {
  readonly value: number;
  /** The place of its event in `Draws.events`. */
  readonly place: number;
}

/** @param run makes the run, and shows it to the recorder */
export function drawsOf<Judged extends { readonly events: number }>(
  run: (recorder: Recorder) => Judged,
): { readonly draws: Draws; readonly judged: Judged } {
  const events: number[] = [];
  const domains: Set<string>[] = [];
  /** By domain, key and counter: no name is put together for a draw. */
  const drawn = new Map<string, Map<string, Map<number, Draw>>>();
  let next = 0;
  const judged = run({
    event: ({ index }) => void (next = index + 1),
    draw(domain, key, counter, value) {
      const counted = within(within(drawn, domain), key);
      if (counted.has(counter)) return;
      const event = Math.max(events.at(-1) ?? 0, AFTER_ITS_EVENT.has(domain) ? next - 1 : next);
      if (event !== events.at(-1)) events.push(event);
      (domains[events.length - 1] ??= new Set()).add(domain);
      counted.set(counter, { value, place: events.length - 1 });
    },
  });
  const keeping = (moment: number, other: Choices): Choices => ({
    u32(domain, key, counter) {
      const own = drawn.get(domain)?.get(key)?.get(counter);
      return own && own.place < moment ? own.value : other.u32(domain, key, counter);
    },
  });
  // What is drawn after the last event belongs to that.
  const known = events.map((event) => Math.min(event, judged.events - 1));
  return { draws: { events: known, domains, keeping }, judged };
}

/**
 * How long these take is drawn once they are recorded as begun: a message, a write, a new
 * connection. All other luck is drawn before the event that shows it.
 */
const AFTER_ITS_EVENT: ReadonlySet<string> = new Set([
  'offset',
  'tail',
  'latency',
  'reordering',
  'overtaken',
  'sync',
  'connect',
]);

function within<Key, Value>(maps: Map<string, Map<Key, Value>>, name: string): Map<Key, Value> {
  const map = maps.get(name) ?? new Map<Key, Value>();
  maps.set(name, map);
  return map;
}
