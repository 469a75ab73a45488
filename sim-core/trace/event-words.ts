/** Describes an event in full, as part of a sentence: "at 7.204 ms, server handles put". */
import { fieldsOf } from '../base/fields.ts';
import { timeWords } from '../base/time.ts';
import type { EventKind, TraceEvent } from './event.ts';

export function eventWords(event: TraceEvent): string {
  return `at ${timeWords(event.at)}, ${WORDS[event.kind](event)}${describeData(event)}`;
}

type Words = (event: TraceEvent) => string;

const WORDS: Readonly<Record<EventKind, Words>> = {
  start: ({ node }) => `${node} starts`,
  crash: ({ node }) => `${node} crashes`,
  restart: ({ node }) => `${node} restarts`,
  pause: ({ node }) => `${node} is paused`,
  resume: ({ node }) => `${node} resumes`,
  take: (event) => `${place(event)} starts processing ${event.type}`,
  step: (event) => `${place(event)} handles ${event.type}`,
  call: (event) => `${place(event)} passes ${event.type} to ${event.peerPart}`,
  send: (event) => `${event.node} sends ${message(event)} to ${event.peer}`,
  deliver: (event) => `${event.node} receives ${message(event)} from ${event.peer}`,
  lose: (event) =>
    `${underway(event)} is ${event.why === 'you' ? 'dropped' : 'lost'} ${describeReason(event)}`,
  duplicate: (event) => `${underway(event)} is duplicated`,
  delay: (event) => `${underway(event)} is delayed ${describeReason(event)}`,
  timerSet: (event) => `${place(event)} sets its timer ${event.type}`,
  timerFired: (event) => `the timer ${event.type} of ${place(event)} fires`,
  timerCancelled: (event) => `${place(event)} cancels its timer ${event.type}`,
  persist: (event) => `${place(event)} writes to disk`,
  synced: (event) => `the write of ${place(event)} is synced to disk`,
  open: (event) => `${place(event)} is opened`,
  close: (event) => `${place(event)} is closed`,
  begin: ({ node, type }) => `${node} calls ${type}`,
  end: ({ node, type, why }) => `${node}’s ${type} ends: ${why}`,
  fact: (event) => `${place(event)} reports ${event.type}`,
  note: (event) => `${place(event)} logs a note`,
  partition: () => 'a partition starts',
  heal: () => 'all partitions heal',
  clog: () => 'links are clogged',
  unclog: () => 'links are unclogged',
  linkDown: ({ node, peer }) => `the connection between ${node} and ${peer} breaks`,
  linkUp: ({ node, peer }) => `${node} and ${peer} reconnect`,
  weather: () => 'the network conditions change',
  clock: ({ node }) => `the clock of ${node} changes`,
  slowSync: ({ node }) => `the disk of ${node} changes speed`,
  liveness: () => 'the core nodes recover, and all other faults become permanent',
  blocked: (event) => `${place(event)} blocks in ${event.type}`,
  unblocked: (event) => `${place(event)} is unblocked`,
  bound: ({ why }) => `the run is cut off (${why})`,
};

function place({ node, part }: TraceEvent): string {
  return part === '' ? node : `${node}/${part}`;
}

/** "put 1", "put 1, copy 2". Message numbers are shown from 1. */
function message({ type, n, copy }: TraceEvent): string {
  return `${type} ${n + 1}${copy === 0 ? '' : `, copy ${copy}`}`;
}

function underway(event: TraceEvent): string {
  return `${message(event)} from ${event.peer} to ${event.node}`;
}

function describeData({ kind, data, text }: TraceEvent): string {
  const { length, ...others } = fieldsOf(data);
  if (kind === 'timerSet' && typeof length === 'number' && Object.keys(others).length === 0) {
    return ` for ${timeWords(length)}`;
  }
  return text === '' || text === '{}' ? '' : ` ${text}`;
}

function describeReason({ why }: TraceEvent): string {
  return why === 'you' ? 'by hand' : `(${why})`;
}
