/**
 * Scripts: straight-line code that waits. JavaScript cannot copy a stack, and the model checker
 * needs plain data. A waiting script is therefore kept as a journal of the values that it has got.
 * To resume it, the script runs again from its top, without effects, up to the same wait:
 *
 *     send   receive   choose   send   receive   send   receive
 *     |------ repeated from the journal ------|--- live ---| waits
 *
 * The cost of a step grows with the journal. `repeat` starts a new journal in each round.
 */
import type { Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { formatKey } from '../../conventions/packed.ts';
import type { CommandInput } from '../../kernel/parts/command-spec.ts';
import { keepIds } from '../program/call-id-reads.ts';
import { pack, unpack } from '../program/data.ts';
import { findLine, UsageError } from '../program/errors.ts';
import { readField, writeField } from '../program/instances.ts';
import { createDivergence, type Activation, type Journal, type MessageData } from './activation.ts';
import { guards } from './environment/guards.ts';
import { current } from './keeper.ts';
import { unpackMessage } from './messages.ts';
import { addNote } from './node.ts';
import { unpackState } from './read-system.ts';
import { ScriptNode, type Wait } from './script-node.ts';
import { getWatcher } from './wait-watcher.ts';

const MAX_JOURNAL_LENGTH = 1000;
const MAX_ROUNDS_PER_STEP = 1000;

/** A command that a user has given. */
export type CommandCall = Pick<CommandInput, 'name' | 'args'>;

/** A message that `role.serve` handles. Its name is unique on its node (`server.ts`). */
export type ServedRequest = { readonly name: string; readonly message: MessageData };

/** A script that is waiting. */
export type ScriptState = {
  /** Present if this is a command's handler, and not the role's own script. */
  readonly command?: CommandCall;
  /** Present if this is the handler of a served request. */
  readonly request?: ServedRequest;
  /** The fields that differed from the role's initial state when the round began. */
  readonly start: Fields;
  readonly journal: readonly Json[];
  readonly waiting: {
    readonly types: readonly string[];
    /** Messages by sender. */
    readonly received: Received;
    readonly callId?: string;
    readonly hasCondition?: true;
  };
  /** Messages that have no handler and that no wait has taken, oldest first. */
  readonly mailbox: readonly MessageData[];
};

type Received = { readonly [from: string]: MessageData };

/** The journal entry of a wait. `changes` holds the fields that handlers changed meanwhile. */
type WaitEntry = { readonly received?: Received; readonly changes?: Fields };

/** What may end a wait: a message, its timer, or a handler that has changed the state. */
export type Wake = MessageData | 'timer' | 'changed';

/** Starts the script. Returns its state, or null if it ends without waiting. */
export function startScript(activation: Activation): ScriptState | null {
  return runRounds(activation, [], true);
}

/** Starts a command's handler as a script. Returns null if it ends without waiting. */
export function startCommand(activation: Activation, command: CommandCall): ScriptState | null {
  const result = new Round(activation, { ...beginRound(activation, []), command }, null).run();
  return result === 'refused' ? null : result;
}

/** Starts a request's handler as a script. Returns null if it ends without waiting. */
export function startRequest(activation: Activation, request: ServedRequest): ScriptState | null {
  const result = new Round(activation, { ...beginRound(activation, []), request }, null).run();
  return result === 'refused' ? null : result;
}

/** Returns the script's next state, null if it has ended, or 'refused' if nothing changes. */
export function resumeScript(
  activation: Activation,
  script: ScriptState,
  wake: Wake,
): ScriptState | null | 'refused' {
  const round = new Round(activation, script, wake);
  const result = round.run();
  if (script.command || script.request) return result;
  return result ?? runRounds(activation, round.mailbox, false);
}

function runRounds(
  activation: Activation,
  initialMailbox: readonly MessageData[],
  isFirst: boolean,
): ScriptState | null {
  const { role } = activation.site;
  const until = role.hooks.get('until');
  let mailbox = initialMailbox;
  for (let rounds = 0; activation.stopped === null; rounds++) {
    const isDone = until ? until.call(unpackState(role, activation.state)) : !isFirst || rounds > 0;
    if (isDone) return null;
    if (rounds === MAX_ROUNDS_PER_STEP) {
      throw new UsageError(
        'This script repeats without waiting. Add a wait or an “until”.',
        until?.line,
      );
    }
    const round = new Round(activation, beginRound(activation, mailbox), null);
    const result = round.run();
    if (result !== null) return result === 'refused' ? null : result;
    mailbox = round.mailbox;
  }
  return null;
}

function beginRound(activation: Activation, mailbox: readonly MessageData[]): ScriptState {
  const { role } = activation.site;
  const state = activation.packState(unpackState(role, activation.state), role.state);
  return { start: findChanges(role.state, state), journal: [], mailbox, waiting: NOT_WAITING };
}

const NOT_WAITING: ScriptState['waiting'] = { types: [], received: {} };

/** One execution of the script's function. */
class Round {
  mailbox: readonly MessageData[];
  private readonly activation: Activation;
  private readonly saved: ScriptState;
  private readonly wake: Wake | null;
  private readonly journal: Journal;
  private readonly me: ScriptNode;
  /** Under the old rules, the values that `me.state` held before handlers replaced them. */
  private readonly replaced: { field: string; value: unknown; packed: Json }[] = [];
  private readonly timerKey: string;
  private result: ScriptState | 'refused' | null = null;

  /** @param wake null if the round begins */
  constructor(activation: Activation, saved: ScriptState, wake: Wake | null) {
    this.activation = activation;
    this.saved = saved;
    this.wake = wake;
    this.mailbox = saved.mailbox;
    this.timerKey = saved.request?.name ?? '';
    this.journal = { entries: [...saved.journal], position: 0 };
    this.me = new ScriptNode(activation, saved.start, (wait) => this.wait(wait));
    Object.seal(this.me);
  }

  /** Returns null if the function returns, or if it needs a value from the kernel. */
  run(): ScriptState | 'refused' | null {
    const { activation } = this;
    const { role } = activation.site;
    const { command, request } = this.saved;
    activation.journal = this.journal;
    activation.isLive = this.wake === null;
    activation.replyTarget = request?.message ?? null;
    try {
      if (command) role.commands.get(command.name)?.call(this.me, command.args);
      else if (request) {
        const message = unpackMessage(request.message);
        role.messages.get(message.type)?.call(this.me, message.body, message);
      } else role.hooks.get('script')?.call(this.me);
    } catch (error) {
      if (activation.stopped === null) throw error;
    }
    if (activation.stopped === null) {
      if (!activation.isLive) throw createDivergence();
      this.keepState();
    }
    if (activation.stopped === 'waiting') {
      activation.stopped = null;
      guards.iterations = 0;
    }
    activation.journal = null;
    activation.isLive = true;
    return this.result;
  }

  private wait(wait: Wait): readonly MessageData[] | null {
    const { activation, journal } = this;
    if (activation.mayAct) return this.finish(this.begin(wait));
    if (journal.position === journal.entries.length)
      return getWatcher() ? this.catchUp() : this.finish(this.resume(wait));
    // This wait wrote the entry, because a script is deterministic.
    const entry = journal.entries[journal.position++] as WaitEntry;
    this.applyChanges(entry.changes ?? {});
    return this.deliver(entry);
  }

  /** Begins a new wait, which ends at once if the mailbox has its messages. */
  private begin(wait: Wait): WaitEntry {
    const received: Record<string, MessageData> = {};
    if (this.activation.site.role.waits?.mentions)
      this.activation.listed = [...new Set([...(this.activation.listed ?? []), ...wait.types])];
    const owner = this.activation.mailbox ? this.activation : this;
    const before = owner.mailbox ?? [];
    const rest = before.filter((message) => {
      const isTaken = wait.callId === undefined && accepts(wait, received, message);
      if (!isTaken) return true;
      received[message.from] = message;
      addNote(this.activation, `takes ${message.type} from ${message.from} out of its mailbox`);
      return false;
    });
    if (rest.length < before.length) owner.mailbox = rest;
    if (isSatisfied(wait, received)) return toEntry(received, {});
    const { types, callId, condition, timer } = wait;
    if (timer) {
      const params = { ...timer, key: this.timerKey, fires: timer.name };
      this.activation.emit({ type: 'setTimer', params });
    }
    current.keeper?.hold(this.activation.site.role, this.me.state, this.timerKey);
    this.keepState();
    return this.suspend({
      types,
      received,
      ...(callId !== undefined && { callId }),
      ...(condition && { hasCondition: true }),
    });
  }

  /** Lets a probe run ahead of the wait, from the node's current state. */
  private catchUp(): null {
    if (!getWatcher()?.isAhead) this.takeChanges();
    return null;
  }

  /** Applies what handlers have changed during the wait. */
  private takeChanges(): Fields {
    const { state, site } = this.activation;
    current.keeper?.hold(site.role, this.me.state, this.timerKey);
    const changes = findChanges(this.activation.packState(this.me.state, state), state);
    this.applyChanges(changes);
    return changes;
  }

  /** Continues the wait at which the script stopped. */
  private resume(wait: Wait): WaitEntry {
    const { activation, wake, saved } = this;
    const changes = this.takeChanges();
    let { received } = saved.waiting;
    const isMessage = typeof wake === 'object' && wake !== null;
    if (activation.lines) activation.line ||= findLine(activation.site.definition.file);
    if (isMessage ? !accepts(wait, received, wake) : wake === 'changed' && !wait.condition?.()) {
      this.result = 'refused';
      activation.stop('waiting');
    }
    activation.isLive = true;
    if (isMessage) received = { ...received, [wake.from]: wake };
    if (isMessage && !isSatisfied(wait, received)) this.suspend({ ...saved.waiting, received });
    if (wake !== 'timer' && wait.timer) {
      const { name } = wait.timer;
      activation.emit({ type: 'clearTimer', params: { name, key: this.timerKey, fires: name } });
    }
    return toEntry(received, changes);
  }

  private finish(entry: WaitEntry): readonly MessageData[] {
    const { journal } = this;
    journal.position = journal.entries.push(entry);
    if (journal.position <= MAX_JOURNAL_LENGTH) return this.deliver(entry);
    throw new UsageError(
      `A ${this.saved.request ? 'request' : 'script'} can wait and choose 1,000 times. ` +
        'For an endless loop, use repeat.',
      0,
      // The trace has this code, so it would change a released link's fingerprint.
      this.activation.site.definition.hasOldRules ? 'api-misuse' : 'script-limit',
    );
  }

  private deliver({ received = {} }: WaitEntry): readonly MessageData[] {
    const messages = Object.values(received).sort((a, b) => compareNames(a.from, b.from));
    if (messages.length === 0) return messages;
    if (!this.saved.request)
      this.activation.replyTarget = messages.length === 1 ? (messages[0] ?? null) : null;
    getWatcher()?.seeMessages(messages);
    return messages;
  }

  private suspend(waiting: ScriptState['waiting']): never {
    const { saved, journal, mailbox } = this;
    this.result = { ...saved, journal: journal.entries, waiting, mailbox };
    return this.activation.stop('waiting');
  }

  private applyChanges(changes: Fields): void {
    const { state } = this.me;
    const { keeper } = current;
    if (keeper)
      return keeper.applyChanges(this.activation.site.role, state, changes, this.timerKey);
    for (const field in changes) {
      const value = readField(state, field);
      if (typeof value === 'object' && value !== null) {
        const name = formatKey(field);
        this.replaced.push({
          field: name,
          value,
          packed: keepIds(() => pack(value, `me.state.${name}`)),
        });
      }
      writeField(state, field, unpack(changes[field] ?? null));
    }
  }

  /** A write to a replaced value would be lost, so it is an error. */
  private keepState(): void {
    const stale = this.replaced.find(
      ({ field, value, packed }) => keepIds(() => pack(value, field, packed)) !== packed,
    );
    if (stale) {
      const [who, other] = this.saved.request
        ? ['The request', 'another request or a handler']
        : ['The script', 'a handler'];
      throw new UsageError(
        `${who} changed an old reference to me.state.${stale.field}, which ${other} changed ` +
          `during a wait. Read me.state.${stale.field} again after each wait.`,
      );
    }
    this.activation.state = this.activation.packState(this.me.state);
  }
}

function accepts({ types, count, where }: Wait, received: Received, message: MessageData): boolean {
  if (!types.includes(message.type) || Object.hasOwn(received, message.from)) return false;
  return Object.keys(received).length < count && (!where || Boolean(where(unpackMessage(message))));
}

function isSatisfied({ count, condition }: Wait, received: Received): boolean {
  return Object.keys(received).length >= count || Boolean(condition?.());
}

function toEntry(received: Received, changes: Fields): WaitEntry {
  return {
    ...(Object.keys(received).length > 0 && { received }),
    ...(Object.keys(changes).length > 0 && { changes }),
  };
}

/** Returns the fields of `after` that differ. Equal fields must be the same objects. */
export function findChanges(before: Fields, after: Fields): Fields {
  const changes: Record<string, Json> = {};
  if (before === after) return changes;
  for (const field in after)
    if (after[field] !== before[field]) changes[field] = after[field] ?? null;
  return changes;
}
