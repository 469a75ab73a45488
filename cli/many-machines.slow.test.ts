/**
 * Runs the manual's CI matrix and Kubernetes Job on one machine. The commands run verbatim, with
 * one process per shard. One shard is killed and run again.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, watch } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chooseShare } from '../sim-core/testing/depth.ts';
import { COMMAND } from './testing/command.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-machines-'));
const page = ['docs/guide/many-machines.md', 'docs/reference/shards.md']
  .map((name) => readFileSync(join(root, name), 'utf8'))
  .join('');
const [workflow = '', job = '', mergeJob = ''] = page.match(/(?<=^```yaml\n).*?(?=^```)/gms) ?? [];

interface Launch {
  readonly command: string;
  readonly env?: Readonly<Record<string, string>>;
}

const CHECK = /node lightcone check .*?(?= --shard)/;
const SWARM = /^node lightcone explore .*?(?= --shard)/m.exec(page)?.[0] ?? '';

const MATRIX = {
  name: 'the matrix',
  shards: (/ shard: \[(.*)\]/.exec(workflow)?.[1] ?? '').split(', ').map((shard): Launch => {
    return { command: findCommand(workflow, 'check').replaceAll('${{ matrix.shard }}', shard) };
  }),
  merge: findCommand(workflow, 'merge'),
  output: 'shards',
  lesson: 'store/counter',
};

const SCHEDULERS = [
  MATRIX,
  {
    ...MATRIX,
    name: 'the matrix with a swarm',
    shards: MATRIX.shards.map(({ command }): Launch => ({
      command: command.replace(CHECK, SWARM).replace(/--searches \d+/, '--searches 4000'),
    })),
    lesson: 'raft/election',
  },
  {
    name: 'the Indexed Job',
    shards: Array.from({ length: Number(/completions: (\d+)/.exec(job)?.[1]) }, (_, n): Launch => {
      return { command: findCommand(job, 'explore'), env: { JOB_COMPLETION_INDEX: String(n) } };
    }),
    merge: findCommand(mergeJob, 'merge'),
    output: 'shards/ROUND',
    lesson: 'raft/election',
  },
];

beforeAll(() => {
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'lightcone.js'), `import "${pathToFileURL(COMMAND).href}";`);
});
afterAll(() => rmSync(folder, { recursive: true }));

test.each(SCHEDULERS)('$name has as many shards as its command says', ({ shards }) => {
  expect(shards).toHaveLength(Number(/\/(\d+) --out/.exec(shards[0]!.command)?.[1]));
});

describe.each(chooseShare('schedulers', SCHEDULERS))(
  '$name',
  ({ shards: all, merge, output, lesson }) => {
    const shards = all.map(withLittleWork);

    test('gives the result of a single machine, even if a shard is killed', async () => {
      rmSync(join(folder, 'shards'), { recursive: true, force: true });
      expect(await runToEnd({ command: merge })).toEqual({
        exit: 2,
        out: '',
        error: expect.stringMatching(/There is no shard to merge\.\n$/),
      });
      const [first, victim, ...others] = shards as [Launch, Launch, ...Launch[]];
      // With little work, the shard could finish before the signal arrives.
      await killWhileRunning(all[1]!);
      const survivors = await Promise.all([first, ...others].map(runToEnd));
      expect(survivors.map(({ exit }) => exit)).toEqual(survivors.map(() => 0));
      expect(readdirSync(join(folder, output))).toHaveLength(shards.length - 1);
      const error = `Shard 2 of ${shards.length} is missing.\n`;
      expect(await runToEnd({ command: merge })).toEqual({ exit: 2, out: '', error });

      expect((await runToEnd(victim)).exit).toBe(0);
      for (const format of ['', ' --json']) {
        const alone = await runToEnd({ command: first.command.replace(/ --shard .*/, format) });
        expect(alone.out).toContain(lesson);
        expect(await runToEnd({ command: merge + format })).toEqual(alone);
      }
    });
  },
);

test('the merge job runs after a failed shard', () => {
  expect(workflow).toContain('  merge:\n    needs: shard\n    if: ${{ !cancelled() }}\n');
});

