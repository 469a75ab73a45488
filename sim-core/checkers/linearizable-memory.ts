/**
 * Linearizability with a memory: all places at which a search for an order could stand, carried
 * along with the history. (Lowe, "Testing for Linearizability", 2017, section 4: just in time.)
 *
 *     A  |--- write 1 ---------|       a place: what the object holds, and for each open call
 *     B        |--- read 1 --|         that has taken effect, the state that it met
 *
 * Once a call has begun it may take effect, in any place. One that ends removes the places in which
 * it has not, or could not have answered so. None left: violated. One whose end is unknown may take
 * effect for ever. Places grow exponentially with the calls that are open together, so this is for
 * small configurations; `linearizability.ts` judges long histories, and says why.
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
  return { looksAt: ['begin', 'end'], monitor: () => monitorOf(model, options) };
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
    kept: () => (isStuck() ? 'violated' : asData(objects)),
    verdict: () =>
      isStuck()
        ? violated('No order of the calls explains every answer.', [])
        : holds(
            'One order of the calls explains every answer.',
            history.operations.filter(hasReply).length,
          ),
  };
}

interface Place {
  readonly state: Json;
  /** By open call that has taken effect: the state that it met. */
  readonly met: ReadonlyMap<string, Json>;
  /** The calls of unknown outcome that have taken effect. */
  readonly spent: readonly string[];
}

/** Of one object. */
class Places {
  private places: readonly Place[];
  /** Calls as they began: with no outcome yet, and with none ever. */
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
    this.goOnFrom(this.places);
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
    this.goOnFrom(left);
  }

  kept(): Json {
    const asked = ({ name, args }: ModelCall) => ({ name, args });
    return asData({
      open: byKey(this.open, asked),
      unanswered: byKey(this.unanswered, asked),
      places: inAnyOrder(this.places.map((place) => ({ ...place, spent: new Set(place.spent) }))),
    });
  }

  /** Of places that differ only in what is spent, one that has spent more can do nothing more. */
  private goOnFrom(first: readonly Place[]): void {
    const found = new Map<string, readonly Place[]>();
    const queue = [...first];
    for (const place of queue) {
      const text = canonical([place.state, asData(place.met)]);
      const alike = found.get(text) ?? [];
      if (alike.some((other) => spendsNoMore(other, place))) continue;
      found.set(text, [...alike.filter((other) => !spendsNoMore(place, other)), place]);
      queue.push(...this.after(place));
    }
    this.places = [...found.values()].flat();
  }

  /** One more call takes effect. */
  private *after(place: Place): Generator<Place> {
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
