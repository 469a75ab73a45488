/** An edited run beside its unedited run, with the milestones of both. */
import { getFields } from '../../base/text/fields.ts';
import type { Trace } from '../../trace/trace.ts';
import { phraseFact } from '../../trace/words/facts.ts';
import { locateEdits, type LocatedEdit } from './edits.ts';
import { listMilestones, type Milestone } from './milestones.ts';
import type { Telling } from './telling.ts';

export interface Comparison {
  readonly trace: Trace;
  readonly unedited: Trace;
  /** In the order of their events. */
  readonly edits: readonly LocatedEdit[];
  /** "your edit" or "your edits" */
  readonly yours: string;
  /** Who injects the other faults. */
  readonly author: 'lesson' | 'scenario';
  /** The time of the first edit. */
  readonly since: number;
  /** The edited run's milestones, in order. */
  readonly pairs: readonly Pair[];
  /** The unedited run's milestones, in order. */
  readonly former: readonly Milestone[];
  /** Those of them that the edited run lacks. */
  readonly missing: readonly Milestone[];
}

export interface Pair {
  readonly now: Milestone;
  /** The same milestone in the unedited run, if it occurs there. */
  readonly was: Milestone | undefined;
}

/** Both traces need the same guide. */
export function compareRuns(
  { trace, edits: applied, isLesson }: Telling,
  unedited: Trace,
): Comparison {
  const edits = locateEdits(trace, applied, unedited);
  const former = listOutcomes(unedited);
  const unpaired = new Map(former.map((one) => [one.id, one]));
  const pairs = listOutcomes(trace).map((now) => ({ now, was: unpaired.get(now.id) }));
  for (const { now } of pairs) unpaired.delete(now.id);
  const yours = edits.length === 1 ? 'your edit' : 'your edits';
  const since = trace.at(edits[0]?.event ?? 0);
  return {
    trace,
    unedited,
    edits,
    yours,
    author: isLesson ? 'lesson' : 'scenario',
    since,
    pairs,
    former,
    missing: [...unpaired.values()],
  };
}

const OUTCOME_FACTS: readonly string[] = ['committed', 'believes', 'executed', 'holds'];

/** Quorums, cuts, log entries and the like are only the means to an outcome. */
function listOutcomes(trace: Trace): Milestone[] {
  // Every replica executes each entry of a log, and does so again after a restart.
  const hasLog = trace.data.types.includes('applied');
  const { guide } = trace.data;
  return listMilestones(trace).filter(({ kind, event }) => {
    const { type, data } = event;
    if (kind === 'result') return !guide?.steps?.routine?.includes(type);
    if (kind === 'fact') return OUTCOME_FACTS.includes(type) && !(hasLog && type === 'executed');
    if (type !== 'drawn') return true;
    // If the guide has phrases, it has one for each flag that a story needs.
    const isWorded = !guide?.steps?.facts || phraseFact(event, guide).byGuide === 'named';
    return getFields(data)['shape'] === 'flag' && isWorded;
  });
}
