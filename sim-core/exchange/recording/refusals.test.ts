/** What is wrong with a recording is said with its place, and with what was perhaps meant. */
import { describe, expect, it } from 'vitest';
import { fileOf, opened, type Written } from '../../testing/recording-file.ts';
import { readRecording } from './read.ts';
import { LARGEST_RECORDING } from './recording.ts';

const SEND = { at: 0, kind: 'send', node: 'A', id: 'm1', peer: 'B', type: 'put' };
const DELIVER = { at: 5, kind: 'deliver', node: 'B', cause: 'm1' };
const NOTE = { at: 5, kind: 'note', node: 'B', data: 'it is so' };

describe('a file is refused that is', () => {
  const format = 'its “format” should be “lightcone-recording”, and is';
  it.each([
    ['no object', '[]', `This is no recording: ${format} nothing.`],
    [
      'a history',
      '{"format":"lightcone-history"}',
      `This is no recording: ${format} “lightcone-history”.`,
    ],
    ['cut off', '{"a":', 'Line 1, column 6: a value was expected, and here the text ends.'],
    [
      'of a later version',
      '{"format":"lightcone-recording","version":2}',
      'Recordings of version 1 can be read, and not 2.',
    ],
    [
      'without events',
      '{"format":"lightcone-recording","version":1}',
      'In the recording, “events” is missing.',
    ],
    [
      'of other links',
      fileOf([], { links: 'tcp' }),
      'In the recording, “links” should be “ordered” or “unordered”, not “tcp”.',
    ],
    ['of one node twice', fileOf([], { nodes: ['A', 'A'] }), 'Node 1: “A” is there twice.'],
    [
      'of a node without a name',
      fileOf([], { nodes: [{ nme: 'A' }] }),
      'Node 0: “name” is missing; is it “nme”?',
    ],
    [
      'of nodes that it does not list',
      fileOf([SEND, DELIVER], { nodes: ['A', 'b1'] }),
      'Event 0, on line 5: the “nodes” of the recording have no “B”; did you mean “A”?',
    ],
  ])('%s', (_, text, sentence) => refuse(text, sentence));

  it('too large', () => {
    refuse(' '.repeat(LARGEST_RECORDING + 1), /^A recording has at most 50000000 bytes, and /);
  });
});

describe('an event is refused, by its number and its line,', () => {
  it.each<readonly [Written, string]>([
    [{ at: 1 }, 'an event should have a “kind”, such as “send” or “note”.'],
    [{ ...SEND, kind: 'sent' }, 'there is no kind of event “sent”. Did you mean “send”?'],
    [
      { ...SEND, kind: 'receive' },
      'there is no kind of event “receive”. Most logs have send, deliver, lose, begin, end and ',
    ],
    [{ ...NOTE, at: 'noon' }, '“at” should be a number or an ISO 8601 date and time, not “noon”.'],
    [{ ...NOTE, at: 5e9 }, 'that is 5000 s after the beginning; a recording is at most '],
    [{ at: 1, kind: 'note', nod: 'A', data: '' }, '“node” is missing; is it “nod”?'],
    [{ ...NOTE, node: '' }, '“node” should be a name of 1 to 200 characters, not “”.'],
    [SEND, 'event 0 has the “id” “m1” already.'],
    [
      { ...DELIVER, node: 'C' },
      '“m1” was sent to “B”, and not to “C”. A message to several nodes ',
    ],
    [
      { ...DELIVER, cause: 'm2' },
      'no “send” has the “id” “m2”; then “deliver” should have a “type”.',
    ],
    [{ at: 5, kind: 'deliver', node: 'B' }, '“deliver” should have a “cause”: the “id” of its '],
    [{ ...NOTE, id: 7, cause: '7' }, 'its cause, event 1, can only have happened after it.'],
    [{ at: 5, kind: 'end', node: 'A', outcome: 'ok' }, '“type” is missing: A has called nothing.'],
    [
      { at: 5, kind: 'partition', data: { type: 'goups' } },
      'There is no wall “goups”. Did you mean ',
    ],
    [{ at: 5, kind: 'heal', state: 'well' }, 'a state belongs to a node, and “node” is missing.'],
    [{ ...NOTE, states: { 'a\nb': {} } }, 'a part has its name on one line, unlike “a'],
    [
      { at: 5, kind: 'fact', node: 'A', type: 'leads', data: {} },
      'the “data” of the fact “leads” should have a “term”.',
    ],
  ])('%j', (event, sentence) => {
    const place = 'Event 1, on line 6: ';
    const found = readRecording(fileOf([SEND, event]));
    expect(found.ok ? '' : found.error.slice(0, place.length + sentence.length)).toBe(
      place + sentence,
    );
  });

  it('if it is the cause of its own cause', () => {
    const back = { at: 6, kind: 'send', node: 'B', id: 'm2', peer: 'A', type: 'reply' };
    const early = { at: 0, kind: 'deliver', node: 'A', cause: 'm2' };
    refuse(
      fileOf([early, SEND, DELIVER, back]),
      'Event 0, on line 5: its cause, event 3, can only have happened after it.',
    );
  });
});

it.each<readonly [Written, string]>([
  [{ outcome: 'fails' }, '“outcome” should be “holds”, “violated” or “unknown”, not “fails”.'],
  [{ witness: ['m7'] }, 'no event has the “id” “m7”.'],
  [{ evidence: { orders: [{ steps: [{ begun: 1 }] }] } }, '“words” is missing.'],
])('a verdict is refused: %j', (fields, sentence) => {
  const verdict = { claim: 'all-is-well', outcome: 'holds', sentence: 'It is.', ...fields };
  refuse(fileOf([SEND], { verdicts: [verdict] }), `Verdict 0: ${sentence}`);
});

it('an unknown field is ignored, and reported once', () => {
  const events = [{ ...SEND, caues: 1 }, DELIVER, { ...NOTE, thread: 7 }, { ...NOTE, thread: 8 }];
  expect(opened(fileOf(events, { exporter: 'me' })).notices).toEqual([
    'The recording: a recording has no field “exporter”. It is ignored.',
    'Event 0, on line 5: “send” has no field “caues”; did you mean “cause”? It is ignored.',
    'Event 2, on line 7: “note” has no field “thread”. It is ignored, here and in 1 other place.',
  ]);
});

function refuse(text: string, sentence: string | RegExp): void {
  const error = typeof sentence === 'string' ? sentence : expect.stringMatching(sentence);
  expect(readRecording(text)).toEqual({ ok: false, error });
}
