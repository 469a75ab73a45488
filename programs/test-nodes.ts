/** The library's `testNodes`. It is an entry point of its own, because only Node can load it. */
import { fileURLToPath } from 'node:url';
import { checkUnknownFields } from '../sim-core/base/text/fields.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import type { Plan, TestOptions, TestResult } from './setup/options.ts';
import { DEFAULT_WORKLOAD, openTest, prepareTest, runInline, type TestInput } from './prepare.ts';
import { readPlan } from './read-plan.ts';
import { SECOND } from './run/plan.ts';
import { readSettings, SETTING_NAMES } from './run/settings.ts';
import { adaptWorkload } from './workloads/custom.ts';

const OPTIONS = [...SETTING_NAMES, 'bin', 'args', 'workload', 'realTime', 'noShrink', 'plan'];

export async function runTest(options: TestOptions): Promise<Result<TestResult>> {
  const input = readOptions(options);
  const request = input.ok ? await prepareTest(input.value) : input;
  const opened = request.ok ? await openTest(request.value) : request;
  if (!opened.ok) return opened;
  const job = opened.value;
  const part = await runInline(job).finally(() => job.close());
  const report = job.conclude(part);
  if (!report.ok) return err(report.error.replace('--real-time', 'realTime: true'));
  const { seed, outcome } = report.value;
  const figure = part.explanations.find((one) => one.seed === seed)?.recording;
  return ok({
    ...report.value,
    recording: figure?.ok && outcome !== 'holds' ? figure.value : null,
  });
}

function readOptions(options: TestOptions): Result<TestInput> {
  const { bin: given, args = [], workload: named = DEFAULT_WORKLOAD } = options ?? {};
  const bin: unknown = typeof given === 'string' ? given : given?.href;
  if (typeof bin !== 'string') return err('testNodes needs bin, the path of a program.');
  const names = Object.fromEntries(Object.keys(options).map((name) => [name, null]));
  const unknown = checkUnknownFields('testNodes has no option', names, OPTIONS);
  if (unknown !== null) return err(unknown);
  if (!Array.isArray(args) || args.some((arg) => typeof arg !== 'string'))
    return err('args should be a list of strings.');
  const plan = options.plan === undefined ? null : readPlan(options.plan);
  if (plan?.ok === false) return plan;
  const settings = readSettings(plan ? applyPlan(options, plan.value) : options, (name) => name);
  if (!settings.ok) return settings;
  const workload = typeof named === 'string' ? ok(named) : adaptWorkload(named);
  if (!workload.ok) return workload;
  return ok({
    bin: bin.startsWith('file:') ? fileURLToPath(bin) : bin,
    args,
    workload: workload.value,
    settings: settings.value,
    isRealTime: options.realTime === true,
    shrinks: options.noShrink !== true,
    draws: 'failures',
    ...(plan && { plan: plan.value }),
  });
}

/** A plan has its own seed, so it gets the hard plan's recovery only if it says so. */
function applyPlan(options: TestOptions, { seed, recovery }: Plan): TestOptions {
  const planned = recovery === undefined ? undefined : (`${recovery / SECOND}+` as const);
  return { ...options, seed, testCount: 1, recovery: options.recovery ?? planned };
}
