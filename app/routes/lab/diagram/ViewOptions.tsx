/** Contents of the View menu: diagram, axis, lanes and playback. Loaded on first use. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { hasLogicalTime } from '../../../../sim-core/trace/annotations.ts';
import { hasOwnElasticScale } from '../../../model/axis/elastic-axis.ts';
import { hasSpec, type OpenRecording } from '../../../model/run/open-run.ts';
import { player, setAxis, setViewKind } from '../../../session/player.ts';
import { hasTopology } from '../../../session/tabs.ts';
import { Segments } from '../../../ui/controls/Segments.tsx';
import { LanesList } from './LanesList.tsx';
import { Speed, StepButton } from '../transport/Transport.tsx';
import styles from './diagram-bar.module.css';

const VIEW_LABELS = { timeline: 'Timeline', topology: 'Topology' } as const;
const AXIS_LABELS = {
  story: 'Elastic',
  physical: 'Time',
  logical: 'Logical',
  warped: 'Compact',
} as const;
const AXIS_HINTS = {
  story: 'Elastic time: the deciding messages get room, and idle time is compressed',
  physical: 'Real time: an arrow’s slope shows its latency',
  logical: 'Logical time: events are evenly spaced',
  warped: 'Compressed time: idle gaps shrink and busy ones stretch, so that labels fit',
} as const;
/** A history's elastic axis makes room for the labels of its operations. */
const HISTORY_AXES = {
  words: { ...AXIS_LABELS, story: 'Labels' },
  hints: { ...AXIS_HINTS, story: 'Labels: time is stretched until every operation’s label fits' },
} as const;

export interface ViewOptionsProps {
  readonly run: OpenRecording;
  /** Called when the user chooses another diagram, which the menu would cover. */
  readonly onChosen: () => void;
}

export function ViewOptions({ run, onChosen }: ViewOptionsProps) {
  const show = useStore(player, (state) => state.show);
  return (
    <>
      {hasTopology(run.trace) && (
        <Option name="Diagram">
          <Segments
            name="Diagram"
            words={VIEW_LABELS}
            value={show}
            onChange={(chosen) => {
              player.setState(setViewKind(chosen));
              onChosen();
            }}
          />
        </Option>
      )}
      {show === 'timeline' && (
        <Option name="Axis">
          <AxisSwitch run={run} />
        </Option>
      )}
      {hasSpec(run) && (
        <Option name="Playback">
          <StepButton by={-1} />
          <StepButton by={1} />
          <Speed />
        </Option>
      )}
      {show === 'timeline' && (
        <div role="group" aria-label="Lanes" className={styles['lanes']}>
          <LanesList run={run} />
        </div>
      )}
    </>
  );
}

function Option({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div className={styles['option']}>
      <span>{name}</span>
      {children}
    </div>
  );
}

function AxisSwitch({ run: { trace } }: { readonly run: OpenRecording }) {
  const isHistory = hasOwnElasticScale(trace);
  const isLogical = hasLogicalTime(trace.data);
  const { words, hints } = isHistory ? HISTORY_AXES : { words: AXIS_LABELS, hints: AXIS_HINTS };
  return (
    <Segments
      name="Axis"
      words={words}
      hints={isLogical ? { ...hints, physical: 'Steps: the file has no times' } : hints}
      value={useStore(player, (state) => state.axis)}
      onChange={(chosen) => player.setState(setAxis(chosen))}
    />
  );
}
