/**
 * Hook for a worker task that reports partial results and can be stopped or given a larger budget.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import type { WorkProgress } from '../../../../sim-core/reports/sample.ts';
import { useReportError } from '../../../ui/failures/Section.tsx';
import type { PendingRequest } from '../../../session/client.ts';
import { useCachedState } from '../link/result-cache.ts';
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
  /** Cache key. The report is cached for when the user navigates back. */
  readonly name: string;
  /** Event budget. With 0, the task does not start. */
  readonly budget: number;
  /** Changes the budget, which the link holds. */
  readonly onBudget: (budget: number) => void;
  ask(budget: number, onSoFar: (report: Report) => void): PendingRequest<Report>;
}

interface CachedReport<Report> {
  readonly report: Report | null;
  /** The budget with which the task ended, or null while the report is partial. */
  readonly endedWith: number | null;
}

export function useReport<Report extends WorkProgress>(
  request: ReportRequest<Report>,
): ReportState<Report> {
  const { name, budget, onBudget } = request;
  const [{ report, endedWith }, setCached] = useCachedState<CachedReport<Report>>(name, {
    report: null,
    endedWith: null,
  });
  const [trouble, setTrouble] = useState<string | null>(null);
  const fail = useReportError();
  const work = useEffectEvent((events: number, onDone: () => void) => {
    const onPartial = (now: Report): void =>
      setCached((before) => {
        const isBehind = before.report !== null && before.report.events > now.events;
        return isBehind ? before : { report: now, endedWith: null };
      });
    const pending = request.ask(events, onPartial);
    const answered = pending.answer.then((answer) => {
      if (answer.ok) setCached({ report: answer.value, endedWith: events });
      else setTrouble(answer.error);
    });
    void answered.catch(fail).finally(onDone);
    return pending.stop;
  });
  const isRunning = budget > 0 && budget !== endedWith && trouble === null;
  useEffect(
    () => (isRunning ? enqueueTask((onDone) => work(budget, onDone)) : undefined),
    [isRunning, budget],
  );
  const stop = (): void => {
    const events = report?.events ?? 0;
    setCached({ report, endedWith: events });
    onBudget(events);
  };
  return { report, trouble, isRunning, stop, begin: onBudget };
}
