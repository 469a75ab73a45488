/** Omitted marks. During layout, each mark records the items in view that it does not draw. */
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import { formatListOrNone } from '../../../sim-core/lesson/resolve.ts';

export interface Omission {
  readonly number: number;
  readonly noun: string;
  readonly which?: string;
}

export class Omissions {
  private profiled: Omission = { number: 0, noun: 'event' };
  private folded = '';
  private absent: readonly Omission[] = [];

  /**
   * Records omitted items. They are prepended so that messages, the largest group, come first
   * although they are laid out last.
   */
  note(...absent: readonly Omission[]): void {
    this.absent = [...absent.filter(({ number }) => number > 0), ...this.absent];
  }

  /** @param number the events or spans that are drawn as a density profile instead of singly */
  noteProfiled(number: number, noun = 'event'): void {
    this.profiled = { number: this.profiled.number + number, noun };
  }

  /** @param line says what "Show all" would draw */
  noteFolded(line: string): void {
    this.folded = line;
  }

  /** Returns a summary, or '' if nothing was omitted. */
  sentence(): string {
    const { profiled, absent } = this;
    const isSingular = absent.length === 1 && absent[0]?.number === 1;
    const parts = [
      ...(profiled.number > 0 ? [`${formatOmission(profiled)} are drawn as density profiles`] : []),
      ...(absent.length > 0
        ? [`${formatListOrNone(absent.map(formatOmission))} ${isSingular ? 'is' : 'are'} not drawn`]
        : []),
    ];
    const tooMany = parts.length === 0 ? [] : [`${parts.join('; ')}: zoom in`];
    return [this.folded, ...tooMany].filter((part) => part !== '').join('; ');
  }
}

function formatOmission({ number, noun, which = '' }: Omission): string {
  return `${formatNumber(number)} ${noun}${number === 1 ? '' : 's'} ${which}`.trimEnd();
}
