/**
 * Known-answer tests. The query state machine and the HTTP status codes must match the originals
 * row by row.
 */
import { describe, expect, it } from 'vitest';
import { sequencesIn } from '../locks/testing/known-answers.ts';
import { redis, redisClient, redisServer } from '../redis/index.ts';
import { playNodes, puppet } from '../zeromq/testing/puppet.ts';
import { getAnswer, pollAnswer, RUN_ANSWER, startsWork } from './http.ts';
import { EVENTS, next } from './query-state.ts';
import { queryScripts, stateKey } from './scripts.ts';
import { HTTP_ANSWERS, SEQUENCES, TRANSITIONS } from './testing/known-answers.ts';

const rows = (table) =>
  table
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/\s+/));

it.each(rows(TRANSITIONS))(
  '%s: each event makes its transition or is rejected',
  (state, ...ways) => {
    const told = ways
      .join(' ')
      .split(', ')
      .map((way) => way.split(' '));
    for (const event of EVENTS) {
      expect(next(state, event), event).toBe(told.find(([name]) => name === event)?.[1] ?? null);
    }
  },
);

it.each(rows(HTTP_ANSWERS))('%s: run %s and %s, poll %s, get %s', (state, run, does, poll, get) => {
  expect(RUN_ANSWER).toBe(Number(run));
  expect(startsWork(state)).toBe(does === 'starts');
  expect([pollAnswer(state), getAnswer(state)]).toEqual([Number(poll), Number(get)]);
});

describe('in Redis', () => {
  const EVAL = (script) => redis({ type: 'EVAL', script, keys: ['Q'], args: [] });
  const FAULTS = {
    '! flush': [redis({ type: 'FLUSHDB' })],
    '! half-built': [redis({ type: 'SET', key: stateKey('Q'), value: 'known' })],
  };

  it.each(sequencesIn(SEQUENCES))('$name', ({ steps }) => {
    const met = new Set();
    // The flag is false for commands whose replies the table omits: creating a machine object, and
    // faults.
    const asked = steps.flatMap(([said]) => {
      if (FAULTS[said]) return FAULTS[said].map((one) => ['fault', one, false]);
      const [who, event] = said.split(' ');
      const makes = !met.has(who);
      met.add(who);
      const made = makes ? [[who, EVAL('look'), false]] : [];
      return event === 'look' ? [[who, EVAL('look'), true]] : [...made, [who, EVAL(event), true]];
    });
    const isInRedis = steps[0][0] === '! half-built';
    const names = [...new Set(asked.map(([who]) => who))];
    const clients = names.map((name) => {
      const acts = asked.flatMap(([who, one], place) =>
        who === name ? [[3 * place + 1, one]] : [],
      );
      return puppet(name, [redisClient('R')], acts);
    });
    const server = redisServer('R', { scripts: queryScripts({ isInRedis }) });
    const told = playNodes([...clients, server])
      .filter(({ kind, type }) => kind === 'call' && type === 'result')
      .map(({ data }) => words(data));
    const answers = told.filter((_, place) => asked[place][2]);
    expect(answers).toEqual(steps.flatMap(([said, answer]) => (said[0] === '!' ? [] : [answer])));
  });

  function words({ value, error }) {
    if (error) return error.split(':')[0];
    if (!Array.isArray(value)) return value;
    return value[1] === 'accepted' ? value[0] : `${value[0]}, refused`;
  }
});
