import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseMermaid, toShownText } from '../../../testing/mermaid.ts';
import { buildRecordingFile, openRecording } from '../../../testing/histories/recording-file.ts';
import { toInputFile } from '../../imports/given.ts';
import { openFiles } from '../../open/open.ts';
import { findFailure, writeMermaid } from './write.ts';

const open = (events, head = {}) => openRecording(buildRecordingFile(events, head));
const toLines = ({ text }) => text.split('\n').map((line) => line.trim());

function message(id, from, to, at, more = {}) {
  const { arrives = at + 1, kind = 'deliver', why, ...sent } = more;
  return [
    { at, kind: 'send', node: from, peer: to, type: `m${id}`, id: `s${id}`, ...sent },
    { at: arrives, kind, node: to, cause: `s${id}`, id: `d${id}`, why },
  ];
}

describe('a view', () => {
  const recording = open([
    { at: 0, kind: 'partition', data: { type: 'groups', groups: [['a', 'b'], ['c']] } },
    ...message(1, 'a', 'b', 10, { arrives: 40, data: { term: 2 } }),
    ...message(2, 'a', 'b', 20),
    ...message(3, 'b', 'a', 50, { type: 'read_ok', data: { in_reply_to: 2 } }),
    ...message(4, 'a', 'c', 60, { kind: 'lose', why: 'partition' }),
    { at: 70, kind: 'crash', node: 'b' },
    { at: 80, kind: 'heal' },
    ...message(5, 'c', 'a', 90),
  ]);

  test('lists messages by arrival, with replies, losses and faults', async () => {
    const exported = writeMermaid(recording, { view: {} });
    expect(toLines(exported).slice(4, -1)).toEqual([
      'Note over L1,L3: partition: a, b | c',
      'L1->>L2: m2',
      'L1->>L2: m1 (term: 2) (overtaken)',
      'L2-->>L1: read_ok',
      'L1-xL3: m4 (lost: partition)',
      'Note over L2: b crashes',
      'Note over L1,L3: all partitions heal',
      'L3->>L1: m5',
    ]);
    expect((await parseMermaid(exported.text)).participants).toEqual(['a', 'b', 'c']);
  });

  test('keeps to its time and lanes, and names the faults that are in effect', () => {
    const exported = writeMermaid(recording, { view: { from: 15, until: 61, lanes: [1, 0] } });
    expect(toLines(exported).slice(1, -1)).toEqual([
      'participant L1 as b',
      'participant L2 as a',
      'Note over L1,L2: partition: a, b | c (earlier)',
      'L2->>L1: m2',
      'L2->>L1: m1 (term: 2) (overtaken)',
      'L1-->>L2: read_ok',
    ]);
    expect(exported.notes[0]).toContain('Left out: 1 message (');
    expect(writeMermaid(recording, { view: { from: 85 } }).text).not.toContain('partition');
    expect(writeMermaid(recording, { view: { until: 15 } }).text).toContain('L1-)L2: m1');
  });

  test('without events is still a diagram', async () => {
    const { text } = writeMermaid(recording, { view: { from: 1, until: 2, lanes: [] } });
    expect((await parseMermaid(text)).statements.at(-1).message).toContain('No event');
  });
});

describe('a long run', () => {
  const events = Array.from({ length: 300 }, (_, n) => message(n, 'a', 'b', 10 * n)).flat();
  const witness = ['s5', 'd290'];
  const verdicts = [{ claim: 'in-order', outcome: 'violated', sentence: 'It broke.', witness }];
  const recording = open(events, { verdicts });
  const listArrows = ({ text }) => text.match(/(?<=->>L2: )m\d+/g);

  test('is cut after 100 messages, and says so', () => {
    const exported = writeMermaid(recording, { view: {} });
    expect(listArrows(exported)).toEqual(Array.from({ length: 100 }, (_, n) => `m${n}`));
    expect(exported.notes[0]).toContain('Left out: 200 messages');
  });

  test('keeps the whole witness, and ends with the verdict', () => {
    const exported = writeMermaid(recording, { verdict: findFailure(recording) });
    expect(listArrows(exported)).toEqual(['m5', 'm290']);
    expect(exported.text).toContain('in-order: violated. It broke.');
    expect(exported.notes[0]).toContain('Left out: 284 messages');
  });
});

