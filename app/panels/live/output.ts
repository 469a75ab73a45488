/** The console's output: the latest commands with their results, the faults, and clients' notes. */
import { describeIntervention, capitalise } from '../../../sim-core/lesson/describe-fault.ts';
import type { LiveStatus } from '../../../sim-core/run/live/view.ts';
import type { Command, RunSpec } from '../../../sim-core/spec/spec.ts';
import { formatCommand } from '../../../sim-core/trace/faults/phrases.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { describeEvent } from '../../model/text/sentences.ts';

export interface OutputLine {
  readonly at: number;
  /** The node that was given a command, or '' for a line that is a sentence. */
  readonly node: string;
  readonly text: string;
  readonly result: string;
  readonly tone: Operation['outcome'] | 'waiting' | 'none';
}

type Run = Pick<OpenRecording, 'trace' | 'spans'>;

interface Given extends Command {
  readonly event: number;
  operation?: Operation;
}

const MAX_LINES = 40;
const PLAIN = { node: '', result: '', tone: 'none' } as const;

export function listOutput(run: Run, spec: RunSpec, status: LiveStatus): OutputLine[] {
  const { trace } = run;
  const isClient = (name: string): boolean => status.commands.some(({ node }) => node === name);
  const [given, notes]: [Given[], number[]] = [[], []];
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind !== 'command' && kind !== 'note') continue;
    const { node, data, why } = trace.event(event);
    // The kernel recorded the data of a command.
    if (kind === 'command') given.push({ ...(data as unknown as Command), node, event });
    else if (why === '' && isClient(node)) notes.push(event);
  }
  const operations = run.spans.operations.filter(({ node }) => isClient(node));
  const others = operations.filter((operation) => !attach(operation, given, trace));
  const toSentence = (event: number): OutputLine => {
    return { ...PLAIN, at: trace.at(event), text: describeEvent(trace.event(event)) };
  };
  const lines = [
    ...given.map((command): OutputLine => {
      const { node, event, operation } = command;
      const line = { ...PLAIN, at: trace.at(event), node, text: formatCommand(command) };
      if (operation) return { ...line, ...describeResult(operation, trace) };
      if (!isQueued(command, run, status)) return line;
      return { ...line, result: 'waiting for its turn', tone: 'waiting' };
    }),
    ...others.filter(({ ended }) => ended >= 0).map(({ ended }) => toSentence(ended)),
    ...notes.map(toSentence),
    ...listFaults(spec, trace),
  ];
  return lines.sort((a, b) => a.at - b.at).slice(-MAX_LINES);
}

/**
 * Gives an operation to its command: the one at the same instant, or else the oldest of its name
 * that has none. A queue may start it much later, so the window may lack the chain of causes.
 */
function attach(operation: Operation, given: readonly Given[], trace: Trace): boolean {
  const { node, name, begun } = operation;
  const free = given.filter(
    (one) =>
      one.node === node && !one.operation && one.event < begun && !hasCrashed(one, begun, trace),
  );
  const command =
    free.find(({ event }) => trace.at(event) === trace.at(begun)) ??
    free.find((one) => one.name === name);
  if (command) command.operation = operation;
  return command !== undefined;
}

/** A crash empties the node's queue. */
function hasCrashed({ event, node }: Given, until: number, trace: Trace): boolean {
  for (let later = event; later < until; later++)
    if (trace.kind(later) === 'crash' && trace.event(later).node === node) return true;
  return false;
}

function describeResult({ ended, outcome, node }: Operation, trace: Trace) {
  if (ended < 0) return { result: 'waiting…', tone: 'waiting' } as const;
  const event = trace.event(ended);
  return { result: describeEvent(event).replace(`${node}’s ${event.type} `, ''), tone: outcome };
}

/** True if the node is paused, or has been busy with other operations since the command. */
function isQueued(command: Given, { trace, spans }: Run, { nodes }: LiveStatus): boolean {
  const { node, event } = command;
  const own = spans.operations.filter((operation) => operation.node === node);
  const wasBusy = own.some(({ begun, ended }) => begun < event && (ended < 0 || ended > event));
  const isBusy = wasBusy && own.some(({ ended }) => ended < 0);
  const pause = spans.intervals.find(
    ({ kind, from, until }) =>
      kind === 'paused' && until < 0 && from < event && nodes[trace.lane(from)]?.name === node,
  );
  return (isBusy || pause !== undefined) && !hasCrashed(command, trace.length, trace);
}

/** The window drops old faults, so they come from the spec. */
function listFaults({ interventions }: RunSpec, { ends, data }: Trace): OutputLine[] {
  return interventions.slice(-MAX_LINES).flatMap((one) => {
    if (!('at' in one) || one.do === 'command' || one.at > ends) return [];
    const text = capitalise(describeIntervention(one, data.guide?.words));
    return [{ ...PLAIN, at: one.at, text }];
  });
}

/** Says that commands given during one pause start together. Each action takes a microsecond. */
export function describeStart(spec: RunSpec | null, isPlaying: boolean): string {
  if (isPlaying) return 'Pause to start several commands together.';
  const { interventions = [], ends = 0 } = spec ?? {};
  const { length } = interventions
    .toReversed()
    .filter((one, index) => one.do === 'command' && one.at === ends - index);
  if (length === 0) return 'Commands that you give now start together.';
  return length === 1
    ? '1 command starts when you play.'
    : `${length} commands start together when you play.`;
}
