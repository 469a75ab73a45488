/** Causes of an event, one step at a time, and the size of its light cone. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { count as counted } from '../../../sim-core/base/text/format.ts';
import { goTo, goToCause, player, toggleCone } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { Timestamp } from '../../ui/controls/Timestamp.tsx';
import { describeEvent } from '../../model/text/sentences.ts';
import { describeNoCause, listReasons, type Reason } from '../../model/trace-index/causes.ts';
import { getContent, type Content } from '../../../sim-core/trace/annotations.ts';
import { hasLightCone } from '../../../sim-core/trace/causality.ts';
import { formatStep } from '../../model/text/trace-time.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './inspector.module.css';
import { countCone } from './cone-counts.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';

export interface WhyProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function Why({ run, event }: WhyProps) {
  const { trace } = run;
  const all = useStore(player, (state) => state.all);
  const isRecorded = run.recorded !== null;
  const reasons = listReasons(trace, event, { showAll: all, isRecorded });
  const cause = reasons.find(({ kind }) => kind !== 'previous')?.event ?? null;
  const noCause = isRecorded
    ? NO_CAUSE[getContent(trace.data)]
    : describeNoCause(trace.kind(event));
  return (
    <>
      {cause === null && <p className={styles['fine']}>{noCause}</p>}
      <ul className={styles['causes']}>
        {reasons.map((reason) => (
          <ReasonItem key={reason.event} run={run} event={event} reason={reason} />
        ))}
      </ul>
      <BackLink run={run} />
      {hasLightCone(trace, event) && <ConeCounts run={run} event={event} />}
    </>
  );
}

const NO_CAUSE: Readonly<Record<Content, string>> = {
  messages: 'The recording names no cause for this event.',
  history: 'A history does not record what caused this event.',
  spans: 'This span has no parent in the recording.',
  log: 'This entry’s clock shows nothing new from another host.',
};

const CAPTIONS: Readonly<Record<Exclude<Reason['kind'], 'previous'>, string>> = {
  cause: '',
  guess: 'A guess, because the file does not name the cause:',
  parent: 'Parent span:',
  link: 'Linked span:',
  span: 'Start of its span:',
};

interface ReasonProps extends WhyProps {
  readonly reason: Reason;
}

function ReasonItem({ run: { trace, recorded }, event, reason }: ReasonProps) {
  const { event: cause, kind } = reason;
  const doubt = recorded ? ' (not necessarily a cause)' : '';
  const caption =
    kind === 'previous' ? `Previous event on ${trace.event(event).node}${doubt}:` : CAPTIONS[kind];
  return (
    <li>
      {caption !== '' && <p className={styles['last']}>{caption}</p>}
      <button
        type="button"
        className={styles['cause']}
        data-kind={kind}
        onClick={() => player.setState(goToCause(cause, event, trace))}
      >
        <Timestamp at={trace.at(cause)} step={formatStep(trace, trace.at(cause))} />{' '}
        {describeEvent(trace, cause)}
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
      <Button look="link" onClick={() => player.setState(goTo(first, trace))}>
        {describeEvent(trace, first)}
      </Button>
    </p>
  );
}

function ConeCounts({ run: { trace, spans }, event }: WhyProps) {
  const cone = useStore(player, (state) => state.cone);
  const hasSelection = useStore(player, (state) => state.selected !== null);
  const isSpan = getContent(trace.data) === 'spans';
  const { past, future, concurrent } = useMemo(
    () => countCone(getTraceIndex(trace, spans), event),
    [trace, spans, event],
  );
  return (
    <>
      <ul className={styles['standing']}>
        <li data-relation="past">
          {isSpan ? counted(past, 'ancestor') : `${counted(past, 'event')} could have caused it`}
        </li>
        <li data-relation="future">
          {isSpan ? counted(future, 'descendant') : `it could affect ${counted(future, 'event')}`}
        </li>
        <li data-relation="concurrent">
          {counted(concurrent, isSpan ? 'other span' : 'concurrent event')}
        </li>
      </ul>
      {hasSelection && (
        <label className={styles['check']}>
          <input type="checkbox" checked={cone} onChange={() => player.setState(toggleCone)} />
          {isSpan ? 'Dim the other spans' : 'Show the light cone'}
        </label>
      )}
    </>
  );
}
