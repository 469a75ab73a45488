/**
 * One step of a node. A message goes to the first of these that takes it: the waiting script, a
 * served request that waits, the handler for its type, and the mailbox.
 */
import type { Fields } from '../../base/text/fields.ts';
import { formatList } from '../../base/text/format.ts';
import { isReordered } from '../../conventions/plain-order.ts';
import type { CommandInput } from '../../kernel/parts/command-spec.ts';
import type { Answers, Effect } from '../../kernel/parts/effects.ts';
import type { Input } from '../../kernel/parts/stepper.ts';
import { classes } from '../program/classes.ts';
import { describeError, UsageError } from '../program/errors.ts';
import { isReplyToCall } from '../program/payload.ts';
import { failStep, GHOST_FIELD, PROBE, RESTART, RUNTIME_FIELD, START } from '../program/program.ts';
import type { StepReply, StepRequest, WaitReport } from '../program/program.ts';
import { Activation, type Ghost, type Site } from './activation.ts';
import { chooseLoyalty } from './byzantine.ts';
import { caught, throwCaught } from './environment/caught-refusals.ts';
import type { UserFunction } from './definition.ts';
import { guards } from './environment/guards.ts';
import { receiveMessage, unpackMessage } from './messages.ts';
import { addNote, runHandler } from './node.ts';
import { findChanges, resumeScript, startCommand, startScript } from './script.ts';
import type { CommandCall, ScriptState } from './script.ts';
import { Server, type ServerState } from './server.ts';
import { WaitWatcher } from './wait-watcher.ts';

/** The part of a node's memory that is not in `me.state`. */
type Runtime = ServerState & {
  readonly script?: ScriptState;
  readonly operation?: string;
  /** The commands that wait for the script to end, oldest first. */
  readonly queue?: readonly CommandCall[];
};

type Progress = { readonly script: ScriptState | null; readonly queue: Runtime['queue'] };

export function takeStep(site: Site, { context, input, tracesLines }: StepRequest): StepReply {
  // Only this function writes these fields, and only the kernel writes the answers.
  const runtime = (context[RUNTIME_FIELD] ?? {}) as Runtime;
  const activation = new Activation(
    site,
    context,
    (input['$answers'] ?? {}) as Answers,
    tracesLines,
  );
  activation.ghost = (context[GHOST_FIELD] ?? null) as Ghost | null;
  activation.operation = runtime.operation ?? null;
  if (site.role.serves) activation.server = new Server(activation, runtime);
  guards.iterations = 0;
  caught.refusal = null;
  if (input.type === PROBE && input['explains'] && runtime.script)
    return { changes: null, effects: [], wait: explainWait(activation, runtime.script) };
  guards.log = (text) => addNote(activation, text);
  try {
    const { script = null, queue } = runtime;
    const next = isCommand(input)
      ? acceptCommand(activation, { script, queue }, input)
      : { script: dispatch(activation, script, input), queue };
    let progress = startQueued(activation, next);
    while (activation.server?.wakeNext()) {
      const tested = testCondition(activation, progress.script);
      progress = startQueued(activation, { ...progress, script: tested });
    }
    if (activation.stopped === null) {
      throwCaught();
      return finishStep(activation, context, runtime, progress);
    }
  } catch (error) {
    if (activation.stopped === null) {
      const line = activation.line || site.role.hooks.get('script')?.line;
      return failStep(describeError(caught.refusal ?? error, site.definition.file, line));
    }
  } finally {
    guards.log = null;
  }
  const { stopped } = activation;
  return {
    changes: null,
    effects: stopped === 'waiting' ? [] : [{ type: 'request', params: stopped }],
  };
}

function explainWait(activation: Activation, script: ScriptState): WaitReport {
  const watcher = new WaitWatcher(activation);
  Object.assign(guards, { watcher, log: () => {} });
  try {
    resumeScript(activation, script, 'changed');
  } catch {
    // A script that runs ahead may fail on a made-up message, or reach its end.
  } finally {
    Object.assign(guards, { watcher: null, log: null });
  }
  return watcher.report(classes.table.isCompiled);
}

/** A message or a timer may have the same type. */
function isCommand(input: Input): input is Input & CommandInput {
  return input.type === 'command' && input.from === undefined && 'args' in input;
}

/** An endless script would never give way, so its role's commands run at once, as handlers. */
function acceptCommand(
  activation: Activation,
  { script, queue }: Progress,
  { name, args }: CommandInput,
): Progress {
  const { commands, isEndless } = activation.site.role;
  const handler = commands.get(name);
  if (handler && isEndless) {
    callHandler(activation, handler, [args]);
    return { script: testCondition(activation, script), queue };
  }
  const blocker = script?.command?.name ?? 'the script';
  if (script) addNote(activation, `${name} starts when ${blocker} has ended`);
  return { script, queue: [...(queue ?? []), { name, args }] };
}

function startQueued(activation: Activation, progress: Progress): Progress {
  const command = progress.queue?.[0];
  if (!command || progress.script || activation.stopped !== null) return progress;
  const line = activation.site.role.commands.get(command.name)?.line;
  activation.line ||= line ?? 0;
  const script = startCommand(activation, command);
  const rest = progress.queue?.slice(1) ?? [];
  return startQueued(activation, { script, queue: rest.length > 0 ? rest : undefined });
}

