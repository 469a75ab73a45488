/** The console's output: the latest commands with their results, the faults, and nodes' notes. */
import { getFields, getOwn } from '../../../sim-core/base/fields.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { describeTimer, stateFault } from '../../../sim-core/lesson/describe-fault.ts';
import type { LiveStatus } from '../../../sim-core/run/live/view.ts';
import type { Command, RunSpec, TimedAction } from '../../../sim-core/spec/spec.ts';
import { formatCommand } from '../../../sim-core/trace/faults/phrases.ts';
import { shortHash } from '../../../sim-core/trace/display-message.ts';
import type { EventKind } from '../../../sim-core/trace/event.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findNamedSend, nameMessage } from '../../../sim-core/trace/words/messages.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { describeCall, describeEvent, describeEnd } from '../../model/text/sentences.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { listRaces, type Race } from './races.ts';
import { formatSides } from './splits.ts';

export interface OutputLine {
  readonly at: number;
  /** The node that was given a command, or '' for a line that is a sentence. */
  readonly node: string;
  readonly text: string;
  readonly result: string;
  readonly tone: Operation['outcome'] | 'waiting' | 'none';
  readonly race?: Race;
}

interface Given extends Command {
  readonly event: number;
  readonly at: Micros;
  /** The time of the node's next crash, which empties its queue. */
  readonly lostAt: Micros;
  operation?: Operation;
}

type Run = Pick<OpenRecording, 'trace' | 'spans'>;
type Outcome = Pick<OutputLine, 'result' | 'tone'>;

const MAX_LINES = 40;
const PLAIN = { node: '', result: '', tone: 'none' } as const;

export function listOutput(run: Run, spec: RunSpec, status: LiveStatus): OutputLine[] {
  const { trace } = run;
  const isClient = (name: string): boolean => status.commands.some(({ node }) => node === name);
  const [given, notes]: [Given[], number[]] = [[], []];
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind !== 'command' && kind !== 'note') continue;
    const { node, data, why, at } = trace.event(event);
    if (kind === 'command') {
      // The kernel recorded this data.
      const { name, args } = data as Pick<Command, 'name' | 'args'>;
      given.push({ node, name, args, event, at, lostAt: findCrash(spec, node, at) });
    } else if (why === '') notes.push(event);
  }
  const operations = run.spans.operations.filter(({ node }) => isClient(node));
  const others = attachOperations(given, operations, trace);
  const toSentence = (event: number): OutputLine => {
    return { ...PLAIN, at: trace.at(event), text: describeEvent(trace, event) };
  };
  // A note that a command has to wait is out of date once the command has begun.
  const isOutdated = (note: number): boolean =>
    given.some(({ at, event, operation }) => {
      const isOwn = at === trace.at(note) && trace.lane(event) === trace.lane(note);
      return isOwn && operation !== undefined && trace.at(operation.begun) > at;
    });
  const faults = listFaults(spec, trace);
  const keyed = given.flatMap(({ args, operation: one }) =>
    one && args[0] === one.key ? one : [],
  );
  const lines: OutputLine[] = [
    ...given.flatMap((command) => listCommandLines(command, run, faults)),
    ...others.map((one) => {
      const line = { ...PLAIN, at: trace.at(one.begun), text: nameOperation(one, trace) };
      return { ...line, ...describeResult(one, trace) };
    }),
    ...notes.filter((note) => !isOutdated(note)).map(toSentence),
    ...faults,
    ...listRaces(keyed, trace).map(({ at, text, ...race }) => ({ ...PLAIN, at, text, race })),
  ];
  return lines.sort((a, b) => a.at - b.at).slice(-MAX_LINES);
}

/** A result gets its own line if a fault came before it, because the fault may be its cause. */
function listCommandLines(command: Given, run: Run, faults: readonly OutputLine[]): OutputLine[] {
  const { node, at, operation } = command;
  const line = { ...PLAIN, at, node, text: formatCommand(command) };
  if (!operation) return [{ ...line, ...describeWait(command, run) }];
  const outcome = describeResult(operation, run.trace);
  const ended = operation.ended < 0 ? at : run.trace.at(operation.ended);
  if (!faults.some((fault) => at < fault.at && fault.at <= ended)) return [{ ...line, ...outcome }];
  // The half microsecond puts the result after a fault that ends the call at once.
  return [line, { ...PLAIN, at: ended + 0.5, text: `${node}’s ${line.text}`, ...outcome }];
}

/** "B’s commit of running to job.B1.state", which its result can follow. */
function nameOperation({ node, name, key, args, begun }: Operation, trace: Trace): string {
  const { value } = args;
  if (key !== '' && typeof value === 'string') return `${node}’s ${name} of ${value} to ${key}`;
  return `${node}’s ${describeCall(trace.event(begun))}`;
}

function findCrash({ interventions }: RunSpec, node: string, after: Micros): Micros {
  for (const one of interventions) {
    const isCrash = one.do === 'fault' && one.fault.type === 'crash' && one.fault.node === node;
    if (isCrash && one.at > after) return one.at;
  }
  return Infinity;
}

/**
 * Gives each command its operation, and returns the operations that have no command. The chain of
 * causes does not help, because an operation from a queue is caused by the end of the previous one.
 * Such an operation goes to the oldest command that has its name and its arguments.
 */
