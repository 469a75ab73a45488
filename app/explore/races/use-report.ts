/**
 * Hook for a worker task that reports partial results and can be stopped or given a larger budget.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import type { WorkProgress } from '../../../sim-core/explore/stepwise.ts';
import { useReportError } from '../../failures/Section.tsx';
import type { PendingRequest } from '../../session/client.ts';
import { enqueueTask } from '../task-queue.ts';

/** Event budget of a task that starts automatically. It takes a few seconds. */
export const FIRST_EVENTS = 1_500_000;

export interface ReportState<Report> {
  /** Null until the first result arrives. */
  readonly report: Report | null;
  /** Also true while the task is queued. */
  readonly isRunning: boolean;
  /** Error message, or null. */
  readonly trouble: string | null;
  stop(): void;
  /** Restarts with this event budget. The current report stays until a better one arrives. */
  begin(budget: number): void;
}

export interface ReportRequest<Report> {
  /** Cache key. The last report is cached for when the user navigates back. */
  readonly name: string;
  readonly cache: ReportCache<Report>;
  /** Initial event budget, or null if the task should not start automatically. */
  readonly maxEvents: number | null;
  ask(budget: number, onSoFar: (report: Report) => void): PendingRequest<Report>;
}

export interface ReportCache<Report> {
  last?: { readonly name: string; readonly report: Report };
}

export function useReport<Report extends WorkProgress>(
  request: ReportRequest<Report>,
): ReportState<Report> {
  const { name, cache } = request;
  const [report, setReport] = useState(cache.last?.name === name ? cache.last.report : null);
  const [budget, setMost] = useState(report ? null : request.maxEvents);
  const [trouble, setTrouble] = useState<string | null>(null);
  const fail = useReportError();
  const work = useEffectEvent((events: number, onDone: () => void) => {
    const onPartial = (now: Report): void =>
      setReport((before) => (before && before.events > now.events ? before : now));
    const pending = request.ask(events, onPartial);
    const answered = pending.answer.then((answer) => {
      if (answer.ok) {
        cacheReport(cache, name, answer.value);
        setReport(answer.value);
      } else setTrouble(answer.error);
      setMost(null);
    });
    void answered.catch(fail).finally(onDone);
    return pending.stop;
  });
  useEffect(
    () => (budget === null ? undefined : enqueueTask((onDone) => work(budget, onDone))),
    [budget],
  );
  return { report, trouble, isRunning: budget !== null, stop: () => setMost(null), begin: setMost };
}

function cacheReport<Report>(cache: ReportCache<Report>, name: string, report: Report): void {
  cache.last = { name, report };
}
