/** Sample runs for tests, as the worker would send them. They default to the first lesson. */
import { SCENARIOS } from '../../scenarios/all.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { messageAt } from '../panels/editing/offers/message.ts';
import { openRun, type OpenRun } from '../model/run/open-run.ts';
import { buildRunPayload } from '../worker/run-payload.ts';

export const SAMPLE: RunSpec = {
  scenario: 'store/put-versus-update',
  variant: 'both-update',
  parameters: {},
  seed: 7,
  interventions: [],
};

/** Throws the error message if the spec is invalid. */
export function sampleRun(change: Partial<RunSpec> = {}): OpenRun {
  return openRun(shownSample({ ...SAMPLE, ...change }));
}

/** Returns a run after new edits, which may make it go on. */
export function sampleEditedRun(
  { spec }: OpenRun,
  interventions: RunSpec['interventions'],
): OpenRun {
  const shown = buildRunPayload(SCENARIOS, { ...spec, interventions }, false, true);
  if (!shown.ok) throw new Error(shown.error);
  return openRun(shown.value);
}

/** Returns the run as the worker sends it, optionally with its question. */
export function shownSample(spec: RunSpec, asks = false): RunPayload {
  const shown = buildRunPayload(SCENARIOS, spec, asks);
  if (!shown.ok) throw new Error(shown.error);
  return shown.value;
}

/** Returns the edit that drops an event's message. */
export function dropAt(trace: Trace, event: number) {
  const message = messageAt(trace, event);
  if (!message) throw new Error(`event ${event} has no message`);
  return { do: 'drop', ...message } as const;
}
