/** Button that zooms out to the whole run, and from there back to the run's figure. */
import type { TimeScale } from '../model/axis/axis.ts';
import { getFigure } from '../model/figure/figure.ts';
import { fitWindow } from '../model/run/story-view.ts';
import type { TimelineProps } from './props.ts';
import styles from './timeline.module.css';

interface FitButtonProps extends Pick<TimelineProps, 'trace' | 'view' | 'onView' | 'showsSteps'> {
  readonly timeScale: TimeScale;
}

/** It sits below the lane names, beside the axis. */
export function FitButton({ trace, view, onView, showsSteps, timeScale }: FitButtonProps) {
  const figure = view === null && showsSteps ? getFigure(trace) : null;
  const next = figure && fitWindow(figure.window, timeScale);
  if (view === null && next === null) return null;
  return (
    <button
      type="button"
      className={styles.fit}
      aria-label={next ? 'Zoom to the figure' : 'Fit the whole run'}
      title={next ? 'Zoom to the figure' : 'Fit the whole run (F)'}
      onClick={() => onView(next)}
    >
      {next ? 'Zoom' : 'Fit'}
    </button>
  );
}
