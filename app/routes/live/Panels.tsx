/** The lab's panels, connected to the window of the live run. */
import { memo, use, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { followPresent, getWindow } from '../../model/axis/window.ts';
import { plainArrangement } from '../../model/run/arrangement.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { countLogs } from '../../model/trace-index/logs/log-parts.ts';
import { logStepAt } from '../../model/trace-index/logs/log-table.ts';
import { locate } from '../../panels/live/acting.ts';
import { JobRingPanel } from '../../panels/systems/ring/JobRingPanel.tsx';
import Stores from '../../panels/systems/Stores.tsx';
import { LiveHandlersContext } from '../../panels/topology/live-handlers.ts';
import { LogTable } from '../../panels/topology/LogTable.tsx';
import { BareTopology } from '../../panels/topology/BareTopology.tsx';
import { live } from '../../session/live/live.ts';
import { extendWindow } from '../../session/live/open-view.ts';
import { player } from '../../session/player.ts';
import { findStoredData } from '../../session/tabs.ts';
import { HasActions } from '../../timeline/actions.ts';
import type { Scene } from '../../timeline/scene.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { openInLab } from './lab-links.ts';
import { isAlarm } from './verdicts.ts';
import styles from './live.module.css';

export function LiveTopology() {
  const run = useStore(live, (state) => state.run);
  return run && <BareTopology run={run} />;
}

/** Shows the logs, the keys or the ring. A system without stored state has no such panel. */
export function StoredState() {
  const run = useStore(live, (state) => state.run);
  const handlers = use(LiveHandlersContext);
  if (!run) return null;
  const table = findStoredData(run.trace);
  if (!table) return countLogs(run.trace) > 0 && <Logs run={run} />;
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

const StillLogTable = memo(LogTable);

/** Keeps the window of the last change, so that heartbeats do not render the table again. */
function Logs({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const event = Math.max(0, logStepAt(trace, trace.length - 1));
  const change = useStore(live, ({ view }) => view?.indexes[event]);
  const key = `${change} ${getWindow(trace)?.spares.join()}`;
  const [shown, setShown] = useState({ run, event, key });
  const isStale = shown.key !== key || shown.run.trace.nodes !== trace.nodes;
  if (isStale) setShown({ run, event, key });
  // The first event of a window stands for everything before it, and is no change.
  const at = shown.event > 0 ? shown.event : shown.run.trace.length - 1;
  return <StillLogTable run={shown.run} event={at} />;
}

/** While the run plays, the timeline moves at most once in this many milliseconds. */
const TIMELINE_INTERVAL = 28;

interface Moment {
  readonly run: OpenRecording | null;
  readonly at: number;
}

function readMoment(): Moment {
  return { run: live.getState().run, at: player.getState().at };
}

/** The timeline moves slowly and costs the most, so it skips every other frame of the topology. */
function createTimelineStore() {
  let [moment, last] = [readMoment(), 0];
  const subscribe = (changed: () => void) => {
    const update = (): void => {
      const { run, at } = readMoment();
      // A new view sets the playhead and then the run, and both must count.
      const isSoon = at !== moment.at && performance.now() - last < TIMELINE_INTERVAL;
      if ((isSoon && player.getState().playing) || (run === moment.run && at === moment.at)) return;
      [moment, last] = [{ run, at }, performance.now()];
      changed();
    };
    const stops = [live.subscribe(update), player.subscribe(update)];
    update();
    return () => stops.forEach((stop) => stop());
  };
  return { subscribe, read: () => moment };
}

export function LiveTimeline() {
  const [{ subscribe, read }] = useState(createTimelineStore);
  const { run, at } = useSyncExternalStore(subscribe, read);
  const frame = useRef<HTMLElement>(null);
  const width = useSize(frame)?.width ?? 0;
  return (
    <section ref={frame} className={styles['timeline']} aria-label="Timeline">
      <HasActions value="messages">
        {run && width > 0 && <MovingTimeline run={run} at={at} width={width} />}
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
}

function MovingTimeline({ run, at, width }: MovingProps) {
  const handlers = use(LiveHandlersContext);
  const window = getWindow(run.trace);
  const shown = useMemo(() => extendWindow(run, at), [run, at]);
  const view = useMemo(() => window && followPresent(window, at, width), [window, at, width]);
  const arrangement = useMemo(() => {
    const { lanes } = plainArrangement(run.trace.nodes.length);
    const spares = getWindow(run.trace)?.spares ?? [];
    return { lanes: lanes.map((one) => ({ ...one, folded: spares.includes(one.lane) })) };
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
      options={getDiagramSettings(run, false)}
      selection={null}
      cone={null}
      witness={NONE}
      tone={null}
      order={null}
      previousRun={null}
      differs={null}
      isFixed
      isInset
      overlay={showPresent}
      describe={(event) => describeTimedEvent(run.trace.event(event))}
      onTools={(target, place) => handlers?.open(run, target, place)}
      onVerdict={(claim) => void openInLab({ claim })}
      onSelect={ignore}
      onView={ignore}
      onSeek={ignore}
      onArrange={ignore}
    />
  );
}

function showPresent({ plot }: Scene) {
  const style = { left: Math.round(plot.stop ?? 0), height: plot.axis ?? 0 };
  return <div className={styles['present']} style={style} />;
}
