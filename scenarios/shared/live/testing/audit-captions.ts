/** The audit of a lesson's captions. It compares them with the ordinary run of the same spec. */
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { runForDisplay, type RunPayload } from '../../../../sim-core/run/display/display-run.ts';
import {
  MAX_OUTCOME_LENGTH,
  MAX_REASON_LENGTH,
  MAX_TEXT_LENGTH,
} from '../../../../sim-core/run/live/captions/caption.ts';
import type { Caption, CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import { rankVerdicts } from '../../../../sim-core/run/story/verdicts.ts';
import { withoutEdits, type RunSpec } from '../../../../sim-core/spec/spec.ts';
import { isLeftOpen } from '../../../../sim-core/trace/event.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { LASTING, STATEMENTS } from './lesson-statements.ts';
import { OUTCOME_STATEMENTS } from './outcome-statements.ts';
import { unwrap } from './play.ts';
import { flattenEvents, RunPast, type Statement } from './run-past.ts';

interface Audit {
  readonly history: readonly Caption[];
  /** The number of statements that were checked against the trace. */
  readonly checked: number;
  readonly problems: readonly string[];
}

const RAW = /undefined|NaN|\[object|\{"|`|\b[A-Z]\w*#\d|\bE(?:NO|HOST|CONN|AGAIN|IS)|alias_/;
/** Words of a sentence that needs a `soFar`. */
const FUTURE = /waits? forever|idle forever|will n?ever|never (?:will|comes|learns)|s later\./;
const FAULTS: readonly unknown[] = ['crash', 'restart', 'pause', 'resume', 'partition', 'heal'];
const OUTSIDE = 'Outside the fault model.';
/** The number of moments at which the caption on the screen is checked. */
const LOOKS = 8;

/** Finishes the run first. */
export function auditCaptions(scenario: Scenario, player: LivePlayer): Audit {
  const { narration, ends } = unwrap(player.finish());
  const history = readHistory(player);
  const told = history.slice(0, -1);
  const last = history.slice(-1);
  const run = display(scenario, player.spec);
  const trace = openTrace(run.trace);
  const events = flattenEvents(trace).filter(({ index }) => !isLeftOpen(trace.event(index)));
  const problems: string[] = [];
  const report = (problem: string, captions: readonly CaptionText[]): void => {
    problems.push(...captions.map((one) => `${problem}: ${join(one)}`));
  };
  let checked = 0;
  const check = (caption: Caption, at: number, statements: readonly Statement[]): void => {
    // The stories' own tests check the author's sentences.
    if (caption.isBeat || (caption.kind === 'finding' && !caption.isOutcome)) return;
    for (const [pattern, isTrue] of caption.isOutcome ? OUTCOME_STATEMENTS : statements) {
      const words = pattern.exec(join(caption))?.slice(1);
      if (words) checked++;
      if (words && !isTrue(new RunPast(trace, events, at), words))
        report(`false at ${at}`, [caption]);
    }
  };
  for (const caption of told) check(caption, caption.at, STATEMENTS);
  const all = [narration.intro, ...history];
  for (let look = 0; look < LOOKS; look++) {
    const {
      at,
      narration: { current },
    } = unwrap(player.look((ends * look) / LOOKS));
    if (current) check(current, at, LASTING);
    if (current) all.push(current);
  }
  report('too long', all.filter(isTooLong));
  report(
    'raw',
    all.filter((one) => RAW.test(join(one))),
  );
  report(
    'tells the future',
    told.filter((one) => FUTURE.test(join(one)) && !isLastWord(one, player)),
  );
  report(
    'disagrees with the verdicts',
    last.filter((one) => !agreesWithVerdicts(one, run)),
  );
  const faults = events.filter((one) => FAULTS.includes(one['kind'])).map(({ at }) => at);
  const steps =
    run.spec.interventions.length > 0
      ? []
      : listStepTimes(display(scenario, withoutEdits(player.spec)));
  for (const at of new Set([...faults, ...steps])) {
    // The history keeps only the latest of many scripted faults.
    const isAt = (one: Caption) => one.at === at;
    if (!told.some(isAt) && !unwrap(player.look(at)).narration.history.some(isAt))
      problems.push(`nothing is told at ${at}`);
  }
  return { history, checked, problems };
}

/** True for the outcome of a run at rest, which knows what the run will not do. */
function isLastWord({ isOutcome, at }: Caption, player: LivePlayer): boolean {
  return isOutcome === true && unwrap(player.look(at)).nextAt === null;
}

function display(scenario: Scenario, spec: RunSpec): RunPayload {
  return unwrap(runForDisplay([scenario], spec, { asks: false, isFrozen: false }));
}

function join({ text, reason }: CaptionText): string {
  return `${text} ${reason}`;
}

function isTooLong({ text, reason, isOutcome }: CaptionText & Partial<Caption>): boolean {
  // An assumption is never cut.
  if (reason.startsWith(OUTSIDE)) return false;
  return (
    text.length > MAX_TEXT_LENGTH ||
    reason.length > (isOutcome ? MAX_OUTCOME_LENGTH : MAX_REASON_LENGTH)
  );
}

/** A view has only the latest captions, so this rewinds for the others. */
function readHistory(player: LivePlayer): Caption[] {
  const captions = new Map<number, Caption>();
  let { history } = player.view.narration;
  while (history.some(({ id }) => !captions.has(id))) {
    for (const one of history) captions.set(one.id, one);
    // The first entry may be an old caption that is still on the screen.
    ({ history } = unwrap(player.look(history[1]?.at ?? 0)).narration);
  }
  return [...captions.values()].sort((a, b) => a.id - b.id);
}

/** A step about a claim or about the end of the run may have to wait for Finish. */
function listStepTimes({ beats, trace: data }: RunPayload): number[] {
  const trace = openTrace(data);
  return beats
    .filter(({ authored, isAboutClaim }) => authored !== undefined && !isAboutClaim)
    .flatMap(({ event }) => (isLeftOpen(trace.event(event)) ? [] : trace.at(event)));
}

function agreesWithVerdicts({ tone, claim, text, reason }: Caption, run: RunPayload): boolean {
  const { verdicts, lesson, spec, diagnoses = [] } = run;
  const ranked = rankVerdicts({ trace: openTrace(run.trace), verdicts }, lesson, spec.variant);
  const violated = ranked.filter((one) => one.tone === 'violated');
  if (violated.length > 0) {
    const isOutside = diagnoses.some((one) => one.assumption && one.claims.includes(claim ?? ''));
    const saysOutside = reason.startsWith(OUTSIDE) && reason !== OUTSIDE;
    return (
      tone === 'violated' &&
      violated.some((one) => one.claim === claim) &&
      isOutside === saysOutside
    );
  }
  if (tone === 'violated' || !text.includes('no violation')) return false;
  if (verdicts.some(({ outcome }) => outcome === 'unknown')) return reason.includes('undecided');
  const isObserved = ranked.some((one) => one.outcome === 'violated' && one.tone !== 'absent');
  return isObserved === reason.startsWith('Observed');
}
