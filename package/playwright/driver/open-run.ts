/** Loading of what a test opens. The library's rules of trust apply. */
import { describeNotApplied } from '../../../sim-core/lesson/words/describe-fault.ts';
import { isLiveId, opensLive } from '../../../sim-core/lesson/live.ts';
import { extendRun } from '../../../sim-core/run/display/extend-run.ts';
import { findScenario, prepareRun, type PreparedRun } from '../../../sim-core/run/prepare.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import type { LinkView, ParsedLink } from '../../../sim-core/spec/link.ts';
import { compareReplay } from '../../../sim-core/spec/replay.ts';
import { InputError, unwrap } from '../../input-error.ts';
import { isProtocolInput, readProtocolSource } from '../../protocol-input.ts';
import { makeRun, type RunInput } from '../../runs.ts';
import { withRequest } from '../../with-protocol.ts';
import { addOptions } from './add-options.ts';
import { checkFields, checkFlag, parseTime } from './arguments.ts';
import { createMessageReader } from './declared-messages.ts';
import { describeUnknown } from './names.ts';
import { addRoleAliases } from './role-aliases.ts';
import type { OpenOptions, ScenarioInput } from './scenario-types.ts';
import { TestRun } from './test-run.ts';

const SPEC_OPTIONS = ['variant', 'seed', 'parameters', 'interventions', 'ends', 'open'];
const OPTIONS = ['until', 'faults', 'allowUnmatched', 'show', 'trust', ...SPEC_OPTIONS];
const PROTOCOL_PATH = /^[^#?]*\.[cm]?[jt]s$/i;

/** @param check may refuse the run before it starts */
export async function openRun(
  what: ScenarioInput,
  options: OpenOptions,
  check: (prepared: PreparedRun) => void,
): Promise<TestRun> {
  const { until, allowUnmatched, show, faults, trust } = checkFields('open', options, OPTIONS);
  checkFlag('show', show);
  checkFlag('faults', faults);
  checkFlag('allowUnmatched', allowUnmatched);
  checkFlag('trust', trust);
  const input = await toRunInput(what);
  const isTrusted = isProtocolInput(input) || trust === true;
  return withRequest(input, { trust }, (given, scenarios) => {
    const scenario = addRoleAliases(unwrap(findScenario(given.spec.scenario, scenarios)));
    const request = addOptions(given, options, scenario);
    const prepared = unwrap(prepareRun([scenario], request.spec));
    const [skipped] = prepared.skipped;
    if (skipped) throw new InputError(skipped.sentence);
    check(prepared);
    const declared = createMessageReader(prepared);
    const view = chooseView(request, isTrusted);
    const run = new TestRun(prepared, view, allowUnmatched === true, declared);
    const isNew = prepared.spec.ends === undefined && request.fingerprint === undefined;
    const goesLive = isNew && opensLive(request);
    // The test's own actions may yet cause the message or the event that an intervention names.
    if (!isNew || (until === undefined && !goesLive)) verify(run, request);
    if (until !== undefined) run.startAt(parseTime(until));
    else if (goesLive) run.startAt(undefined);
    const claims = prepared.cluster.claims.map(({ name }) => name);
    const { claim } = request.view;
    if (claim === undefined || claims.includes(claim) || run.hasVerdict(claim)) return run;
    throw new InputError(describeUnknown('claim', claim, claims));
  });
}

/**
 * True if the spec ends where Lightcone would end the run itself, with or without the time that the
 * page adds after a late edit. Such a number is a recorded time, so it needs no unit.
 */
export function hasOwnEnd({ cluster, spec }: PreparedRun): boolean {
  const { ends, open: _, ...endless } = spec;
  if (isLiveId(spec.scenario)) return false;
  if (ends === extendRun(cluster, endless).ends) return true;
  return ends === runCluster(cluster, endless, { skipFingerprint: true }).ends;
}

/** Describes a link's interventions that match nothing. */
export async function listUnmatched(link: string): Promise<string[]> {
  return (await makeRun(link, {})).notApplied.map(describeNotApplied);
}

function verify(run: TestRun, request: ParsedLink): void {
  const { same, sentence } = compareReplay(request, run.getFingerprint());
  if (same === false) throw new InputError(sentence);
  run.checkApplied();
}

async function toRunInput(what: ScenarioInput): Promise<RunInput> {
  if (typeof what !== 'string' && (typeof what !== 'object' || what === null))
    throw new InputError('open needs a link, a run spec or a protocol’s file.');
  if (typeof what !== 'string' && 'describe' in what)
    throw new InputError('The page cannot show an imported protocol. Open the path of its file.');
  if (typeof what !== 'string' && !('href' in what)) return what;
  const text = typeof what === 'string' ? what : what.href;
  return PROTOCOL_PATH.test(text) ? readProtocolSource(text) : text;
}

/** The page runs untrusted code only in an embed, which uses QuickJS. */
function chooseView(request: ParsedLink, isTrusted: boolean): LinkView {
  const { spec, view } = request;
  if (spec.code !== undefined && !isTrusted) return { embed: true };
  if (opensLive(request)) return view.screen ? { screen: view.screen } : {};
  return {
    ...(isLiveId(spec.scenario) && { screen: 'lab' }),
    ...(view.show && { show: view.show }),
  };
}
