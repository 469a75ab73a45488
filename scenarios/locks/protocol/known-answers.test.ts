/**
 * Known-answer tests. Calls return what the real classes return, and the checkers find the stuck
 * threads.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { acquire, release } from './index.ts';
import { PYTHON_ANSWERS, RWLOCK_ANSWERS, parseSequences } from './testing/known-answers.ts';
import { runSteps } from './testing/threads.ts';

describe('RWLock', () => {
  it.each(parseSequences(RWLOCK_ANSWERS))('$name', ({ steps }) => {
    const snapshots = runSteps(
      'RWLock',
      steps.map(([text]) => parseStep(text)),
    );
    expect(snapshots.map(formatRwlock)).toEqual(steps.map(([, ...answer]) => answer.join('  ')));
  });

  const CALLS = {
    read: acquire('it', 'acquire_read'),
    write: acquire('it', 'acquire_write'),
    promote: acquire('it', 'promote'),
    demote: release('it', 'demote'),
    release: release('it'),
  };

  function parseStep(text) {
    const [thread, call] = text.split(' ');
    return { thread, call: CALLS[call] };
  }

  function formatRwlock({ lock: { fields, holders, waiting }, waits }) {
    const listHolders = (wanted) =>
      holders
        .filter(({ mode }) => mode === wanted)
        .map(({ thread, times }) => (times > 1 ? `${thread} ${times} times` : thread))
        .sort();
    const waiters = waiting.map(({ thread }) => thread);
    const isStuck =
      waiters.length > 0 &&
      (holders.length === 0 || waiters.some((thread) => waits.cycleThrough(thread) !== null));
    const doing = [
      ['reading', listHolders('shared')],
      ['writing', listHolders('exclusive')],
      ['waiting', waiters],
    ].flatMap(([what, threads]) => (threads.length > 0 ? [`${what} ${threads.join(', ')}`] : []));
    const summary = [...doing, ...(isStuck ? ['stuck'] : [])].join('; ');
    return `${fields.rwlock} ${fields.writers_waiting}${summary && `  ${summary}`}`;
  }
});

describe('threading', () => {
  it.each(parseSequences(PYTHON_ANSWERS))('$name', ({ name, steps }) => {
    const [kind] = name.split(':');
    const snapshots = runSteps(
      kind,
      steps.map(([text]) => parseStep(text)),
    );
    const answers = steps.map(([text, ...answer]) => [text, ...answer].join('  '));
    expect(snapshots.map((at, index) => formatStep(steps[index][0], at))).toEqual(answers);
  });

  /** Parses `A acquire 50ms`, `A try` or `A release`. */
  function parseStep(text) {
    const [thread, call, time] = text.split(' ');
    if (call === 'release') return { thread, call: release('it') };
    const timeout = time?.endsWith('ms') ? ms(Number.parseInt(time, 10)) : Number(time ?? -1);
    const options = { blocking: call !== 'try', timeout };
    return { thread, call: acquire('it', 'acquire', options) };
  }

  function formatStep(text, { lock: { fields }, results }) {
    const [thread, call] = text.split(' ');
    const own = results.find(([who]) => who === thread)?.[1];
    const others = results.flatMap(([who, { acquired }]) =>
      acquired && (call === 'release' ? who !== thread || own === undefined : false) ? [who] : [],
    );
    const held = 'locked' in fields ? fields.locked : fields.count > 0;
    const state = 'locked' in fields ? 'locked' : `${fields.owner} ${fields.count}`;
    const returned = own === undefined ? 'waits' : own.error || String(own.acquired);
    const result = call === 'release' && returned === 'true' ? 'ok' : returned;
    const then = others.length > 0 ? `, then ${others.join(', ')}` : '';
    return [text, held ? state : 'free', result + then].join('  ');
  }
});
