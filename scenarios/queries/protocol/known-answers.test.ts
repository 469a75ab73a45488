/**
 * Known-answer tests. The query state machine and the HTTP status codes must match the originals
 * row by row.
 */
import { describe, expect, it } from 'vitest';
import { parseSequences } from '../../locks/protocol/testing/known-answers.ts';
import { redis, redisClient, redisServer } from '../../shared/redis/index.ts';
import { playNodes, puppet } from '../../shared/zeromq/testing/puppet.ts';
import { getStatus, pollStatus, RUN_STATUS, startsWork } from './nodes/http.ts';
import { EVENTS, nextState } from './nodes/query-state.ts';
import { queryScripts, stateKey } from './nodes/scripts.ts';
import { HTTP_STATUSES, SEQUENCES, TRANSITIONS } from './testing/known-answers.ts';

const rows = (table) =>
  table
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/\s+/));

it.each(rows(TRANSITIONS))(
  '%s: each event makes its transition or is rejected',
  (state, ...cells) => {
    const results = cells
      .join(' ')
      .split(', ')
      .map((cell) => cell.split(' '));
    for (const event of EVENTS) {
      expect(nextState(state, event), event).toBe(
        results.find(([name]) => name === event)?.[1] ?? null,
      );
    }
  },
);

it.each(rows(HTTP_STATUSES))(
  '%s: run %s and %s, poll %s, get %s',
  (state, run, does, poll, get) => {
    expect(RUN_STATUS).toBe(Number(run));
    expect(startsWork(state)).toBe(does === 'starts');
    expect([pollStatus(state), getStatus(state)]).toEqual([Number(poll), Number(get)]);
  },
);

describe('in Redis', () => {
  const EVAL = (script) => redis({ type: 'EVAL', script, keys: ['Q'], args: [] });
  const FAULTS = {
    '! flush': [redis({ type: 'FLUSHDB' })],
    '! half-built': [redis({ type: 'SET', key: stateKey('Q'), value: 'known' })],
  };

  it.each(parseSequences(SEQUENCES))('$name', ({ steps }) => {
    const initialised = new Set();
    // Each item is [client, command, isChecked]. The table omits the replies to faults and to the
    // command that creates a machine object, so those are not checked.
    const commands = steps.flatMap(([step]) => {
      if (FAULTS[step]) return FAULTS[step].map((one) => ['fault', one, false]);
      const [who, event] = step.split(' ');
      const makes = !initialised.has(who);
      initialised.add(who);
      const made = makes ? [[who, EVAL('look'), false]] : [];
      return event === 'look' ? [[who, EVAL('look'), true]] : [...made, [who, EVAL(event), true]];
    });
    const isInRedis = steps[0][0] === '! half-built';
    const names = [...new Set(commands.map(([who]) => who))];
    const clients = names.map((name) => {
      const acts = commands.flatMap(([who, one], index) =>
        who === name ? [[3 * index + 1, one]] : [],
      );
      return puppet(name, [redisClient('R')], acts);
    });
    const server = redisServer('R', { scripts: queryScripts({ isInRedis }) });
    const results = playNodes([...clients, server])
      .filter(({ kind, type }) => kind === 'call' && type === 'result')
      .map(({ data }) => formatReply(data));
    const answers = results.filter((_, index) => commands[index][2]);
    expect(answers).toEqual(steps.flatMap(([step, answer]) => (step[0] === '!' ? [] : [answer])));
  });

  function formatReply({ value, error }) {
    if (error) return error.split(':')[0];
    if (!Array.isArray(value)) return value;
    return value[1] === 'accepted' ? value[0] : `${value[0]}, refused`;
  }
});
