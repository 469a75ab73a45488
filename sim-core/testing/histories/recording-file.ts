/** Helpers that build and read recording files as other programs would write them. */
import type { Json } from '../../base/json.ts';
import { readRecording } from '../../formats/exchange/recording/read.ts';
import type { Recording } from '../../formats/exchange/recording/recording.ts';

export interface JsonFields {
  readonly [field: string]: Json;
}

/** The events start on line 5, one per line. */
export function buildRecordingFile(events: readonly Json[], head: JsonFields = {}): string {
  const lines = events.map((event) => JSON.stringify(event)).join(',\n');
  const others = JSON.stringify(head).slice(1, -1);
  const rest = others === '' ? '' : `${others}, `;
  return `{ "format": "lightcone-recording",\n"version": 1,\n${rest}"events":\n[\n${lines}\n]}`;
}

export function openRecording(text: string): Recording {
  const found = readRecording(text);
  if (!found.ok) throw new Error(found.error);
  return found.value;
}

/** By default, a file of 48 MB with 464,000 events, just under the size limit. */
export function largeRecording(rounds = 116_000): string {
  return buildRecordingFile(Array.from({ length: rounds }, (_, number) => round(number)).flat());
}

/** One AppendEntries round trip between the leader and a follower. */
function round(number: number): Json[] {
  const at = 800 * number;
  const leader = 'S1';
  const follower = `S${2 + (number % 4)}`;
  const entry = { index: number, term: 3, command: { key: `x${number % 100}`, value: number } };
  const message = { kind: 'send', type: 'AppendEntries', data: { term: 3, entries: [entry] } };
  return [
    { ...message, at, node: leader, peer: follower, id: 2 * number },
    {
      at: at + 300,
      kind: 'deliver',
      node: follower,
      cause: 2 * number,
      variables: { last: number },
    },
    { at: at + 350, kind: 'send', node: follower, peer: leader, id: 2 * number + 1, type: 'Reply' },
    { at: at + 700, kind: 'deliver', node: leader, cause: 2 * number + 1 },
  ];
}
