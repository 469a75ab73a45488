/**
 * Draft: a recording as a reader of another tool's file produces it. The fields mean the same as in
 * `docs/reference/recording-format.md`, but an event refers to another event by its index in
 * `events`.
 *
 * Nothing is repaired or implied later, so a draft cannot be falsified on its way to the page. A
 * reader must therefore end every message (`deliver`, `lose`, or nothing if it is in flight), and
 * must list a cause before its effects and at no later time. Events are sorted by time, and
 * simultaneous events keep their order. A `parent` or a link may refer to any event.
 */
import type { Json } from '../../base/json.ts';
import type { RecordedVerdict } from '../exchange/recording/recording.ts';
import type { Annotation, Content } from '../../trace/annotations.ts';
import type { EventKind, OperationOutcome } from '../../trace/event.ts';

export interface Draft {
  readonly content: Content;
  /** True if every time is a number of steps, multiplied by `STEP`. */
  readonly isLogical: boolean;
  /** What was recognised and assumed, in a sentence or two. */
  readonly summary: string;
  /** Defects of the file that the user should know about, such as a cut-off end. */
  readonly notices: readonly string[];
  /** The lanes from top to bottom. They include every node that an event names. */
  readonly nodes: readonly DraftNode[];
  readonly events: readonly DraftEvent[];
  /** The page opens at the first violated verdict. */
  readonly verdicts: readonly RecordedVerdict[];
}

export interface DraftNode {
  readonly name: string;
  readonly group: string;
}

export interface DraftEvent extends Annotation {
  /** Whole microseconds from any origin. */
  readonly at: number;
  readonly kind: EventKind;
  readonly node?: string;
  readonly cause?: number;
  readonly type?: string;
  readonly peer?: string;
  readonly data?: Json;
  readonly why?: string;
  readonly request?: string;
  readonly key?: string;
  readonly args?: { readonly [name: string]: Json };
  readonly outcome?: OperationOutcome;
  readonly value?: Json;
  readonly error?: string;
}
