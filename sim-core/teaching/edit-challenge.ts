/**
 * "Make it happen" challenges. The player edits a run until a goal is reached. Attempts are graded
 * by running them, so a new solution counts as much as the known one.
 */
import { ok, err, type Result } from '../base/result.ts';
import { formatTime } from '../base/time.ts';
import type { Verdict } from '../checkers/claims/claim.ts';
import type { Beat } from '../lesson/lesson.ts';
import { writeLink } from '../spec/link.ts';
import { parseLink } from '../spec/schema.ts';
import { pickEnd } from '../spec/spec.ts';
import { prepareRun, type PreparedRun } from '../run/prepare.ts';
import { getExceededBound, runCluster } from '../run/run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { watchStory } from '../lesson/story.ts';
import { describeNotApplied } from '../lesson/words/describe-fault.ts';
import type { Attempt, Challenge, ChallengeCard, AttemptResult, PlayMode } from './challenge.ts';
import { toPlayerActions, type PlayerAction } from './player-actions.ts';
import { gradeUnsolved, gradeSolved } from './grade.ts';

/** Definition of an edit challenge, without its scenario. */
export interface EditChallenge {
  readonly card: ChallengeCard & { readonly play: Extract<PlayMode, { readonly by: 'hand' }> };
  /** The variant that a release used. Its edits are graded on the current one, and stay right. */
  readonly formerVariant?: string;
  /** An event that must occur, or a claim that must be violated with its premise exercised. */
  readonly goal: Beat['when'];
  /** Message for a successful run. Defaults to the claim's verdict. */
  readonly happened?: string;
  /** Message for an unsuccessful run. */
  readonly otherwise: string;
  /** Hints for common wrong attempts. The first one that matches a player action is used. */
  readonly known: readonly KnownAttempt[];
  /** Fallback hint. */
  readonly hint: string;
  readonly idea: string;
}

interface KnownAttempt {
  readonly like: (action: PlayerAction) => boolean;
  readonly hint: string;
}

export function createEditChallenge(challenge: EditChallenge, scenario: Scenario): Challenge {
  return { card: challenge.card, grade: (attempt) => gradeEdits(challenge, scenario, attempt) };
}

/** Returns the id of the scenario that the player edits. */
export function getScenarioId({ card }: EditChallenge): string {
  const parsed = parseLink(card.play.start);
  return parsed.ok ? parsed.value.spec.scenario : '';
}

/** Event limit, so that a run that loops does not take too long to grade. */
const MAX_EVENTS = 50_000;

function gradeEdits(
  challenge: EditChallenge,
  scenario: Scenario,
  attempt: Attempt,
): Result<AttemptResult> {
  const { card, idea, known, hint } = challenge;
  const prepared = 'link' in attempt ? prepareLink(attempt.link, scenario) : err(NO_LINK);
  if (!prepared.ok) return prepared;
  const start = prepareLink(card.play.start, scenario);
  if (!start.ok) return start;
  if (prepared.value.spec.variant === challenge.formerVariant) {
    const spec = { ...prepared.value.spec, variant: start.value.spec.variant };
    return gradeEdits(challenge, scenario, { ...attempt, link: writeLink({ spec, view: {} }) });
  }
  const mismatch = findSetupMismatch(prepared.value, start.value);
  if (mismatch !== null) return err(`${card.title}: ${mismatch}`);
  const actions = toPlayerActions(prepared.value.spec.interventions, card.play.tools);
  if (!actions.ok) return actions;
  const { isReached, sentence } = checkInTime(challenge, prepared.value, start.value);
  if (isReached) return ok(gradeSolved(card, actions.value.length, { sentence, idea }));
  const tried = known.find(({ like }) => actions.value.some(like));
  return ok(gradeUnsolved(sentence, tried?.hint ?? hint));
}

const NO_LINK = 'This challenge is solved by editing a run, so submit the run’s link.';

function prepareLink(link: string, scenario: Scenario): Result<PreparedRun> {
  const parsed = parseLink(link);
  return parsed.ok ? prepareRun([scenario], parsed.value.spec) : parsed;
}

/** Describes how a run's setup differs from the challenge's, or returns null if it does not. */
function findSetupMismatch({ spec }: PreparedRun, { spec: start }: PreparedRun): string | null {
  if (spec.variant !== start.variant) return 'your run uses a different variant.';
  if (spec.seed !== start.seed) return `your run has seed ${spec.seed}, not ${start.seed}.`;
  const names = Object.keys({ ...spec.parameters, ...start.parameters });
  const other = names.find((name) => spec.parameters[name] !== start.parameters[name]);
  return other === undefined ? null : `your run has a different value for “${other}”.`;
}

/** A late edit makes a run go on. More time must neither solve a challenge nor spoil a solution. */
function checkInTime(challenge: EditChallenge, attempt: PreparedRun, start: PreparedRun) {
  const { ends, open: _open, ...own } = attempt.spec;
  const result = checkGoal(challenge, { ...attempt, spec: { ...own, ...pickEnd(start.spec) } });
  const planned = start.spec.ends ?? start.cluster.ends;
  if (result.isReached || ends === undefined || planned === undefined || ends <= planned)
    return result;
  const late = `The challenge counts only the first ${formatTime(planned)} of the run.`;
  const isLate = checkGoal(challenge, attempt).isReached;
  return {
    ...result,
    sentence: isLate ? `It happens too late. ${late}` : `${result.sentence} ${late}`,
  };
}

function checkGoal({ goal, happened, otherwise }: EditChallenge, { cluster, spec }: PreparedRun) {
  const { see, found } = watchStory([{ when: goal, text: '' }]);
  const bounds = { ...cluster.bounds, events: MAX_EVENTS };
  const options = { recorder: { event: see }, skipFingerprint: true };
  const run = runCluster({ ...cluster, bounds }, spec, options);
  const violation = 'violated' in goal ? run.verdicts.find(isViolationOf(goal.violated)) : null;
  const isReached = violation ? violation.premises > 0 : (found(run.verdicts)[0] ?? -1) >= 0;
  if (isReached) return { isReached, sentence: happened ?? violation?.sentence ?? '' };
  const notApplied = run.notApplied.map(describeNotApplied);
  const tooLong = getExceededBound(run) === 'events' ? [TOO_LONG] : [];
  return { isReached, sentence: [otherwise, ...notApplied, ...tooLong].join(' ') };
}

const TOO_LONG = `The run did not finish and was stopped after ${MAX_EVENTS} events.`;

function isViolationOf(name: string) {
  return ({ claim, outcome }: Verdict) => claim === name && outcome === 'violated';
}
