/**
 * “Save as a test”: a run as a Playwright test for the fixture `scenario` (`package/playwright`).
 * The test repeats the actions, and checks the verdicts and the fingerprint. In contrast, the test
 * of a counterexample (`jobs/generate-test.ts`) follows its steps loosely, to outlive a fix.
 */
import { formatTime, type Micros } from '../../base/time.ts';
import { fieldsToSource, toSource, toTemplate } from '../../base/text/to-source.ts';
import { isExercised, type Verdict } from '../../checkers/claims/claim.ts';
import { isLiveId } from '../../lesson/live.ts';
import type { Tone } from '../../lesson/words/verdict-tone.ts';
import { isNotApplied, type NotApplied } from '../../spec/intervention-key.ts';
import { writeRunLink } from '../../spec/link.ts';
import { hasOldRules, unpackCode } from '../../spec/protocol-code.ts';
import { pickEnd, type Intervention, type RunSpec } from '../../spec/spec.ts';
import type { Accidents } from './accidents.ts';
import type { LiveAction } from './actions.ts';
import { chooseMatcher, isDecided } from './decided.ts';
import { splitActions } from './split-actions.ts';

interface SavedVerdict extends Verdict {
  readonly isObservation?: boolean;
  /** The page gives the tone, and sorts the verdicts by it. */
  readonly tone?: Tone;
}

export interface SavedRun {
  readonly spec: RunSpec;
  readonly verdicts: readonly SavedVerdict[];
  readonly fingerprint: string;
  readonly notApplied?: readonly NotApplied[] | undefined;
}

/** The page computes the run again after each call. That would make a longer test slow. */
const MAX_SHOWN_CALLS = 12;
const WIDTH = 96;
const NO_ACCIDENTS: Accidents = { idle: [], failingLater: [] };
const FAILS_LATER = '// This check would fail if the run went on.';

/**
 * Returns a file that is valid JavaScript and TypeScript.
 * @param accidents the result of `listAccidents`, which only a user's protocol needs
 */
export function writeSavedTest(run: SavedRun, accidents: Accidents = NO_ACCIDENTS): string {
  const { spec, verdicts, fingerprint } = run;
  const subject = spec.code === undefined ? spec.scenario : 'my protocol';
  const body = [
    ...writeCalls(run),
    '',
    ...verdicts.flatMap((verdict) => writeAssertion(verdict, run, accidents)),
    '// Remove this line to accept other runs with the same verdicts.',
    `expect(scenario.fingerprint).toBe(${toSource(fingerprint)});`,
  ];
  return [
    `import { expect, test } from 'lightcone/playwright';`,
    '',
    ...writeSource(spec),
    `test(${toSource(`${subject} ${describeResult(run)}`)}, async ({ scenario }) => {`,
    ...body.map((line) => line && `  ${line}`),
    '});',
    '',
  ].join('\n');
}

/** Names the verdict that the page shows first. */
function describeResult({ verdicts }: SavedRun): string {
  // A course may have hidden the verdicts.
  if (verdicts.length === 0) return 'repeats its run';
  const claims = verdicts.filter(({ isObservation, lasso }) => lasso || !isObservation);
  const violated = claims.find(({ outcome, tone = outcome }) => tone === 'violated');
  if (violated?.code === 'claim-error') return `has an error in ${violated.claim}`;
  if (violated) return `${violated.kind === 'never' ? 'shows' : 'violates'} ${violated.claim}`;
  const open = claims.find(({ outcome, code }) => outcome === 'unknown' && code !== 'pending');
  return open ? `leaves ${open.claim} undecided` : 'violates no claim';
}

function writeSource({ scenario, code }: RunSpec): string[] {
  if (hasOldRules(code)) {
    return [
      '// This code keeps the rules of an earlier release. To test your own file by today’s rules,',
      `// open './mine.ts' in place of link.`,
      `const link = ${toSource(`#/${scenario}?code=${code}`)};`,
      '',
    ];
  }
  const source = code === undefined ? null : unpackCode(code);
  if (!source?.ok) return [];
  return [
    '// This code runs directly, with all your rights. To test your own file instead of this copy,',
    `// open './mine.ts' in place of { source }.`,
    `const source = ${toTemplate(source.value)};`,
    '',
  ];
}

