/**
 * "Make it happen" challenges. The player edits a run until a goal is reached. Attempts are graded
 * by running them, so a new solution counts as much as the known one.
 */
import { ok, wrong, type Result } from '../base/result.ts';
import type { Verdict } from '../checkers/claim.ts';
import type { Beat } from '../run/lesson.ts';
import { parseLink } from '../run/link.ts';
import { prepareRun, type Prepared } from '../run/prepare.ts';
import { boundOf, runBuilt } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import { watchStory } from '../run/story.ts';
import { notAppliedWords } from '../run/words.ts';
import type { Attempt, Challenge, ChallengeCard, Graded, Play } from './challenge.ts';
import { deedsIn, type Deed } from './deeds.ts';
import { notYet, solved } from './grade.ts';

/** Definition of an edit challenge, without its scenario. */
export interface HandChallenge {
  readonly card: ChallengeCard & { readonly play: Extract<Play, { readonly by: 'hand' }> };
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
  readonly like: (deed: Deed) => boolean;
  readonly hint: string;
}

export function byHand(challenge: HandChallenge, scenario: Scenario): Challenge {
  return { card: challenge.card, grade: (attempt) => gradeByHand(challenge, scenario, attempt) };
}

/** Returns the id of the scenario that the player edits. */
export function startOf({ card }: HandChallenge): string {
  const parsed = parseLink(card.play.start);
  return parsed.ok ? parsed.value.spec.scenario : '';
}

/** Event limit, so that a run that loops does not take too long to grade. */
const MOST_EVENTS = 50_000;

function gradeByHand(
  challenge: HandChallenge,
  scenario: Scenario,
  attempt: Attempt,
): Result<Graded> {
  const { card, idea, known, hint } = challenge;
  const prepared = 'link' in attempt ? follow(attempt.link, scenario) : wrong(NO_LINK);
  if (!prepared.ok) return prepared;
  const start = follow(card.play.start, scenario);
  if (!start.ok) return start;
  const elsewhere = whereElse(prepared.value, start.value);
  if (elsewhere !== null) return wrong(`${card.title}: ${elsewhere}`);
  const deeds = deedsIn(prepared.value.spec.interventions, card.play.tools);
  if (!deeds.ok) return deeds;
  const { isReached, sentence } = judge(challenge, prepared.value);
  if (isReached) return ok(solved(card, deeds.value.length, { sentence, idea }));
  const tried = known.find(({ like }) => deeds.value.some(like));
  return ok(notYet(sentence, tried?.hint ?? hint));
}

const NO_LINK = 'This challenge is solved by editing a run, so submit the run’s link.';

function follow(link: string, scenario: Scenario): Result<Prepared> {
  const parsed = parseLink(link);
  return parsed.ok ? prepareRun([scenario], parsed.value.spec) : parsed;
}

/** Describes how a run's setup differs from the challenge's, or returns null if it does not. */
function whereElse({ spec }: Prepared, { spec: start }: Prepared): string | null {
  if (spec.variant !== start.variant) return 'your run uses a different variant.';
  if (spec.seed !== start.seed) return `your run has seed ${spec.seed}, not ${start.seed}.`;
  const names = Object.keys({ ...spec.parameters, ...start.parameters });
  const other = names.find((name) => spec.parameters[name] !== start.parameters[name]);
  return other === undefined ? null : `your run has a different value for “${other}”.`;
}

function judge({ goal, happened, otherwise }: HandChallenge, { built, spec }: Prepared) {
  const { see, found } = watchStory([{ when: goal, text: '' }]);
  const bounds = { ...built.bounds, events: MOST_EVENTS };
  const run = runBuilt({ ...built, bounds }, spec, { recorder: { event: see } });
  const broken = 'violated' in goal ? run.verdicts.find(isBroken(goal.violated)) : null;
  const isReached = broken ? broken.premises > 0 : (found(run.verdicts)[0] ?? -1) >= 0;
  if (isReached) return { isReached, sentence: happened ?? broken?.sentence ?? '' };
  const inVain = run.notApplied.map(notAppliedWords);
  const endless = boundOf(run) === 'events' ? [TOO_LONG] : [];
  return { isReached, sentence: [otherwise, ...inVain, ...endless].join(' ') };
}

const TOO_LONG = `The run did not finish and was stopped after ${MOST_EVENTS} events.`;

function isBroken(name: string) {
  return ({ claim, outcome }: Verdict) => claim === name && outcome === 'violated';
}
