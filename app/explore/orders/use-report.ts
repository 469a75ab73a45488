/**
 * Hook for a worker task that reports partial results and can be stopped or given a larger budget.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import type { Spent } from '../../../sim-core/explore/stepwise.ts';
import { useFailing } from '../../failures/Section.tsx';
import type { PendingAnswer } from '../../session/client.ts';
import { inTurn } from '../in-turn.ts';

/** Event budget of a task that starts automatically. It takes a few seconds. */
export const FIRST_EVENTS = 1_500_000;

export interface Reported<Report> {
  /** Null until the first result arrives. */
  readonly report: Report | null;
  /** Also true while the task is queued. */
  readonly isRunning: boolean;
  /** Error message, or null. */
  readonly trouble: string | null;
  stop(): void;
  /** Restarts with this event budget. The current report stays until a better one arrives. */
  begin(most: number): void;
}

export interface Asking<Report> {
  /** Cache key. The last report is cached for when the user navigates back. */
  readonly name: string;
  readonly cache: Kept<Report>;
  /** Initial event budget, or null to not start. */
  readonly maxEvents: number | null;
  ask(most: number, onSoFar: (report: Report) => void): PendingAnswer<Report>;
}

export interface Kept<Report> {
  last?: { readonly name: string; readonly report: Report };
}

export function useReport<Report extends Spent>(asking: Asking<Report>): Reported<Report> {
  const { name, cache } = asking;
  const [report, setReport] = useState(cache.last?.name === name ? cache.last.report : null);
  const [most, setMost] = useState(report ? null : asking.maxEvents);
  const [trouble, setTrouble] = useState<string | null>(null);
  const fail = useFailing();
  const work = useEffectEvent((events: number, over: () => void) => {
    const hear = (now: Report): void =>
      setReport((before) => (before && before.events > now.events ? before : now));
    const asked = asking.ask(events, hear);
    const answered = asked.answer.then((answer) => {
      if (answer.ok) {
        keep(cache, name, answer.value);
        setReport(answer.value);
      } else setTrouble(answer.error);
      setMost(null);
    });
    void answered.catch(fail).finally(over);
    return asked.stop;
  });
  useEffect(() => (most === null ? undefined : inTurn((over) => work(most, over))), [most]);
  return { report, trouble, isRunning: most !== null, stop: () => setMost(null), begin: setMost };
}

function keep<Report>(kept: Kept<Report>, name: string, report: Report): void {
  kept.last = { name, report };
}
