/**
 * One step of a node. A message goes to the first of these that takes it: the waiting script, the
 * handler for its type, and the script's mailbox.
 */
import type { Fields } from '../../base/fields.ts';
import { formatList } from '../../base/format.ts';
import type { Answers, Effect } from '../../kernel/effects.ts';
import type { Input } from '../../kernel/stepper.ts';
import { describeError, UsageError } from '../program/errors.ts';
import { failStep, GHOST_FIELD, RESTART, RUNTIME_FIELD, START } from '../program/program.ts';
import type { StepReply, StepRequest } from '../program/program.ts';
import { Activation, type Ghost, type Site } from './activation.ts';
import { chooseLoyalty } from './byzantine.ts';
import type { UserFunction } from './definition.ts';
import { guards } from './guards.ts';
import { isReplyToCall, receiveMessage, unpackMessage } from './messages.ts';
import { addNote, runHandler } from './node.ts';
import { findChanges, resumeScript, startScript, type ScriptState } from './script.ts';

/** The part of a node's memory that is not in `me.state`. */
type Runtime = { readonly script?: ScriptState; readonly operation?: string };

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
  guards.iterations = 0;
  guards.log = (text) => addNote(activation, text);
  try {
    const script = dispatch(activation, runtime.script ?? null, input);
    if (activation.stopped === null) return finishStep(activation, context, runtime, script);
  } catch (error) {
    if (activation.stopped === null) {
      const line = activation.line || site.role.hooks.get('script')?.line;
      return failStep(describeError(error, site.definition.file, line));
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
  if (!handler) return script && keepIfRefused(script, resumeScript(activation, script, 'timer'));
  callHandler(activation, handler, [input['key']]);
  return testCondition(activation, script);
}

function dispatchMessage(
  activation: Activation,
  script: ScriptState | null,
  input: Input,
): ScriptState | null {
  const { node, role } = activation.site;
  const message = receiveMessage(activation, input);
  const callId = isReplyToCall(node, input) ? message.callId : undefined;
  const isAddressed = script !== null && script.waiting.callId === callId;
  const isAwaited = isAddressed && script.waiting.types.includes(message.type);
  const next = isAwaited ? resumeScript(activation, script, message) : 'refused';
  if (next !== 'refused') return next;
  const handler = role.messages.get(message.type);
  if (handler) {
    const received = unpackMessage(message);
    activation.replyTarget = message;
    callHandler(activation, handler, [received.body, received]);
    return testCondition(activation, script);
  }
  if (script && callId === undefined) return { ...script, mailbox: [...script.mailbox, message] };
  if (isAddressed && !isAwaited) {
    const expected = formatList(script.waiting.types.map((type) => `“${type}”`));
    throw new UsageError(
      `${message.from} replied with “${message.type}”, but the call lists only ${expected}.`,
    );
  }
  const why =
    callId === undefined ? 'its script has ended' : 'the call needs no more replies from it';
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
  script: ScriptState | null,
): StepReply {
  const { state, ghost, operation, effects, lines, line } = activation;
  addWrite(activation, context);
  let changes = state === context ? null : findChanges(context, state);
  if (script !== (runtime.script ?? null) || operation !== (runtime.operation ?? null)) {
    const next = { ...(script && { script }), ...(operation !== null && { operation }) };
    changes = { ...changes, [RUNTIME_FIELD]: script || operation !== null ? next : null };
  }
  if (ghost !== (context[GHOST_FIELD] ?? null)) changes = { ...changes, [GHOST_FIELD]: ghost };
  return lines ? { changes, effects, lines: [line, ...lines] } : { changes, effects };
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
  if (!site.role.durable.some(differs)) return;
  const index = synced ? effects.length : 0;
  const write: Effect = { type: 'persist' };
  effects.splice(index, 0, write);
  lines?.splice(index, 0, line);
}
