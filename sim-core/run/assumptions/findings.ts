/** The wording of a diagnosis: the broken assumption, the user's edits and the evidence. */
import { formatList } from '../../base/text/format.ts';
import { OURS, toAssumptionInfo, type Assumption } from '../../lesson/fault-model.ts';
import { isLiveId } from '../../lesson/live.ts';
import type { PreparedRun } from '../prepare.ts';
import { FAULTS_END, type Breach } from './breaches.ts';
import type { UserFault } from './user-faults.ts';

export interface Finding {
  readonly cause: 'assumption' | 'parameters' | 'unexplained';
  /** "Fencing assumes that Redis keeps its counter. You restarted Redis." */
  readonly sentence: string;
  readonly assumption?: Assumption;
  /** The part of the sentence that shows how the run broke the assumption, if it has one. */
  readonly evidence?: string;
  /** Further assumptions of these claims that the blamed edits break. Omitted if there are none. */
  readonly others?: readonly Assumption[];
}

const MAX_ACTIONS = 3;

export function describeBreach(
  { assumption, faults, evidence }: Breach,
  further: readonly Breach[],
): Finding {
  // A crash between two sends is also a loss, but it is one action.
  const byEdit = faults.filter(({ edit }, index) => {
    return edit.do !== 'crashAfter' || faults[index - 1]?.edit !== edit;
  });
  const named = new Set(byEdit.map((fault) => nameAction(assumption, fault)));
  const actions = [...named].filter((action) => !named.has(`crashed and ${action}`));
  const listed =
    actions.length > MAX_ACTIONS ? [...actions.slice(0, MAX_ACTIONS), 'more'] : actions;
  const shown = evidence === undefined ? '' : ` ${evidence}`;
  const ours = assumption.source === OURS ? ' This assumption is Lightcone’s own.' : '';
  const sentence = `${assumption.sentence}${ours} You ${formatList(listed)}.${shown}`;
  const others = new Map(
    further.map((one) => [one.assumption.sentence, toAssumptionInfo(one.assumption)]),
  );
  others.delete(assumption.sentence);
  // A more specific assumption has said which faults must end.
  if (assumption.isLasting) others.delete(FAULTS_END.sentence);
  const finding = {
    cause: 'assumption',
    sentence,
    assumption: toAssumptionInfo(assumption),
    ...(evidence && { evidence }),
  } as const;
  return others.size === 0 ? finding : { ...finding, others: [...others.values()] };
}

/** If the assumption is about crashes or losses, the crash matters more than the restart. */
function nameAction({ faults }: Assumption, { edit, action }: UserFault): string {
  const isCrash = edit.do === 'crashAfter' || ('fault' in edit && edit.fault.type === 'crash');
  const isHarmful = faults.includes('loss') || faults.includes('crash');
  const isNamed = isCrash && isHarmful && action.startsWith('restarted');
  return isNamed ? `crashed and ${action}` : action;
}

export function describeNoBreach({ scenario, spec }: PreparedRun): Finding | null {
  // A list of steps may leave out anything, and may run another configuration.
  if (spec.interventions.some((one) => one.do === 'steps')) return null;
  const changed = scenario.lesson.parameters
    .filter(({ name, usual }) => (spec.parameters[name] ?? usual) !== usual)
    .map(({ title }) => `“${title}”`);
  // A live cluster has its guarantees at every size.
  if (changed.length > 0 && !isLiveId(spec.scenario)) {
    const lead = 'The lesson states its guarantees for the default parameters.';
    return { cause: 'parameters', sentence: `${lead} You changed ${formatList(changed)}.` };
  }
  const sentence =
    'No assumption of this variant explains the violation, so you may have found a bug in ' +
    'Lightcone. Please report it with the link to this run.';
  return { cause: 'unexplained', sentence };
}
