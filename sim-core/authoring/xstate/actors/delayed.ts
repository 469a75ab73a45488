/** The delayed events of a node's actors. Each has a timer, and waits here as data. */
import { getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import type { LocalDelay } from '../../program/machine.ts';
import type { Actor } from './actor.ts';
import type { MachineStep } from './step.ts';

/** Within a step, an actor that is stopping may share its name with a new one. */
type DelayedEvent<Party> = {
  readonly timer: string;
  readonly key: string;
  readonly from: Party;
  readonly to: Party;
  /** The id by which the sender can cancel it. */
  readonly id: string | null;
  readonly event: { readonly type: string; readonly $event?: Json };
  /** XState loses track of an event if another has the same id. It then fires in any case. */
  readonly isUntracked?: true;
};

type Pending = DelayedEvent<Actor | undefined>;

export class DelayedEvents {
  /** By the name and key of its timer. */
  private readonly events = new Map<string, Pending>();
  /** The keys of each sender's events. */
  private readonly keys = new Map<Actor | undefined, Set<string>>();

  constructor(private readonly step: MachineStep) {}

  load(saved: Json, find: (name: string) => Actor | undefined): void {
    // Only `toJson` writes these entries.
    for (const [key, one] of Object.entries(getFields(saved)) as [string, DelayedEvent<string>][])
      this.add(key, { ...one, from: find(one.from), to: find(one.to) });
  }

  schedule(
    from: Actor,
    sent: Pick<Pending, 'to' | 'event'>,
    delay: LocalDelay,
    line: number,
  ): void {
    const { timer, id, range } = delay;
    this.untrack(from, id);
    // Each key has its own budget in a search. The id of an `after` ends with its state.
    const label = `${from.name}/${(id ?? sent.event.type).replace(/^xstate\.after\.[^.]*\./, '')}`;
    let key = label;
    for (let number = 2; this.events.has(`${timer} ${key}`); number++) key = `${label} (${number})`;
    this.add(`${timer} ${key}`, { ...sent, from, timer, key, id });
    this.step.emit({ type: 'setTimer', params: { name: timer, key, fires: timer, range } }, line);
  }

  /** Cancels an actor's event with this id, or else all of its events. */
  cancel(from: Actor, id?: string): void {
    for (const [key, one] of this.listFrom(from)) {
      if (one.isUntracked || (id !== undefined && one.id !== id)) continue;
      this.remove(key);
      this.step.emit({
        type: 'clearTimer',
        params: { name: one.timer, key: one.key, fires: one.timer },
      });
    }
  }

  /** Returns the event whose timer has fired, if the input is such a timer. */
  take({ type, from, key }: Input): Pending | undefined {
    const event = from === undefined ? this.events.get(`${type} ${key}`) : undefined;
    if (event === undefined) return undefined;
    this.remove(`${type} ${key}`);
    this.untrack(event.from, event.id);
    return event;
  }

  /** In an order that does not depend on the node's past. */
  listParcels(): Json[] {
    return [...this.events.keys()].sort().map((key) => this.events.get(key)?.event.$event ?? null);
  }

  /** @param finish returns the form in which a parcel is stored */
  toJson(finish: (parcel: Fields) => Fields): Json {
    if (this.events.size === 0) return null;
    const toName = (actor?: Actor): string => (actor?.status === 'running' ? actor.name : '');
    const entries = [...this.events].map(([key, one]) => {
      const { $event } = one.event;
      const event = isObject($event) ? { ...one.event, $event: finish($event) } : one.event;
      return [key, { ...one, event, from: toName(one.from), to: toName(one.to) }];
    });
    return Object.fromEntries(entries);
  }

  private add(key: string, event: Pending): void {
    this.events.set(key, event);
    this.keys.set(event.from, (this.keys.get(event.from) ?? new Set<string>()).add(key));
  }

  private listFrom(from: Actor | undefined): [string, Pending][] {
    return [...(this.keys.get(from) ?? [])].flatMap((key): [string, Pending][] => {
      const event = this.events.get(key);
      return event ? [[key, event]] : [];
    });
  }

  private remove(key: string): void {
    this.keys.get(this.events.get(key)?.from)?.delete(key);
    this.events.delete(key);
  }

  private untrack(from: Actor | undefined, id: string | null): void {
    for (const [key, one] of id === null ? [] : this.listFrom(from))
      if (one.id === id) this.events.set(key, { ...one, isUntracked: true });
  }
}
