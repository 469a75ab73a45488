/** Screen reader announcements of an edit and its effect on the run. */
import { interventionKey } from '../../../sim-core/spec/intervention-key.ts';
import type { LinkKind } from '../../../sim-core/spec/spec.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Interventions } from '../../session/undo/history.ts';
import { describeAsSentence, describeSolution } from '../../model/text/claim-text.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { findChangedVerdicts } from './previous-run.ts';
import { formatIntervention } from './offers/format-intervention.ts';

/**
 * Describes an edit and its effect: "Added: Drop “put car=sedan” from A to server. Now: The
 * store is not linearizable."
 */
export function describeEdit(before: OpenRun, now: OpenRun): string {
  const listChange = describeListChange(
    before.spec.interventions,
    now.spec.interventions,
    now.links,
    now.trace,
  );
  const solved = before.solved === null ? describeSolution(now) : null;
  return [listChange, describeRunChange(before, now), solved].filter(Boolean).join(' ');
}

/** Describes the interventions that were added, or else those that were removed. */
export function describeListChange(
  before: Interventions,
  now: Interventions,
  links: LinkKind,
  trace?: Trace,
): string {
  const added = missingFrom(before, now).map((intervention) =>
    formatIntervention(intervention, links, trace),
  );
  const removed = missingFrom(now, before).map((intervention) =>
    formatIntervention(intervention, links, trace),
  );
  if (added.length > 0) return `Added: ${added.join('; ')}.`;
  return removed.length > 0 ? `Removed: ${removed.join('; ')}.` : '';
}

function describeRunChange(before: OpenRun, now: OpenRun): string {
  if (before.fingerprint === now.fingerprint) return 'The run did not change.';
  const changed = findChangedVerdicts(before, now).map((verdict) => {
    const nowHolds = verdict.outcome === 'holds' && verdict.kind === 'always';
    return `${nowHolds ? 'Now holds' : 'Now'}: ${describeAsSentence(verdict)}`;
  });
  return changed.length > 0 ? changed.join(' ') : 'No verdict changed.';
}

function missingFrom(list: Interventions, others: Interventions): Interventions {
  const present = new Set(list.map(interventionKey));
  return others.filter((intervention) => !present.has(interventionKey(intervention)));
}
