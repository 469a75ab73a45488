/** `lightcone run <id>`: runs a lesson or a user's protocol once. */
import { err, type Result } from '../../sim-core/base/result.ts';
import type { Verdict } from '../../sim-core/checkers/claims/claim.ts';
import { isObservation } from '../../sim-core/lesson/observation.ts';
import { checkOldRules } from '../../sim-core/run/corrections/check-old-rules.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { parseSpec, quoted, type PartialSpec } from '../../sim-core/spec/schema.ts';
import { inputError, type CommandResult } from '../terminal/command-result.ts';
import { parseNumber, readArguments, type Arguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { getOrigin } from '../protocol/load.ts';
import { readParameters } from '../input/read-parameters.ts';
import { addChanges } from './replay.ts';
import { readLinkArgument } from '../input/link-argument.ts';
import { runForReport, OUTPUT_FORMATS, chooseFormat, report } from '../terminal/report.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { repairLink } from '../../sim-core/spec/repair-link.ts';

export function run(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const parameters = listParameters(scenarios);
  const read = readArguments(args, getOptions('run', parameters));
  if (!read.ok) return inputError(read);
  const format = chooseFormat(read.value.switches);
  if (!format.ok) return inputError(format);
  const spec = readSpec(read.value, parameters, scenarios);
  if (!spec.ok) return inputError(spec);
  const prepared = prepareRun(scenarios, spec.value);
  if (!prepared.ok) return inputError(prepared);
  const { scenario } = prepared.value;
  const reported = runForReport(prepared.value, format.value);
  const { result } = reported;
  const changes = { correction: checkOldRules(scenario, result), skipped: [] };
  const plain = report(reported, format.value, terminal);
  const answer = addChanges(plain, changes, format.value, terminal);
  // A lesson's violation is its point. A user's run is a test.
  const isFailure = ({ claim, outcome, code }: Verdict): boolean =>
    outcome === 'violated' && !isObservation(scenario.lesson, result.spec.variant, claim, code);
  const fails = getOrigin(scenario) !== null && result.verdicts.some(isFailure);
  return fails && answer.exit === 0 ? { ...answer, exit: 1 } : answer;
}

/** Lists the parameters of all lessons. They are validated once the lesson is known. */
function listParameters(scenarios: readonly Scenario[]): string[] {
  const names = scenarios.flatMap(({ lesson }) => lesson.parameters.map(({ name }) => name));
  // A protocol's parameter may have an option's name. `--param` can still set it.
  return [...new Set(names)].filter((name) => ![...OUTPUT_FORMATS, 'param'].includes(name));
}

function readSpec(
  read: Arguments,
  parameters: readonly string[],
  scenarios: readonly Scenario[],
): Result<PartialSpec> {
  const { names, values } = read;
  const [scenario, ...more] = names;
  if (scenario === undefined) {
    return err('Name a lesson to run. Run “lightcone list” to see all.');
  }
  if (more.length > 0) return err(`Unexpected argument ${quoted(more[0])}. Name only one lesson.`);
  const lesson = scenarios.find(({ lesson }) => lesson.id === scenario)?.lesson;
  const settings = readParameters(read, lesson ? [lesson] : [], parameters);
  if (!settings.ok) return settings;
  const isLink = /#\/|\.json$/i.test(repairLink(scenario));
  const link =
    isLink || (scenarios.some(getOrigin) && !lesson) ? readLinkArgument([scenario]) : null;
  if (isLink && link?.ok === false) return link;
  const base = link?.ok ? link.value.link.spec : { scenario, parameters: {} };
  return parseSpec({
    ...base,
    ...(values.has('variant') ? { variant: values.get('variant') } : {}),
    ...(values.has('seed') ? { seed: parseNumber(values.get('seed')) } : {}),
    parameters: { ...base.parameters, ...settings.value },
  });
}
