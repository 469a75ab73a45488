/** The lab's panels, connected to the window of the live run. */
import { memo, use, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { followPresent, getWindow } from '../../model/axis/window.ts';
import { defaultArrangement } from '../../model/run/arrangement.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { formatShortTime, getFormatter } from '../../model/text/format-data.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { countLogs } from '../../model/trace-index/logs/log-parts.ts';
import { logStepAt } from '../../model/trace-index/logs/log-table.ts';
import { locate } from '../../panels/live/acting.ts';
import { JobRingPanel } from '../../panels/systems/ring/JobRingPanel.tsx';
import { RowsTable } from '../../panels/systems/RowsPanel.tsx';
import { listShownRows } from '../../panels/systems/stored-rows.ts';
import Stores from '../../panels/systems/Stores.tsx';
import { LiveHandlersContext } from '../../panels/topology/live-handlers.ts';
import { LogTable } from '../../panels/topology/LogTable.tsx';
import { LiveCluster } from '../../panels/live/cluster/LiveCluster.tsx';
import { live } from '../../session/live/live.ts';
import { extendWindow } from '../../session/live/open-view.ts';
import { findStoredData } from '../../session/tabs.ts';
import { HasActions } from '../../timeline/actions.ts';
import type { Scene } from '../../timeline/scene.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { openInLab } from './lab-links.ts';
import { useMoment } from '../../panels/live/rows/use-moment.ts';
import { isAlarm } from './verdicts.ts';
import styles from './live.module.css';
import { ShowAllButton } from '../../panels/diagram/ShowAllToggle.tsx';

/** While the run plays, these panels change at most once in this many milliseconds. */
const TIMELINE_INTERVAL = 28;
const TABLE_INTERVAL = 100;

export function LiveTopology() {
  const run = useStore(live, (state) => state.run);
  return run && <LiveCluster />;
}

/** Shows the logs, the keys or the ring, or else the fields that the lanes show. */
export function StoredState() {
  const { run, view } = useMoment(TABLE_INTERVAL, false);
  const handlers = use(LiveHandlersContext);
  if (!run) return null;
  const table = findStoredData(run.trace);
  if (!table && countLogs(run.trace) > 0) return <Logs run={run} indexes={view?.indexes} />;
  if (!table) return <ShownFields run={run} />;
  return (
    <section className={styles['stored']} data-shape={table.shape} aria-label="Stored state">
      {table.shape === 'ring' ? (
        <JobRingPanel
          run={run}
          event={run.trace.length - 1}
          table={table}
          onNode={(lane, click) =>
            handlers?.open(run, { on: 'lane', lane, at: run.trace.ends }, locate(click))
          }
        />
      ) : (
        <Stores run={run} />
      )}
    </section>
  );
}

function ShownFields({ run }: { readonly run: OpenRecording }) {
  const rows = listShownRows(run);
  if (rows.length === 0) return null;
  return (
    <section className={styles['stored']} aria-label="Stored state">
      <RowsTable title="State" rows={rows} format={getFormatter(run.trace)} />
    </section>
  );
}

interface LogsProps {
  readonly run: OpenRecording;
  /** The index in the whole run of each event. */
  readonly indexes: Uint32Array | undefined;
}

const StillLogTable = memo(LogTable);

/** Keeps the window of the last change, so that heartbeats do not render the table again. */
function Logs({ run, indexes }: LogsProps) {
  const { trace } = run;
  const event = Math.max(0, logStepAt(trace, trace.length - 1));
  const change = indexes?.[event];
  const key = `${change} ${getWindow(trace)?.spares.join()}`;
  const [shown, setShown] = useState({ run, event, key });
  const isStale = shown.key !== key || shown.run.trace.nodes !== trace.nodes;
  if (isStale) setShown({ run, event, key });
  // The first event of a window stands for everything before it, and is no change.
  const at = shown.event > 0 ? shown.event : shown.run.trace.length - 1;
  return <StillLogTable run={shown.run} event={at} />;
}

export function LiveTimeline() {
  const { run, at } = useMoment(TIMELINE_INTERVAL, true);
  const frame = useRef<HTMLElement>(null);
  const width = useSize(frame)?.width ?? 0;
  const window = run && getWindow(run.trace);
  // The diagram of a quiet cluster does not move, and is not laid out again.
  const until = window ? Math.min(at, followPresent(window, at, width).until) : at;
  return (
    <section ref={frame} className={styles['timeline']} aria-label="Timeline">
      <HasActions value="messages">
        {run && width > 0 && <MovingTimeline run={run} at={until} width={width} />}
      </HasActions>
      {window && until < at && (
        <p className={styles['quiet']}>quiet for {formatQuiet(at - window.activeAt)}</p>
      )}
    </section>
  );
}

/** Two digits are enough, and do not flicker. */
function formatQuiet(time: number): string {
  return formatShortTime(Number(Math.round(time).toPrecision(2)));
}

const NONE: readonly never[] = [];
const ignore = (): void => undefined;

interface MovingProps {
  readonly run: OpenRecording;
  readonly at: number;
  readonly width: number;
}

const MovingTimeline = memo(function MovingTimeline({ run, at, width }: MovingProps) {
  const handlers = use(LiveHandlersContext);
  const [showsAll, setShowsAll] = useState(false);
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
  const verdicts = useMemo(
    () => run.verdicts.filter((verdict) => isAlarm(verdict) && verdict.witness.length > 0),
    [run],
  );
  return (
    <Timeline
      trace={shown.trace}
      spans={shown.spans}
      view={view}
      playhead={at}
      axis="physical"
      arrangement={arrangement}
      verdicts={verdicts}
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
      overlay={showPresent}
      describe={(event) => describeTimedEvent(run.trace, event)}
      onTools={(target, place) => handlers?.open(run, target, place)}
      onVerdict={(claim) => void openInLab({ claim })}
      onSelect={ignore}
      onView={ignore}
      onSeek={ignore}
      onArrange={ignore}
    >
      <ShowAllButton isOn={showsAll} onToggle={() => setShowsAll(!showsAll)} />
    </Timeline>
  );
});

function showPresent({ plot }: Scene) {
  if ((plot.stop ?? 0) >= plot.area.right - 1) return null;
  const style = { left: Math.round(plot.stop ?? 0), height: plot.axis ?? 0 };
  return <div className={styles['present']} style={style} />;
}
