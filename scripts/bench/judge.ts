/**
 * Benchmark of `lightcone judge` as a whole process: start-up, parsing and checking. The commands
 * of a comparison take turns, so that background load affects both. Times are median CPU times.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../tools/command.ts';
import { extractCommit } from './measure/baseline.ts';
import { median, type Figures } from './measure/figure.ts';
import { generateKeyValue, generateListAppend, generateRegister } from './jepsen-files.ts';
import { measureCommand } from './measure/measure-command.ts';
import { pickSize } from './measure/workload.ts';

/** The last commit before `judge` was optimised. A tiny run does not build it. */
const EARLIER_COMMIT = pickSize<string | null>('9150c62', null);

const ROUNDS = pickSize(9, 1);
const OPERATIONS = pickSize(100_000, 1000);

/** @param against the commit to compare with, if the user named one */
export async function* benchJudge(against: string | undefined): AsyncIterable<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-bench-'));
  const save = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  try {
    execFileSync(process.execPath, ['scripts/prepare.js'], { cwd: ROOT });
    const roots = buildEarlier(against ?? EARLIER_COMMIT, folder) ? [ROOT, folder] : [ROOT];
    for (const [name, verdict] of [
      ['good', 'linearizable'],
      ['stale', 'not linearizable'],
    ] as const) {
      const file = save(`${name}.edn`, generateKeyValue(OPERATIONS, name === 'stale'));
      const [after = 0, before] = measure(roots.map((root) => ({ root, file, verdict })));
      const figure = `judge.keyValue.${name}`;
      yield {
        ...(before && { [`${figure}.before.cpuSeconds`]: before }),
        [`${figure}.after.cpuSeconds`]: after,
        ...(before && { [`${figure}.speedUp`]: before / after }),
      };
    }
    for (const [name, generate, verdict] of [
      ['timeouts', generateRegister, 'linearizable'],
      ['listAppend', generateListAppend, 'strict-serializable'],
    ] as const) {
      const files = [OPERATIONS / 10, OPERATIONS].map((size) =>
        save(`${size}.edn`, generate(size)),
      );
      const [small = 0, large = 0] = measure(files.map((file) => ({ root: ROOT, file, verdict })));
      yield {
        [`judge.${name}.10k.cpuSeconds`]: small,
        [`judge.${name}.100k.cpuSeconds`]: large,
        [`judge.${name}.100k.of10k`]: large / small,
      };
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns false if there is no earlier commit to compare with. */
function buildEarlier(commit: string | null, folder: string): boolean {
  if (commit === null) return false;
  const extracted = extractCommit(commit, folder);
  process.stderr.write(
    extracted.ok
      ? `Comparing judge with commit ${commit}. Above 1, speedUp favours the current code.\n`
      : `Measuring only the current judge, because ${extracted.error}.\n`,
  );
  if (extracted.ok)
    execFileSync(process.execPath, ['--input-type=module', '--eval', BUILD_LIBRARY], {
      cwd: folder,
    });
  return extracted.ok;
}

/** The part of `scripts/prepare.js` that builds `lib/`, for any commit. The page is not needed. */
const BUILD_LIBRARY = `
  import { existsSync } from 'node:fs';
  import { build } from 'vite';
  const stamps = ['./cli/build-stamp.js', './scripts/build-stamp.js'].find(existsSync);
  const { LIBRARY, runStamped } = await import(stamps);
  process.env.NODE_ENV = 'production';
  const { configFile } = LIBRARY;
  await runStamped(process.cwd(), LIBRARY, () => build({ configFile, logLevel: 'warn' }));
`;

interface Job {
  /** The checkout whose command runs. */
  readonly root: string;
  readonly file: string;
  readonly verdict: string;
}

/** Returns the CPU seconds of each job. Throws if two builds describe one file differently. */
function measure(jobs: readonly Job[]): number[] {
  const rounds = Array.from({ length: ROUNDS }, () => jobs.map(judge));
  const sentences = new Map<string, string>();
  for (const { file, sentence } of rounds.flat()) {
    const first = sentences.get(file) ?? sentence;
    if (sentence !== first) throw new Error(`The results differ.\n${first}\n${sentence}`);
    sentences.set(file, sentence);
  }
  return jobs.map((_, job) => median(rounds.map((round) => round[job]!.cpuSeconds)));
}

function judge({ root, file, verdict }: Job) {
  const { stdout, stderr, cpuSeconds } = measureCommand(root, ['judge', file, '--json']);
  const [row] = JSON.parse(stdout || '[]') as { verdict: string; sentence: string }[];
  if (row?.verdict !== verdict)
    throw new Error(`${file} should be ${verdict}.\n${stdout}${stderr}`);
  return { file, sentence: row.sentence, cpuSeconds };
}