describe('an imported file', () => {
  async function draw(text) {
    const { recording } = openFiles([toInputFile('file', Buffer.from(text))]).value.convert(
      {},
    ).value;
    const verdict = findFailure(recording);
    const exported = writeMermaid(recording, verdict ? { verdict } : { view: {} });
    await parseMermaid(exported.text);
    return toLines(exported).filter((line) => !line.startsWith('participant'));
  }

  test('of operations has the calls on the failing key, and marks the culprit', async () => {
    const call = (process, f, input, output = input) =>
      `{:process ${process} :type :invoke :f :${f} :value ${input}}
       {:process ${process} :type :ok :f :${f} :value ${output}}`;
    const calls = [
      call(0, 'write', '[7 1]'),
      call(1, 'write', '[8 5]'),
      call(0, 'cas', '[7 [1 2]]'),
    ];
    const lines = await draw([...calls, call(1, 'read', '[7 nil]', '[7 1]')].join('\n'));
    expect(lines.slice(1, -2).filter((line) => line !== 'end')).toEqual([
      'L1->>L3: write 1',
      'L3-->>L1: write 1: ok',
      'L1->>L3: cas 1 → 2',
      'L3-->>L1: cas 1 → 2: ok',
      expect.stringMatching(/^rect /),
      'L2->>L3: read',
      expect.stringMatching(/^rect /),
      'L3-->>L2: read: returns 1',
    ]);
    expect(lines.at(-2)).toContain('Key 7 is not linearizable');
  });

  test('of spans has durations, calls and replies', async () => {
    const span = (id, service, kind, timestamp, duration, more) => {
      const localEndpoint = { serviceName: service };
      return {
        traceId: 'a1',
        id,
        name: `op${id}`,
        kind,
        timestamp,
        duration,
        localEndpoint,
        ...more,
      };
    };
    const server = span('2', 'db', 'SERVER', 2000, 3000, {
      parentId: '1',
      tags: { error: 'full' },
    });
    const lines = await draw(JSON.stringify([span('1', 'web', 'CLIENT', 1000, 9000), server]));
    expect(lines.slice(1, -1)).toEqual([
      'Note over L1: op1 (9 ms)',
      expect.stringMatching(/^L1->>L2: /),
      'Note over L2: op2 (3 ms, failed: full)',
      expect.stringMatching(/^L2-->>L1: /),
    ]);
  });

  test('with vector clocks has each entry’s text once, and steps for times', async () => {
    const lines = await draw('a {"a":1} starts\na {"a":2} asks b\nb {"a":2,"b":1} hears a\n');
    expect(lines.slice(1, -1)).toEqual([
      'Note over L1: starts',
      'L1->>L2: asks b',
      'Note over L2: hears a',
    ]);
    expect(lines.at(-1)).toMatch(/from step \d/);
  });
});

test('text from a file stays text for Mermaid’s parser', async () => {
  const pieces = [
    ...['%%{init: {"theme": "dark"}}%%', '%%', '#59;', '#', ';', '&lt;', '<br/>', '<b a="1">'],
    ...['$$x$$', '```', '\n', '\r', '\u2028', 'wrap:', ':nowrap:', ':', 'style a:#f', 'classDef'],
    ...['end', 'Note over', ' as ', 'title', '->>', '-x', '@{', '}', '---', '\\n', ' ', 'é', '😀'],
    ...['\ufb02°°60¶ß', 'link L1: x @ javascript:alert(1)', '"', '+', '()', ','],
  ];
  const awkward = fc
    .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 3 })
    .map((some) => some.join(''));
  const property = fc.property(awkward, async (text) => {
    const name = text.replace(/[\n\r]/g, ' ');
    const recording = open(
      [
        ...message(1, name, 'other', 0, { type: name }),
        { at: 5, kind: 'note', node: 'other', data: text, id: 'n' },
      ],
      { verdicts: [{ claim: 'c', outcome: 'violated', sentence: text, witness: ['s1', 'n'] }] },
    );
    const exported = writeMermaid(recording, { verdict: findFailure(recording) });
    const { participants, statements, config } = await parseMermaid(exported.text);
    expect([config, participants.length, statements.length]).toEqual([{}, 2, 4]);
    expect(statements.filter(({ wrap }) => wrap)).toEqual([]);
    const whole = text.replace(/\s+/g, ' ').trim() || '(blank)';
    for (const parsed of [participants[0], statements[0].message, statements[1].message]) {
      expect(parsed).not.toMatch(/[<>&$`]/);
      const shown = toShownText(parsed);
      expect(shown).toBe(shown.endsWith('…') ? `${whole.slice(0, shown.length - 1)}…` : whole);
    }
  });
  await fc.assert(property, { numRuns: 120, examples: pieces.map((piece) => [piece]) });
});
