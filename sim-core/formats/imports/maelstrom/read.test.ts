import { describe, expect, it } from 'vitest';
import { assert } from '../../../base/assert.ts';
import { FressianWriter } from '../../../testing/histories/fressian-writer.ts';
import {
  createLostBroadcast,
  writeHistory,
  writeJournal,
  type TestEntry,
  type TestMessage,
} from '../../../testing/histories/maelstrom-run.ts';
import type { Draft } from '../draft.ts';
import { readRun } from './read.ts';

const RUN = createLostBroadcast();
const NO_FILES = { history: null, results: null, journals: [] };
const READ: readonly TestEntry[] = [
  [10, 0, 'invoke', 'read', 'nil'],
  [50, 0, 'ok', 'read', '[]'],
];
const REQUEST: TestMessage = [10, 11, 'c5', 'n0', { type: 'read', msg_id: 1 }];
const REPLY: TestMessage = [48, 49, 'n0', 'c5', { type: 'read_ok', in_reply_to: 1 }];
const ignore = (): void => {};

describe('a Maelstrom run', () => {
  it('joins messages and operations on one clock, with their causes and requests', () => {
    const draft = convert(RUN);
    expect(listMessages(draft)).toEqual([
      '10 p0 send broadcast, after begin broadcast [c3 #1]',
      '11 n0 deliver broadcast, after send broadcast [c3 #1]',
      '12 n0 send gossip, perhaps after deliver broadcast',
      '13 n1 lose gossip (partition), after send gossip',
      '13 n0 send broadcast_ok, after deliver broadcast [c3 #1]',
      '14 p0 deliver broadcast_ok, after send broadcast_ok [c3 #1]',
      '30 p1 send read, after begin read [c2 #1]',
      '31 n1 deliver read, after send read [c2 #1]',
      '33 n1 send read_ok, after deliver read [c2 #1]',
      '34 p1 deliver read_ok, after send read_ok [c2 #1]',
    ]);
    const begins = draft.events.filter(({ kind }) => kind === 'begin');
    expect(begins.map(({ request }) => request)).toEqual(['c3 #1', 'c2 #1']);
    expect(draft.events.find(({ type }) => type === 'gossip')?.data).toEqual({ messages: [7] });
    expect(listLanes(draft)).toBe('n0 n1 p0 p1');
    expect(draft.summary).toContain('checked as a broadcast.');
    expect(draft.summary).toContain('9 sent, 8 received, 1 lost. The counts include the set-up');
    expect(draft).toMatchObject({
      content: 'messages',
      notices: [],
    });
  });

  it('finds the workers when their requests overtake each other', () => {
    const draft = convertRun(
      [
        [10, 0, 'invoke', 'echo', '1'],
        [11, 1, 'invoke', 'echo', '2'],
        [20, 0, 'ok', 'echo', '1'],
        [21, 1, 'ok', 'echo', '2'],
        [30, 0, 'invoke', 'echo', '3'],
        [32, 0, 'ok', 'echo', '3'],
        [40, 1, 'invoke', 'echo', '4'],
        [42, 1, 'ok', 'echo', '4'],
      ],
      [
        [11, 12, 'c1', 'n0', { type: 'second' }],
        [13, 14, 'c2', 'n0', { type: 'first' }],
        [31, 32, 'c2', 'n0', { type: 'third' }],
        [41, 42, 'c1', 'n0', { type: 'fourth' }],
      ],
    );
    const sends = draft.events.filter(({ kind }) => kind === 'send');
    expect(sends.map(({ node, at }) => `${node} ${at / 1000}`).join()).toBe(
      'p1 11,p0 13,p0 31,p1 41',
    );
  });

  it('shows a request that keeps its client’s address as sent by the forwarding server', () => {
    const draft = convertRun(READ, [
      REQUEST,
      [12, 13, 'c5', 'n1', REQUEST[4]],
      [14, 15, 'n1', 'c5', REPLY[4]],
    ]);
    expect(listMessages(draft)).toContain('12 n0 send read, after deliver read [c5 #1]');
    expect(listMessages(draft)).toContain('14 n1 send read_ok, after deliver read [c5 #1]');
    expect(draft.notices).toEqual([]);
  });

  it('keeps clients apart if an operation sends several requests, and sorts the lanes', () => {
    const others = ['seq-kv', 'n10', 'n2'].map((to, n): TestMessage => {
      return [20 + n, 30, 'c5', to, { type: 'poll', msg_id: 2 + n }];
    });
    const draft = convertRun(READ, [REQUEST, ...others]);
    expect(listLanes(draft)).toBe('n0 n2 n10 seq-kv p0 c5');
    expect(draft.notices).toEqual([expect.stringContaining('aligned only approximately')]);
  });

  it('blames a partition only for the links and the time that it blocks', () => {
    const grudge = '[:isolated {"n1" #{"n0"}}]';
    const draft = convertRun(
      [
        READ[0]!,
        [20, ':nemesis', 'info', 'start-partition', grudge],
        [30, ':nemesis', 'info', 'stop-partition', ':network-healed'],
        [45, ':nemesis', 'info', 'start-partition', grudge],
        READ[1]!,
      ],
      [
        REQUEST,
        [15, null, 'n0', 'n1', { type: 'before' }],
        [19.5, null, 'n0', 'n1', { type: 'overtaken' }],
        [22, null, 'n1', 'n0', { type: 'reverse' }],
        [35, null, 'n0', 'n1', { type: 'healed' }],
        REPLY,
        [48.5, null, 'n1', 'n0', { type: 'late' }],
        [48.5, null, 'n0', 'n1', { type: 'blocked' }],
      ],
    );
    const losses = draft.events.filter(({ kind }) => kind === 'lose');
    expect(losses.map(({ type, why }) => `${type}: ${why}`)).toEqual([
      'before: never received',
      'overtaken: partition',
      'reverse: never received',
      'healed: never received',
      'blocked: partition',
    ]);
    expect(draft.summary).toContain('5 lost, 1 in flight');
  });
});

