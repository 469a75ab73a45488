/**
 * Trace recorder. Stores a run as columns, with everything needed to inspect it without a replay.
 */
import { createNameTable, type NameTable } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';
import { EVENT_KINDS } from '../../kernel/events/event.ts';
import type { NodeSpec } from '../../kernel/parts/part.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { NodeInfo, TraceData, Times } from '../columns.ts';
import { Details } from './record-details.ts';
import type { HashCheckpoint } from './fingerprint.ts';
import {
  bytes,
  Column,
  Names,
  NarrowColumn,
  signedWords,
  Texts,
  words,
  type ReadColumn,
} from './growable.ts';
import { formatLocation } from '../locations.ts';
import { StateChanges } from './state-changes.ts';
import { Values } from './values.ts';

const KIND_NUMBERS = createNameTable(EVENT_KINDS.map((kind, number) => [kind, number]));

/** About 71 minutes. A longer run needs a wider column for its times. */
const MAX_NARROW_TIME = 0xffffffff;

/** Extracts the node information that a trace stores. */
export function nodeInfo({ name, group, parts }: NodeSpec): NodeInfo {
  const threads = parts.map(({ thread }) => thread ?? '');
  return { name, group, parts: parts.map((part) => part.name), threads };
}

export interface TraceRecorder extends Recorder {
  /**
   * Returns the trace so far. Call this between two entries of the event queue.
   * @param read `view` does not copy the rows of events and states, so they cannot be transferred
   * @param tables the same for the tables of details, values and texts
   */
  finish(
    ends: Instant,
    marks: readonly HashCheckpoint[],
    read?: ReadColumn,
    tables?: ReadColumn,
  ): TraceData;
}

export function recordTrace(nodes: readonly NodeInfo[]): TraceRecorder {
  let at: Column<Times> = words();
  let isNarrow = true;
  const kind = bytes();
  const place = new NarrowColumn();
  const peer = new NarrowColumn();
  const type = new NarrowColumn();
  const n = new NarrowColumn();
  const cause = signedWords();
  const detail = words();
  const places = new Locations();
  const types = new Names();
  const texts = new Texts();
  const details = new Details(texts);
  const values = new Values(texts);
  const states = new StateChanges(nodes, values);
  return {
    event(event) {
      if (isNarrow && event.at > MAX_NARROW_TIME) {
        at = widen(at);
        isNarrow = false;
      }
      at.push(event.at);
      kind.push(KIND_NUMBERS[event.kind] ?? 0);
      place.push(places.number(event.node, event.part));
      peer.push(places.number(event.peer, event.peerPart));
      type.push(types.number(event.type));
      n.push(event.n);
      cause.push(event.cause);
      detail.push(details.of(event));
    },
    settled(step, node) {
      states.settled(step, node);
    },
    finish(ends, marks, read = 'finish', tables = 'finish') {
      return {
        nodes,
        places: [...places.list],
        types: [...types.list],
        length: at.length,
        ends,
        at: at[read](),
        kind: kind[read](),
        place: place[read](),
        peer: peer[read](),
        type: type[read](),
        n: n[read](),
        cause: cause[read](),
        detail: detail[read](),
        details: details.finish(tables),
        states: states.finish(read),
        values: values.finish(tables),
        texts: texts.finish(tables),
        marks: Uint32Array.from(marks.flatMap(splitCheckpoint)),
      };
    },
  };
}

function widen(narrow: Column<Times>): Column<Times> {
  const wide = new Column<Times>((length) => new Float64Array(length));
  wide.append(narrow.view());
  return wide;
}

function splitCheckpoint({ event, hash }: HashCheckpoint): number[] {
  return [event, Number.parseInt(hash.slice(0, 8), 16), Number.parseInt(hash.slice(8), 16)];
}

/** Interns locations without concatenating node and part on every lookup. */
class Locations {
  private readonly names = new Names();
  private readonly known = createNameTable<NameTable<number>>();
  readonly list = this.names.list;

  private empty: number | null = null;

  number(node: string, part: string): number {
    if (node === '' && part === '') return (this.empty ??= this.names.number(''));
    const parts = (this.known[node] ??= createNameTable());
    return (parts[part] ??= this.names.number(formatLocation(node, part)));
  }
}
