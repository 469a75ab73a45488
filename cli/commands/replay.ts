/** `lightcone replay <link>`: replays a link or a run file and compares its fingerprint. */
import { printable } from '../../sim-core/base/text/quoted.ts';
import { checkOldRules } from '../../sim-core/run/corrections/check-old-rules.ts';
import {
  explainCorrection,
  type CorrectionReport,
} from '../../sim-core/run/corrections/explain-correction.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { compareReplay } from '../../sim-core/spec/replay.ts';
import { getExceededBound } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { SkippedEdit } from '../../sim-core/run/stale-edits.ts';
import { toJson, inputError, type CommandResult } from '../terminal/command-result.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { getOrigin } from '../protocol/load.ts';
import { runForReport, chooseFormat, report, type OutputFormat } from '../terminal/report.ts';
import { formatBlock, type Terminal } from '../terminal/terminal.ts';
import { readLinkArgument } from '../input/link-argument.ts';

export function replayLink(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const read = readArguments(args, getOptions('replay'));
  if (!read.ok) return inputError(read);
  const format = chooseFormat(read.value.switches);
  if (!format.ok) return inputError(format);
  const named = readLinkArgument(read.value.names);
  if (!named.ok) return inputError(named);
  const { link, where } = named.value;
  const prepared = prepareRun(scenarios, link.spec);
  if (!prepared.ok) return inputError(prepared);
  const { scenario, skipped } = prepared.value;
  const reported = runForReport(prepared.value, format.value);
  const { result } = reported;
  const correction = checkOldRules(scenario, result) ?? explainCorrection(link, prepared.value);
  const replay = compareReplay(link, result.fingerprint, where, correction !== null);
  const answer = report(reported, format.value, terminal, replay);
  const notices = [...(link.notices ?? []), ...skipped.map(({ sentence }) => sentence)];
  const origin = getOrigin(scenario);
  if (origin) notices.push(origin.isTrusted ? RAN_DIRECTLY : RAN_ISOLATED);
  // If an edit was skipped, later edits may not apply either. That is not invalid input.
  const isExcused = skipped.length > 0 && getExceededBound(result) === null && answer.out !== '';
  const exit = isExcused ? (replay.same === false ? 1 : 0) : answer.exit;
  const withNotices = { ...answer, exit, errors: [...notices, ...answer.errors] };
  return addChanges(withNotices, { correction, skipped }, format.value, terminal);
}

const RAN_DIRECTLY = 'The run’s code ran directly on this machine, because of --trust.';
const RAN_ISOLATED = 'The run’s code ran in QuickJS, with no access to this machine.';

/** Changes to a run since its link was released. */
interface Changes {
  readonly correction: CorrectionReport | null;
  readonly skipped: readonly SkippedEdit[];
}

/** Adds rows to the text and fields to the JSON. Other formats get lines on standard error. */
export function addChanges(
  answer: CommandResult,
  { correction, skipped }: Changes,
  format: OutputFormat,
  { ink, width }: Terminal,
): CommandResult {
  if (answer.out === '' || (correction === null && skipped.length === 0)) return answer;
  if (format === 'json') {
    const fields = { ...(correction && { correction }), ...(skipped.length > 0 && { skipped }) };
    return { ...answer, out: toJson({ ...JSON.parse(answer.out), ...fields }) };
  }
  if (correction === null) return answer;
  const { sentence, offer } = correction;
  // The advice may quote the code of a link.
  const advice = printable(correction.advice);
  if (format !== 'text') {
    return {
      ...answer,
      errors: [...answer.errors, sentence, advice, ...(offer ? [offer.link] : [])],
    };
  }
  const rows = [
    [ink.unsure('corrected'), sentence],
    [ink.unsure(correction.claims ? 'verdicts' : 'the bug'), advice],
    ...(offer ? [[ink.unsure('try'), offer.link]] : []),
  ];
  return { ...answer, out: `${answer.out}\n\n${formatBlock(rows, width)}` };
}
