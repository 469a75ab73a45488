/**
 * An activation is one step of one node: the effects that its code requests, and the values that it
 * draws. Code that needs a value which the kernel has not supplied yet is stopped by an exception.
 * The kernel then repeats the step with that value (`Request` in `kernel/parts/effects.ts`).
 */
import type { Fields } from '../../base/text/fields.ts';
import { Hash64 } from '../../base/hash.ts';
import { uniformBelow } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import {
  DRAWN,
  MAX_DRAWN_COMBINATIONS,
  MAX_DRAWN_VALUES,
  type Answers,
  type Effect,
  type Request,
} from '../../kernel/parts/effects.ts';
import { keepIds } from '../program/call-id-reads.ts';
import { findLine, UsageError } from '../program/errors.ts';
import type { VectorClock } from '../program/program.ts';
import type { Definition, RoleDefinition } from './definition.ts';
import { current } from './keeper.ts';
import { guards } from './environment/guards.ts';
import type { Server } from './server.ts';
import { packState } from './state-fields.ts';
import { getWatcher } from './wait-watcher.ts';

/** Thrown to stop the user's code. It is not an `Error`, because a stack trace is slow. */
const STOP = Object.freeze({ message: 'Lightcone pauses this code here. Do not catch it.' });

const MAX_EFFECTS = 10_000;
const MAX_CHOICES = 200;

/** A message as a node keeps it, with its body packed. */
export type MessageData = {
  readonly type: string;
  readonly from: string;
  readonly body: Fields;
  readonly callId?: string;
  /** See `program/fidelity.ts`. */
  readonly $exact?: Json;
};

/** The simulator's bookkeeping for a node. It survives crashes. */
export type Ghost = {
  /** The number of calls so far. A late reply can never match a newer call. */
  readonly calls?: number;
  readonly past?: VectorClock;
  /** Present once a node that `sim.byzantine` names has started. */
  readonly isTraitor?: boolean;
};

export interface Site {
  readonly definition: Definition;
  readonly role: RoleDefinition;
  readonly node: string;
}

/** The values that a script has drawn or received. */
export interface Journal {
  readonly entries: Json[];
  position: number;
}

export class Activation {
  readonly site: Site;
  readonly effects: Effect[] = [];
  /** One line per effect, if lines are traced. */
  readonly lines: number[] | null;
  /** The line of the handler or wait that took the input. */
  line = 0;
  /** The node's packed state, as of the last handler or script that has returned or is waiting. */
  state: Fields;
  ghost: Ghost | null = null;
  /** The name of the open operation. */
  operation: string | null = null;
  /** The message that `me.reply` replies to. */
  replyTarget: MessageData | null = null;
  /** Null unless the role serves requests. */
  server: Server | null = null;
  /** The mailbox of a role that serves requests. Any other script has its own. */
  mailbox: readonly MessageData[] | null = null;
  /** For a role that computes them: the types that its waits have listed in this step. */
  listed: readonly string[] | null = null;
  /** The durable fields at the last `me.sync` of this step. */
  synced: Fields | null = null;
  /** False while a script repeats the part that it has run before. It then has no effects. */
  isLive = true;
  journal: Journal | null = null;
  /** Why the code was stopped. If it catches the stop and continues, that has no effect. */
  stopped: Request | 'waiting' | null = null;
  /** True while a `where` or the condition of `me.waitUntil` runs. */
  isTesting = false;
  /** Numbers the random draws of the step. */
  draws = 0;
  private readonly answers: Answers;
  private choices = 0;
  /** The number of combinations of the draws that were choices. */
  private combinations = 1;
  private drawNote: { type: 'note'; params: { text: string; why: 'choice' } } | null = null;

  constructor(site: Site, state: Fields, answers: Answers, tracesLines: boolean) {
    this.site = site;
    this.state = state;
    this.answers = answers;
    this.lines = tracesLines ? [] : null;
  }