describe('the verdicts of a Maelstrom run', () => {
  it('show a lost value with its broadcast, the lost message and the read', () => {
    const { verdicts, events } = convert(RUN);
    expect(verdicts.map(({ claim }) => claim)).toEqual(['broadcast', 'maelstrom-workload']);
    const { sentence, witness, culprit = -1, outcome } = verdicts[0]!;
    expect(outcome).toBe('violated');
    expect(sentence).toMatch(/broadcast of 7 .* The network lost 1 message that contained 7\.$/);
    expect(witness.map((event) => events[event]!.kind).join()).toBe(
      'begin,end,begin,end,send,lose',
    );
    expect(events[culprit]).toMatchObject({ kind: 'begin', type: 'read', node: 'p1' });
  });

  it('do not take a message’s id for the lost value', () => {
    const journals = writeJournal([REQUEST, [12, null, 'n0', 'n1', { type: 'ping', msg_id: 7 }]]);
    const { verdicts, events } = convert({ ...RUN, journals });
    expect(events.filter(({ kind }) => kind === 'lose')).toHaveLength(1);
    expect(verdicts[0]?.witness).toHaveLength(4);
  });

  it('name the section that differs from the workload', () => {
    const judge = (text: string): string[] =>
      convert({ ...RUN, results: { name: 'results.edn', text } })
        .verdicts.slice(1)
        .map(({ outcome, sentence }) => `${outcome}: ${sentence}`);
    const valid = 'holds: Maelstrom reports the workload result as valid. The whole test is';
    expect(judge('{:perf {:valid? :unknown} :workload {:valid? true} :valid? :unknown}')).toEqual([
      `${valid} undecided because of :perf.`,
    ]);
    expect(judge('{:stats {:valid? false} :workload {:valid? true} :valid? false}')).toEqual([
      `${valid} invalid because of :stats.`,
      'violated: Maelstrom reports the stats result as invalid.',
    ]);
    expect(judge('{:workload {:valid? true} :valid? false}')[1]).toMatch(/^violated: .* overall/);
  });

  it('point at a counter’s wrong final read, and do not check linearizability', () => {
    const history = writeHistory([
      [1, 0, 'invoke', 'add', '2'],
      [2, 0, 'ok', 'add', '2'],
      [3, 0, 'invoke', 'read', 'nil'],
      [4, 0, 'ok', 'read', '0'],
    ]);
    const text =
      '{:workload {:valid? false, :errors (#jepsen.history.Op{:process 0, :value 0}), ' +
      ':acceptable ([2 2] [4 5])}, :valid? false}';
    const { verdicts } = convert({ history, results: { name: 'results.edn', text }, journals: [] });
    expect(verdicts).toMatchObject([{ claim: 'pn-counter', culprit: 2 }, { outcome: 'violated' }]);
  });

  it('come from Lightcone’s checker for a register', () => {
    const history = writeHistory([
      [10, 0, 'invoke', 'write', '[0 1]'],
      [20, 0, 'ok', 'write', '[0 1]'],
      [30, 0, 'invoke', 'read', '[0 nil]'],
      [40, 0, 'ok', 'read', '[0 2]'],
    ]);
    const journals = writeJournal([REQUEST, [30, 31, 'c5', 'n0', { type: 'read', msg_id: 2 }]]);
    const files = { history, journals, results: null };
    const { verdicts, events } = convert(files);
    expect(verdicts[0]?.outcome).toBe('violated');
    expect(events[verdicts[0]?.culprit ?? -1]).toMatchObject({ kind: 'begin', at: 30_000 });
    const source = readMaelstrom(files, ignore);
    expect(source.ok && source.value.toHistory?.({}).ok).toBe(true);
  });
});

