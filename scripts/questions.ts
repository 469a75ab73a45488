/**
 * Question report. `npm run questions -- store/counter` prints a lesson's question and answer for
 * its default run, and how often each choice is correct over 200 seeds of each variant.
 */
import { LOADERS } from '../scenarios/loaders.ts';
import { sampleOutcomes, findQuestion } from '../sim-core/explore/outcome-rates.ts';
import { withQuestionParameters } from '../sim-core/lesson/question.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';

const SEEDS = 200;

const wanted = process.argv.slice(2);
const families = Object.entries(LOADERS).filter(([family]) => {
  return wanted.some((name) => name.split('/')[0] === family);
});
const scenarios = (await Promise.all(families.map(([, load]) => load()))).flatMap(
  ({ SCENARIOS }) => SCENARIOS,
);
const lines = scenarios
  .filter(({ lesson }) => wanted.some((name) => lesson.id.startsWith(name)))
  .flatMap(describeQuestion);
process.stdout.write(`${lines.join('\n')}\n`);
if (lines.length === 0) process.exitCode = 2;

function describeQuestion(scenario: Scenario): readonly string[] {
  const { lesson, question } = scenario;
  if (!question) return [`${lesson.id}: no question`];
  return lesson.variants.flatMap(({ id: variant }, index) => {
    if (question.variants && !question.variants.includes(variant)) return [];
    const plain = { scenario: lesson.id, variant, parameters: {}, interventions: [] };
    const spec = withQuestionParameters(question, { ...plain, seed: lesson.seed });
    const posed = findQuestion(scenario, spec);
    const found = sampleOutcomes(scenario, spec, { first: 1, last: SEEDS });
    const rates = posed?.choices.map(({ text }, choice) => {
      const times = found.filter(({ right }) => right === choice).length;
      return `  ${posed.answer.right === choice ? '→' : ' '} ${formatPercent(times)} ${text}`;
    });
    const none = found.filter(({ right }) => right === null).length;
    return [
      '',
      `${lesson.id}, ${variant}, seed ${lesson.seed}${index === 0 ? ' (the default run)' : ''}`,
      ...(posed ? [posed.text, ...(rates ?? []), formatAnswer(posed.answer)] : ['  no question']),
      ...(none > 0 ? [`    ${formatPercent(none)} of the runs do not reach the question`] : []),
    ];
  });
}

function formatAnswer(answer: NonNullable<ReturnType<typeof findQuestion>>['answer']): string {
  const { happened, because, label, decides, shows, measure } = answer;
  const events = `decided by event ${decides ?? '–'}, seen at ${shows}, measure ${measure ?? '–'}`;
  return `  ${happened} ${because}\n  [${label ?? 'no label'}] ${events}`;
}

function formatPercent(times: number): string {
  return `${String((100 * times) / SEEDS).padStart(5)}%`;
}
