/** `lightcone shrink`: its output, its exit codes and the test that it generates. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { follow, InputError } from '../../package/index.ts';
import { SCENARIOS } from '../../scenarios/store/scenarios.ts';
import { replayLink } from './replay.ts';
import { shrink } from './shrink.ts';
import type { Terminal } from '../terminal/terminal.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const progress: string[] = [];
const terminal: Terminal = { ink, width: 200, progress: (line) => void progress.push(line) };

const LINK = '#/store/put-versus-update';

function runShrink(...args: string[]) {
  return shrink(args, SCENARIOS, terminal);
}

test('prints numbered steps and a link that replays', () => {
  // Progress is throttled. With this clock, every line is due.
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1000));
  onTestFinished(() => clock.mockRestore());
  const { out, exit } = runShrink(LINK, '--seeds', '2');
  expect(exit).toBe(0);
  expect(out.match(/^ +\d\. /gm)).toHaveLength(8);
  expect(out).toMatch(/ 8\. \* .* ms +[AB]’s get returns (?:roadster|sedan)\n/);
  expect(out).toContain('✕ happened  silent-conflict');
  expect(out).toContain('No shorter run exists within these budgets');
  expect(progress.at(-2)).toContain('Searching for a shorter run');
  expect(progress.at(-1)).toBe('');
  const again = replayLink([/#\/\S+/.exec(out)![0], '--json'], SCENARIOS, terminal);
  expect(again).toMatchObject({ exit: 0, errors: [] });
  expect(JSON.parse(again.out)).toMatchObject({ same: true });
});

test('--json has the same result, and --states 0 skips the search', () => {
  const report = JSON.parse(runShrink(LINK, '--seeds', '1', '--states', '0', '--json').out);
  expect(report).toMatchObject({
    claim: 'silent-conflict',
    seedsTried: 1,
    verdict: { outcome: 'violated' },
    shorter: { isProven: false, sentence: 'The search for a shorter run was skipped.' },
  });
  expect(report.steps).toHaveLength(8);
});

test.each([
  [['#/store/counter?variant=compare-and-swap'], 1, 'This run violates no claim'],
  [[LINK, '--claim', 'silent-conflct'], 2, 'Did you mean silent-conflict,'],
  [[LINK, '--claim', 'store-is-linearizable'], 2, 'It violates silent-conflict'],
  [[LINK, '--seeds', '0'], 2, '--seeds should be a whole number'],
  [[LINK, '--json', '--test'], 2, 'Choose one of'],
  [[], 2, 'Name a link'],
])('%j prints an error message', (args, exit, sentence) => {
  expect(runShrink(...args)).toMatchObject({
    out: '',
    exit,
    errors: [expect.stringContaining(sentence)],
  });
});

describe('the generated test', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-kept-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const text = runShrink(LINK, '--seeds', '1', '--states', '0', '--test').out;
  let files = 0;

  /** Runs the file against these sources, with a one-line test runner. */
  async function execute(source: string): Promise<void> {
    const library = JSON.stringify(join(import.meta.dirname, '../../package/index.ts'));
    const runner = 'export let done; const test = (_, body) => { done = body; };';
    const path = join(folder, `kept-${files++}.mjs`);
    const own = source.replace("'lightcone'", library).replace(/import \{ test \}.*/, runner);
    writeFileSync(path, own);
    await ((await import(path)) as { done: () => Promise<void> }).done();
  }

  const withOptions = (source: string, options: string): string =>
    source.replace('\n  });', `\n  }, ${options});`);

  test('passes', () => execute(text));

  test('passes in the fixed variant only after its advice is followed', async () => {
    const variant = /as in the variant ('[\w-]+')/.exec(text)![1]!;
    const fixed = text.replace("'both-update'", variant);
    await expect(execute(fixed)).rejects.toThrow(/silent-conflict: holds\..*matched nothing/);
    const inverted = fixed.replace('isViolated, true', 'isViolated, false');
    const message = await execute(inverted).catch((error: Error) => error.message);
    const option = /\{ mayMiss: .*?\] \}/.exec(message ?? '')![0];
    const accepted = withOptions(inverted, option);
    await expect(execute(accepted)).rejects.toThrow('not exercised');
    await execute(accepted.replace('steps: [', 'goesOn: true, steps: ['));
  });

  test('fails if a step no longer fits, even while the claim is violated', async () => {
    const extra = "steps: [{ take: 'A>server:gone#0~0' },";
    const once = text.replace('steps: [', extra);
    await expect(execute(once)).rejects.toThrow('{ mayMiss: ["A>server:gone#0~0"] }');
    const accepted = withOptions(once, "{ mayMiss: ['A>server:gone#0~0'] }");
    await execute(accepted);
    await expect(execute(accepted.replace('steps: [', extra))).rejects.toThrow('no longer fit');
  });

  test('fails if the claim was not exercised', async () => {
    const empty = text
      .replace(/^ +\{ take: .*\n/gm, '')
      .replace('isViolated, true', 'isViolated, false');
    await expect(execute(empty)).rejects.toThrow(/not exercised.*goesOn: true/);
  });

  test('is inconclusive if an intervention does not apply', async () => {
    const message = { from: 'A', to: 'server', type: 'gone', n: 0, copy: 0 };
    const interventions = [{ do: 'drop', ...message }] as const;
    const spec = { scenario: 'store/put-versus-update', variant: 'both-update', interventions };
    const followed = await follow('silent-conflict', spec);
    expect(followed).toMatchObject({ isExercised: true, isConclusive: false, missed: [] });
  });

  test('rejects a mayMiss that is not a list of names', async () => {
    const options = { mayMiss: true } as never;
    await expect(follow('silent-conflict', LINK, options)).rejects.toThrow('list of step names');
  });

  test('still passes if messages and timers are numbered differently', () =>
    execute(text.replace(/#\d~/g, '#7~').replace(/ 0' /g, " 3' ")));

  test('is rejected if the claim no longer exists', async () => {
    await expect(follow('silent', LINK)).rejects.toBeInstanceOf(InputError);
  });

  test('works for an outside family', async () => {
    const file = join(import.meta.dirname, '../../scenarios/store/scenarios.ts');
    const args = [LINK, '--seeds', '1', '--states', '0', '--test'];
    const { out } = shrink(args, SCENARIOS, terminal, () => file);
    expect(out).toContain("import { SCENARIOS } from './scenarios/store/scenarios.ts';");
    await execute(out.replace("'./scenarios/store/scenarios.ts'", JSON.stringify(file)));
    await expect(follow('silent-conflict', LINK, { among: [] })).rejects.toThrow('Unknown lesson');
  });
});
