/** Tests of transactions and locks with two or three clients, following PostgreSQL's manual. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { playNodes, puppet } from '../../../shared/zeromq/testing/puppet.ts';
import { connect, connections, disconnect, execute, postgres } from './index.ts';

const takes = { low: ms(50), high: ms(50) };
const create = (query, more = {}) => ({ type: 'CREATE TABLE', query, takes, ...more });
const exists = (table) => ({ type: 'SELECT EXISTS', table });
const insert = (row) => ({ type: 'INSERT', row });
const COMMIT = { type: 'COMMIT' };

/** @returns one line per reply: its time in ms, the client and the result */
function collectReplies(clients, script = []) {
  const nodes = Object.entries(clients).map(([who, acts]) =>
    puppet(
      who,
      [connections('DB', 6)],
      acts.map(([time, statement]) => [time, execute(who, statement)]),
    ),
  );
  return playNodes([...nodes, postgres('DB')], script, 1000)
    .filter(({ kind, type, peerPart }) => `${kind} ${type} ${peerPart}` === 'call result program')
    .map(({ node, at: time, data: { value, error } }) => {
      return `${time / 1000} ${node} ${error || JSON.stringify(value)}`;
    });
}

describe('a table', () => {
  it('becomes visible to others at the commit', () => {
    const replies = collectReplies({
      A: [
        [0, create('Q')],
        [60, COMMIT],
      ],
      B: [
        [20, exists('Q')],
        [55, exists('Q')],
        [70, exists('Q')],
      ],
    });
    expect(replies.filter((one) => one.includes('B'))).toEqual([
      '22 B false',
      '57 B false',
      '72 B true',
    ]);
  });

  it('is created once: a second attempt waits for the first, then fails', () => {
    expect(
      collectReplies({
        A: [
          [0, create('Q')],
          [80, COMMIT],
        ],
        B: [[10, create('Q')]],
      }),
    ).toEqual(['52 A null', '82 A null', '82 B relation "Q" already exists']);
  });

  it('is dropped only when no open transaction is reading it', () => {
    const replies = collectReplies({
      A: [
        [0, create('Q')],
        [55, COMMIT],
      ],
      B: [
        [60, { ...create('P'), reads: ['Q'] }],
        [150, COMMIT],
      ],
      C: [[70, { type: 'DROP TABLE', table: 'Q' }]],
    });
    expect(replies.slice(2)).toEqual(['112 B null', '152 B null', '152 C null']);
  });
});

describe('a row with a unique key', () => {
  it('blocks a second insert, and rejects it once the first commits', () => {
    expect(
      collectReplies({
        A: [
          [0, insert('Q')],
          [50, COMMIT],
        ],
        B: [[10, insert('Q')]],
      }),
    ).toEqual(['2 A null', '52 A null', '52 B duplicate key value violates unique constraint']);
  });

  it('is rolled back when its transaction’s connection breaks', () => {
    const replies = collectReplies({ A: [[0, insert('Q')]], B: [[10, insert('Q')]] }, [
      at(ms(40), crash('A')),
    ]);
    expect(replies[0]).toBe('2 A null');
    expect(replies[1]).toMatch(/^4\d\.?\d* B null$/);
  });
});

it('the pool never lends more connections than it has', () => {
  const acts = [
    [0, connect('Q1')],
    [1, connect('Q2')],
    [2, connect('Q3')],
    [30, disconnect('Q1')],
  ];
  const events = playNodes([puppet('A', [connections('DB', 2)], acts), postgres('DB')], [], 100);
  const facts = events.filter(({ kind }) => kind === 'fact');
  expect(facts.map(({ type, data: { by } }) => `${type} ${by}`)).toEqual([
    'holds Q1',
    'holds Q2',
    'wants Q3',
    'releases Q1',
    'holds Q3',
  ]);
});
