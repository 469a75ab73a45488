/** Read-only diagram of a run that shows why an attempt is wrong. */
import { useMemo, useState } from 'react';
import { argumentOf } from '../run/argument.ts';
import { openRun } from '../run/open-run.ts';
import { Timeline } from '../timeline/Timeline.tsx';
import { timedSentence } from '../words/sentences.ts';
import type { TimeView } from '../axis/view.ts';
import type { ShownRun } from '../worker/messages.ts';
import styles from './challenges.module.css';

export function Exhibit({ shown }: { readonly shown: ShownRun }) {
  const run = useMemo(() => openRun(shown), [shown]);
  const { trace, spans, verdicts } = run;
  const [selected, setSelected] = useState<number | null>(null);
  const [view, setView] = useState<TimeView | null>(null);
  const worst = verdicts.find(({ outcome }) => outcome === 'violated') ?? verdicts[0];
  const [claim, setClaim] = useState(worst?.claim ?? null);
  const argument = useMemo(
    () => argumentOf(run, { selected, claim, order: 0, cone: true }),
    [run, selected, claim],
  );
  const told = verdicts.find((verdict) => verdict.claim === claim);
  return (
    <figure className={styles['exhibit']}>
      <div>
        <Timeline
          trace={trace}
          spans={spans}
          verdicts={verdicts}
          view={view}
          {...argument}
          playhead={trace.ends}
          selection={selected}
          axis="physical"
          arrangement={null}
          previousRun={null}
          differs={null}
          aim={null}
          onSelect={setSelected}
          onView={setView}
          onSeek={() => undefined}
          onVerdict={setClaim}
          onArrange={() => undefined}
          onTools={() => undefined}
          describeEdit={() => ''}
          describe={(event) => timedSentence(trace.event(event))}
        />
      </div>
      <figcaption>{told?.sentence ?? 'A run with your answer.'}</figcaption>
    </figure>
  );
}
