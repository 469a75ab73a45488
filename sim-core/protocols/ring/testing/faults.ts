/**
 * Faults of the known-answer tests. Each targets one exact point of a resize, such as `SYNC 2 to A`
 * or `A's reply 1`. That point is found in the same run without the fault.
 */
import { ms } from '../../../base/time.ts';
import type { TraceEvent } from '../../../kernel/event.ts';
import type { Intervention } from '../../../kernel/interventions.ts';
import { at, crashAfter, when } from '../../../kernel/script.ts';
import { crash, heal, partition } from '../../../network/faults.ts';
import { MASTER, type RingOptions } from '../index.ts';
import { exactly, type More } from './outcome.ts';

export interface Fault extends More {
  readonly options?: Partial<RingOptions>;
}

/** @param calm the events of the run without the fault */
export function faultNamed(name: string, calm: readonly TraceEvent[]): Fault {
  const fault = FAULTS[name];
  if (!fault) throw new Error(`unknown fault "${name}"`);
  return fault(calm);
}

const FAULTS: Readonly<Record<string, (calm: readonly TraceEvent[]) => Fault>> = {
  'no fault': () => ({}),
  'SYNC 1 to A is lost': (calm) => ({ interventions: [drop(toA(calm, 1))] }),
  'SYNC 2 to A is lost': (calm) => ({ interventions: [drop(toA(calm, 2))] }),
  'SYNC 3 to A is lost': (calm) => ({ interventions: [drop(toA(calm, 3))] }),
  "A's reply 1 is lost": (calm) => ({ interventions: [drop(fromA(calm, 1))] }),
  "A's reply 2 is lost": (calm) => ({ interventions: [drop(fromA(calm, 2))] }),
  "A's reply 3 is lost": (calm) => ({ interventions: [drop(fromA(calm, 3))] }),
  'SYNC 2 to A comes 300 ms late, later ones behind it': (calm) => ({
    interventions: [delay(toA(calm, 2), 300)],
    network: { links: 'ordered', rules: [FIVE_MILLIS] },
  }),
  'SYNC 2 to A comes 600 ms late and is overtaken': (calm) => ({
    interventions: [delay(toA(calm, 2), 600)],
  }),
  "A's reply 1 is duplicated": (calm) => ({
    interventions: [{ do: 'duplicate', ...nameOf(fromA(calm, 1)) }],
  }),
  "A's reply 1 comes 1.1 s late": (calm) => ({ interventions: [delay(fromA(calm, 1), 1100)] }),
  'A crashes during a job, before SYNC 1': () => ({ script: [at(ms(450), crash('A'))] }),
  'A crashes after its reply 1': () => diesBehind(1),
  'A crashes after its reply 2': () => diesBehind(2),
  'Master crashes when SYNC 1 is out': () => ({
    script: [when({ kind: 'send', node: MASTER, data: { phase: 1 } }, crash(MASTER))],
  }),
  'Master crashes when only A has been sent SYNC 2': (calm) => diesAfter(calm, toA(calm, 2)),
  'Master crashes when only A has been sent SYNC 3': (calm) => diesAfter(calm, toA(calm, 3)),
  'D does not listen until 300 ms after SYNC 1': () => ({
    options: { listens: { D: exactly(805) } },
  }),
  'A is partitioned from before SYNC 1, for 4 s': () => ({
    script: [at(ms(450), partition(['A'], [MASTER])), at(ms(4450), heal())],
  }),
};

const FIVE_MILLIS = { type: 'latency', latency: { shape: 'fixed', micros: ms(5) } } as const;

function toA(calm: readonly TraceEvent[], phase: number): TraceEvent {
  return sync(calm, { node: MASTER, peer: 'A', phase });
}

function fromA(calm: readonly TraceEvent[], phase: number): TraceEvent {
  return sync(calm, { node: 'A', peer: MASTER, phase });
}

function sync(
  calm: readonly TraceEvent[],
  { node, peer, phase }: { node: string; peer: string; phase: number },
): TraceEvent {
  const found = calm.find((event) => {
    const isIt = event.kind === 'send' && event.node === node && event.peer === peer;
    return isIt && event.type === 'SYNC' && phaseOf(event) === phase;
  });
  if (!found) throw new Error(`${node} never sends ${peer} SYNC ${phase}`);
  return found;
}

function phaseOf({ data }: TraceEvent): unknown {
  return (data as { readonly phase?: unknown }).phase;
}

/** Crashes A once its reply, and the result sent with it, have arrived. */
function diesBehind(phase: number): Fault {
  const answers = { kind: 'send', node: 'A', type: 'SYNC', data: { phase } } as const;
  return { script: [when(answers, crash('A'), { after: ms(5) })] };
}

function nameOf({ node, peer, type, n }: TraceEvent) {
  return { from: node, to: peer, type, n, copy: 0 };
}

function drop(message: TraceEvent): Intervention {
  return { do: 'drop', ...nameOf(message) };
}

function delay(message: TraceEvent, by: number): Intervention {
  return { do: 'delay', by: ms(by), ...nameOf(message) };
}

/** Crashes the Master during a broadcast, so that the messages after this one are never sent. */
function diesAfter(calm: readonly TraceEvent[], last: TraceEvent): Fault {
  const before = calm.filter(
    ({ kind, node, part, index }) =>
      kind === 'send' && node === MASTER && part === 'master' && index < last.index,
  );
  return { script: [crashAfter(MASTER, 'master', 'message', before.length)] };
}