/** Returns the script's next state. */
function dispatch(
  activation: Activation,
  script: ScriptState | null,
  input: Input,
): ScriptState | null {
  const { hooks, timers } = activation.site.role;
  if (input.from !== undefined) return dispatchMessage(activation, script, input);
  if (input.type === START || input.type === RESTART) {
    chooseLoyalty(activation);
    const handler = (input.type === RESTART && hooks.get('onRestart')) || hooks.get('onStart');
    if (handler) callHandler(activation, handler, []);
    activation.line = hooks.get('script')?.line ?? activation.line;
    return hooks.has('script') ? startScript(activation) : null;
  }
  const handler = timers.get(input.type);
  const key = input['key'];
  const wake = input.type === PROBE ? 'changed' : 'timer';
  if (handler) callHandler(activation, handler, [key]);
  else if (activation.server && key) activation.server.resume(String(key), wake);
  else return script && keepIfRefused(script, resumeScript(activation, script, wake));
  return testCondition(activation, script);
}

function dispatchMessage(
  activation: Activation,
  script: ScriptState | null,
  input: Input,
): ScriptState | null {
  const { node, role } = activation.site;
  const { server, mailbox } = activation;
  const message = receiveMessage(activation, input);
  const callId = isReplyToCall(node, input) ? message.callId : undefined;
  const isAddressed = script !== null && script.waiting.callId === callId;
  const isAwaited = isAddressed && script.waiting.types.includes(message.type);
  const next = isAwaited ? resumeScript(activation, script, message) : 'refused';
  if (next !== 'refused') return next;
  if (server?.offer(message, callId)) return testCondition(activation, script);
  const handler = role.messages.get(message.type);
  if (handler && server && role.serves?.includes(message.type)) {
    activation.line = handler.line;
    server.start(message);
    return testCondition(activation, script);
  }
  if (handler) {
    const received = unpackMessage(message);
    activation.replyTarget = message;
    callHandler(activation, handler, [received.body, received]);
    return testCondition(activation, script);
  }
  if (mailbox && callId === undefined) {
    activation.mailbox = [...mailbox, message];
    return script;
  }
  if (script && callId === undefined) return { ...script, mailbox: [...script.mailbox, message] };
  const caller = isAddressed ? script : server?.findCaller(callId ?? '');
  if (caller && !caller.waiting.types.includes(message.type)) {
    const expected = formatList(caller.waiting.types.map((type) => `“${type}”`));
    throw new UsageError(
      `${message.from} replied with “${message.type}”, but the call lists only ${expected}.`,
    );
  }
  const idle = role.hooks.has('script') ? 'its script has ended' : 'no command waits for it';
  const why = callId === undefined ? idle : 'the call needs no more replies from it';
  addNote(activation, `discards ${message.type} from ${message.from}: ${why}`, 'discard');
  return script;
}

function callHandler(
  activation: Activation,
  handler: UserFunction,
  args: readonly unknown[],
): void {
  activation.line = handler.line;
  runHandler(activation, (me) => handler.call(me, ...args));
}

/** A handler may have made the condition of `me.waitUntil` true. */
function testCondition(activation: Activation, script: ScriptState | null): ScriptState | null {
  if (!script?.waiting.hasCondition || activation.stopped !== null) return script;
  return keepIfRefused(script, resumeScript(activation, script, 'changed'));
}

function keepIfRefused(script: ScriptState, next: ScriptState | null | 'refused') {
  return next === 'refused' ? script : next;
}

function finishStep(
  activation: Activation,
  context: Fields,
  runtime: Runtime,
  { script, queue }: Progress,
): StepReply {
  const { state, ghost, operation, effects, lines, line, server, listed } = activation;
  addWrite(activation, context);
  let changes = state === context ? null : findChanges(context, state);
  const isSameWork = script === (runtime.script ?? null) && queue === runtime.queue;
  // A server starts with the state to which it returns after each request.
  const hasServerChanged = server && (server.hasChanged || !(RUNTIME_FIELD in context));
  if (!isSameWork || hasServerChanged || operation !== (runtime.operation ?? null)) {
    const work = { ...(script && { script }), ...(queue && { queue }), ...server?.state };
    const next = { ...work, ...(operation !== null && { operation }) };
    changes = { ...changes, [RUNTIME_FIELD]: Object.keys(next).length > 0 ? next : null };
  }
  if (ghost !== (context[GHOST_FIELD] ?? null)) changes = { ...changes, [GHOST_FIELD]: ghost };
  const reply = lines ? { changes, effects, lines: [line, ...lines] } : { changes, effects };
  return listed ? { ...reply, listed } : reply;
}

/**
 * Writes changed durable fields before the step's other effects. A step that calls `me.sync` has
 * chosen its own order, so its remaining changes are written last.
 */
function addWrite({ site, state, synced, effects, lines, line }: Activation, before: Fields): void {
  const written = synced ?? before;
  const differs = (field: string): boolean =>
    state[field] !== written[field] &&
    JSON.stringify(state[field]) !== JSON.stringify(written[field]);
  const { durable } = site.role;
  if (!durable.some(differs) && !isReordered(written, state, durable)) return;
  const index = synced ? effects.length : 0;
  const write: Effect = { type: 'persist' };
  effects.splice(index, 0, write);
  lines?.splice(index, 0, line);
}
