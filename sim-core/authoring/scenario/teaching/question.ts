/** The question of a protocol. Each run's own build has its texts and its conditions. */
import type { Computation } from '../../../base/computation.ts';
import { canonical } from '../../../base/json.ts';
import type { Answer, AnswerKey, Choice, Question } from '../../../lesson/question.ts';
import type { RunHistory } from '../../../lesson/run-history.ts';
import type { Parameters } from '../../../lesson/scenario.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Build } from '../../program/program.ts';
import { toClaimId } from './names.ts';
import { getQuestion, matchOutcomes } from './outcomes.ts';

export type BuildSource = (variant: string, parameters: Parameters) => Build;

/** @param seed the lesson's own, which is tried first */
export type KeyFinder = (build: Build, seed: number) => Computation<AnswerKey | null, never>;

/** The cache of answer keys is emptied at this size. */
const MAX_CACHED_KEYS = 100;

export function createQuestion(variants: readonly string[], getBuild: BuildSource): Question {
  const buildOf = ({ variant, parameters }: RunHistory): Build => getBuild(variant, parameters);
  return {
    variants,
    stop: (run) => findStop(buildOf(run), run),
    ask(run) {
      const build = buildOf(run);
      return { text: getQuestion(build).text, choices: listChoices(build) };
    },
    tell: (run) => tell(buildOf(run), run),
    order: (variant, parameters = {}) => getQuestion(getBuild(variant, parameters)).order,
    often(variant) {
      if (variant !== variants[0]) return null;
      const { outcomes } = getQuestion(getBuild(variant, {}));
      const counted = outcomes.findIndex(({ often }) => often !== undefined);
      const ask = outcomes[counted]?.often;
      if (ask === undefined) return null;
      return { ask, counts: [counted], yes: 'had this outcome', no: 'had another outcome' };
    },
  };
}

/** Returns `Question.findKey`, which computes each key once. */
export function cacheKeys(
  findKey: KeyFinder,
  getBuild: BuildSource,
  seed: number,
): NonNullable<Question['findKey']> {
  const keys = new Map<string, AnswerKey | null>();
  return function* (variant, parameters) {
    const build = getBuild(variant, parameters);
    const name = canonical([variant, build.declaration.parameters.map(({ value }) => value)]);
    const known = keys.get(name);
    if (known !== undefined) return known;
    const key = build.declaration.question ? yield* findKey(build, seed) : null;
    if (keys.size >= MAX_CACHED_KEYS) keys.clear();
    keys.set(name, key);
    return key;
  };
}

/** Without a message, the figure stops before the first timer, or else before the last event. */
export function findStop({ declaration: { question } }: Build, run: RunHistory): TraceEvent | null {
  if (!question) return null;
  const stop = question.stop
    ? run.first(question.stop)
    : (run.events.find(({ kind }) => kind === 'deliver' || kind === 'lose') ??
      run.first({ kind: 'timerFired' }) ??
      run.events.at(-1));
  return stop && stop.index > 0 ? stop : null;
}

function listChoices(build: Build): Choice[] {
  return getQuestion(build).outcomes.map(({ text, because = '', whyNot, violates }) => ({
    text,
    because,
    ...(whyNot !== undefined && { whyNot }),
    ...(violates !== undefined && { violates: toClaimId(build.declaration, violates) }),
  }));
}

function tell(build: Build, run: RunHistory): Answer {
  const matches = matchOutcomes(build, run);
  const { outcome: right = -1, decides = null } = (matches.ok && matches.value[0]) || {};
  const { text = '', because = '', why = because } = getQuestion(build).outcomes[right] ?? {};
  return { right, happened: toSentence(text), because: why, decides, shows: null };
}

/** An outcome may be a value, such as "20" or "10 or less". */
function toSentence(text: string): string {
  if (!/^\p{L}\S* /u.test(text)) return `The outcome is “${text}”.`;
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
