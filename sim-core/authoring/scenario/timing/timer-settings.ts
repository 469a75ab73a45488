/** The ranges and source lines that a protocol's code gives for its timers. */
import type { Range } from '../../../base/random/integers.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { StepReply } from '../../program/program.ts';
import type { LineTracer } from '../cluster/cluster.ts';

export interface TimerSetting {
  readonly range: Range;
  readonly line: number;
}

export class TimerSettings {
  private reply: StepReply | null = null;

  /** The tracer of the cluster whose runs are recorded. */
  readonly tracer: LineTracer = (reply) => void (this.reply = reply);

  /** Starts the record of one run. Its settings are keyed by the index of a `timerSet` event. */
  record() {
    const events: TraceEvent[] = [];
    const settings = new Map<number, TimerSetting>();
    const ofSteps = new Map<number, TimerSetting[]>();
    const event = (one: TraceEvent): void => {
      events.push({ ...one });
      // The kernel records a step just after its state machine has taken it.
      if (one.kind === 'step') ofSteps.set(one.index, this.takeSettings());
      const setting = one.kind === 'timerSet' && ofSteps.get(one.cause)?.shift();
      if (setting) settings.set(one.index, setting);
    };
    return { events, settings, recorder: { event } };
  }

  private takeSettings(): TimerSetting[] {
    const { effects = [], lines = [] } = this.reply ?? {};
    this.reply = null;
    return effects.flatMap((effect, index) => {
      const range = effect.type === 'setTimer' && effect.params.range;
      return range ? [{ range, line: lines[index + 1] || (lines[0] ?? 0) }] : [];
    });
  }
}
