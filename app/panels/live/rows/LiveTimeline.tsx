/** The live timeline. */
import { memo, use, useMemo, useRef } from 'react';
import { followPresent, getWindow } from '../../../model/axis/window.ts';
import { defaultArrangement } from '../../../model/run/arrangement.ts';
import { getDiagramSettings } from '../../../model/run/diagram-settings.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { describeTimedEvent } from '../../../model/text/sentences.ts';
import { LiveHandlersContext } from '../../../panels/topology/live-handlers.ts';
import { extendWindow } from '../../../session/live/open-view.ts';
import { HasActions } from '../../../timeline/actions.ts';
import type { Scene } from '../../../timeline/scene.ts';
import { Timeline } from '../../../timeline/Timeline.tsx';
import { useSize } from '../../../ui/page/use-size.ts';
import { useMoment } from './use-moment.ts';
import styles from './rows.module.css';

export function LiveTimeline({ showsAll }: { readonly showsAll: boolean }) {
  const { run, at } = useMoment(28, true);
  const frame = useRef<HTMLElement>(null);
  const width = useSize(frame)?.width ?? 0;
  const window = run && getWindow(run.trace);
  // The diagram of a quiet cluster does not move, and is not laid out again.
  const until = window ? Math.min(at, followPresent(window, at, width).until) : at;
  return (
    <section ref={frame} className={styles['timeline']} aria-label="Timeline">
      <HasActions value="messages">
        {run && width > 0 && (
          <MovingTimeline run={run} at={until} width={width} showsAll={showsAll} />
        )}
      </HasActions>
    </section>
  );
}

const NONE: readonly never[] = [];
const ignore = (): void => undefined;

interface MovingProps {
  readonly run: OpenRecording;
  readonly at: number;
  readonly width: number;
  readonly showsAll: boolean;
}

const MovingTimeline = memo(function MovingTimeline({ run, at, width, showsAll }: MovingProps) {
  const handlers = use(LiveHandlersContext);
  const window = getWindow(run.trace);
  const shown = useMemo(() => extendWindow(run, at), [run, at]);
  const view = useMemo(() => window && followPresent(window, at, width), [window, at, width]);
  const arrangement = useMemo(() => {
    const { lanes } = defaultArrangement(run.trace);
    const spares = getWindow(run.trace)?.spares ?? [];
    return {
      lanes: lanes.map((one) => ({ ...one, unfolded: false, folded: spares.includes(one.lane) })),
    };
  }, [run]);

  return (
    <Timeline
      trace={shown.trace}
      spans={shown.spans}
      view={view}
      playhead={at}
      axis="physical"
      arrangement={arrangement}
      verdicts={NONE}
      options={getDiagramSettings(run)}
      selection={null}
      cone={null}
      witness={NONE}
      tone={null}
      order={null}
      previousRun={null}
      differs={null}
      showsAll={showsAll}
      isFixed
      isInset
      describe={(event) => describeTimedEvent(run.trace, event)}
      onTools={(target, place) => handlers?.open(run, target, place)}
      onVerdict={ignore}
      onSelect={ignore}
      onView={ignore}
      onSeek={ignore}
      onArrange={ignore}
    ></Timeline>
  );
});