  /** True if an action should take effect. Throws if the code has been stopped. */
  get mayAct(): boolean {
    if (this.stopped !== null) throw STOP;
    if (!this.isTesting) return this.isLive;
    throw new UsageError('A condition can only read me.state and its message. Act after the wait.');
  }

  /** Wraps a condition. It must not act, because a resumed script does not repeat its tests. */
  guardCondition(condition: (...args: unknown[]) => unknown): (...args: unknown[]) => unknown {
    return (...args) => {
      this.isTesting = true;
      try {
        return condition(...args);
      } finally {
        this.isTesting = false;
      }
    };
  }

  emit(effect: Effect): void {
    if (this.effects.push(effect) > MAX_EFFECTS) {
      throw new UsageError(
        'One step has over 10,000 messages, timers and notes. Is a loop endless?',
      );
    }
    this.lines?.push(findLine(this.site.definition.file));
  }

  stop(reason: Request | 'waiting'): never {
    this.stopped ??= reason;
    // A loop that catches the stop ends with its next iteration.
    guards.iterations = Infinity;
    throw STOP;
  }

  /** Returns the value that a script got at this point before. Otherwise computes and keeps it. */
  remember<Value extends Json>(compute: () => Value): Value {
    const { journal } = this;
    if (this.mayAct) {
      const value = compute();
      if (journal) journal.position = journal.entries.push(value);
      return value;
    }
    if (getWatcher()?.isAhead) return compute();
    if (!journal || journal.position >= journal.entries.length) throw createDivergence();
    // The same call stored this entry, because a script is deterministic.
    return journal.entries[journal.position++] as Value;
  }

  choose(options: readonly string[], weights: readonly number[], shared?: string): string {
    if (this.choices >= MAX_CHOICES) {
      throw new UsageError(`One step can make at most ${MAX_CHOICES} choices. Use me.random.`);
    }
    return (
      this.answers.choices?.[this.choices++] ??
      this.stop({ for: 'choice', options, weights, ...(shared !== undefined && { shared }) })
    );
  }

  /** Returns a time in microseconds. */
  readClock(clock: 'clock' | 'trueTime'): number {
    return this.remember(() => this.answers[clock] ?? this.stop({ for: clock }));
  }

  /** Derives each draw of this step from one number of the kernel, unless the draw is a choice. */
  draw(low: number, size: number): number {
    const combinations = this.combinations * Math.max(2, size);
    const isSmall = size <= MAX_DRAWN_VALUES && combinations <= MAX_DRAWN_COMBINATIONS;
    if (isSmall && this.answers.enumerates) {
      this.combinations = combinations;
      return this.chooseInteger(low, size);
    }
    const hash = new Hash64();
    hash.word(this.answers.random ?? this.stop({ for: 'random' }));
    hash.word(this.draws++);
    return low + uniformBelow(size, Number.parseInt(hash.digest().slice(8), 16));
  }

  /** One note lists the values of consecutive draws. */
  private chooseInteger(low: number, size: number): number {
    const options = Array.from({ length: size }, (_, index) => `${DRAWN}${low + index}`);
    const weights = options.map(() => 1);
    const value = low + options.indexOf(this.choose(options, weights));
    const { effects, drawNote } = this;
    const isNext = drawNote !== null && effects.at(-1) === drawNote;
    const text = isNext ? `${drawNote.params.text}, ${value}` : `draws ${value}`;
    this.drawNote = { type: 'note', params: { text, why: 'choice' } };
    if (isNext) effects[effects.length - 1] = this.drawNote;
    else this.emit(this.drawNote);
    return value;
  }

  /** Packs the user's `me.state`. Returns `before` itself if nothing differs from it. */
  packState(state: unknown, before: Fields = this.state): Fields {
    const fields = keepIds(() => packState(this.site.role, state, before));
    return current.keeper?.keep(this.site.role, Object(state), fields) ?? fields;
  }
}

export function createDivergence(): UsageError {
  return new UsageError(
    'The script behaved differently when it was resumed. It must depend only on “me”.',
  );
}