describe('an incomplete Maelstrom run', () => {
  it('opens without its history', () => {
    const draft = convert({ ...RUN, history: null });
    expect(listLanes(draft)).toBe('n0 n1 c2 c3');
    expect(draft.events.find(({ kind }) => kind === 'lose')?.why).toBe('never received');
    expect(draft.verdicts).toMatchObject([{ sentence: expect.stringContaining('(1 lost value)') }]);
  });

  it('opens with only empty journal files', () => {
    const draft = convert({ ...RUN, journals: [{ name: '0.fressian', bytes: new Uint8Array() }] });
    expect(draft).toMatchObject({ content: 'history', verdicts: [{ outcome: 'violated' }, {}] });
  });

  it('opens with results that are cut off', () => {
    const draft = convert({ ...RUN, results: { name: 'results.edn', text: '{:perf {' } });
    expect(draft.verdicts).toMatchObject([{ claim: 'broadcast' }]);
    expect(draft.notices).toContainEqual(expect.stringContaining('results.edn cannot be read'));
  });

  it('shows the set-up if nothing else happened', () => {
    const journals = writeJournal([[0, 1, 'c0', 'n0', { type: 'init', msg_id: 1 }]]);
    expect(listLanes(convert({ ...NO_FILES, journals }))).toBe('n0 c0');
  });

  it('claims no loss if a journal file is cut off or missing', () => {
    const [client, ...others] = writeJournal([REQUEST, [12, 13, 'n0', 'n1', {}], REPLY]);
    const server = others[0]!;
    const last = others[1]!;
    const cut = { ...last, bytes: last.bytes.subarray(0, -1) };
    for (const [journals, notice] of [
      [[client!, server, cut], '2.fressian is cut off'],
      [[client!, server], 'some events are missing'],
    ] as const) {
      const draft = convert({ ...NO_FILES, journals });
      expect(draft.summary).toContain('3 sent, 2 received, 1 in flight.');
      expect(draft.notices).toEqual([expect.stringContaining(notice)]);
    }
  });

  it('reads the journal of an early version, whose events have no ids', () => {
    const writer = new FressianWriter();
    for (const [time, type] of ['send', 'recv'].entries()) {
      writer
        .writeTag('ev', 3)
        .writeKeyword(type)
        .write(time * 1e6);
      writer.writeTag('msg', 4).write(0).write('n0').write('n1').write({ type: 'ping' });
    }
    const journals = [{ name: 'net-journal.fressian', bytes: Uint8Array.from(writer.bytes) }];
    expect(listMessages(convert({ ...NO_FILES, journals }))).toEqual([
      '0 n0 send ping',
      '1 n1 deliver ping, after send ping',
    ]);
  });

  it('is refused with the file and the offset of a damaged event, or if it has no events', () => {
    const { name, bytes } = RUN.journals[0]!;
    const journals = [{ name, bytes: Uint8Array.from([...bytes, 1]) }];
    expect(readMaelstrom({ ...RUN, journals }, ignore)).toMatchObject({
      error: expect.stringContaining(`${name}, byte ${bytes.length}: this value is not an event`),
    });
    expect(readMaelstrom({ ...NO_FILES, results: RUN.results }, ignore)).toMatchObject({
      error: expect.stringContaining('Open the whole folder'),
    });
  });
});

function readMaelstrom({ history, ...files }, report) {
  const syntax = 'edn';
  return readRun(
    { ...files, tool: 'maelstrom', log: '', history: history && { ...history, syntax } },
    report,
  );
}

function convert(files): Draft {
  const source = readMaelstrom(files, ignore);
  const conversion = source.ok ? source.value.convert({}, ignore) : source;
  assert(conversion.ok, conversion.ok ? '' : conversion.error);
  return conversion.value.draft;
}

function convertRun(entries: readonly TestEntry[], messages: readonly TestMessage[]): Draft {
  return convert({
    history: writeHistory(entries),
    journals: writeJournal(messages),
    results: null,
  });
}

function listLanes({ nodes }: Draft): string {
  return nodes.map(({ name }) => name).join(' ');
}

function listMessages({ events }: Draft): string[] {
  return events.flatMap(({ at, node, kind, type, peer, why, cause = -1, guessed, request }) => {
    const from = events[cause];
    const reason = from ? `, ${guessed ? 'perhaps ' : ''}after ${from.kind} ${from.type}` : '';
    const ending = `${why ? ` (${why})` : ''}${reason}${request ? ` [${request}]` : ''}`;
    return peer ? [`${(at / 1000) % 1000} ${node} ${kind} ${type}${ending}`] : [];
  });
}
