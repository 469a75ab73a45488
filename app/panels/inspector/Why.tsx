/** Causes of an event, one step at a time, and the size of its light cone. */
import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { count as counted } from '../../../sim-core/base/format.ts';
import { goTo, goToCause, player, toggleCone } from '../../session/player.ts';
import { listVisibleEvents } from '../../axis/steps.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { Timestamp } from '../../controls/Timestamp.tsx';
import { describeEvent } from '../../text/sentences.ts';
import { describeNoCause, findCauses, countCone } from '../../trace-index/causes.ts';
import styles from './inspector.module.css';
import controls from '../../style/controls.module.css';

export interface WhyProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function Why({ run, event }: WhyProps) {
  const { trace } = run;
  const all = useStore(player, (state) => state.all);
  const { cause, before } = findCauses(trace, event, all);
  return (
    <>
      {cause === null && <p className={styles['fine']}>{describeNoCause(trace.kind(event))}</p>}
      <ul className={styles['causes']}>
        {cause !== null && <Reason run={run} event={event} cause={cause} />}
        {before !== null && (
          <Reason run={run} event={event} cause={before}>
            <p className={styles['last']}>Previous event on {trace.event(event).node}:</p>
          </Reason>
        )}
      </ul>
      <BackLink run={run} />
      {trace.lane(event) >= 0 && <ConeCounts run={run} event={event} cause={cause} />}
    </>
  );
}

interface ReasonProps extends WhyProps {
  readonly cause: number;
  /** Shown above the cause. */
  readonly children?: ReactNode;
}

function Reason({ run: { trace }, event, cause, children }: ReasonProps) {
  return (
    <li>
      {children}
      <button
        type="button"
        className={styles['cause']}
        onClick={() => player.setState(goToCause(cause, event, trace))}
      >
        <Timestamp at={trace.at(cause)} /> {describeEvent(trace.event(cause))}
      </button>
    </li>
  );
}

/** Link back to the event from which the user started following causes. */
function BackLink({ run: { trace } }: Pick<WhyProps, 'run'>) {
  const causes = useStore(player, (state) => state.causes);
  const [first] = causes;
  if (first === undefined || first >= trace.length) return null;
  return (
    <p className={styles['asked']}>
      {counted(causes.length, 'step')} back from{' '}
      <button
        type="button"
        className={controls['link']}
        onClick={() => player.setState(goTo(first, trace))}
      >
        {describeEvent(trace.event(first))}
      </button>
    </p>
  );
}

interface ConeCountsProps extends WhyProps {
  /** The cause that is shown above the counts. */
  readonly cause: number | null;
}

function ConeCounts({ run: { trace }, event, cause }: ConeCountsProps) {
  const cone = useStore(player, (state) => state.cone);
  const hasSelection = useStore(player, (state) => state.selected !== null);
  const all = useStore(player, (state) => state.all);
  const { past, future, concurrent } = useMemo(
    () => countCone(trace, event, listVisibleEvents(trace, all), cause),
    [trace, event, all, cause],
  );
  return (
    <>
      <ul className={styles['standing']}>
        <li data-relation="past">{counted(past, 'event')} could have caused it</li>
        <li data-relation="future">it could affect {counted(future, 'event')}</li>
        <li data-relation="concurrent">{counted(concurrent, 'concurrent event')}</li>
      </ul>
      {hasSelection && (
        <label className={styles['check']}>
          <input type="checkbox" checked={cone} onChange={() => player.setState(toggleCone)} />
          Show the light cone
        </label>
      )}
    </>
  );
}
