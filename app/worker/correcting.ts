/** Correction requests. Explains a link to a corrected run, and searches for a seed in chunks. */
import { explainInPieces } from '../../sim-core/run/explain-correction.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { Ask, Tell } from './messages.ts';

export function* explainLink(
  scenarios: readonly Scenario[],
  { id, ask: _, ...link }: Extract<Ask, { ask: 'correction' }>,
): Generator<Tell> {
  const prepared = prepareRun(scenarios, link.spec);
  if (!prepared.ok) {
    yield { tell: 'wrong', id, error: prepared.error };
    return;
  }
  const pieces = explainInPieces(link, prepared.value);
  let piece = pieces.next();
  for (let done = 1; !piece.done; done++) {
    yield { tell: 'progress', id, done, of: done + 1 };
    piece = pieces.next();
  }
  yield { tell: 'correction', id, correction: piece.value };
}
