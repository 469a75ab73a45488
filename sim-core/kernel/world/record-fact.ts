/** Records the facts that a step states. */
import type { Effect } from '../parts/effects.ts';
import { countEvent, draftForStep, estimateBytes, setData } from './emit.ts';
import type { Fact, FactName, OnBehalf } from '../parts/facts.ts';
import { needsEvents } from '../events/recorder.ts';
import type { StepContext, World } from './world.ts';

export function recordFact(
  world: World,
  stepContext: StepContext,
  factEffect: Fact,
  recorder = world.recorder,
): void {
  const { fact, for: request, ...fields } = factEffect as Fact & OnBehalf;
  world.bytes += estimateBytes(fields);
  if (!needsEvents(recorder, 'fact', fact)) return void countEvent(world);
  const event = draftForStep(world, stepContext, 'fact', fact);
  if (request !== undefined) event.request = request;
  countEvent(world);
  recorder?.event(setData(event, fields));
}

/** These facts report a write's result. Raft lists `applied` with them, and is left out. */
const WRITE_FACTS: readonly FactName[] = ['executed', 'committed'];

/**
 * A synced write survives a crash just after it, so the claims must learn of it. No fault trigger
 * sees these facts, because the node never reaches them.
 * @param next the effect that follows the write
 */
export function recordWriteFacts(world: World, stepContext: StepContext, next?: Effect): void {
  if (next?.type !== 'fact' || !next.params.every(({ fact }) => WRITE_FACTS.includes(fact))) return;
  for (const fact of next.params) recordFact(world, stepContext, fact, world.spec.recorder);
}
