/**
 * Known-answer tests. Calls return what the real classes return, and the checkers find the stuck
 * threads.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { acquire, release } from './index.ts';
import { PYTHON_ANSWERS, RWLOCK_ANSWERS, sequencesIn } from './testing/known-answers.ts';
import { reachedBy } from './testing/threads.ts';

describe('RWLock', () => {
  it.each(sequencesIn(RWLOCK_ANSWERS))('$name', ({ steps }) => {
    const reached = reachedBy(
      'RWLock',
      steps.map(([said]) => stepIn(said)),
    );
    expect(reached.map(rwlockWords)).toEqual(steps.map(([, ...answer]) => answer.join('  ')));
  });

  const CALLS = {
    read: acquire('it', 'acquire_read'),
    write: acquire('it', 'acquire_write'),
    promote: acquire('it', 'promote'),
    demote: release('it', 'demote'),
    release: release('it'),
  };

  function stepIn(said) {
    const [thread, call] = said.split(' ');
    return { thread, call: CALLS[call] };
  }

  function rwlockWords({ lock: { fields, holders, waiting }, waits }) {
    const having = (wanted) =>
      holders
        .filter(({ mode }) => mode === wanted)
        .map(({ thread, times }) => (times > 1 ? `${thread} ${times} times` : thread))
        .sort();
    const waiters = waiting.map(({ thread }) => thread);
    const isStuck =
      waiters.length > 0 &&
      (holders.length === 0 || waiters.some((thread) => waits.cycleThrough(thread) !== null));
    const doing = [
      ['reading', having('shared')],
      ['writing', having('exclusive')],
      ['waiting', waiters],
    ].flatMap(([what, threads]) => (threads.length > 0 ? [`${what} ${threads.join(', ')}`] : []));
    const words = [...doing, ...(isStuck ? ['stuck'] : [])].join('; ');
    return `${fields.rwlock} ${fields.writers_waiting}${words && `  ${words}`}`;
  }
});

describe('threading', () => {
  it.each(sequencesIn(PYTHON_ANSWERS))('$name', ({ name, steps }) => {
    const [kind] = name.split(':');
    const reached = reachedBy(
      kind,
      steps.map(([said]) => stepIn(said)),
    );
    const answers = steps.map(([said, ...answer]) => [said, ...answer].join('  '));
    expect(reached.map((at, place) => threadWords(steps[place][0], at))).toEqual(answers);
  });

  /** Parses `A acquire 50ms`, `A try` or `A release`. */
  function stepIn(said) {
    const [thread, call, time] = said.split(' ');
    if (call === 'release') return { thread, call: release('it') };
    const timeout = time?.endsWith('ms') ? ms(Number.parseInt(time, 10)) : Number(time ?? -1);
    const how = { blocking: call !== 'try', timeout };
    return { thread, call: acquire('it', 'acquire', how) };
  }

  function threadWords(said, { lock: { fields }, results }) {
    const [thread, call] = said.split(' ');
    const own = results.find(([who]) => who === thread)?.[1];
    const others = results.flatMap(([who, { acquired }]) =>
      acquired && (call === 'release' ? who !== thread || own === undefined : false) ? [who] : [],
    );
    const held = 'locked' in fields ? fields.locked : fields.count > 0;
    const state = 'locked' in fields ? 'locked' : `${fields.owner} ${fields.count}`;
    const returned = own === undefined ? 'waits' : own.error || String(own.acquired);
    const result = call === 'release' && returned === 'true' ? 'ok' : returned;
    const then = others.length > 0 ? `, then ${others.join(', ')}` : '';
    return [said, held ? state : 'free', result + then].join('  ');
  }
});
