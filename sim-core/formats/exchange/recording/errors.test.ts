/** Error messages for invalid recordings, with positions and spelling suggestions. */
import { describe, expect, it } from 'vitest';
import {
  buildRecordingFile,
  openRecording,
  type JsonFields,
} from '../../../testing/histories/recording-file.ts';
import { readRecording } from './read.ts';
import { MAX_RECORDING_BYTES } from './recording.ts';

const SEND = { at: 0, kind: 'send', node: 'A', id: 'm1', peer: 'B', type: 'put' };
const DELIVER = { at: 5, kind: 'deliver', node: 'B', cause: 'm1' };
const NOTE = { at: 5, kind: 'note', node: 'B', data: 'it is so' };

describe('a file is rejected if it', () => {
  const format = 'its “format” must be “lightcone-recording”, not';
  it.each([
    ['is not an object', '[]', 'This file is not a recording: “format” is missing.'],
    [
      'is a history',
      '{"format":"lightcone-history"}',
      `This file is not a recording: ${format} “lightcone-history”.`,
    ],
    ['is truncated', '{"a":', 'Line 1, column 6: a value was expected, but the input ends here.'],
    [
      'has a later version',
      '{"format":"lightcone-recording","version":2}',
      'The “version” of a recording must be 1, not 2.',
    ],
    [
      'has no events',
      '{"format":"lightcone-recording","version":1}',
      'In the recording, “events” is missing.',
    ],
    [
      'has an unknown link type',
      buildRecordingFile([], { links: 'tcp' }),
      'In the recording, “links” must be “ordered”, “fifo” or “unordered”, not “tcp”.',
    ],
    [
      'lists a node twice',
      buildRecordingFile([], { nodes: ['A', 'A'] }),
      'Node 1: “A” is listed twice.',
    ],
    [
      'has a node without a name',
      buildRecordingFile([], { nodes: [{ nme: 'A' }] }),
      'Node 0: “name” is missing. Is “nme” a typo?',
    ],
    [
      'uses an unlisted node',
      buildRecordingFile([SEND, DELIVER], { nodes: ['A', 'b1'] }),
      'Event 0, on line 5: “B” is not listed in “nodes”. Did you mean b1 or A?',
    ],
  ])('%s', (_, text, message) => expectError(text, message));

  it('is too large', () => {
    expectError(
      ' '.repeat(MAX_RECORDING_BYTES + 1),
      /^This recording has 50000001 bytes\. The limit is 50000000\.$/,
    );
  });
});

describe('an event is rejected with its index and line', () => {
  it.each<readonly [JsonFields, string]>([
    [{ at: 1 }, '“kind” is missing. Use a kind such as “send” or “note”.'],
    [{ ...SEND, kind: 'sent' }, 'unknown event kind “sent”. Did you mean send, end or fact?'],
    [
      { ...SEND, kind: 'receive' },
      'unknown event kind “receive”. Did you mean deliver, resume or begin? Most logs use send, ',
    ],
    [{ ...NOTE, at: 'noon' }, '“at” must be a number or an ISO 8601 date and time, not “noon”.'],
    [
      { ...NOTE, at: 5e9 },
      'the time is 1 h 23 min 20 s after the start, but a recording may last at most ',
    ],
    [{ at: 1, kind: 'note', nod: 'A', data: '' }, '“node” is missing. Is “nod” a typo?'],
    [{ ...NOTE, n: -1 }, '“n” must not be negative.'],
    [{ ...NOTE, node: '' }, '“node” must be a name of 1 to 200 characters, not “”.'],
    [SEND, 'event 0 already has the “id” “m1”.'],
    [{ ...DELIVER, node: 'C' }, '“m1” was sent to “B”, not to “C”. A message to several nodes '],
    [{ ...DELIVER, cause: 'm2' }, 'no “send” has the “id” “m2”, so this “deliver” needs a “type”.'],
    [{ at: 5, kind: 'deliver', node: 'B' }, '“deliver” needs a “cause” (the “id” of its '],
    [
      { ...NOTE, id: 7, cause: '7' },
      'its cause, event 1, can only happen after it. The events form a cycle.',
    ],
    [
      { at: 5, kind: 'end', node: 'A', outcome: 'ok' },
      '“type” is missing, and A has no open operation to end.',
    ],
    [
      { at: 5, kind: 'partition', data: { type: 'goups' } },
      'Unknown partition “goups”. Did you mean ',
    ],
    [
      { at: 5, kind: 'heal', state: 'well' },
      '“node” is missing. An event that sets state needs one.',
    ],
    [{ ...NOTE, states: { 'a\nb': {} } }, 'the part name “a'],
    [
      { at: 5, kind: 'fact', node: 'A', type: 'leads', data: {} },
      '“term” is missing from the “data” of the fact “leads”.',
    ],
  ])('%j', (event, message) => {
    const position = 'Event 1, on line 6: ';
    const result = readRecording(buildRecordingFile([SEND, event]));
    expect(result.ok ? '' : result.error.slice(0, position.length + message.length)).toBe(
      position + message,
    );
  });

  it('if it is the cause of its own cause', () => {
    const back = { at: 6, kind: 'send', node: 'B', id: 'm2', peer: 'A', type: 'reply' };
    const early = { at: 0, kind: 'deliver', node: 'A', cause: 'm2' };
    expectError(
      buildRecordingFile([early, SEND, DELIVER, back]),
      'Event 0, on line 5: its cause, event 3, can only happen after it. The events form a cycle.',
    );
  });
});

it.each<readonly [JsonFields, string]>([
  [{ outcome: 'fails' }, '“outcome” must be “holds”, “violated” or “unknown”, not “fails”.'],
  [{ witness: ['m7'] }, 'no event has the “id” “m7”.'],
  [{ evidence: { orders: [{ steps: [{ begun: 1 }] }] } }, '“words” is missing.'],
])('a verdict is rejected: %j', (fields, message) => {
  const verdict = { claim: 'all-is-well', outcome: 'holds', sentence: 'It is.', ...fields };
  expectError(buildRecordingFile([SEND], { verdicts: [verdict] }), `Verdict 0: ${message}`);
});

it('an unknown field is ignored, and reported once', () => {
  const events = [{ ...SEND, caues: 1 }, DELIVER, { ...NOTE, thread: 7 }, { ...NOTE, thread: 8 }];
  expect(openRecording(buildRecordingFile(events, { exporter: 'me' })).notices).toEqual([
    'The recording: a recording has no field “exporter”. It is ignored.',
    'Event 0, on line 5: “send” has no field “caues”. Did you mean cause, label or states? It is ' +
      'ignored.',
    'Event 2, on line 7: “note” has no field “thread”. It is ignored, here and in 1 other place.',
  ]);
});

function expectError(text: string, message: string | RegExp): void {
  const error = typeof message === 'string' ? message : expect.stringMatching(message);
  expect(readRecording(text)).toMatchObject({ ok: false, error });
}
