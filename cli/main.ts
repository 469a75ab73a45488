/**
 * CLI entry point: dispatches a command and prints its result. Commands load their modules on
 * demand, because loading the scenarios takes longer than many commands do.
 */
import { getBrokenInvariant } from '../sim-core/base/assert.ts';
import { quoted } from '../sim-core/base/text/quoted.ts';
import { nearest, suggest } from '../sim-core/base/text/nearest.ts';
import { realm } from '../sim-core/conventions/realm.ts';
import { ok, type Result } from '../sim-core/base/result.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { inputError, type CommandResult } from './terminal/command-result.ts';
import { countAvailableCores } from './threads/available-cores.ts';
import { findHelpTopic } from './help.js';
import { COMMANDS, isCommand } from './help/table.js';
import type { ProtocolScenario } from './protocol/load.ts';
import { openTerminal, type Terminal } from './terminal/terminal.ts';

/** Exit code for an internal error. No command uses it for a result. */
const INTERNAL_ERROR = 70;

realm.isShared = false;

try {
  const args = process.argv.slice(2);
  const result = await runGuarded(args);
  const { out, errors, areErrorsFirst, exit, code = 'invalid-input', line, file } = result;
  process.exitCode = exit;
  const messages = errors.map((message) => `${message}\n`).join('');
  if (areErrorsFirst) process.stderr.write(messages);
  if (out !== '') process.stdout.write(`${out}\n`);
  if (!areErrorsFirst && messages !== '') process.stderr.write(messages);
  // Standard output stays empty, because programs take any text there for a result.
  if (out === '' && exit !== 0 && args.includes('--json'))
    process.stderr.write(`${JSON.stringify({ code, line, file })}\n`);
} catch (error) {
  process.exitCode = INTERNAL_ERROR;
  const reason = error instanceof Error ? error.message : String(error);
  process.stderr.write(`Lightcone had an internal error. ${reason}`);
}

/** An outside family that reads a clock or a random number, or that throws, is invalid input. */
async function runGuarded(args: readonly string[]): Promise<CommandResult> {
  if (!hasFamilyFlag(args) && !('LIGHTCONE_FAMILY' in process.env)) return dispatch(args);
  const { guardFamily, NONDETERMINISM } = await import('./input/family-guard.ts');
  try {
    return await guardFamily(() => dispatch(args));
  } catch (error) {
    // A worker's error is a copy, so its class is lost.
    if (error instanceof Error && error.name === NONDETERMINISM) return inputError(error.message);
    const details = error instanceof Error ? (error.stack ?? error.message) : String(error);
    const cause = details.replace(String(error), (title) => getBrokenInvariant(error) ?? title);
    return inputError(
      `The family could not be run, most likely because of a mistake in it: ${cause}`,
    );
  }
}

function hasFamilyFlag(args: readonly string[]): boolean {
  return args.some((arg) => arg.startsWith('--family'));
}

async function dispatch([command = '', ...typed]: readonly string[]): Promise<CommandResult> {
  if (!isCommand(command)) {
    return inputError(describeUnknownCommand(findHelpTopic([command, ...typed]) ?? command));
  }
  const taken = await withoutFamily(typed);
  if (!taken.ok) return inputError(taken);
  const args = taken.value;
  const terminal = openTerminal(process.stdout, process.stderr, process.env);
  switch (command) {
    case 'list':
      return runList(args, terminal);
    case 'check':
    case 'run':
    case 'replay':
    case 'shrink':
    case 'diff':
    case 'explore':
      return runOnLessonOrProtocol(command, args, terminal);
    case 'init':
      return (await import('./commands/init.ts')).init(args);
    case 'open':
      return (await import('./commands/open.ts')).open(args, process.stdin, terminal);
    case 'convert':
      return (await import('./commands/convert.ts')).convert(
        args,
        process.stdin,
        terminal,
        (flags) => runOnLessonOrProtocol('replay', flags, terminal),
      );
    case 'judge': {
      const { judge } = await import('./commands/judge.ts');
      return judge(args, process.stdin, terminal, () => performance.now());
    }
    case 'grade': {
      const { loadKnownLessons, loadMatchingScenarios } = await import('./input/library.ts');
      const { CHALLENGES: challenges } = await import('../scenarios/challenges/all.ts');
      const { gradeSubmission } = await import('../scenarios/challenges/load.ts');
      const catalogue = { lessons: await loadKnownLessons(), challenges };
      const library = { ...catalogue, load: loadMatchingScenarios, grade: gradeSubmission };
      const isCode = args.some((arg) => /^--(?:assignment|protocol)\b/.test(arg));
      const { grade } = await import('./commands/grade.ts');
      return grade(args, library, isCode ? openLoggingTerminal() : terminal, countAvailableCores());
    }
    case 'merge': {
      const { loadMatchingScenarios: load } = await import('./input/library.ts');
      return (await import('./commands/merge.ts')).merge(
        args,
        { lessons: await loadLessons([]), load },
        terminal,
      );
    }
    case 'test': {
      const { test } = await import('./commands/test.ts');
      return test(args, openLoggingTerminal(), countAvailableCores());
    }
    case 'serve':
      return (await import('./commands/serve.ts')).serve(args);
    case 'site':
      return (await import('./commands/site.ts')).site(args);
  }
}

