/** Random sequences of commands and faults on the lessons and examples that take commands. */
import { describe, expect, it } from 'vitest';
import { isSound } from '../../../sim-core/lesson/tolerance.ts';
import { run } from '../../../sim-core/run/run.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { chooseShare } from '../../../sim-core/testing/depth.ts';
import { COMMANDED, loadCommanded, ODD_INTEGERS, ODD_WORDS } from '../../testing/commanded.ts';
import { checkSequences, SEEDS_PER_SEQUENCE } from './testing/check-sequences.ts';

/** Each correct variant gets 200 sequences within its fault model, in batches. */
const BATCH = 5;
const FIRST_SEEDS = Array.from(
  { length: 200 / BATCH },
  (_, n) => 1 + n * BATCH * SEEDS_PER_SEQUENCE,
);

/** Bugs that need no precisely timed fault, and that a script does not always show by itself. */
const COMMAND_BUGS = [
  'abort-on-timeout',
  'read-one',
  'union',
  'two-phase-set',
  'lease',
  'no-fencing',
  'forgets-requests',
];

/** Makes a sequence draw each argument from a few odd values, so that values also repeat. */
function offerOddArguments(part) {
  const commands = structuredClone(part.commands ?? {});
  for (const one of Object.values(commands).flatMap(({ args }) => args))
    one.choices ??= [...Array(4).fill(one.example), ...(one.isInteger ? ODD_INTEGERS : ODD_WORDS)];
  return { ...part, commands };
}

/** Returns a scenario that promises what `variant` does, and runs the code of `built`. */
function select(scenario, variant, built = variant) {
  const build = (_, ...rest) => {
    const cluster = scenario.build(built.id, ...rest);
    const nodes = cluster.nodes.map((one) => ({ ...one, parts: one.parts.map(offerOddArguments) }));
    return { ...cluster, nodes };
  };
  return { ...scenario, build, lesson: { ...scenario.lesson, variants: [variant] } };
}

/** True if the link's run violates a claim that holds without its commands. */
function needsCommands(scenario, link) {
  const { spec } = parseLink(link).value;
  const interventions = spec.interventions.filter((one) => one.do !== 'command');
  const { verdicts } = run(scenario, { ...spec, interventions });
  return run(scenario, spec).verdicts.some(
    ({ outcome }, n) => outcome === 'violated' && verdicts[n].outcome === 'holds',
  );
}

describe.each(chooseShare('commanded lessons', COMMANDED))('%s', (name) => {
  const scenario = loadCommanded(name);
  const { variants } = scenario.lesson;
  const sound = variants.filter(isSound);

  describe.each(sound)('$id', (variant) => {
    const seeds = chooseShare(`${name} ${variant.id}`, FIRST_SEEDS);
    it.each(seeds)('has no violation within its fault model, from seed %i', (first) => {
      const { counts, failures } = checkSequences(select(scenario, variant), BATCH, first);
      expect(failures).toEqual([]);
      expect(counts.commands).toBeGreaterThan(BATCH);
    });
  });

  it.each(variants.filter((one) => COMMAND_BUGS.includes(one.id)))(
    'commands expose the bug of $id',
    (bug) => {
      const planted = select(scenario, sound.at(-1), bug);
      const isCaught = FIRST_SEEDS.some((first) => {
        const { failures } = checkSequences(planted, BATCH, first);
        return failures.some(({ link }) => needsCommands(planted, link));
      });
      expect(isCaught).toBe(true);
    },
  );
});
