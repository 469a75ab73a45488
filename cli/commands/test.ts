/** `lightcone test`: tests a program that speaks Maelstrom's protocol. */
import { resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { digestProgram } from '../../programs/digest.ts';
import { DEFAULT_WORKLOAD, openTest, prepareTest, runInline } from '../../programs/prepare.ts';
import type { OpenTest, TestRequest } from '../../programs/prepare.ts';
import { concludeRuns, type TestPart } from '../../programs/report.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import type { Shard } from '../../sim-core/jobs/job.ts';
import { readCount } from '../input/arguments.ts';
import { inputError, type CommandResult } from '../terminal/command-result.ts';
import { checkOutput, sealRecording, writeOutput } from '../terminal/output-file.ts';
import { formatCommand } from '../protocol/format-command.ts';
import { parseSharding, writeShard } from '../shards/shard-file.ts';
import { throttleProgress, type Terminal } from '../terminal/terminal.ts';
import { findWorker, MAX_CORES, ThreadPool } from '../threads/pool.ts';
import { readTestArguments, toTypedCommand } from './test/arguments.ts';
import type { TestArguments } from './test/arguments.ts';
import { formatFinding, formatTest, toShardWork, type TestQuestion } from './test/text.ts';

/** A thread that needs more ends by itself, before the system has to end the whole process. */
const MAX_HEAP_MB = 2048;
const SHORT_WATCHDOG_MILLIS = 700;

interface Execution {
  readonly cores: number;
  readonly shard: Shard | undefined;
  readonly terminal: Terminal;
  readonly asked: TestQuestion;
}

export async function test(
  args: readonly string[],
  terminal: Terminal,
  availableCores: number,
): Promise<CommandResult> {
  const read = readTestArguments(args);
  if (!read.ok) return inputError(read);
  const { bin, settings, names, values, switches, notices } = read.value;
  for (const notice of notices) process.stderr.write(`${notice}\n`);
  const sharding = values.has('shard') ? parseSharding(read.value) : ok(null);
  if (!sharding.ok) return inputError(sharding);
  const refusal = findRefusal(read.value);
  if (refusal !== null) return inputError(refusal);
  const workload = values.get('workload') ?? DEFAULT_WORKLOAD;
  const isDrawn = !sharding.value && (switches.has('open') || values.has('out'));
  const request = await prepareTest({
    bin,
    args: names,
    workload,
    settings,
    isRealTime: switches.has('real-time'),
    shrinks: !switches.has('no-shrink'),
    draws: isDrawn ? 'all' : 'none',
    printsLog: switches.has('log-stderr'),
  });
  if (!request.ok) return inputError(request);
  const { program } = request.value;
  // Runs in real time would disturb each other's timing.
  const usual = program.kind === 'executable' ? 1 : availableCores;
  const cores = readCount(read.value, 'cores', MAX_CORES, Math.min(usual, MAX_CORES));
  if (!cores.ok) return inputError(cores);
  const command = toTypedCommand(read.value);
  const asked: TestQuestion = { workload, settings, runtime: program.kind, command };
  const shard = sharding.value?.shard;
  const digest = shard ? await digestProgram(request.value) : ok('');
  if (!digest.ok) return inputError(digest);
  // The log would break into the line of progress.
  const shown = request.value.printsLog ? { ...terminal, progress: () => undefined } : terminal;
  const part = await runTest(request.value, { cores: cores.value, shard, terminal: shown, asked });
  if (!part.ok) return inputError(part);
  if (sharding.value)
    return writeShard(sharding.value, toShardWork(asked, digest.value, part.value));
  const result = formatTest(part.value, asked, switches.has('json'), terminal);
  return isDrawn && result.out !== '' ? showFigure(result, part.value, read.value) : result;
}

function findRefusal({ bin, names, values, switches }: TestArguments): string | null {
  const out = values.get('out');
  if (out !== undefined && [bin, ...names].some((path) => resolve(path) === resolve(out)))
    return '--out names the program. Name another file, such as failure.json.';
  if (values.has('shard'))
    return switches.has('open')
      ? 'A shard has no figure. Use --open with the command that merge prints.'
      : null;
  return out === undefined ? null : checkOutput(out);
}

async function runTest(request: TestRequest, execution: Execution): Promise<Result<TestPart>> {
  const { cores, shard, terminal } = execution;
  const job = await openTest(request);
  if (!job.ok) return job;
  try {
    if (request.program.kind !== 'executable')
      return await runOnThreads({ ...announceFailure(job.value, execution), request }, execution);
    const onProgress = throttleProgress(terminal);
    return ok(await runInline(job.value, { shard, width: cores, onProgress }));
  } finally {
    terminal.progress('');
    await job.value.close();
  }
}

/** Shrinking can take minutes, so a failure goes to standard error first. */
function announceFailure(job: OpenTest, { shard, terminal, asked }: Execution): OpenTest {
  return {
    ...job,
    planFollowUps(part) {
      const finding = shard ? null : formatFinding(part, asked);
      terminal.progress('');
      if (finding !== null) process.stderr.write(`${finding}\n`);
      return job.planFollowUps?.(part) ?? [];
    },
  };
}

/** One core also gets a thread, so that a program that exhausts the memory gets a message. */
async function runOnThreads(
  job: OpenTest & { readonly request: TestRequest },
  execution: Execution,
): Promise<Result<TestPart>> {
  const { cores, shard, terminal } = execution;
  tuneV8();
  const pool = new ThreadPool({
    cores,
    script: findWorker('test-worker'),
    maxHeapMb: MAX_HEAP_MB,
    onProgress: (text) => terminal.progress(text),
  });
  try {
    // The pool returns the merged parts of this job.
    return ok((await pool.run(job, shard)) as TestPart);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_WORKER_OUT_OF_MEMORY') throw error;
    await pool.close();
    // A loop that allocates is faster than the watchdog. A shorter one finds its node.
    if (job.request.watchdogMillis === undefined) {
      const request = { ...job.request, watchdogMillis: SHORT_WATCHDOG_MILLIS };
      return await runOnThreads({ ...job, request }, execution);
    }
    return err(
      `The nodes of one run used more than ${MAX_HEAP_MB} MB of memory. Look for a loop that ` +
        'keeps allocating, or use fewer nodes or requests.',
    );
  } finally {
    await pool.close();
  }
}

/**
 * Messages die young, so a larger young generation copies fewer. Long ones are promoted anyway, and
 * V8 would let the heap grow to four times its live data.
 */
function tuneV8(): void {
  setFlagsFromString('--min-semi-space-size=16');
  setFlagsFromString('--heap-growing-percent=100');
}

async function showFigure(
  result: CommandResult,
  { runs, explanations }: TestPart,
  { values, switches }: TestArguments,
): Promise<CommandResult> {
  const seed = concludeRuns(runs)?.run.seed;
  const figure =
    explanations.find((one) => one.seed === seed)?.recording ?? err('The run did not repeat.');
  if (!figure.ok) return { ...result, errors: [`There is no figure. ${figure.error}`] };
  const out = values.get('out');
  const error = out === undefined ? null : writeOutput(out, sealRecording(figure.value));
  if (error !== null) return { ...result, errors: [error], exit: 2 };
  if (!switches.has('open'))
    return {
      ...result,
      errors: [`Wrote the figure. To see it: ${formatCommand('open', out ?? '')}`],
    };
  process.stdout.write(`${result.out}\n`);
  const { serveRecording } = await import('./open.ts');
  const served = await serveRecording(
    figure.value,
    switches.has('json') ? process.stderr : process.stdout,
  );
  return served.exit === 0 ? { ...served, exit: result.exit } : served;
}
