/**
 * The tour's run, in which two clients book the last seat. The tour computes its own copy, so it
 * leaves the open run, the course and the stored answers alone. It does show its lesson's outcome.
 */
import { useEffect, useState } from 'react';
import type { MessageName, RunSpec } from '../../../sim-core/spec/spec.ts';
import { openRun, type OpenRun } from '../../model/run/open-run.ts';
import { requestRun } from '../../session/client.ts';
import { noteShownRun } from '../../session/courses/watch-runs.ts';
import { current, reportRunFailure, showProblem } from '../../session/current.ts';

export const SERVER = 'server';
export const DOUBLE_BOOKING = 'booked-twice';

/** The message that the tour asks the user to drop. */
export const FIRST_READ: MessageName = { from: 'B', to: SERVER, type: 'get', n: 0, copy: 0 };
export const FIRST_REPLY: MessageName = { from: SERVER, to: 'B', type: 'reply', n: 0, copy: 0 };
export const FIRST_BOOKING: MessageName = { from: 'A', to: SERVER, type: 'update', n: 0, copy: 0 };
export const SECOND_BOOKING: MessageName = { ...FIRST_BOOKING, from: 'B' };

/** @internal */
export function buildTourSpec(dropped: MessageName | null): RunSpec {
  return {
    scenario: 'store/last-seat',
    variant: 'look-think-update',
    parameters: { think: 100 },
    seed: 2,
    interventions: dropped ? [{ do: 'drop', ...dropped }] : [],
  };
}

export interface TourRun {
  readonly run: OpenRun;
  readonly dropped: MessageName | null;
}

/** Computes the run. Returns the previous run until then, or null if there is none. */
export function useTourRun(dropped: MessageName | null): TourRun | null {
  const [computed, setComputed] = useState<TourRun | null>(null);
  useEffect(() => {
    const spec = buildTourSpec(dropped);
    noteShownRun(spec);
    const request = requestRun(spec);
    request.answer
      .then((answer) => {
        if (answer.ok) setComputed({ run: openRun(answer.value), dropped });
        else current.setState(showProblem({ sentence: answer.error, links: [] }));
      })
      .catch(reportRunFailure);
    return () => request.stop();
  }, [dropped]);
  return computed;
}

/** Returns the event that sent a message, or null if the run has no such message. */
export function findSend({ trace, spans }: OpenRun, name: MessageName): number | null {
  const span = spans.messages.find(({ sent }) => {
    const { node, peer, type, n } = trace.event(sent);
    return node === name.from && peer === name.to && type === name.type && n === name.n;
  });
  return span?.sent ?? null;
}
