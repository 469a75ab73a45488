/** The story of an edited run: the edits, what they change and why, and what is still true. */
import { matchBeats, trustUnchangedBeats } from './authored.ts';
import { addClause } from './beat.ts';
import { countCauses, tellCauses } from './causes.ts';
import {
  findStall,
  hasSameVerdicts,
  listNewViolations,
  tellVerdicts,
  type EditedTelling,
} from './changed-verdicts.ts';
import { compareRuns, type Comparison } from './comparison.ts';
import { findAbsence, listConsequences } from './consequences.ts';
import { MAX_STEPS } from './draft.ts';
import { tellEdit } from './edits.ts';
import {
  addFaultContext,
  listPrecedingFaults,
  tellCausingFault,
  tellNewExit,
} from './fault-context.ts';
import {
  describeDuplicate,
  describeFormerFate,
  tellFreedMessage,
  tellRetry,
  tellStoppedMessage,
} from './message-effects.ts';
import { findWorst, tellWitness, type Telling } from './telling.ts';
import { hasOnlyIdleFaults } from './unchanged.ts';
import { rankVerdicts } from './verdicts.ts';

/** Leaves room for the verdicts. */
const MAX_CHANGE_STEPS = MAX_STEPS - 3;
/** The changes get this many steps, however many the causes need. */
const MIN_CHANGE_STEPS = 3;

export function tellEditedRun(source: Telling): void {
  const { scenario, spec, story, run, trace, draft, isLesson } = source;
  const unedited = source.runUnedited();
  const runs = compareRuns(source, unedited.trace);
  const former = rankVerdicts(unedited, scenario.lesson, spec.variant);
  const matched = matchBeats(story, run, trustUnchangedBeats(source, story, unedited));
  const telling = { ...source, runs, former, matched };

  for (const edit of runs.edits) {
    const effect = describeFormerFate(runs, edit) || describeDuplicate(trace, edit);
    draft.add(addClause(tellEdit(trace, edit), effect));
  }
  const hasChanges = tellChanges(telling);
  const isConcluded = !hasChanges && hasSameVerdicts(telling);
  const faults = tellCauses(telling);
  tellVerdicts(telling, isConcluded);
  for (const fault of faults) tellCausingFault(runs, draft, fault);
  const worst = findWorst(telling);
  // Nobody has explained a protocol's violation, so its witness has to.
  if (!isLesson) tellWitness(telling, worst);
  if (isConcluded) draft.conclude(describeNoChange(telling));
  const lastChange = hasChanges ? (draft.list().at(-1)?.event ?? -1) : -1;
  const last = worst?.outcome === 'violated' ? trace.length : lastChange;
  addFaultContext(
    runs,
    draft,
    [...listPrecedingFaults(runs, draft), ...matched.map(({ place }) => place.event)].filter(
      (event) => event < last,
    ),
  );
}

/** Tells the consequences, and the messages that explain them. Returns false if there are none. */
function tellChanges(telling: EditedTelling): boolean {
  const { runs, draft, trace } = telling;
  const violations = listNewViolations(telling);
  const consequences = listConsequences(runs, violations.length > 0);
  const absence = findAbsence(runs, consequences);
  const exit = tellNewExit(runs);
  const outcomes = [...consequences, absence].flatMap((one) => one?.was?.event.index ?? []);
  const isElection = consequences[0]?.now.event.type === 'leads';
  const messages = runs.edits.flatMap(({ event }) => {
    // The silence of a crashed node explains an election, and the messages to it do not.
    if (isElection && trace.kind(event) === 'crash') return [];
    return tellStoppedMessage(runs, event, outcomes) ?? tellFreedMessage(runs, event) ?? [];
  });
  const retries = [...runs.edits, ...messages].map(({ event }) => tellRetry(trace, event));
  // The verdict on a repeated execution tells it already.
  const [first, ...others] = consequences
    .filter(({ now: { event } }) => {
      return event.type !== 'executed' || !violations[0]?.witness.includes(event.index);
    })
    .map(({ beat }) => beat);
  const limit = Math.max(draft.length + MIN_CHANGE_STEPS, MAX_CHANGE_STEPS - countCauses(telling));
  if (first) draft.add(first);
  for (const beat of [exit, ...messages, ...others, ...retries]) {
    if (!beat || draft.length >= limit) continue;
    if (!draft.hasEvent(beat.event) && !draft.hasText(beat.text)) draft.add(beat);
  }
  // A missing belief only shows which message mattered.
  const isDetail =
    absence?.was.event.type === 'believes' ||
    (absence?.was.kind === 'fact' && violations.length > 0);
  const isMissing = absence !== null && !isDetail;
  // A verdict that has a sentence of its own says what is missing.
  const stall = findStall(telling);
  if (isMissing && (!stall || stall.headline !== undefined)) draft.conclude(absence.text);
  return consequences.length > 0 || isMissing || exit !== null;
}

/** Says that the verdicts are unchanged, and why, if the reason is plain. */
function describeNoChange({ runs, verdicts }: EditedTelling): string {
  const { trace, unedited, edits, yours } = runs;
  if (hasOnlyIdleFaults(trace, unedited)) {
    const reasons = new Set(edits.flatMap(({ event }) => explainIdleFault(runs, event)));
    return `Nothing else changes${reasons.size > 0 ? `: ${[...reasons].join(', and ')}` : ''}.`;
  }
  if (verdicts.every(({ outcome }) => outcome === 'holds'))
    return `No claim is violated, with or without ${yours}.`;
  return `The verdicts are the same as without ${yours}.`;
}

function explainIdleFault({ trace }: Comparison, event: number): string[] {
  const { kind, node } = trace.event(event);
  if (kind === 'partition') return ['the partition stops no message'];
  if (kind === 'slowSync') return [`${node} does not wait for its disk afterwards`];
  return kind === 'pause' ? [`${node} has nothing to do while it is paused`] : [];
}