type ScenarioCommand = 'check' | 'run' | 'replay' | 'shrink' | 'diff' | 'explore';

async function runOnLessonOrProtocol(
  command: ScenarioCommand,
  typed: readonly string[],
  terminal: Terminal,
): Promise<CommandResult> {
  if (command === 'check' || command === 'explore') {
    const refusal = await (await import('./input/run-arguments.ts')).findLiveRefusal(typed);
    if (refusal !== null) return inputError(refusal);
  }
  const { loadProtocolArguments, nameProtocol } = await import('./protocol/arguments.ts');
  const loaded = await loadProtocolArguments(command, typed);
  if (!loaded.ok) return inputError(loaded);
  const { args, protocols, failures } = loaded.value;
  for (const { notice } of protocols) if (notice) process.stderr.write(`${notice}\n`);
  const [protocol] = protocols;
  if (command === 'check' && (protocol || failures.length > 0)) {
    const { checkProtocols } = await import('./commands/check.ts');
    return checkProtocols(loaded.value, openLoggingTerminal(), countAvailableCores());
  }
  if (command === 'check') {
    const { check } = await import('./commands/check.ts');
    return check(args, await loadLessons(args), terminal, countAvailableCores());
  }
  if (protocol) return nameProtocol(await runOnProtocols(command, args, protocols), protocol);
  return withScenarios(args, (scenarios) => runOnScenarios(command, args, scenarios, terminal));
}

/** Nobody knows how long a search of a new protocol takes, so a log gets its progress too. */
function openLoggingTerminal(): Terminal {
  return openTerminal(process.stdout, process.stderr, process.env, true);
}

async function runList(args: readonly string[], terminal: Terminal): Promise<CommandResult> {
  const { list } = await import('./commands/list.ts');
  const families = await (await import('./input/library.ts')).loadKnownFamilies();
  return list(args, await loadLessons(args), terminal, families);
}

async function runOnProtocols(
  command: Exclude<ScenarioCommand, 'check'>,
  args: readonly string[],
  protocols: readonly ProtocolScenario[],
): Promise<CommandResult> {
  // The other link of a diff may be a lesson's.
  const needsLessons = command === 'diff' && protocols.length < 2;
  const lessons = needsLessons
    ? await (await import('./input/library.ts')).loadEveryScenario()
    : [];
  return runOnScenarios(command, args, [...protocols, ...lessons], openLoggingTerminal());
}

async function runOnScenarios(
  command: Exclude<ScenarioCommand, 'check'>,
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Promise<CommandResult> {
  switch (command) {
    case 'run':
      return (await import('./commands/run.ts')).run(args, scenarios, terminal);
    case 'replay':
      return (await import('./commands/replay.ts')).replayLink(args, scenarios, terminal);
    case 'shrink': {
      const { findOutsideFile } = await import('./input/library.ts');
      return (await import('./commands/shrink.ts')).shrink(
        args,
        scenarios,
        terminal,
        findOutsideFile,
      );
    }
    case 'diff':
      return (await import('./commands/diff.ts')).diffLinks(args, scenarios);
    default:
      if (args.some((arg) => /^--(?:swarm|searches|steps|cores)(?:=|$)/.test(arg))) {
        return (await import('./commands/explore/swarm.ts')).exploreSwarm(
          args,
          scenarios,
          terminal,
        );
      }
      return (await import('./commands/explore.ts')).explore(args, scenarios, terminal);
  }
}

async function loadLessons(args: readonly string[]) {
  return (await import('./input/library.ts')).loadLessonsAndModels(args);
}

/** Loads the lesson library only with `--family`, so that `judge` and `serve` start quickly. */
async function withoutFamily(args: readonly string[]): Promise<Result<readonly string[]>> {
  if (!hasFamilyFlag(args)) return ok(args);
  return (await import('./input/library.ts')).extractFamily(args);
}

/**
 * Runs a command with only the named family loaded. If the command rejects its input, it runs again
 * with all scenarios, so that the error message can suggest any name.
 */
async function withScenarios(
  args: readonly string[],
  answer: (scenarios: readonly Scenario[]) => Promise<CommandResult>,
): Promise<CommandResult> {
  const { loadEveryScenario, loadMatchingScenarios } = await import('./input/library.ts');
  const [named] = args.flatMap((arg) => /(?<![\w./])[a-z][\w-]*\/[\w-]+/.exec(arg) ?? []);
  const first = named === undefined ? null : await answer(await loadMatchingScenarios(named));
  const isRejected = first === null || (first.exit === 2 && first.out === '');
  return isRejected ? answer(await loadEveryScenario()) : first;
}

function describeUnknownCommand(command: string): string {
  const names = [...Object.keys(COMMANDS), 'help'];
  const near = nearest(command, names);
  const hint = suggest(command, near === null ? names : [near]);
  return `Unknown command ${quoted(command)}. ${hint} Run “lightcone help” to see all.`;
}
