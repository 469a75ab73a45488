/** Text parameters in `run`, `replay` and `diff`. */
import { expect, it, test } from 'vitest';
import { scenario as counter } from '../scenarios/store/lessons/counter/scenario.ts';
import { randomSpec } from '../scenarios/testing/random/random-spec.ts';
import { createPicker } from '../scenarios/testing/random/pick.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { diffLinks } from './commands/diff.ts';
import { replayLink } from './commands/replay.ts';
import { run } from './commands/run.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 200, progress: () => undefined };

/** The counter lesson, with a text parameter that names the first client. */
const scenario: Scenario = {
  ...counter,
  lesson: {
    ...counter.lesson,
    parameters: [
      ...counter.lesson.parameters,
      { name: 'who', title: 'Who asks', unit: 'text', most: 20, usual: '' },
    ],
  },
  build(variant, parameters, { who = '' }) {
    const { nodes, ...cluster } = counter.build(variant, parameters, {});
    return {
      ...cluster,
      nodes: nodes.map((node, at) => (at > 0 ? node : { ...node, name: who || 'A' })),
    };
  },
};
const { id } = scenario.lesson;

function runWith(...args: readonly string[]) {
  const { out, errors, exit } = run([id, '--json', ...args], [scenario], terminal);
  expect({ errors, exit }).toEqual({ errors: [], exit: 0 });
  return JSON.parse(out) as { readonly link: string; readonly fingerprint: string };
}

it('the value is everything after the first =, verbatim', () => {
  expect(runWith('--param', 'who=a=b: 60%').link).toContain('&who=t.a_3Db_3A-60_25&fp=');
  expect(runWith('--param', 'who=7', '--param', 'think=10').link).toContain(
    '&think=10&who=t.7&fp=',
  );
  expect(runWith('--who', '7').link).toBe(runWith('--param=who=7').link);
  expect(runWith('--param', 'who=')).toEqual(runWith());
});

it('a run replays from its link, and differs from the run without the text', () => {
  const one = runWith('--who', 'Zoë 🙂');
  const other = runWith();
  expect(replayLink([one.link], [scenario], terminal)).toMatchObject({ errors: [], exit: 0 });
  expect(diffLinks([one.link, one.link], [scenario]).exit).toBe(0);
  expect(diffLinks([one.link, other.link], [scenario]).exit).toBe(1);
});

test.each([
  ['who=a\tb', /^“who” should have no line breaks, tabs or other control characters\.$/],
  ['who=123456789012345678901', /^“who” \(Who asks\) should have at most 20 characters, not 21\.$/],
  ['think=a:b', /^“think” \(.*\) should be a whole number from .*, not the text “a:b”\.$/],
])('--param %j is rejected', (pair, sentence) => {
  expect(run([id, '--param', pair], [scenario], terminal)).toEqual({
    out: '',
    errors: [expect.stringMatching(sentence)],
    exit: 2,
  });
});

it('random runs leave a text parameter unchanged', () => {
  const specs = Array.from({ length: 40 }, (_, seed) =>
    randomSpec(scenario, createPicker(seed, 'texts')),
  );
  expect(specs.filter(({ parameters }) => 'think' in parameters).length).toBeGreaterThan(5);
  expect(specs.filter(({ parameters }) => 'who' in parameters)).toEqual([]);
});