function attachOperations(given: readonly Given[], operations: readonly Operation[], trace: Trace) {
  const listFree = ({ node, begun }: Operation): Given[] =>
    given.filter((one) => {
      const isWaiting = !one.operation && one.event < begun && trace.at(begun) < one.lostAt;
      return isWaiting && one.node === node;
    });
  const attach = (operation: Operation, fits: (command: Given) => boolean): boolean => {
    const command = listFree(operation).find(fits);
    if (command) command.operation = operation;
    return command !== undefined;
  };
  // A command such as `get` may begin an operation of another name, such as `lookup`.
  const hasName = (command: Given, { name }: Operation): boolean =>
    name.toLowerCase().startsWith(command.name.toLowerCase()) ||
    given.some((one) => one.name === command.name && one.operation?.name === name);
  const hasArguments = ({ args }: Given, operation: Operation): boolean => {
    const text = JSON.stringify([operation.key, operation.args]);
    return args.every((word) => text.includes(JSON.stringify(word).slice(1, -1)));
  };
  return operations
    .filter((one) => !attach(one, ({ at }) => at === trace.at(one.begun)))
    .filter(
      (one) => !attach(one, (command) => hasName(command, one) && hasArguments(command, one)),
    );
}

function describeResult({ ended, outcome, value }: Operation, trace: Trace): Outcome {
  if (ended < 0) return { result: 'waiting…', tone: 'waiting' };
  const event = trace.event(ended);
  const plain = event.said?.isLiteral ? null : describeValue(value);
  const result = plain ?? describeEnd(event);
  return { result: result.replace(/\S+-[0-9a-f]{16,}/g, shortHash), tone: outcome };
}

/** Words the results that would read as raw data: an RPC's reply, and the ring's wanted list. */
function describeValue(value: Operation['value']): string | null {
  const { number, result } = getFields(value);
  if (number !== undefined && typeof result === 'number') return `returned ${result}`;
  // This string is the operation's value. It is in the fingerprint, so it cannot become a list.
  const [, members] = (typeof value === 'string' && /^wanted list (.+)/.exec(value)) || [];
  return members ? `succeeded, so the ring will become ${members}` : null;
}

/** A command without an operation waits while its node is paused or busy, unless it has acted. */
function describeWait(command: Given, { trace, spans }: Run): Outcome | null {
  const { node, event, at, lostAt } = command;
  const lane = trace.lane(event);
  for (let next = event + 1; next < trace.length && trace.at(next) === at; next++)
    if (SIGNS_OF_WORK.includes(trace.kind(next)) && trace.lane(next) === lane) return null;
  const periods = [
    ...spans.intervals.filter((one) => one.kind === 'paused' && one.lane === lane),
    ...spans.operations
      .filter((one) => one.node === node)
      .map(({ begun, ended }) => ({ from: begun, until: ended })),
  ].sort((a, b) => a.from - b.from);
  let busyUntil = at;
  for (const { from, until } of periods) {
    if (trace.at(from) > busyUntil) break;
    busyUntil = Math.max(busyUntil, until < 0 ? Infinity : trace.at(until));
  }
  if (lostAt <= Math.min(busyUntil, trace.ends))
    return { result: 'lost in the crash', tone: 'fail' };
  return busyUntil === Infinity ? { result: 'waiting for its turn', tone: 'waiting' } : null;
}

const SIGNS_OF_WORK: readonly EventKind[] = ['send', 'open', 'close', 'note'];

/** The window drops old faults, so they come from the spec. */
function listFaults({ interventions }: RunSpec, trace: Trace): OutputLine[] {
  return interventions.slice(-MAX_LINES).flatMap((one) => {
    if (!('at' in one) || one.do === 'command' || one.at > trace.ends) return [];
    return [{ ...PLAIN, at: one.at, text: describeAction(one, trace) }];
  });
}

const MESSAGE_VERBS = {
  deliver: 'Deliver',
  dropAt: 'Drop',
  hold: 'Hold',
  release: 'Release',
} as const;

/** A message keeps the name of its arrow after it has left the window. */
const messageNames = new WeakMap<Trace['nodes'], Map<string, string>>();

/** The numbers that identify a message or a timer in the lab mean nothing here. */
function describeAction(one: Exclude<TimedAction, { do: 'command' }>, trace: Trace): string {
  const words = trace.data.guide?.words;
  if (one.do === 'hurry') return `${describeTimer({ ...one, n: 0 }, words)} fires`;
  if (one.do !== 'fault') {
    const names = memoize(messageNames, trace.nodes, () => new Map<string, string>());
    const name = memoize(names, JSON.stringify(one), () => {
      const send = findNamedSend(trace, one);
      return send ? nameMessage(trace, send) : getOwn(words?.messages ?? {}, one.type) || one.type;
    });
    return `${MESSAGE_VERBS[one.do]} ${one.from}’s ${name} to ${one.to}`;
  }
  const wall = one.fault.type === 'partition' ? one.fault.wall : null;
  return wall?.type === 'groups' ? `Partition ${formatSides(wall.groups)}` : stateFault(one.fault);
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
