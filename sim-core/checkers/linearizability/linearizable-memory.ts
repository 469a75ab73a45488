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
import { canonical, type Json } from '../../base/json.ts';
import { holds, violated, type Monitor } from '../claims/claim.ts';
import { createHistoryRecorder, hasReply, type HistoryOperation } from '../histories/history.ts';
import { serializeState, projectMap, countValues } from '../claims/monitor-state.ts';
import { getInitialState, type LinearizabilityOptions } from './linearizability.ts';
import type { ClaimMemory } from '../claims/memory.ts';
import type { AnyModel } from '../models/all.ts';
import { isEqualJson, type ModelCall } from '../models/model.ts';
import { filterInformative } from '../search/problem.ts';

export function linearizableMemory(
  model: AnyModel,
  options: LinearizabilityOptions,
): Required<Omit<ClaimMemory, 'isAboutTheEnd'>> {
  return { eventKinds: ['begin', 'end'], monitor: () => createMonitor(model, options) };
}

function createMonitor(model: AnyModel, options: LinearizabilityOptions): Monitor {
  const history = createHistoryRecorder();
  const objects = new Map<string, Configurations>();
  const getObject = (key: string): Configurations => {
    const object =
      objects.get(key) ?? new Configurations(model, getInitialState(model, key, options));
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
      if (ended) getObject(call.key).end(id, call);
      else getObject(call.key).begin(id, call);
    },
    state: () => (isStuck() ? 'violated' : serializeState(objects)),
    verdict: () =>
      isStuck()
        ? violated('No order of the calls explains every response.', [])
        : holds(
            'One order of the calls explains every response.',
            history.operations.filter(hasReply).length,
          ),
  };
}

interface Configuration {
  readonly state: Json;
  /** For each open call that has taken effect, the state that it was applied to. */
  readonly met: ReadonlyMap<string, Json>;
  /** Calls with an unknown outcome that have taken effect. */
  readonly spent: readonly string[];
}

/** All possible configurations of one object. */
class Configurations {
  private places: readonly Configuration[];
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
    const isInformative = filterInformative(this.model, [call]).length > 0;
    const isUnknown = isInformative && call.outcome === 'info';
    this.open.delete(id);
    if (isUnknown) this.unanswered.set(id, call);
    const remaining = this.places.flatMap((config) => {
      const met = config.met.get(id);
      if (met === undefined) return isUnknown || !isInformative ? [config] : [];
      const others = new Map([...config.met].filter(([other]) => other !== id));
      if (isUnknown) return [{ ...config, met: others, spent: [...config.spent, id] }];
      return isInformative && this.model.apply(met, call) ? [{ ...config, met: others }] : [];
    });
    this.expand(remaining);
  }

  state(): Json {
    const invocation = ({ name, args }: ModelCall) => ({ name, args });
    return serializeState({
      open: projectMap(this.open, invocation),
      unanswered: projectMap(this.unanswered, invocation),
      places: countValues(
        this.places.map((config) => ({ ...config, spent: new Set(config.spent) })),
      ),
    });
  }

  /**
   * Adds every reachable configuration. A configuration is dropped if another differs from it only
   * by having fewer `spent` calls.
   */
  private expand(first: readonly Configuration[]): void {
    const found = new Map<string, readonly Configuration[]>();
    const queue = [...first];
    for (const config of queue) {
      const text = canonical([config.state, serializeState(config.met)]);
      const similar = found.get(text) ?? [];
      if (similar.some((other) => spendsNoMore(other, config))) continue;
      found.set(text, [...similar.filter((other) => !spendsNoMore(config, other)), config]);
      queue.push(...this.successors(config));
    }
    this.places = [...found.values()].flat();
  }

  /** Yields the configurations in which one more call has taken effect. */
  private *successors(config: Configuration): Generator<Configuration> {
    const { state, met, spent } = config;
    for (const [id, call] of this.open) {
      const next = met.has(id) ? null : this.model.apply(state, call);
      if (next) yield { state: next.state, met: new Map(met).set(id, state), spent };
    }
    for (const [id, call] of this.unanswered) {
      const next = spent.includes(id) ? null : this.model.apply(state, call);
      if (next && !isEqualJson(next.state, state))
        yield { state: next.state, met, spent: [...spent, id] };
    }
  }
}

function spendsNoMore(one: Configuration, other: Configuration): boolean {
  return one.spent.every((id) => other.spent.includes(id));
}
