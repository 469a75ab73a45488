/** A lasso: its diagram, its verdict, and a link to its run. */
import { useMemo, useState } from 'react';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { ENGINE_FORMAT } from '../../../sim-core/trace/fingerprint.ts';
import type { TimeView } from '../../axis/view.ts';
import { defaultArrangement, type Arrangement } from '../../run/arrangement.ts';
import { getDiagramSettings } from '../../run/diagram-settings.ts';
import { openRun } from '../../run/open-run.ts';
import controls from '../../style/controls.module.css';
import { describeTimedEvent } from '../../text/sentences.ts';
import { computeMinHeight } from '../../timeline/plot/plot.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { getTraceIndex } from '../../trace-index/trace-index.ts';
import type { LassoRun } from '../../worker/search-messages.ts';
import styles from './liveness.module.css';

/** Height in CSS pixels beyond the minimum, for the labels and the legend. */
const EXTRA_HEIGHT = 280;
const NO_EVENTS: readonly number[] = [];

export function LassoView({ claim, run: payload }: LassoRun) {
  const run = useMemo(() => openRun(payload), [payload]);
  const { trace, spans, spec, fingerprint } = run;
  const verdicts = useMemo(() => run.verdicts.filter((one) => one.claim === claim), [run, claim]);
  const [view, setView] = useState<TimeView | null>(null);
  const [selected, select] = useState<number | null>(null);
  const [arrangement, arrange] = useState<Arrangement>(() => defaultArrangement(trace));
  const height = computeMinHeight(getTraceIndex(trace, spans), arrangement) + EXTRA_HEIGHT;
  return (
    <div className={styles['lasso']}>
      <div className={styles['diagram']} style={{ height }}>
        <Timeline
          trace={trace}
          spans={spans}
          verdicts={verdicts}
          view={view}
          arrangement={arrangement}
          cone={null}
          tone={null}
          order={null}
          previousRun={null}
          differs={null}
          aim={null}
          isInset
          axis="story"
          showsSteps
          showsAll
          playhead={trace.ends}
          selection={selected}
          witness={NO_EVENTS}
          options={getDiagramSettings(run, true)}
          onView={setView}
          onSelect={select}
          onVerdict={() => select(verdicts[0]?.lasso?.from ?? null)}
          onArrange={arrange}
          onSeek={() => undefined}
          onTools={() => undefined}
          describeEdit={() => ''}
          describe={(event) => describeTimedEvent(trace.event(event))}
        />
      </div>
      <p>{verdicts[0]?.sentence}</p>
      <a
        className={controls['primary']}
        href={writeLink({ spec, fingerprint, format: ENGINE_FORMAT, view: {} })}
      >
        Open the lasso as a run
      </a>
    </div>
  );
}
