/**
 * Faults of the known-answer tests. Each targets one exact point of a resize, such as `SYNC 2 to A`
 * or `A's reply 1`. That point is found in the same run without the fault.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import type { Intervention } from '../../../../sim-core/kernel/schedule/interventions.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crashAfter } from '../../../../sim-core/testing/crash-after.ts';
import { crash, heal, partition } from '../../../../sim-core/network/faults.ts';
import { MASTER, type RingOptions } from '../index.ts';
import { exactly, type WorldOptions } from './outcome.ts';

export interface FaultSetup extends WorldOptions {
  readonly options?: Partial<RingOptions>;
}

/** @param baseline the events of the run without the fault */
export function createFault(name: string, baseline: readonly TraceEvent[]): FaultSetup {
  const fault = FAULTS[name];
  if (!fault) throw new Error(`unknown fault "${name}"`);
  return fault(baseline);
}

const FAULTS: Readonly<Record<string, (baseline: readonly TraceEvent[]) => FaultSetup>> = {
  'no fault': () => ({}),
  'SYNC 1 to A is lost': (baseline) => ({ interventions: [drop(toA(baseline, 1))] }),
  'SYNC 2 to A is lost': (baseline) => ({ interventions: [drop(toA(baseline, 2))] }),
  'SYNC 3 to A is lost': (baseline) => ({ interventions: [drop(toA(baseline, 3))] }),
  "A's reply 1 is lost": (baseline) => ({ interventions: [drop(fromA(baseline, 1))] }),
  "A's reply 2 is lost": (baseline) => ({ interventions: [drop(fromA(baseline, 2))] }),
  "A's reply 3 is lost": (baseline) => ({ interventions: [drop(fromA(baseline, 3))] }),
  'SYNC 2 to A comes 300 ms late, later ones behind it': (baseline) => ({
    interventions: [delay(toA(baseline, 2), 300)],
    network: { links: 'ordered', rules: [FIVE_MILLIS] },
  }),
  'SYNC 2 to A comes 600 ms late and is overtaken': (baseline) => ({
    interventions: [delay(toA(baseline, 2), 600)],
  }),
  "A's reply 1 is duplicated": (baseline) => ({
    interventions: [{ do: 'duplicate', ...getMessageId(fromA(baseline, 1)) }],
  }),
  "A's reply 1 comes 1.1 s late": (baseline) => ({
    interventions: [delay(fromA(baseline, 1), 1100)],
  }),
  'A crashes during a job, before SYNC 1': () => ({ script: [at(ms(450), crash('A'))] }),
  'A crashes after its reply 1': () => crashAfterReply(1),
  'A crashes after its reply 2': () => crashAfterReply(2),
  'Master crashes when SYNC 1 is out': () => ({
    script: [when({ kind: 'send', node: MASTER, data: { phase: 1 } }, crash(MASTER))],
  }),
  'Master crashes when only A has been sent SYNC 2': (baseline) =>
    crashAfterSend(baseline, toA(baseline, 2)),
  'Master crashes when only A has been sent SYNC 3': (baseline) =>
    crashAfterSend(baseline, toA(baseline, 3)),
  'D does not listen until 300 ms after SYNC 1': () => ({
    options: { listens: { D: exactly(805) } },
  }),
  'A is partitioned from before SYNC 1, for 4 s': () => ({
    script: [at(ms(450), partition(['A'], [MASTER])), at(ms(4450), heal())],
  }),
};

const FIVE_MILLIS = { type: 'latency', latency: { shape: 'fixed', micros: ms(5) } } as const;

function toA(baseline: readonly TraceEvent[], phase: number): TraceEvent {
  return findSync(baseline, { node: MASTER, peer: 'A', phase });
}

function fromA(baseline: readonly TraceEvent[], phase: number): TraceEvent {
  return findSync(baseline, { node: 'A', peer: MASTER, phase });
}

function findSync(
  baseline: readonly TraceEvent[],
  { node, peer, phase }: { node: string; peer: string; phase: number },
): TraceEvent {
  const found = baseline.find((event) => {
    const isMatch = event.kind === 'send' && event.node === node && event.peer === peer;
    return isMatch && event.type === 'SYNC' && getPhase(event) === phase;
  });
  if (!found) throw new Error(`${node} never sends ${peer} SYNC ${phase}`);
  return found;
}

function getPhase({ data }: TraceEvent): unknown {
  return (data as { readonly phase?: unknown }).phase;
}

/** Crashes A once its reply, and the result sent with it, have arrived. */
function crashAfterReply(phase: number): FaultSetup {
  const reply = { kind: 'send', node: 'A', type: 'SYNC', data: { phase } } as const;
  return { script: [when(reply, crash('A'), { after: ms(5) })] };
}

function getMessageId({ node, peer, type, n }: TraceEvent) {
  return { from: node, to: peer, type, n, copy: 0 };
}

function drop(message: TraceEvent): Intervention {
  return { do: 'drop', ...getMessageId(message) };
}

function delay(message: TraceEvent, by: number): Intervention {
  return { do: 'delay', by: ms(by), ...getMessageId(message) };
}

/** Crashes the Master during a broadcast, so that the messages after this one are never sent. */
function crashAfterSend(baseline: readonly TraceEvent[], last: TraceEvent): FaultSetup {
  const before = baseline.filter(
    ({ kind, node, part, index }) =>
      kind === 'send' && node === MASTER && part === 'master' && index < last.index,
  );
  return { script: [crashAfter(MASTER, 'master', 'message', before.length)] };
}
