/** `lightcone explore --liveness`: the search for livelocks, and its output as text or JSON. */
import { assert } from '../../../sim-core/base/assert.ts';
import { formatList, formatNumber } from '../../../sim-core/base/text/format.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import { describeFinding, FAIRNESS } from '../../../sim-core/reports/liveness.ts';
import type { LivenessFinding, LivenessReport } from '../../../sim-core/reports/liveness.ts';
import { isObservation } from '../../../sim-core/lesson/observation.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import { getLivenessModel, type MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { replayExample } from '../../../sim-core/run/steps/example.ts';
import { writeRunLink } from '../../../sim-core/spec/link.ts';
import type { Arguments } from '../../input/arguments.ts';
import { inputError, toJson, type CommandResult } from '../../terminal/command-result.ts';
import {
  formatFacts,
  type Fact,
  formatBlock,
  formatTable,
  indent,
  withProgress,
  type Terminal,
} from '../../terminal/terminal.ts';
import { concludeExplore, type ClaimResult } from './exit-code.ts';
import { toSubject } from './request.ts';
import { describeModel, ONE_READING, type ExploreContext } from './states.ts';

const ALLOWED = [
  ...['liveness', 'variant', 'param', 'claim', 'json', 'size', 'memory', 'states', 'no-symmetry'],
  ...['crashes', 'losses', 'duplicates', 'partitions'],
];

/** The fields have the names that a counterexample has in the JSON of `explore`. */
interface LassoRun {
  readonly told: readonly string[];
  readonly sentence: string;
  readonly link: string;
}

interface Search {
  readonly model: MinimalModel;
  readonly report: LivenessReport;
  readonly runs: ReadonlyMap<LivenessFinding, LassoRun>;
}

export function exploreLiveness(read: Arguments, context: ExploreContext): CommandResult {
  const { asked, subject, terminal } = context;
  const typed = [...read.values.keys(), ...read.lists.keys(), ...read.switches];
  const other = typed.find((option) => !ALLOWED.includes(option));
  if (other !== undefined) return inputError(`--${other} cannot be combined with --liveness.`);
  const requested = asked.options.claims;
  const { lesson } = subject.scenario;
  const states = read.values.get('states');
  const options = { ...asked.options, ...(states !== undefined && { maxStates: Number(states) }) };
  const found = withProgress(terminal, (show) =>
    runJob({ job: 'liveness', ...toSubject(asked), options }, [subject.scenario], show),
  );
  if (!found.ok) return inputError(found);
  const { report, examples } = found.value;
  const built = getLivenessModel(subject.config);
  assert(built.ok, 'the search has built this model');
  const model = built.value;
  const runs = new Map<LivenessFinding, LassoRun>();
  for (const finding of report.findings) {
    const example = examples.find(({ claim }) => claim === finding.claim);
    if (!example) continue;
    const { result, verdict, sentences: told } = replayExample(subject.scenario, example);
    runs.set(finding, { told, sentence: verdict.sentence, link: writeRunLink(result) });
  }
  const out = (context.isJson ? formatJson : formatText)({ model, report, runs }, context);
  const results = report.findings.map((finding): ClaimResult => {
    const { claim, outcome } = finding;
    const status = outcome === 'improbable' ? 'holds' : getOutcome(finding);
    return {
      claim,
      status:
        status === 'violated' && isObservation(lesson, asked.variant, claim)
          ? 'observation'
          : status,
    };
  });
  const concluded = concludeExplore(out, results, requested);
  return concluded.exit === 0 && report.reach === 'memory' ? { ...concluded, exit: 2 } : concluded;
}

/** The `outcome` in JSON has the same values as in a search for safety violations. */
function getOutcome(finding: LivenessFinding): 'violated' | 'holds' | 'not judged' {
  if (finding.outcome === 'livelock') return 'violated';
  return finding.outcome === 'no fair cycle' && !finding.endsUnmet ? 'holds' : 'not judged';
}

function formatJson({ model, report, runs }: Search, { asked }: ExploreContext): string {
  const { reach, states, depth, budgets, hasReadings, findings } = report;
  return toJson({
    scenario: asked.id,
    variant: asked.variant,
    ...(asked.size !== null && { size: asked.size }),
    reach,
    states,
    depth,
    budgets,
    endless: model.disabled,
    hasReadings,
    ...(model.derived && { parameters: model.derived.parameters }),
    fairness: FAIRNESS,
    claims: findings.map((finding) => ({
      ...finding,
      kind: 'eventually',
      outcome: getOutcome(finding),
      liveness: finding.outcome,
      run: runs.get(finding),
    })),
  });
}

function formatText({ model, report, runs }: Search, context: ExploreContext): string {
  const { asked, terminal } = context;
  const { ink, width } = terminal;
  const getMark = (finding: LivenessFinding): string => {
    if (finding.outcome === 'livelock') return ink.bad('✕');
    if (finding.outcome !== 'no fair cycle' || finding.endsUnmet) return ink.unsure('?');
    return report.reach === 'all' ? ink.good('✓') : ink.unsure('…');
  };
  const rows = report.findings.map((one) => {
    return [getMark(one), one.claim, printable(describeFinding(one, report))];
  });
  const nodes = formatList(model.nodes.map(({ name }) => name));
  return [
    `${getDisplayName(context.subject.scenario.lesson)}, ${asked.variant}: ${nodes}`,
    formatBlock(rows, width),
    formatFacts(describeSearch(model, report), terminal),
    ...[...runs].map(([finding, run]) => formatLasso(finding, run, getMark(finding), terminal)),
  ].join('\n\n');
}

const ENDINGS: Readonly<Record<LivenessReport['reach'], string>> = {
  'under way': '',
  all: ', all explored',
  livelock: '; the search stopped early',
  states: '; the search reached its limit, which --states raises',
  memory: '; the search reached the memory limit, which --memory raises',
};

function describeSearch(model: MinimalModel, report: LivenessReport): Fact[] {
  return [
    ['states', formatNumber(report.states) + ENDINGS[report.reach]],
    ...describeModel(model, report.budgets),
    ['readings', report.hasReadings && ONE_READING],
    ...FAIRNESS.map((one, index): Fact => [index === 0 ? 'fairness' : '', one]),
  ];
}

function formatLasso(
  finding: LivenessFinding,
  { told, sentence, link }: LassoRun,
  mark: string,
  { ink, width }: Terminal,
): string {
  const loop = 'loop' in finding ? finding.loop : 0;
  const rows = told.map((step, index) => [
    ink.soft(String(index + 1).padStart(3)),
    printable(step),
  ]);
  const format = (part: readonly string[][]): string => formatTable(part, width - 2);
  const lines = [
    ...(loop > 0 ? ['stem', format(rows.slice(0, loop))] : []),
    'loop',
    format([
      ...rows.slice(loop),
      ['  ↺', `back to step ${loop + 1}`],
      [`  ${mark}`, printable(sentence)],
    ]),
    link,
  ];
  return `${finding.claim}\n${indent(lines.join('\n'), 2)}`;
}
