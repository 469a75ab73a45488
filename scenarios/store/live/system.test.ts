import { expect, test } from 'vitest';
import { getTone } from '../../../sim-core/lesson/words/verdict-tone.ts';
import { store } from './system.ts';
import { toScenario } from '../../shared/live/system.ts';
import { unwrap } from '../../shared/live/testing/play.ts';
import { Session } from '../../shared/live/testing/session.ts';

const scenario = toScenario(store);

/** Returns the verdicts that stand out, such as "silent-conflict observed". */
function listTones({ player }: Session): string[] {
  const { lesson } = scenario;
  const variant = lesson.variants.find(({ id }) => id === player.spec.variant);
  return player.view.verdicts
    .map((verdict) => `${verdict.claim} ${getTone(verdict, lesson, variant)}`)
    .filter((text) => /(violated|observed|refused)$/.test(text));
}

test.each([
  [
    0,
    [['B update ok', 'A put alias_already_exists'], ['A get sedan']],
    ['conflict-refused refused'],
  ],
  [1, [['B update ok'], ['A put alias_already_exists']], ['conflict-refused refused']],
  [
    2,
    [['A update ok'], [], ['B get alias_not_found']],
    ['store-is-linearizable violated', 'acknowledged-write-lost violated'],
  ],
])('suggestion %i has its promised outcome', (index, promised, tones) => {
  const { session, results } = Session.follow(scenario, store.suggestions[index]);
  expect(results).toEqual(promised);
  expect(listTones(session)).toEqual(tones);
});

test.each(['A put car 1; B update car 2', 'B put car 1; A update car 2'])(
  'the first try of “%s” rejects the put',
  (line) => expect(new Session(scenario).do(line, 40).join()).toContain('put alias_already_exists'),
);

test('in the other order, the conflict is silent', () => {
  const session = new Session(scenario, { seed: 1 });
  expect(session.do('A put car 1; B update car 2', 35)).toEqual(['A put ok', 'B update ok']);
  expect(session.do('A get car', 35)).toEqual(['A get 2']);
  expect(listTones(session)).toEqual(['silent-conflict observed']);
});

test.each(['car', '__proto__', 'a..b', '日本'])('commands on %s wait in a queue', (key) => {
  const session = new Session(scenario);
  const lines = ['put # 1', 'cas # 0 2', 'cas # 1 2', 'get #', 'remove #', 'get #'];
  expect(session.do(lines.join(';').replaceAll('#', key), 200)).toEqual([
    'A put ok',
    'A compare_and_swap unmatched_content',
    'A compare_and_swap 1',
    'A get 2',
    'A remove ok',
    'A get alias_not_found',
  ]);
});

test('get_update needs its entry, and compare_and_swap takes the expected value last', () => {
  const session = new Session(scenario);
  const swaps = 'compare_and_swap car 2 3; compare_and_swap car 3 2';
  expect(
    session.do(`get_update car 0; put car 1; get_update car 2; get car; ${swaps}; get car`, 250),
  ).toEqual([
    'A get_update alias_not_found',
    'A put ok',
    'A get_update 1',
    'A get 2',
    'A compare_and_swap unmatched_content',
    'A compare_and_swap 2',
    'A get 3',
  ]);
  expect(listTones(session)).toEqual(['conflict-refused refused']);
});

test.each(['get_update car 2', 'compare_and_swap car 2 1'])('the claims judge “%s”', (line) => {
  const session = new Session(scenario, { variant: 'write-cache' });
  session.do('put car 1', 100);
  session.do(line, 33);
  session.do('crash server; restart server', 80);
  session.do(line, 40);
  expect(session.listViolated()).toEqual(['store-is-linearizable', 'acknowledged-write-lost']);
});

test('restarts and timeouts violate nothing', () => {
  const session = new Session(scenario);
  session.do('put car 1', 40);
  expect(session.do('crash A; restart A; update car 2', 60)).toEqual(['A update ok']);
  expect(session.do('update car 3; hold A server', 150)).toEqual(['A update timeout']);
  expect(session.do('release A server; get car', 60)).toEqual(['A get 3']);
  expect(session.do('crash server; get car', 150)).toEqual(['A get timeout']);
  expect(session.do('restart server; get car', 60)).toEqual(['A get 3']);
  unwrap(session.player.finish());
  expect(listTones(session)).toEqual([]);
});

const CRASH = [
  ['update car 1', 33],
  ['crash server; restart server', 80],
  ['get car', 40],
];
const LATE_REPLY = [
  ['update car 1', 1],
  ['pause server', 150],
  ['resume server', 60],
];

test.each([
  ['no-disk', CRASH],
  ['write-cache', CRASH],
  ['blind-retry', LATE_REPLY],
])('only the bug %s violates its claim', (bug, script) => {
  const play = (variant: string) => {
    const session = new Session(scenario, { variant });
    for (const [line, wait] of script) session.do(line, wait);
    return session.listViolated();
  };
  expect(play(bug)).toContain(store.bugs.find(({ id }) => id === bug)?.violates[0]);
  expect(play('correct')).toEqual([]);
});
