/**
 * Diagram highlights: a verdict's witness, an order of operations that supports the verdict, and a
 * light cone.
 */
import type { EvidenceOrder } from '../../../sim-core/checkers/claims/evidence.ts';
import {
  computeProcessCone,
  hasLightCone,
  type LightCone,
} from '../../../sim-core/trace/causality.ts';
import type { OpenRun } from './open-run.ts';
import type { Tone } from '../text/tone.ts';

export interface Highlights {
  /** Witness events of the open verdict. */
  readonly witness: readonly number[];
  /** Tone of the open verdict. */
  readonly tone: Tone | null;
  readonly order: EvidenceOrder | null;
  /** Light cone of the selected event. */
  readonly cone: LightCone | null;
}

/** The user's selection, which determines the highlights. */
export interface HighlightRequest {
  /** Index of the selected event. */
  readonly selected: number | null;
  readonly claim: string | null;
  /** Index into the orders that support the verdict. */
  readonly order: number;
  readonly cone: boolean;
}

export function computeHighlights(
  { trace, verdicts }: Pick<OpenRun, 'trace' | 'verdicts'>,
  { selected, claim, order, cone }: HighlightRequest,
): Highlights {
  const openVerdict = verdicts.find((verdict) => verdict.claim === claim);
  const { witness = NO_EVENTS, tone = null } = openVerdict ?? {};
  const path = openVerdict?.evidence?.orders[order] ?? null;
  // While an order or a culprit is shown, the cone appears only if the user selects another event.
  const isAtVerdict = selected === (openVerdict?.culprit ?? (path ? witness.at(-1) : undefined));
  const wantsCone = cone && !isAtVerdict;
  const hasCone = wantsCone && selected !== null && hasLightCone(trace, selected);
  return { witness, tone, order: path, cone: hasCone ? computeProcessCone(trace, selected) : null };
}

const NO_EVENTS: readonly number[] = [];
