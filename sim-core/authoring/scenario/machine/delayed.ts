/** The delayed events of a node's actors. Each has a timer, and waits here as data. */
import { getFields } from '../../../base/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { Input } from '../../../kernel/stepper.ts';
import type { LocalDelay } from '../../program/machine.ts';
import type { MachineStep } from './step.ts';

export type DelayedEvent = {
  readonly timer: string;
  readonly from: string;
  readonly to: string;
  /** The id by which the sender can cancel it. */
  readonly id: string | null;
  readonly event: { readonly type: string; readonly $event?: Json };
};

export class DelayedEvents {
  /** By the key of its timer. */
  private readonly events: Map<string, DelayedEvent>;

  constructor(
    private readonly step: MachineStep,
    saved: Json,
  ) {
    // Only `toJson` writes these entries.
    this.events = new Map(Object.entries(getFields(saved)) as [string, DelayedEvent][]);
  }

  /** As in XState, an earlier event with the same id still fires, but cannot be cancelled. */
  schedule(
    sent: Pick<DelayedEvent, 'from' | 'to' | 'event'>,
    { timer, id, range }: LocalDelay,
    line: number,
  ): void {
    for (const [key, one] of this.events)
      if (id !== null && one.from === sent.from && one.id === id)
        this.events.set(key, { ...one, id: null });
    let number = 1;
    while (this.events.has(`${sent.from}/${number}`)) number++;
    const key = `${sent.from}/${number}`;
    this.events.set(key, { ...sent, timer, id });
    this.step.emit({ type: 'setTimer', params: { name: timer, key, fires: timer, range } }, line);
  }

  /** Cancels an actor's event with this id, or else all of its events. */
  cancel(from: string, id?: string): void {
    for (const [key, one] of this.events) {
      if (one.from !== from || (id !== undefined && one.id !== id)) continue;
      this.events.delete(key);
      this.step.emit({ type: 'clearTimer', params: { name: one.timer, key, fires: one.timer } });
    }
  }

  /** Forgets the receiver, because a new actor may get its name. The timers still run out. */
  dropReceiver(name: string): void {
    for (const [key, one] of this.events)
      if (one.to === name) this.events.set(key, { ...one, to: '' });
  }

  /** Returns the event whose timer has fired, if the input is such a timer. */
  take({ from, key }: Input): DelayedEvent | undefined {
    const event = from === undefined ? this.events.get(String(key)) : undefined;
    if (event) this.events.delete(String(key));
    return event;
  }

  toJson(): Json {
    return this.events.size === 0 ? null : Object.fromEntries(this.events);
  }
}
