/**
 * Links, a course and answers from 0.4.0 that depend on its rules. They keep their runs and marks,
 * and everything else follows today's rules.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listUnmarkedSteps } from '../cli/site/warnings.ts';
import { runLightcone } from '../cli/testing/command.ts';
import { readPackedCode } from '../grading/downloads/readers/code.ts';
import { findCounterexample } from '../package/protocols.ts';
import { replay, save } from '../package/playwright/testing/saved.ts';
import { openStrict } from '../package/playwright/testing/strict.ts';
import { makeRun } from '../package/runs.ts';
import { withRequest } from '../package/with-protocol.ts';
import { findQuestion } from '../sim-core/explore/seeds/outcome-rates.ts';
import { runJob } from '../sim-core/jobs/execute.ts';
import { listCorrectChoices } from '../sim-core/lesson/question.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { writeProtocolLink } from '../sim-core/teaching/code-step.ts';
import { readPack } from '../sim-core/teaching/read-pack.ts';

const FOLDER = join(import.meta.dirname, 'testdata/old-rules-f0c7a47');
const LINKS = JSON.parse(readFileSync(join(FOLDER, 'links.json'), 'utf8'));
const ROLLBACK = LINKS.rollback.link;
const UNDOES = 'an-abort-undoes-the-write';
const VIOLATED = 'By today’s rules, “an abort undoes the write” is violated.';

describe('an old link', () => {
  test.each(Object.keys(LINKS))('keeps its fingerprint and verdicts: %s', async (name) => {
    for (const trust of [true, false]) {
      const { same, verdicts, link } = await makeRun(LINKS[name].link, { trust });
      const outcomes = Object.fromEntries(verdicts.map((one) => [one.claim, one.outcome]));
      expect([same, outcomes]).toEqual([true, LINKS[name].verdicts]);
      expect(link).toContain('code=1.');
    }
  });

  test.each([
    ['rollback', [VIOLATED]],
    ['oldest-first', ['By today’s rules, “the oldest job runs first” holds.']],
    ['refund', [expect.stringMatching(/^Today’s rules refuse it\. .*“paid.entry”/)]],
    ['deadlock', [expect.stringMatching(/“no errors” is violated\. .*deadlock/i)]],
    ['slow', ['By today’s rules, “the work is done” holds.']],
    ['first-job', undefined],
  ])('says which verdicts today’s rules change: %s', async (name, expected) => {
    expect((await makeRun(LINKS[name].link, { trust: true })).corrections).toEqual(expected);
  });

  test.each(['replay', 'run'])('gets a link to today’s run from %s', async (command) => {
    const { exit, out } = await runLightcone([command, ROLLBACK, '--json']);
    const { claims, advice, offer } = JSON.parse(out).correction;
    expect([exit, claims, advice]).toEqual([0, [UNDOES], VIOLATED]);
    const today = await makeRun(offer.link, { trust: true });
    expect(today.verdicts).toContainEqual(
      expect.objectContaining({ claim: UNDOES, outcome: 'violated' }),
    );
    expect(today.corrections).toBeUndefined();
    expect((await runLightcone([command, ROLLBACK])).out).toContain(VIOLATED);
  });

  test.each([['check', '--cores', '1'], ['explore'], ['shrink']])(
    'is searched by today’s rules: %s',
    async (command, ...flags) => {
      const { exit, out, error } = await runLightcone([command, ROLLBACK, '--trust', ...flags]);
      expect(exit).toBe(command === 'shrink' ? 0 : 1);
      expect(error).toContain('Searches follow today’s rules');
      expect(out).toContain('code=2.');
      expect(out).not.toContain('code=1.');
    },
  );

  test('is searched by today’s rules in the library, and never by the old ones', async () => {
    expect((await findCounterexample(ROLLBACK, {}))?.link).toContain('code=2.');
    const sampled = await withRequest(ROLLBACK, { trust: true }, ({ spec }, scenarios) =>
      runJob({ job: 'sample', spec, seeds: { first: 1, last: 2 } }, scenarios),
    );
    expect(sampled).toMatchObject({ error: expect.stringContaining('only replay') });
  });

  test('is handed in as its source, with a notice', () => {
    const { source, notices } = readPackedCode(/code=([^&]+)/.exec(ROLLBACK)[1]).value;
    expect([source, notices]).toEqual([
      expect.stringContaining('Rollback'),
      [expect.stringContaining('graded by today’s rules')],
    ]);
  });

  test('keeps its run in a Playwright test, whose search has today’s rules', async () => {
    const scenario = await openStrict(ROLLBACK, { trust: true });
    expect(scenario).toHold(UNDOES);
    expect(() => expect(scenario).toAlwaysHold(UNDOES)).toThrow(/code=2\..*today’s rules/s);
    expect((await replay(await save(ROLLBACK))).code).toMatch(/^1\./);
  });
});

describe('an old course', () => {
  const { steps } = readPack(readFileSync(join(FOLDER, 'pack.json'), 'utf8')).value.pack;

  test('keeps the runs of its steps', async () => {
    expect(writeProtocolLink(steps[1])).toBe(ROLLBACK);
    expect(writeProtocolLink(steps[0])).toContain('code=1.');
  });

  test('gets a warning from “site” for a step that stores no run', () => {
    expect(listUnmarkedSteps({ steps })).toEqual([expect.stringContaining('“first-job”')]);
    expect(listUnmarkedSteps({ steps: [{ ...steps[0], codeFormat: 2 }] })).toEqual([]);
  });

  test('asks what can happen by today’s rules, or else about its own run', async () => {
    const ask = (seed) =>
      withRequest(`${writeProtocolLink(steps[0])}&seed=${seed}`, { trust: true }, (link, all) => {
        const { scenario, spec } = prepareRun(all, link.spec).value;
        const question = findQuestion(scenario, spec);
        return listCorrectChoices(question).map((index) => question.choices[index].text);
      });
    expect([await ask(1), await ask(2)]).toEqual([['b', 'c'], ['a']]);
  });

  test('keeps the marks of its answers, and accepts today’s answer', async () => {
    const files = ['ada.json', 'bob.json', 'today.json'];
    const args = ['grade', '--pack', 'pack.json', ...files, '--json'];
    const { students } = JSON.parse((await runLightcone(args, FOLDER)).out);
    expect(students.map(({ marks }) => marks[0])).toEqual(['right', 'wrong', 'right']);
  });
});
