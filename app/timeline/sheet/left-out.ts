/** Omitted marks. During layout, each mark records the items in view that it does not draw. */
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import { listed } from '../../../sim-core/run/resolve.ts';

export interface Absent {
  readonly number: number;
  readonly noun: string;
  readonly which?: string;
}

export class LeftOut {
  private profiled = 0;
  private absent: readonly Absent[] = [];

  /** Prepends the items, because messages are laid out last and are the largest group. */
  note(...absent: readonly Absent[]): void {
    this.absent = [...absent.filter(({ number }) => number > 0), ...this.absent];
  }

  /** @param events number of events drawn as a density profile instead of dots */
  noteProfiled(events: number): void {
    this.profiled += events;
  }

  /** Returns a summary, or '' if nothing was omitted. */
  sentence(): string {
    const { profiled, absent } = this;
    const alone = absent.length === 1 && absent[0]?.number === 1;
    const said = [
      ...(profiled > 0 ? [`${grouped(profiled)} events are drawn as density profiles`] : []),
      ...(absent.length > 0
        ? [`${listed(absent.map(absentWords))} ${alone ? 'is' : 'are'} not drawn`]
        : []),
    ];
    return said.length === 0 ? '' : `${said.join('; ')}: zoom in`;
  }
}

function absentWords({ number, noun, which = '' }: Absent): string {
  return `${grouped(number)} ${noun}${number === 1 ? '' : 's'} ${which}`.trimEnd();
}
