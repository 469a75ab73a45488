/** The captions of commentators: their outcomes, and their truth under random faults. */
import { expect, test } from 'vitest';

import { isDeep } from '../../../../sim-core/testing/depth.ts';
import { SCENARIOS } from '../../../all.ts';
import { auditCommentator, overhear } from '../testing/audit-commentator.ts';
import {
  COMMIT_SENTENCES,
  PAXOS_SENTENCES,
  QUORUM_SENTENCES,
} from '../testing/classic-sentences.ts';
import { createDraw, playAtRandom, startLive, unwrap } from '../testing/play.ts';
import { LEASE_SENTENCES, STREAM_SENTENCES } from '../testing/service-sentences.ts';

const SENTENCES = {
  'classics/paxos': PAXOS_SENTENCES,
  'classics/two-phase-commit': COMMIT_SENTENCES,
  'classics/quorums': QUORUM_SENTENCES,
  'locks/lease': LEASE_SENTENCES,
  'pubsub/slow-joiner': STREAM_SENTENCES,
  'pubsub/slow-subscriber': STREAM_SENTENCES,
  'pubsub/blocking-subscriber': STREAM_SENTENCES,
};

function findScenario(id: string) {
  return SCENARIOS.find(({ lesson }) => lesson.id === id);
}

/** @param script console lines, and milliseconds to wait, separated by commas */
function play(id: string, variant: string, script: string, scenario = findScenario(id)) {
  const player = startLive(scenario, { variant });
  for (const step of script.split(', '))
    unwrap(Number(step) ? player.advance(Math.round(1000 * Number(step))) : player.act(step));
  return player;
}

test.each(Object.entries(SENTENCES))(
  'every sentence about %s is true after random actions',
  (id, sentences) => {
    const { variants } = findScenario(id).lesson;
    for (let seed = 1; seed <= (isDeep(id) ? 3 : 1) * variants.length; seed++) {
      const overheard = overhear(findScenario(id));
      const draw = createDraw(seed);
      const variant = variants[seed % variants.length].id;
      const player = startLive(overheard.scenario, { seed, variant });
      unwrap(player.advance(draw(Math.floor(player.setup.scriptEnds / 2))));
      playAtRandom(player, draw, 1 + draw(6));
      expect(auditCommentator(overheard, player, sentences), `seed ${seed}`).toEqual([]);
      expect(overheard.comments.size).toBeGreaterThan(0);
    }
  },
);

test.each([
  [
    'classics/paxos retries-at-once: 21.625, pause A1, 150',
    'No value is chosen yet: P1 and P2 keep outbidding each other.',
    'They have reached ballot 6.',
    'The proposers are duelling',
  ],
  [
    'classics/paxos random-backoff: crash A1, crash A2, 400',
    'No value is chosen, and no proposer can get a majority.',
    'A1 and A2 are down.',
    'No value is chosen',
  ],
  [
    'classics/paxos proposes-its-own-value: 400',
    'Two values were chosen: y in ballot 2, and x in ballot 3.',
    'P1 proposed its own x, although A1 had reported y from ballot 2.',
    undefined,
  ],
  [
    'classics/two-phase-commit coordinator-stays-down: 8.55, pause P2, 400',
    'P1 and P3 are blocked in doubt.',
    'They voted yes, and the coordinator crashed before it decided.',
    'P1 and P3 are blocked',
  ],
  [
    'classics/quorums write-back: 200, crash R1, read, drop reader R2, 400',
    'A read is stuck: it has 1 reply, and needs 2.',
    'R1 is down. You dropped a message from the reader to R2.',
    'The read is stuck',
  ],
  [
    'classics/quorums write-back: hold reader R3, 200, crash R1, read, 400',
    'A read is stuck: it has 1 reply, and needs 2.',
    'You hold a message from the reader to R3.',
    'The read is stuck',
  ],
  [
    'locks/lease lease: 600',
    'The count is 1 after 2 adds: an update was lost.',
    'A’s lease expired while A was paused.',
    undefined,
  ],
  [
    'locks/lease lease: 115.658, crash A, 600',
    'The count is 1 after 1 add, so no update was lost.',
    'A crashed during its add. A is down.',
    undefined,
  ],
  [
    'pubsub/slow-joiner sleep: 39.102, pause B, 2000',
    'B has received none of the 10 messages, and A has 10.',
    'B is paused.',
    'B is stuck',
  ],
  [
    'pubsub/slow-subscriber drop: 26.297, pause A, 2000',
    'A has received none of the 20 messages, and B has 12.',
    'A is paused. P dropped 14 for A and 8 for B, whose queues were full.',
    'A is stuck',
  ],
])('%s ends with its outcome and its cause', (run, text, cause, stall) => {
  const [id, variant, script] = run.split(/(?<=\/\S+) |: /);
  const { narration } = play(id, variant, script).view;
  expect(narration.current).toMatchObject({ text, reason: expect.stringContaining(cause) });
  expect(narration.stall).toBe(stall);
});

test('a proposal is queued behind the previous one, and gets its own result', () => {
  const script = 'P1 propose a, P1 propose b, P1 propose c, 900';
  const { history } = play('classics/paxos', 'random-backoff', script).view.narration;
  const texts = history.map(({ text }) => text);
  expect(texts.slice(0, 2)).toEqual([
    'P1’s proposal of a has started.',
    'P1’s “propose b” is queued.',
  ]);
  expect(texts).toContain('P1’s proposal of b returns y.');
});

test('every lost update is a violation with its values', () => {
  const script = '600, A slow-add, 50, B add, 600';
  const { history } = play('locks/lease', 'lease', script).view.narration;
  const findings = history.filter(({ claim, isOutcome }) => claim === 'update-lost' && !isOutcome);
  expect(findings.map(({ text }) => text)).toEqual([
    'An update was lost: A overwrote B’s 1 with 1.',
    'An update was lost: A overwrote B’s 2 with 2.',
  ]);
});

test('a run that checks no claims gets no finding', () => {
  const lease = findScenario('locks/lease');
  const unchecked = { ...lease, build: (...all) => ({ ...lease.build(...all), claims: [] }) };
  const { history } = play('', 'lease', '600, A slow-add, 50, B add, 600', unchecked).view
    .narration;
  expect(history.map(({ text }) => text)).toContain(
    'An update was lost: A overwrote B’s 2 with 2.',
  );
  expect(history.filter(({ kind }) => kind === 'finding')).toEqual([]);
});
