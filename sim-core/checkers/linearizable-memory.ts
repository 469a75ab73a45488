/**
 * Online linearizability monitor for model checking. It tracks every configuration that a search
 * could be in, and updates them as the history grows (Lowe, "Testing for Linearizability", 2017,
 * section 4: just-in-time linearization).
 *
 *     A  |--- write 1 ---------|       a configuration: the object's state and, for each open call
 *     B        |--- read 1 --|         that has taken effect, the state that it was applied to
 *
 * A call that has begun may take effect in any configuration. When the call ends, the monitor drops
 * the configurations in which it has not taken effect or could not have returned that result. The
 * claim is violated if none remain. A call with an unknown outcome may take effect at any later
 * time.
 *
 * The number of configurations is exponential in the number of concurrent calls, so this suits only
 * small models. `linearizability.ts` checks long histories and explains violations.
 */
import { canonical, type Json } from '../base/json.ts';
import { holds, violated, type Monitor } from './claim.ts';
import { gatherHistory, hasReply, type HistoryOperation } from './history.ts';
import { asData, byKey, inAnyOrder } from './kept.ts';
import { initialOf, type LinearizabilityOptions } from './linearizability.ts';
import type { Memory } from './memory.ts';
import type { AnyModel } from './models/all.ts';
import { same, type ModelCall } from './models/model.ts';
import { tellingOperations } from './search/problem.ts';

export function linearizableMemory(
  model: AnyModel,
  options: LinearizabilityOptions,
): Required<Omit<Memory, 'isAboutTheEnd'>> {
  return { eventKinds: ['begin', 'end'], monitor: () => monitorOf(model, options) };
}

function monitorOf(model: AnyModel, options: LinearizabilityOptions): Monitor {
  const history = gatherHistory();
  const objects = new Map<string, Places>();
  const objectOf = (key: string): Places => {
    const object = objects.get(key) ?? new Places(model, initialOf(model, key, options));
    objects.set(key, object);
    return object;
  };
  const isStuck = () => [...objects.values()].some((object) => object.isStuck);
  return {
    see(event) {
      const ended = history.see(event);
      const call = event.kind === 'begin' ? history.operations.at(-1) : ended;
      if (!call) return;
      const id = `${event.node} ${event.n}`;
      if (ended) objectOf(call.key).end(id, call);
      else objectOf(call.key).begin(id, call);
    },
    state: () => (isStuck() ? 'violated' : asData(objects)),
    verdict: () =>
      isStuck()
        ? violated('No order of the calls explains every response.', [])
        : holds(
            'One order of the calls explains every response.',
            history.operations.filter(hasReply).length,
          ),
  };
}

interface Place {
  readonly state: Json;
  /** For each open call that has taken effect, the state that it was applied to. */
  readonly met: ReadonlyMap<string, Json>;
  /** Calls with an unknown outcome that have taken effect. */
  readonly spent: readonly string[];
}

/** All possible configurations of one object. */
class Places {
  private places: readonly Place[];
  /** Calls that are still open, and calls that ended with an unknown outcome. */
  private readonly open = new Map<string, ModelCall>();
  private readonly unanswered = new Map<string, ModelCall>();

  constructor(
    private readonly model: AnyModel,
    initial: Json,
  ) {
    this.places = [{ state: initial, met: new Map(), spent: [] }];
  }

  get isStuck(): boolean {
    return this.places.length === 0;
  }

  begin(id: string, { name, args }: HistoryOperation): void {
    this.open.set(id, { name, args, outcome: 'info', value: null, error: '' });
    this.expand(this.places);
  }

  end(id: string, call: HistoryOperation): void {
    const isTelling = tellingOperations(this.model, [call]).length > 0;
    const isUnknown = isTelling && call.outcome === 'info';
    this.open.delete(id);
    if (isUnknown) this.unanswered.set(id, call);
    const left = this.places.flatMap((place) => {
      const met = place.met.get(id);
      if (met === undefined) return isUnknown || !isTelling ? [place] : [];
      const others = new Map([...place.met].filter(([other]) => other !== id));
      if (isUnknown) return [{ ...place, met: others, spent: [...place.spent, id] }];
      return isTelling && this.model.apply(met, call) ? [{ ...place, met: others }] : [];
    });
    this.expand(left);
  }

  state(): Json {
    const asked = ({ name, args }: ModelCall) => ({ name, args });
    return asData({
      open: byKey(this.open, asked),
      unanswered: byKey(this.unanswered, asked),
      places: inAnyOrder(this.places.map((place) => ({ ...place, spent: new Set(place.spent) }))),
    });
  }

  /** Expands the configurations. One that differs only by having spent more calls is redundant. */
  private expand(first: readonly Place[]): void {
    const found = new Map<string, readonly Place[]>();
    const queue = [...first];
    for (const place of queue) {
      const text = canonical([place.state, asData(place.met)]);
      const alike = found.get(text) ?? [];
      if (alike.some((other) => spendsNoMore(other, place))) continue;
      found.set(text, [...alike.filter((other) => !spendsNoMore(place, other)), place]);
      queue.push(...this.successors(place));
    }
    this.places = [...found.values()].flat();
  }

  /** Yields the configurations in which one more call has taken effect. */
  private *successors(place: Place): Generator<Place> {
    const { state, met, spent } = place;
    for (const [id, call] of this.open) {
      const next = met.has(id) ? null : this.model.apply(state, call);
      if (next) yield { state: next.state, met: new Map(met).set(id, state), spent };
    }
    for (const [id, call] of this.unanswered) {
      const next = spent.includes(id) ? null : this.model.apply(state, call);
      if (next && !same(next.state, state)) yield { state: next.state, met, spent: [...spent, id] };
    }
  }
}

function spendsNoMore(one: Place, other: Place): boolean {
  return one.spent.every((id) => other.spent.includes(id));
}
