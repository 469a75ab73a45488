/**
 * Question report. `npm run questions -- store/counter` prints a lesson's setting and question for
 * each variant, and how often each choice is a run's outcome over 200 seeds.
 */
import { SYSTEMS } from '../scenarios/systems.ts';
import { findQuestion } from '../sim-core/explore/seeds/outcome-rates.ts';
import { describeSetting } from '../sim-core/lesson/lesson.ts';
import { listCorrectChoices, type PosedQuestion } from '../sim-core/lesson/question.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { listAskedSpecs, sampleQuestion } from '../scenarios/testing/stored/outcomes.ts';

const SEEDS = 200;

const wanted = process.argv.slice(2);
const families = Object.entries(SYSTEMS).filter(([family]) => {
  return wanted.some((name) => name.split('/')[0] === family);
});
const scenarios = (await Promise.all(families.map(([, system]) => system.scenarios()))).flatMap(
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
  const { counts, outcomes, mistakes } = sampleQuestion(scenario, SEEDS);
  const variants = listAskedSpecs(scenario).flatMap((spec, index) => {
    const variant = lesson.variants.find(({ id }) => id === spec.variant);
    const posed = findQuestion(scenario, spec);
    const none = SEEDS - (outcomes[spec.variant]?.runs ?? 0);
    return [
      '',
      `${lesson.id}, ${spec.variant}, seed ${lesson.seed}${index === 0 ? ' (default)' : ''}`,
      describeSetting(lesson, variant),
      ...(posed ? formatQuestion(posed, counts[spec.variant] ?? []) : ['  no question']),
      ...(none > 0 ? [`    ${formatPercent(none)} of the runs do not reach the question`] : []),
    ];
  });
  return [...variants, ...mistakes];
}

/** An arrow marks each choice of the correct answer. */
function formatQuestion(posed: PosedQuestion, counts: readonly number[]): readonly string[] {
  const correct = listCorrectChoices(posed);
  const choices = posed.order.map((choice) => {
    const mark = correct.includes(choice) ? '→' : ' ';
    return `  ${mark} ${formatPercent(counts[choice] ?? 0)} ${posed.choices[choice]?.text ?? ''}`;
  });
  const { happened, because, label, decides, shows, measure } = posed.answer;
  const events = `decided by event ${decides ?? '–'}, seen at ${shows}, measure ${measure ?? '–'}`;
  return [
    posed.text,
    ...choices,
    `  ${happened} ${because}`,
    `  [${label ?? 'no label'}] ${events}`,
  ];
}

function formatPercent(times: number): string {
  return `${String((100 * times) / SEEDS).padStart(5)}%`;
}