function writeCalls({ spec, fingerprint, notApplied = [] }: SavedRun): string[] {
  const { ends, open, interventions } = spec;
  // These stay in the spec, because a fault that is never reached can still affect a run.
  const unmatched = interventions.filter((one) => {
    const isTooLate = 'at' in one && one.at > (ends ?? Infinity);
    const hasMissedSteps = one.do === 'steps' && notApplied.length > 0;
    return isTooLate || hasMissedSteps || isNotApplied(one, notApplied);
  });
  const allowance = unmatched.length > 0 ? { allowUnmatched: true } : {};
  // Only a link with a fingerprint tells this run from a new live run.
  if (ends === undefined && isLiveId(spec.scenario)) {
    const args = [
      writeRunLink({ spec, fingerprint }),
      ...(unmatched.length > 0 ? [allowance] : []),
    ];
    return [writeCall('open', ...args.map(toSource))];
  }
  const { given, actions } = splitActions(interventions, unmatched);
  const [first] = actions;
  if (!first && open && ends !== undefined && !interventions.some((one) => one.do === 'steps'))
    return writeOpen(spec, given, { until: formatDuration(ends), ...allowance });
  // After a command, `finish()` may go beyond the lesson's own end.
  const settles = spec.code === undefined && interventions.some((one) => one.do === 'command');
  if (!first || (ends === undefined && (open || settles)))
    return writeOpen(spec, interventions, allowance, spec);
  const calls: string[] = [];
  let now = first.at - 1;
  const wait = (until: Micros): void => {
    if (until > now) calls.push(writeCall('advance', toSource(formatDuration(until - now))));
  };
  for (const { at, action } of actions) {
    wait(at - 1);
    calls.push(writeAction(action));
    now = at;
  }
  if (ends === undefined) calls.push(writeCall('finish'));
  else if (open) wait(ends);
  else calls.push(writeCall('finish', toSource(formatDuration(ends - now))));
  const isLong = calls.length > MAX_SHOWN_CALLS;
  const options = {
    until: formatDuration(first.at - 1),
    ...allowance,
    ...(isLong && { show: false }),
  };
  return [...writeOpen(spec, given, options), ...calls];
}

function writeOpen(
  { scenario, code, variant, seed, parameters }: RunSpec,
  interventions: readonly Intervention[],
  options: object,
  end: Pick<RunSpec, 'ends' | 'open'> = {},
): string[] {
  const given = interventions.filter((one) => one.do !== 'noFaults');
  const fields = fieldsToSource({
    variant,
    seed,
    ...(Object.keys(parameters).length > 0 && { parameters }),
    ...pickEnd(end),
    ...(end.ends !== undefined && { ends: formatDuration(end.ends) }),
    ...(given.length < interventions.length && { faults: false }),
    ...options,
  });
  const protocol = hasOldRules(code) ? 'link' : '{ source }';
  const start = `await scenario.open(${code === undefined ? toSource(scenario) : protocol}, {`;
  const close = '});';
  const line = `${start} ${fields} ${close}`;
  if (given.length === 0) return line.length <= WIDTH ? [line] : [start, `  ${fields},`, close];
  const list = given.flatMap(writeIntervention).map((one) => `    ${one}`);
  return [start, `  ${fields},`, '  interventions: [', ...list, '  ],', close];
}

function writeIntervention(one: Intervention): string[] {
  const { do: kind, ...fields } = one;
  if (one.do !== 'steps') return [`${toSource({ do: kind, ...fields })},`];
  const { steps, ...others } = one;
  const lines = steps.map((step) => `  ${toSource(step)},`);
  return [`{ ${fieldsToSource(others)}, steps: [`, ...lines, '] },'];
}

function writeAction(action: LiveAction): string {
  return writeCall(action.type, ...listArguments(action).map(toSource));
}

function listArguments(action: LiveAction): readonly (string | object)[] {
  const { type: _, ...fields } = action;
  if (action.type === 'command') return [action.node ?? '', action.name, ...action.args];
  if (action.type === 'partition') return action.groups;
  if (action.type === 'timeout')
    return [action.node, action.timer ?? '', ...(action.key ? [action.key] : [])];
  if (action.type === 'network' && action.latency) {
    const { low, high } = action.latency;
    return [{ ...fields, latency: [low, high].map(formatDuration) }];
  }
  if ('node' in action) return [action.node];
  return action.type === 'heal' ? [] : [fields];
}

function writeCall(method: string, ...args: readonly string[]): string {
  return `await scenario.${method}(${args.join(', ')});`;
}

function writeAssertion(
  verdict: SavedRun['verdicts'][number],
  { verdicts, spec }: SavedRun,
  { idle, failingLater }: Accidents,
): string[] {
  const { kind, outcome, code, isObservation = false } = verdict;
  const claim = toSource(verdict.claim);
  if (!isDecided(verdict, verdicts)) {
    const expected = toSource(code ? { code } : { outcome });
    return [`expect(scenario.verdict(${claim})).toMatchObject(${expected});`];
  }
  const matcher = chooseMatcher(kind, isObservation);
  const observed = (outcome === 'violated') === (kind === 'never') ? 'toHappen' : 'not.toHappen';
  if (outcome === 'violated')
    return [`expect(scenario).${matcher === 'toHold' ? 'toViolate' : observed}(${claim});`];
  const failsLater = failingLater.includes(verdict.claim);
  const soFar = spec.open === true || failsLater;
  const isUnseen = verdict.blindSpot !== undefined && !soFar;
  const isVacuous = !isExercised(verdict) || verdict.vacuity !== undefined;
  const isUntested = isVacuous || isUnseen || idle.includes(verdict.claim);
  const options = { ...(isUntested && { allowUnexercised: true }), ...(soFar && { soFar }) };
  const args = Object.keys(options).length > 0 ? `${claim}, ${toSource(options)}` : claim;
  const assertion = `expect(scenario).${matcher === 'toHappen' ? observed : matcher}(${args});`;
  return failsLater ? [FAILS_LATER, assertion] : [assertion];
}

function formatDuration(micros: Micros): string {
  return formatTime(micros).replace(' ', '');
}
