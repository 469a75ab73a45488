/** Under random edits, a story keeps the cause of a lasting finding, and each step its moment. */
import { expect, it } from 'vitest';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { runForDisplay } from '../sim-core/run/display/display-run.ts';
import { buildCluster, run, runCluster } from '../sim-core/run/run.ts';
import { isSameEvent } from '../sim-core/run/story/unchanged.ts';
import { isNotable, rankVerdicts } from '../sim-core/run/story/verdicts.ts';
import type { RunSpec } from '../sim-core/spec/spec.ts';
import { byDepth, chooseLessons, chooseShare } from '../sim-core/testing/depth.ts';
import { openTrace } from '../sim-core/trace/trace.ts';
import { SCENARIOS } from './all.ts';
import { withCachedBuilds } from './testing/cached-builds.ts';
import { loadExample } from './testing/example-protocols.ts';
import { createPicker } from './testing/random/pick.ts';
import { drawEdit } from './testing/random/random-edit.ts';
import { scanRun } from './testing/random/random-spec.ts';

const EDITS = byDepth(6, 8);
const MAX_SEEDS = 40;
const EXAMPLES = ['chain.ts', 'election.ts', 'lease-lock.ts', 'starter.ts', 'two-phase-commit.ts'];
const FAULTS: readonly string[] = ['lose', 'crash', 'pause', 'partition'];

type Shown = NonNullable<ReturnType<typeof show>>;

it.each(chooseLessons(SCENARIOS, ({ lesson }) => lesson.id))('$lesson.id', (scenario) => {
  expect(findFlaws(withCachedBuilds(scenario))).toEqual([]);
});

it.each(chooseShare('edited stories', EXAMPLES))('the example %s', (file) => {
  expect(findFlaws(loadExample(file))).toEqual([]);
});

function findFlaws(scenario: Scenario): string[] {
  const before = findRunWithFinding(scenario);
  const contents = scanRun(scenario, before.spec)!;
  const pick = createPicker(before.spec.seed, scenario.lesson.id);
  const edits = Array.from({ length: EDITS }, () => drawEdit(contents, pick));
  return [[], ...edits].flatMap((interventions) => {
    const after = show(scenario, { ...before.spec, interventions });
    if (!after) return [];
    const flaws = [...findLostCauses(before, after), ...findEarlySteps(scenario, after)];
    return flaws.map((flaw) => `${flaw} ${JSON.stringify(interventions)}`);
  });
}

/** A lesson has its finding with its own seed. An example needs a search. */
function findRunWithFinding(scenario: Scenario): Shown {
  const { id, variants, seed, code } = scenario.lesson;
  const variant = variants.find(({ kind }) => kind === 'buggy') ?? variants[0]!;
  const spec = { scenario: id, variant: variant.id, seed, parameters: {}, interventions: [] };
  if (code === undefined) return show(scenario, spec)!;
  const specs = Array.from({ length: MAX_SEEDS }, (_, n) => ({ ...spec, code, seed: seed + n }));
  const failing = specs.find((one) => {
    return run(scenario, one).verdicts.some(({ outcome }) => outcome === 'violated');
  });
  return show(scenario, failing ?? specs[0]!)!;
}

function show(scenario: Scenario, spec: RunSpec) {
  const shown = runForDisplay([scenario], spec, { asks: false, isFrozen: false });
  if (!shown.ok) return null;
  const trace = openTrace(shown.value.trace);
  const { verdicts, beats } = shown.value;
  const findings = rankVerdicts({ trace, verdicts }, scenario.lesson, spec.variant);
  const steps = beats.filter(({ event }) => event >= 0);
  return { spec, trace, steps, findings: findings.filter(isNotable) };
}

/** Lists the faults that led to a lasting finding and still happen, but have no step any more. */
function findLostCauses(before: Shown, { trace, steps, findings }: Shown): string[] {
  const finding = before.findings.find(({ claim, outcome }) => {
    return findings.some((one) => one.claim === claim && one.outcome === outcome);
  });
  if (!finding) return [];
  const end = before.steps.find(({ isAboutClaim }) => isAboutClaim)?.event ?? Infinity;
  const causes = before.steps.filter(({ event, isAboutClaim }) => event <= end && !isAboutClaim);
  const hasCause = steps.some(({ isEdit, claim }) => !isEdit && claim === undefined);
  if (causes.length > 0 && !hasCause) return [`No step leads to ${finding.claim}.`];
  const last = findings.find(({ claim }) => claim === finding.claim)!.witness.at(-1) ?? Infinity;
  const events = Array.from({ length: Math.min(trace.length, last + 1) }, (_, n) => trace.event(n));
  return causes.flatMap(({ event, text }) => {
    const fault = before.trace.event(event);
    if (!FAULTS.includes(fault.kind) || !events.some((one) => isSameEvent(one, fault))) return [];
    const isTold = steps.some((step) => {
      const { at, kind, node, type } = trace.event(step.event);
      return at === fault.at || (kind === fault.kind && node === fault.node && type === fault.type);
    });
    return isTold ? [] : `Lost: ${text}`;
  });
}

/** Lists the generated verdicts that a run which has only reached their step does not give. */
function findEarlySteps(scenario: Scenario, { spec, trace, steps, findings }: Shown): string[] {
  const early = steps.filter(({ event, authored }) => {
    return authored === undefined && trace.at(event) < trace.at(trace.length - 1);
  });
  return early.flatMap(({ event, text, claim }) => {
    if (/^[^;]*when the run ends|; without your edits? it (does|is)\.$/.test(text)) return text;
    const verdict = findings.find((one) => one.claim === claim);
    if (!verdict || verdict.outcome === 'holds') return [];
    // A history's verdict stands at the call that is at fault, and may need later replies.
    const until = trace.at(Math.max(event, ...verdict.witness));
    const cluster = buildCluster(scenario, spec);
    // A bound cuts the run without ending it, so no claim is excused or pending.
    const bounds = { ...cluster.bounds, events: trace.lastBefore(until) + 1 };
    const { verdicts } = runCluster({ ...cluster, bounds }, spec, { skipFingerprint: true });
    const soFar = verdicts.find((one) => one.claim === claim)!;
    const isTold = listNumbers(text).every((number) => soFar.sentence.includes(number));
    return soFar.outcome === 'violated' && isTold ? [] : `${text} By then: ${soFar.sentence}`;
  });
}

/** Lists the counts and times in a step's details, which follow its headline. */
function listNumbers(text: string): string[] {
  return text.replace(/^[^:;]*[:;]/, '').match(/\d+/g) ?? [];
}
