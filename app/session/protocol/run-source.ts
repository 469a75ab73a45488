/** Runs source that the user has typed, chosen or confirmed. */
import { err, ok, type Problem, type Result } from '../../../sim-core/base/result.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { resolveSpec } from '../../../sim-core/lesson/resolve.ts';
import type { RunPayload } from '../../../sim-core/run/display/display-run.ts';
import { findSteps } from '../../../sim-core/spec/steps.ts';
import { findPackingError, packCode, unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { hasOldRules } from '../../../sim-core/spec/protocol-link.ts';
import type { PartialSpec } from '../../../sim-core/spec/schema.ts';
import { pickEnd, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { trackPending } from '../../ui/page/loads.ts';
import { openRun } from '../../model/run/open-run.ts';
import { arriveAfterChange, arriveByLink } from '../arrive.ts';
import { requestRun } from '../client.ts';
import { findContinuation, stopAfterSteps } from '../counterexample-steps.ts';
import { addNotices, current } from '../current.ts';
import { NO_HISTORY } from '../undo/history.ts';
import { player } from '../player.ts';
import { showNewRun } from '../show-run.ts';
import { cancelRequests } from '../visit.ts';
import { forgetSuspendedCode } from './consent.ts';
import { getWaitingLink, openProtocolLink } from './follow-protocol.ts';
import { awaitAnswer, getProtocolRun, loadProtocol } from './load-protocol.ts';
import { markFailed, markRunning } from './load-protocol.ts';
import { protocolStore, startVisit } from '../protocol-store.ts';

/**
 * The run that a source starts with. An edit keeps the run on the screen. Another protocol starts
 * with its own variant and seed, and without edits. An example may bring its own counterexample.
 */
export type RunStart = 'same run' | 'new run' | ChosenRun;

interface ChosenRun {
  readonly spec?: Partial<Pick<RunSpec, 'variant' | 'seed' | 'parameters' | 'interventions'>>;
  readonly claim?: string;
}

/**
 * Shows a run of the source, with the variant, seed, parameters and edits that still apply.
 * Resolves when `protocolStore` has the outcome, or when another source or link has taken over.
 */
export async function runSource(source: string, start: RunStart = 'same run'): Promise<void> {
  const visit = startVisit();
  if (current.getState().pending?.spec.code !== getProtocolRun()?.spec.code) abandonRun();
  const markDone = trackPending();
  const link = getWaitingLink();
  const linkedCode = link?.spec.code ?? '';
  const linked = unpackCode(linkedCode);
  const isConfirmation = linked.ok && linked.value === source && !isFailed();
  protocolStore.setState({ source, status: 'loading', error: null });
  try {
    if (start !== 'same run') await runAfresh(source, start === 'new run' ? {} : start, visit);
    else if (link && isConfirmation) await openProtocolLink(link, linkedCode, source, visit);
    else await runEdited(source, link?.spec, visit);
  } catch (error) {
    markFailed(`The protocol’s run could not be shown. ${String(error)}`);
  } finally {
    markDone();
  }
}

/** Stops a protocol that is still loading. The last run stays on the screen. */
export function stop(): void {
  if (protocolStore.getState().status !== 'loading') return;
  forgetSuspendedCode();
  startVisit();
  abandonRun();
  markFailed('The protocol was stopped.');
}

/** Shows source that cannot run, with the reason. The last run stays on the screen. */
export function showFailure(source: string, problem: Problem): void {
  startVisit();
  abandonRun();
  protocolStore.setState({ source, status: 'loading', error: null });
  markFailed(problem);
}

function abandonRun(): void {
  cancelRequests();
  current.setState({ pending: null });
}

function isFailed(): boolean {
  return protocolStore.getState().status === 'failed';
}

/** Resolves to null if the source fails, or if the visit is abandoned. */
async function loadSource(source: string, visit: AbortSignal): Promise<Lesson | null> {
  const sizeError = findPackingError(source);
  const lesson =
    sizeError === null ? await loadProtocol(packCode(source), 'confirmed', visit) : err(sizeError);
  if (lesson && !lesson.ok) markFailed(lesson);
  return lesson?.ok ? lesson.value : null;
}

async function runAfresh(
  source: string,
  { spec, claim }: ChosenRun,
  visit: AbortSignal,
): Promise<void> {
  const lesson = await loadSource(source, visit);
  if (!lesson) return;
  const payload = await awaitAnswer(
    requestRun({ ...carryOver(undefined, lesson), ...spec }),
    visit,
  );
  if (!payload) return;
  if (!payload.ok) return markFailed(payload);
  const run = openRun(payload.value);
  cancelRequests();
  current.setState({
    comparedSpec: null,
    history: NO_HISTORY,
    outdated: null,
    forStudents: false,
    ...(!getProtocolRun() && { linkView: {} }),
  });
  showNewRun(run, arriveByLink(run, claim ? { claim, axis: 'story' } : {}, true).player);
  markRunning(packCode(source));
}

const EDITED_TODAY = 'The link was from an earlier release. The editor follows today’s rules.';

async function runEdited(
  source: string,
  linked: PartialSpec | undefined,
  visit: AbortSignal,
): Promise<void> {
  const lesson = await loadSource(source, visit);
  if (!lesson) return;
  const getWanted = (): PartialSpec | undefined =>
    current.getState().pending?.spec ?? getProtocolRun()?.spec ?? linked;
  let wanted: PartialSpec | undefined;
  let run: Result<RunPayload> | null;
  // The user may choose another seed or make an edit meanwhile.
  do {
    wanted = getWanted();
    run = await runWithValidEdits(stopAfterSteps(carryOver(wanted, lesson)), visit);
    const longer = run?.ok ? findContinuation(run.value) : null;
    if (longer) run = await awaitAnswer(requestRun(longer), visit);
  } while (run?.ok && wanted !== getWanted());
  if (!run) return;
  if (!run.ok) return markFailed(run);
  show(run.value, wanted?.interventions.length ?? 0);
  if (hasOldRules(wanted?.code)) current.setState(addNotices([EDITED_TODAY]));
  markRunning(packCode(source));
}

/** Returns the spec with the variant and the parameters that the lesson still has. */
function carryOver(before: PartialSpec | undefined, lesson: Lesson): RunSpec {
  const { id: scenario, code = '', variants } = lesson;
  const variant = variants.find(({ id }) => id === before?.variant) ?? variants[0];
  const seed = before?.seed ?? lesson.seed;
  const interventions = before?.interventions ?? [];
  const spec = {
    scenario,
    code,
    variant: variant?.id ?? '',
    seed,
    interventions,
    ...pickEnd(before ?? {}),
  };
  const parameters = Object.entries(before?.parameters ?? {}).flatMap(([name, value]) => {
    const resolved = resolveSpec({ ...spec, parameters: { [name]: value } }, lesson);
    return resolved.ok ? Object.entries(resolved.value.parameters) : [];
  });
  return { ...spec, parameters: Object.fromEntries(parameters) };
}

/** Leaves out the edits that the protocol rejects, such as a crash of a node that is gone. */
async function runWithValidEdits(
  spec: RunSpec,
  visit: AbortSignal,
): Promise<Result<RunPayload> | null> {
  const tryEdits = (interventions: RunSpec['interventions']) =>
    awaitAnswer(requestRun({ ...spec, interventions }), visit);
  const whole = await tryEdits(spec.interventions);
  if (whole?.ok !== false || spec.interventions.length === 0) return whole;
  const plain = await tryEdits([]);
  if (!plain?.ok) return plain;
  let run = plain.value;
  for (const edit of spec.interventions) {
    const edited = await tryEdits([...run.spec.interventions, edit]);
    if (!edited) return null;
    if (edited.ok) run = edited.value;
  }
  return ok(run);
}

function show(payload: RunPayload, editsBefore: number): void {
  const run = openRun(payload);
  const previous = getProtocolRun();
  const { comparedSpec, history, place } = current.getState();
  const variant = comparedSpec?.variant ?? run.spec.variant;
  const keepsEdits = run.spec.interventions.length === editsBefore;
  const isSameSetting = previous !== null && keepsEdits;
  const canCompare = isSameSetting && run.lesson.variants.some(({ id }) => id === variant);
  cancelRequests();
  current.setState({
    comparedSpec: canCompare ? comparedSpec : null,
    history: isSameSetting ? history : NO_HISTORY,
    outdated: null,
    forStudents: false,
    ...(!previous && { linkView: {} }),
  });
  // A run that goes on after its steps is shown up to its end.
  const end = findSteps(run.spec)?.goesOn && previous && { at: previous.trace.ends };
  const arrived = previous
    ? arriveAfterChange(run, { ...player.getState(), ...end }, previous)
    : arriveByLink(run, {}, true).player;
  showNewRun(run, arrived, place === 'explore' ? place : 'lab');
  if (!keepsEdits) current.setState(addNotices(['Edits that no longer apply have been removed.']));
}
