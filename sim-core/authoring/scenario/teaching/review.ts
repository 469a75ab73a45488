/** What `check` says about a lesson: which answers can happen, and what students would miss. */
import { getItem } from '../../../base/checked.ts';
import { finish } from '../../../base/computation.ts';
import { count } from '../../../base/text/format.ts';
import { describeLine } from '../../../base/source-line.ts';
import { isClaimError, listBugClaims } from '../../../lesson/bug.ts';
import type { AnswerRow, LessonReview } from '../../../lesson/check-row.ts';
import { fillSentence } from '../../../lesson/words/fill-sentence.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import type { Scenario } from '../../../lesson/scenario.ts';
import { watchStory } from '../../../lesson/story.ts';
import { writeLink } from '../../../spec/link.ts';
import { inLine } from '../../program/errors.ts';
import type { StepDeclaration } from '../../program/lesson.ts';
import type { Build } from '../../program/program.ts';
import { toBeat } from './texts.ts';
import { getQuestion, isPlain } from './outcomes.ts';
import { findStop, type BuildSource } from './question.ts';
import { sampleRuns, type SampledRun, type SampleLimits } from './sample.ts';

const LIMITS: SampleLimits = { runs: 200, events: 40_000 };

type Teaching = Pick<Scenario, 'lesson' | 'question'>;

/** The warnings about the whole lesson belong to its first variant. */
export function reviewLesson(teaching: Teaching, getBuild: BuildSource, id: string): LessonReview {
  const { lesson, question } = teaching;
  const isFirst = id === lesson.variants[0]?.id;
  const isAsked = question?.variants?.includes(id) ?? false;
  const build = getBuild(id, {});
  const warnings = [
    ...(isAsked ? checkQuestion(build, lesson.seed) : []),
    ...(isFirst && isAsked ? checkFix(lesson, getBuild) : []),
    ...(isFirst ? checkSteps(lesson, getBuild) : []),
  ];
  return { warnings, answers: isAsked ? listAnswers(teaching, build, id) : [] };
}

function listAnswers({ lesson, question }: Teaching, build: Build, variant: string): AnswerRow[] {
  const key = question?.findKey && finish(question.findKey(variant, {}));
  const run = { scenario: lesson.id, ...(lesson.code && { code: lesson.code }), variant };
  return (key ?? []).map((one, index): AnswerRow => {
    const outcome = getQuestion(build).outcomes[index]?.text ?? '';
    if (!one.isPossible) return { outcome, ...one };
    const { seed, interventions = [] } = one;
    const link = writeLink({ spec: { ...run, parameters: {}, seed, interventions }, view: {} });
    return { outcome, isPossible: true, seed: interventions.length > 0 ? null : seed, link };
  });
}

/** Reports each kind of problem once, with the first seed that has it. */
function checkQuestion(build: Build, seed: number): string[] {
  const warnings = new Map<string, string>();
  for (const run of sampleRuns(build, seed, LIMITS)) {
    const [kind, text] = findProblem(build, run) ?? [];
    if (kind === undefined || warnings.has(kind)) continue;
    warnings.set(kind, `In the run with seed ${run.result.spec.seed}, ${text}`);
  }
  return [...warnings.values()];
}

function findProblem(build: Build, { history, matches }: SampledRun): [string, string] | null {
  const { outcomes, line } = getQuestion(build);
  const question = `the question${inLine(line)}`;
  const lost = 'so that run has no question';
  if (!history) return ['long', `there are too many events, ${lost}.`];
  if (!matches.ok) return ['error', `an outcome has an error, ${lost}. ${matches.error}`];
  if (matches.value.length === 0) {
    return ['none', `no outcome of ${question} is true, ${lost}. Add the missing outcome.`];
  }
  if (!findStop(build, history))
    return ['stop', `the “stop” of ${question} never occurs, ${lost}.`];
  // One run may have several events, but conditions on its end should exclude each other.
  const [first, second] = matches.value
    .filter(({ decides }) => decides === history.events.at(-1))
    .flatMap(({ outcome }) => outcomes[outcome] ?? [])
    .filter(isPlain);
  if (!first || !second) return null;
  const both = `“${first.text}” and “${second.text}” of ${question} are both true`;
  return ['several', `${both}. Both count as possible, but this run shows only the first.`];
}

function checkFix(lesson: Lesson, getBuild: BuildSource): string[] {
  const [asked] = lesson.variants;
  const fixed = lesson.variants.find(({ id }) => id === lesson.fix?.variant);
  if (!asked || !fixed) return [];
  const start = `The lesson’s fix, “${fixed.title}”,`;
  if (fixed === asked) return [`${start} is the variant that the question is about.`];
  const claims = listBugClaims(lesson, asked);
  const build = getBuild(fixed.id, {});
  for (const { result } of sampleRuns(build, lesson.fix?.seed ?? lesson.seed, LIMITS)) {
    const bug = result.verdicts.find(
      (one) => one.outcome === 'violated' && claims.includes(one.claim) && !isClaimError(one),
    );
    if (bug) return [`${start} still has the bug with seed ${result.spec.seed}. ${bug.sentence}`];
  }
  return [];
}

/** A step may be meant for one variant, so it is enough that some variant shows it. */
function checkSteps(lesson: Lesson, getBuild: BuildSource): string[] {
  const getKey = ({ line, text }: StepDeclaration): string => `${line} ${text}`;
  const builds = lesson.variants.map(({ id }) => getBuild(id, {}));
  const steps = builds.flatMap(({ declaration }) => declaration.steps ?? []);
  const unseen = new Map(steps.map((step) => [getKey(step), step]));
  const unfilled = new Set<string>();
  let runs = 0;
  for (const build of builds) {
    const listUnseen = () =>
      (build.declaration.steps ?? []).filter((one) => unseen.has(getKey(one)));
    if (listUnseen().length === 0) continue;
    for (const run of sampleRuns(build, lesson.seed, LIMITS)) {
      runs++;
      for (const step of listUnseen()) {
        const shown = findShown(build, step, run);
        if (shown === 'told') unseen.delete(getKey(step));
        if (shown === 'unfilled') unfilled.add(getKey(step));
      }
      if (listUnseen().length === 0) break;
    }
  }
  return [...unseen].map(([key, { line, text }]) => {
    const step = line === 0 ? `the step “${text}”` : `the step in ${describeLine(line)}`;
    const why = unfilled.has(key)
      ? 'Its event lacks a value that its text names in braces.'
      : 'Its event never occurred.';
    return `None of ${count(runs, 'run')} shows ${step}. ${why}`;
  });
}

function findShown(build: Build, step: StepDeclaration, { history }: SampledRun) {
  if (!history) return null;
  const beat = toBeat(build.declaration, step);
  const watch = watchStory([beat]);
  for (const event of history.events) watch.see(event);
  const [found = -1] = watch.found(history.verdicts);
  if (found < 0) return null;
  const trace = { event: (index: number) => getItem(history.events, index) };
  return fillSentence(beat.text, trace, found, beat.earlier) ? 'told' : 'unfilled';
}
