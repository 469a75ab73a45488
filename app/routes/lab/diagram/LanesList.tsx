/** List of lanes in the View menu: controls for each lane and a reset button. */
import { useStore } from 'zustand';
import { arrange, player } from '../../../session/player.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import {
  defaultArrangement,
  isDefaultArrangement,
  type Arrangement,
} from '../../../model/run/arrangement.ts';
import { showAllLanes, listGroupEdits } from '../../../timeline/arranging/arranging.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import styles from './lanes-list.module.css';
import { listLaneEdits, type LaneEdit } from '../../../timeline/arranging/lane-edits.ts';

export function LanesList({ run: { trace } }: { readonly run: OpenRecording }) {
  const lanes = useStore(player, (state) => state.lanes) ?? defaultArrangement(trace);
  const hidden = lanes.lanes.some((lane) => lane.hidden);
  return (
    <>
      <ul className={styles['lanes']}>
        {lanes.lanes.map(({ lane, hidden: isHidden, pinned, folded, unfolded }) => (
          <li key={lane} className={styles['lane']} data-hidden={isHidden || undefined}>
            <span className={styles['name']}>{trace.nodes[lane]?.name}</span>
            {listLaneEdits(lanes, lane, trace).map((edit) => (
              <Edit
                key={edit.id}
                edit={edit}
                trace={trace}
                name={trace.nodes[lane]?.name ?? ''}
                pressed={{ fold: folded, unfold: unfolded, pin: pinned, hide: isHidden }}
              />
            ))}
          </li>
        ))}
      </ul>
      <div className={styles['foot']}>
        {listGroupEdits(lanes, trace).map(({ group, label, next }) => (
          <Button
            key={group}

            onClick={() => set(next, trace)}
          >
            {label}
          </Button>
        ))}
        <Button disabled={!hidden} onClick={() => set(showAllLanes(lanes), trace)}>
          Show all
        </Button>
        <Button
          disabled={isDefaultArrangement(lanes, trace)}
          onClick={() => player.setState(arrange(null))}
        >
          Reset
        </Button>
      </div>
    </>
  );
}

/** Toggle labels, which are the same in both states. */
const TOGGLES = { fold: 'Collapse', unfold: 'Split', pin: 'Pin', hide: 'Hide' } as const;
const ARROWS = { up: '↑', down: '↓' } as const;

interface EditProps {
  readonly edit: LaneEdit;
  readonly trace: Trace;
  readonly name: string;
  readonly pressed: Readonly<Record<keyof typeof TOGGLES, boolean>>;
}

function Edit({ edit: { id, label, next }, trace, name, pressed }: EditProps) {
  const moves = id === 'up' || id === 'down';
  const toggleLabel = moves ? label : TOGGLES[id];
  return (
    <button
      type="button"
      className={styles['edit']}
      disabled={next === null}
      aria-label={`${toggleLabel} ${name}`}
      aria-pressed={moves ? undefined : pressed[id]}
      onClick={() => next && set(next, trace)}
    >
      {moves ? ARROWS[id] : toggleLabel}
    </button>
  );
}

function set(lanes: Arrangement, trace: Trace): void {
  player.setState(arrange(isDefaultArrangement(lanes, trace) ? null : lanes));
}
