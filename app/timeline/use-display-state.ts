/** Memoizes the diagram's display state, so that its identity changes only when a field does. */
import { useMemo } from 'react';
import type { DisplayState } from './plot/drawing.ts';
import type { TimelineProps } from './props.ts';

const NONE: readonly never[] = [];

export function useDisplayState(props: TimelineProps): DisplayState {
  const { selection, cone, verdicts, witness, tone, order, previousRun, differs } = props;
  const { causes = NONE, races = NONE, decided = null, options = null } = props;
  const { showsSteps = false, showsAll = false, shown = null } = props;
  return useMemo(
    () => ({
      selection,
      cone,
      verdicts,
      witness,
      tone,
      order,
      causes,
      previousRun,
      differs,
      decided,
      races,
      options,
      showsSteps,
      showsAll,
      shown,
    }),
    [
      selection,
      cone,
      verdicts,
      witness,
      tone,
      order,
      causes,
      previousRun,
      differs,
      decided,
      races,
      options,
      showsSteps,
      showsAll,
      shown,
    ],
  );
}
