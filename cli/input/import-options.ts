/** The flags and the progress line for files of other tools. `judge` needs no more than these. */
import { readJson } from '../../sim-core/base/text/json-text.ts';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { parseAssumptions } from '../../sim-core/checkers/claims/assumptions.ts';
import { findConsistency } from '../../sim-core/checkers/consistency.ts';
import { findModel } from '../../sim-core/formats/exchange/history-file.ts';
import { toInitialOptions } from '../../sim-core/formats/imports/given.ts';
import { WORKLOAD_NAMES } from '../../sim-core/formats/imports/history/workloads.ts';
import { NO_MODEL } from '../../sim-core/formats/imports/source.ts';
import type { ImportOptions, ReportProgress } from '../../sim-core/formats/imports/source.ts';
import { STEP } from '../../sim-core/trace/annotations.ts';
import { readCount, type Arguments } from './arguments.ts';
import { throttleProgress, type Terminal } from '../terminal/terminal.ts';

export const MAX_STEPS = 1_000_000_000;

export function readImportOptions(read: Arguments): Result<ImportOptions> {
  const { values, switches, lists } = read;
  const named = values.get('model');
  const isOther = named === undefined || named === NO_MODEL || WORKLOAD_NAMES.includes(named);
  const model = isOther ? null : findModel(named, WORKLOAD_NAMES);
  if (model && !model.ok) return model;
  const consistency = findConsistency(values.get('consistency'));
  if (!consistency.ok) return consistency;
  const assumed = (lists.get('assume') ?? []).flatMap((names) => names.split(','));
  const assume = parseAssumptions(assumed.map((name) => name.trim()));
  if (!assume.ok) return assume;
  if (switches.has('nil-means-empty') && switches.has('nil-means-unknown'))
    return err('Pass either --nil-means-empty or --nil-means-unknown.');
  const written = values.get('initial');
  const initial = written === undefined ? null : readJson(written === 'nil' ? 'null' : written);
  if (initial && !initial.ok) return err(`In --initial: ${initial.error}`, { code: initial.code });
  const budget = values.has('budget') ? readCount(read, 'budget', MAX_STEPS, 1) : ok(undefined);
  if (!budget.ok) return budget;
  const from = readTime(read, 'from');
  const until = readTime(read, 'until');
  if (!from.ok) return from;
  if (!until.ok) return until;
  const options = {
    model: model?.value.name ?? named,
    consistency: consistency.value,
    budget: budget.value,
    nilMeansEmpty: switches.has('nil-means-unknown') ? false : undefined,
    assume: assumed.length > 0 ? assume.value : undefined,
    correctSkew: switches.has('logged-times') ? false : undefined,
    part: values.get('trace'),
    input: values.get('input'),
    expression: values.get('expression'),
    from: from.value,
    until: until.value,
  };
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return ok({ ...Object.fromEntries(given), ...toInitialOptions(initial?.value.value) });
}

export function toReporter(terminal: Terminal): ReportProgress {
  const show = throttleProgress(terminal);
  return (stage, fraction) =>
    show(() => (fraction === undefined ? stage : `${stage}: ${Math.floor(100 * fraction)}%`));
}

const MICROSECONDS = new Map(Object.entries({ us: 1, ms: 1e3, s: 1e6, min: 6e7, steps: STEP }));

function readTime({ values }: Arguments, flag: string): Result<number | undefined> {
  const text = values.get(flag);
  if (text === undefined) return ok(undefined);
  const [, number, unit = ''] = /^(\d{1,15}(?:\.\d+)?) ?([a-z]+)$/.exec(text) ?? [];
  const factor = text === '0' ? 0 : MICROSECONDS.get(unit);
  return factor === undefined
    ? err(`--${flag} should be a time such as 1.5s, 200ms or 40steps, not ${quoted(text)}.`)
    : ok(Math.round(Number(number ?? 0) * factor));
}
