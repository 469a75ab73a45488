/** Watches only the end of a run, where a limit that it has passed may have changed the trends. */
import type { Trends } from '../../conventions/courses.ts';
import type { Micros } from '../../base/time.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { Stepper } from '../../kernel/parts/stepper.ts';
import type { GrowthWatcher } from '../../lesson/scenario.ts';

export class LateGrowth {
  /** The time for which it has watched. */
  lasts: Micros = 0;
  readonly recorder: Recorder = {
    event: ({ index, at }) => {
      if (this.from !== null && index >= this.from) this.lasts = at - (this.start ??= at);
    },
  };
  private start: Micros | null = null;

  /** @param from the first event to watch, or null to wait for `begin` */
  constructor(
    private readonly growth: GrowthWatcher | undefined,
    private from: number | null,
  ) {}

  begin(): void {
    this.from = 0;
  }

  watch(stepper: Stepper): Stepper {
    const watched = this.growth?.watch(stepper) ?? stepper;
    return {
      start: (machine, input) => stepper.start(machine, input),
      step: (...step) => (this.start === null ? stepper : watched).step(...step),
    };
  }

  findTrends(): Trends | null {
    return this.growth?.findTrends() ?? null;
  }
}