test.each([
  ['checkout', 5],
  ['setup-node', 5],
  ['upload-artifact', 6],
  ['download-artifact', 7],
])('actions/%s runs on Node 24, as it does from v%i on', (action, first) => {
  const uses = [...workflow.matchAll(new RegExp(`actions/${action}@v(\\d+)`, 'g'))];
  expect(uses).not.toEqual([]);
  expect(uses.filter(([, major]) => Number(major) < first)).toEqual([]);
});

test('both Jobs have a deadline, a fresh image and a volume that is writable without root', () => {
  for (const setting of ['activeDeadlineSeconds: ', 'imagePullPolicy: Always', 'fsGroup: ']) {
    expect(job).toContain(setting);
    expect(mergeJob).toContain(setting);
  }
});

/**
 * A stand-in for kubectl. A Job runs when it is first polled, and the second poll sees it finished.
 * A third poll is an error, so a script that misses the end fails instead of hanging.
 */
const KUBECTL = `#!/bin/sh
name=cluster/\${2#job/}
case $1 in
create)
  yaml=$(cat)
  set -C
  echo "$yaml" > "cluster/$(echo "$yaml" | sed -n 's/^  name: //p')" ;;
logs) cat "$name.log" ;;
get)
  if [ -e "$name.polled" ]; then exit 9; fi
  if [ -e "$name.end" ]; then cat "$name.end"; touch "$name.polled"; exit; fi
  end='SuccessCriteriaMet Complete'
  count=$(sed -n 's/^  completions: //p' "$name")
  for index in $(seq 0 $((\${count:-1} - 1))); do
    if [ "$index" -ge "$HEALTHY_PODS" ]; then end='FailureTarget Failed'; break; fi
    JOB_COMPLETION_INDEX=$index sh -c "$(grep -o 'node lightcone .*' "$name")" > "$name.log" 2>&1 ||
      end='FailureTarget Failed'
  done
  echo "$end" > "$name.end" ;;
esac`;

test('a round ends when its Job fails, and does not repeat the previous result', async () => {
  for (const name of ['bin', 'cluster']) mkdirSync(join(folder, name));
  const files = {
    'bin/kubectl': KUBECTL,
    'bin/sleep': '#!/bin/sh',
    'round.sh': /^```bash\n(#!.*?)^```/ms.exec(page)?.[1] ?? '',
    'shards.yaml': job
      .replace('completions: 8', 'completions: 2')
      .replace('/8 ', '/2 ')
      .replace(/--searches \d+/, '--searches 2 --steps 100 --cores 1'),
    'merge.yaml': mergeJob,
  };
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(folder, name), content, { mode: 0o755 });
  }
  const PATH = `${join(folder, 'bin')}${delimiter}${process.env['PATH']}`;
  expect(await runToEnd({ command: './round.sh', env: { PATH, HEALTHY_PODS: '2' } })).toEqual({
    exit: 0,
    out: expect.stringContaining('not found in 2 searches'),
    error: '',
  });
  expect(await runToEnd({ command: './round.sh', env: { PATH, HEALTHY_PODS: '1' } })).toEqual({
    exit: 1,
    out: 'Shard 2 of 2 is missing.\n',
    error: '',
  });
});

function findCommand(yaml: string, name: string): string {
  return new RegExp(`node lightcone ${name} .*`).exec(yaml)?.[0] ?? '';
}

function withLittleWork({ command, ...rest }: Launch): Launch {
  const fewSeeds = command.replace(/--seeds \d+/, '--seeds 50 --cores 1');
  const few = fewSeeds.replace(/--searches \d+/, '--searches 16 --steps 100 --cores 1');
  return { ...rest, command: few };
}

/** Both schedulers give their command to `sh`. */
function launch({ command, env }: Launch) {
  return spawn('sh', ['-c', `exec ${command}`], { cwd: folder, env: { ...process.env, ...env } });
}

async function runToEnd(one: Launch) {
  const child = launch(one);
  const [out, error, [exit]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { exit: exit as number, out, error };
}

/** Kills a shard once it has created its output folder, which it does before its first run. */
async function killWhileRunning(one: Launch): Promise<void> {
  const watcher = watch(folder);
  const child = launch(one);
  const closed = once(child, 'close');
  // A command that fails at once writes nothing.
  await Promise.race([once(watcher, 'change'), closed]);
  watcher.close();
  child.kill('SIGKILL');
  expect(await closed).toEqual([null, 'SIGKILL']);
}
