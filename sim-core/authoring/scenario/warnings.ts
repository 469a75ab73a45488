/**
 * Warnings about what seeded runs never exercise: a crash that never occurs, a timer that outlasts
 * the run, and an operation that never succeeds. A claim may hold only for such a reason, and the
 * declarations alone do not show it.
 */
import { formatTime } from '../../base/time.ts';
import { getFields } from '../../base/text/fields.ts';
import { count } from '../../base/text/format.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { MAX_USAGE_SEEDS } from '../../lesson/coverage.ts';
import type { ProtocolWarning } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Declaration } from '../program/declaration.ts';
import { WAIT_TIMER, type Build } from '../program/program.ts';
import { createCluster } from './cluster/cluster.ts';
import { describeLine } from '../../base/source-line.ts';

/** The first seeds always run. The others run only while a warning remains. */
const MIN_SEEDS = 10;

export function findWarnings(build: Build, seeds: number): ProtocolWarning[] {
  const cluster = { ...createCluster(build, null), claims: [] };
  const usage = new Usage(build.declaration);
  const recorder = { event: (event: TraceEvent) => usage.see(event) };
  const options = { recorder, stepper: standardStepper(), skipFingerprint: true };
  let warnings: ProtocolWarning[] = [];
  for (
    let seed = 1;
    seed <= Math.min(seeds, warnings.length > 0 ? MAX_USAGE_SEEDS : MIN_SEEDS);
    seed++
  ) {
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const { ended } = runCluster(cluster, spec, options);
    // A run that hits a bound is slow, and has a verdict of its own.
    if (ended !== 'quiet' && ended !== 'planned') return [];
    warnings = usage.listUnused().map(({ kind, sentence }) => {
      return { kind, sentence: `In ${count(seed, 'run')}, ${sentence}` };
    });
  }
  return warnings;
}

/** What the runs so far have exercised. */
class Usage {
  private readonly declaration: Declaration;
  private readonly crashedMidStep = new Set<string>();
  /** By timer: true if it has ever fired or been cancelled. */
  private readonly timers = new Map<string, boolean>();
  /** By operation: true if it has ever succeeded. */
  private readonly operations = new Map<string, boolean>();
  /** The nodes whose current operation has had a timeout. */
  private readonly timedOut = new Set<string>();
  /** The operations that have ended with `me.fail` without a timeout, and so lacked no reply. */
  private readonly refused = new Set<string>();

  constructor(declaration: Declaration) {
    this.declaration = declaration;
  }

  see({ kind, node, part, type, why, data }: TraceEvent): void {
    if (kind === 'crash' && 'crashPoint' in getFields(data)) this.crashedMidStep.add(node);
    if (kind === 'begin') this.timedOut.delete(node);
    if (kind === 'timerFired' && type === WAIT_TIMER) this.timedOut.add(node);
    if (kind === 'end' && why === 'fail' && !this.timedOut.has(node)) this.refused.add(type);
    if (kind === 'end') raiseFlag(this.operations, type, why === 'ok');
    if (kind.startsWith('timer'))
      raiseFlag(this.timers, `“${type}” timer of ${part}`, kind !== 'timerSet');
  }

  listUnused(): ProtocolWarning[] {
    const { faults, duration, isOpenEnded } = this.declaration;
    const crashes = faults
      .filter(({ at, chance }) => at === null && chance.num > 0)
      .filter(({ nodes }) => !nodes.some((node) => this.crashedMidStep.has(node)))
      .map(({ line, afterSending }) => {
        const need =
          afterSending === null ? 'has a step with two outputs' : `sends “${afterSending}”`;
        return `the crash in ${describeLine(line)} never occurred. Check that its node ${need}.`;
      });
    const tooShort = isOpenEnded
      ? 'A crash erases it, or the runs are too busy to reach it.'
      : `A run ends after ${formatTime(duration)}, unless sim.duration allows more.`;
    const useReply = 'If it uses me.call, check that the receiver uses me.reply and not me.send.';
    const advise = (name: string) =>
      this.refused.has(name) ? 'Check the condition under which it calls me.fail.' : useReply;
    const timers = listFalse(this.timers).map(
      (timer) => `the ${timer} was set but never fired. ${tooShort}`,
    );
    const operations = listFalse(this.operations).map(
      (name) => `“${name}” never ended with me.ok. ${advise(name)}`,
    );
    return [
      ...toWarnings('crash', crashes),
      ...toWarnings('timer', timers),
      ...toWarnings('operation', operations),
    ];
  }
}

function toWarnings(
  kind: ProtocolWarning['kind'],
  sentences: readonly string[],
): ProtocolWarning[] {
  return sentences.map((sentence) => ({ kind, sentence }));
}

/** A flag that is true stays true. */
function raiseFlag(flags: Map<string, boolean>, key: string, value: boolean): void {
  if (!flags.get(key)) flags.set(key, value);
}

function listFalse(flags: ReadonlyMap<string, boolean>): string[] {
  return [...flags].filter(([, value]) => !value).map(([key]) => key);
}
