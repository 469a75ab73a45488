/** Legibility figures of all screens, and the description of a screen that fails. */
import type { Figures } from '../measure/figure.ts';
import { RULES, type Failure } from './score.ts';
import { SCREEN_KINDS, type Screen } from './screens.ts';

export interface ScreenScore {
  readonly failures: readonly Failure[];
  /** True if the overview would pass as a figure without frames. */
  readonly isOverviewLegible: boolean;
  /** The same, if a waiting bar may not stand for a hidden cause. */
  readonly isOverviewLegibleWithoutBars: boolean;
}

export type ScoredScreen = ScreenScore & Pick<Screen, 'kind' | 'link'>;

export function summarise(screens: readonly ScoredScreen[]): Figures {
  const isLegible = ({ failures }: ScoredScreen): boolean => failures.length === 0;
  const byKind = SCREEN_KINDS.map((kind) => {
    const own = screens.filter((screen) => screen.kind === kind);
    return [`legible_${kind}`, own.filter(isLegible).length / own.length];
  });
  const byRule = RULES.map((rule) => {
    const failing = screens.filter(({ failures }) => failures.some((one) => one.rule === rule));
    return [`failing_${rule}`, failing.length];
  });
  const overviews = screens.filter(({ isOverviewLegible }) => isOverviewLegible);
  const strict = screens.filter((screen) => screen.isOverviewLegibleWithoutBars);
  return {
    random_screens: screens.length,
    random_screens_legible: screens.filter(isLegible).length / screens.length,
    ...Object.fromEntries([...byKind, ...byRule]),
    overviews_legible: overviews.length / screens.length,
    overviews_legible_without_bars: strict.length / screens.length,
  };
}

/** Returns the link, and a line for each failure. */
export function describeScreen({ kind, link, failures }: ScoredScreen): string {
  const lines = failures.map(({ rule, frame, reason }) => {
    return `  ${rule}${frame === null ? '' : `, frame ${frame}`}: ${reason}`;
  });
  return [`${kind} ${link}`, ...lines].join('\n');
}
