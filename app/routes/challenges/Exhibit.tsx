/** Read-only diagram of a run that shows why an attempt is wrong. */
import { useMemo, useState } from 'react';
import type { RunPayload } from '../../../sim-core/run/display/display-run.ts';
import { computeHighlights } from '../../model/run/highlights.ts';
import { openRun } from '../../model/run/open-run.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { findStoryView, getOpeningAxis } from '../../model/run/story-view.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import type { TimeView } from '../../model/axis/view.ts';
import styles from './challenges.module.css';

export function Exhibit({ shown }: { readonly shown: RunPayload }) {
  const run = useMemo(() => openRun(shown), [shown]);
  const { trace, spans, verdicts } = run;
  const axis = getOpeningAxis(run);
  const [selected, setSelected] = useState<number | null>(null);
  const [view, setView] = useState<TimeView | null>(() => findStoryView(run, axis));
  const worst = verdicts.find(({ outcome }) => outcome === 'violated') ?? verdicts[0];
  const [claim, setClaim] = useState(worst?.claim ?? null);
  const highlights = useMemo(
    () => computeHighlights(run, { selected, claim, order: 0, cone: true }),
    [run, selected, claim],
  );
  const openVerdict = verdicts.find((verdict) => verdict.claim === claim);
  return (
    <figure className={styles['exhibit']}>
      <div>
        <Timeline
          trace={trace}
          spans={spans}
          verdicts={verdicts}
          view={view}
          {...highlights}
          playhead={trace.ends}
          selection={selected}
          axis={axis}
          // The steps stay off, because a story may name the solution.
          options={getDiagramSettings(run)}
          showsAll
          arrangement={null}
          previousRun={null}
          differs={null}
          onSelect={setSelected}
          onView={setView}
          onSeek={() => undefined}
          onVerdict={setClaim}
          onArrange={() => undefined}
          onTools={() => undefined}
          describe={(event) => describeTimedEvent(trace, event)}
        />
      </div>
      <figcaption>{openVerdict?.sentence ?? 'A run with your answer.'}</figcaption>
    </figure>
  );
}
