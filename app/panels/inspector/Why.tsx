/** Causes of an event, one step at a time, and the size of its light cone. */
import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { count as counted } from '../../../sim-core/base/numbers-in-words.ts';
import { goTo, goToCause, player, showCone } from '../../session/player.ts';
import { shownEvents } from '../../axis/steps.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { Moment } from '../../controls/Moment.tsx';
import { sentenceOf } from '../../words/sentences.ts';
import { beginningWords, reasonsOf, standing } from '../../survey/why.ts';
import styles from './inspector.module.css';
import controls from '../../style/controls.module.css';

export interface WhyProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function Why({ run, event }: WhyProps) {
  const { trace } = run;
  const all = useStore(player, (state) => state.all);
  const { cause, before } = reasonsOf(trace, event, all);
  return (
    <>
      {cause === null && <p className={styles['fine']}>{beginningWords(trace.kind(event))}</p>}
      <ul className={styles['causes']}>
        {cause !== null && <Reason run={run} event={event} cause={cause} />}
        {before !== null && (
          <Reason run={run} event={event} cause={before}>
            <p className={styles['last']}>Previous event on {trace.event(event).node}:</p>
          </Reason>
        )}
      </ul>
      <AskedFrom run={run} />
      {trace.lane(event) >= 0 && <Standing run={run} event={event} cause={cause} />}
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
        <Moment at={trace.at(cause)} /> {sentenceOf(trace.event(cause))}
      </button>
    </li>
  );
}

/** Link back to the event from which the user started following causes. */
function AskedFrom({ run: { trace } }: Pick<WhyProps, 'run'>) {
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
        {sentenceOf(trace.event(first))}
      </button>
    </p>
  );
}

interface StandingProps extends WhyProps {
  /** The cause that is shown above the counts. */
  readonly cause: number | null;
}

function Standing({ run: { trace }, event, cause }: StandingProps) {
  const cone = useStore(player, (state) => state.cone);
  const chosen = useStore(player, (state) => state.selected !== null);
  const all = useStore(player, (state) => state.all);
  const { past, future, concurrent } = useMemo(
    () => standing(trace, event, shownEvents(trace, all), cause),
    [trace, event, all, cause],
  );
  return (
    <>
      <ul className={styles['standing']}>
        <li data-relation="past">{counted(past, 'event')} could have caused it</li>
        <li data-relation="future">{future} it could affect</li>
        <li data-relation="concurrent">{concurrent} concurrent</li>
      </ul>
      {chosen && (
        <label className={styles['check']}>
          <input type="checkbox" checked={cone} onChange={() => player.setState(showCone)} />
          Show the light cone
        </label>
      )}
    </>
  );
}
