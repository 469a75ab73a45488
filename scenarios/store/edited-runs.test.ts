/** Tests the store's fixes and claims under a user's faults. */
import { expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';
import { crash, pause, restart, resume, THAT_NODE } from '../../sim-core/network/faults.ts';
import { run } from '../../sim-core/run/run.ts';
import type { Fault, Intervention, RunSpec } from '../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import { drop } from '../shared/vocabulary.ts';
import { SCENARIOS } from './scenarios.ts';

/** `run` is the lesson, the variant and the seed. */
type Case = [behaviour: string, run: string, claim: string, edits: readonly Intervention[]];

it.each<Case>([
  [
    'a new node keeps rejecting while its entries are late',
    'migration-hole try-again 3',
    'never-two-successful-puts',
    [{ ...drop('N3', 'N1', 'migrate'), do: 'delay', by: ms(300) }],
  ],
  [
    'a node does not serve the range of a crashed neighbour',
    'ring-lookup retry-with-backoff 52106',
    'right-node-or-error',
    restarts('N3', 56, 449),
  ],
  [
    'a voter remembers its vote',
    'split-ring quorum 9939',
    'one-successful-put-per-alias',
    restarts('N2', 487, 497),
  ],
  [
    'two restarted nodes do not form their own ring',
    'replica-read after-restabilisation 47',
    'reads-the-newest',
    restarts('N3', 166, 176),
  ],
  [
    'a restarted node whose lookup is lost does not start a ring',
    'one-copy replica-down 78780',
    'present-entry-not-found',
    [inject(49, crash('N3')), ...restarts('N4', 129, 130)],
  ],
  [
    'a restarted owner does not serve its old copy',
    'one-copy four-copies 1',
    'acknowledged-update-lost',
    [inject(399, crash('N3')), inject(641, restart('N3', 'empty'))],
  ],
  [
    'a restarted client reads before it puts again',
    'lost-reply token-and-get 6',
    'client-knows-in-the-end',
    [...restarts('A', 900, 910), ...restarts('B', 900, 910)],
  ],
  [
    'a player repeats a lost open_stream',
    'streaming starts-over 3',
    'stream-ends',
    [drop('A', 'server', 'open_stream')],
  ],
  [
    'a restarted client makes new calls',
    'put-versus-update both-put 19',
    'exactly-once',
    restarts('A', 200, 210),
  ],
  [
    'a restarted client is a new session',
    'client-order sequential 2',
    'everybody-looks',
    restarts('A', 27, 67),
  ],
  [
    'a restarted client has read nothing',
    'aba versioned 3',
    'fooled',
    [
      inject(0, pause('B')),
      inject(300, resume('B')),
      inject(1, crash('A')),
      ...restarts('C', 600, 610),
    ],
  ],
  [
    'a restarted client has no beliefs',
    'shared-value mine 19',
    'silent-conflict',
    [
      inject(0, pause('B')),
      inject(300, resume('B')),
      ...restarts('A', 600, 610),
      { ...drop('A', 'server', 'update'), n: 1 },
    ],
  ],
  [
    'a duplicate is not a lost increment',
    'thread-safe mutex 8',
    'increment-lost',
    [duplicate('update')],
  ],
  [
    'a duplicate is not a lost update',
    'counter get-and-update 7',
    'update-lost',
    [inject(1, crash('B')), duplicate('update')],
  ],
  [
    'a released lock is free, although a client gave up',
    'put-as-lock put-and-remove 39',
    'lock-never-free',
    [
      inject(0, pause('B')),
      inject(100, resume('B')),
      injectOn({ kind: 'fact', type: 'holds' }, pause('A')),
      inject(2000, resume('A')),
    ],
  ],
])('holds because %s', (_, name, claim, edits) => {
  expect(replay(name, edits).outcomes[claim]).toBe('holds');
});

it.each<Case>([
  [
    'a request is duplicated, which TCP never does',
    'put-versus-update both-put 19',
    'exactly-once',
    [duplicate('get')],
  ],
  [
    'a booking outlasts its client',
    'last-seat look-think-update 2',
    'booked-twice',
    [injectOn({ kind: 'fact', type: 'holds' }, crash(THAT_NODE))],
  ],
  [
    'a wiped disk loses letters',
    'take-all get-update 6',
    'letter-lost',
    [inject(1, crash('A')), inject(900, crash('server')), inject(910, restart('server', 'empty'))],
  ],
])('is violated because %s', (_, name, claim, edits) => {
  expect(replay(name, edits).outcomes[claim]).toBe('violated');
});

it('does not buy an offer that it has already bought', () => {
  const edits = [inject(1, crash('B')), ...restarts('A', 900, 910)];
  const { events } = replay('update-delay compare-and-swap 1', edits);
  expect(events.filter(({ type }) => type === 'committed')).toHaveLength(1);
});

it('does not reuse the versions of a seqlock after a restart', () => {
  const { events } = replay('two-entries version-before-and-after 1', restarts('A', 900, 910));
  const last = events.findLast(({ type }) => type === 'committed');
  expect(last?.data).toMatchObject({ key: 'version', value: '4' });
});

it('repeats a lost probe as soon as the connection is restored', () => {
  const { events } = replay('ring-lookup stable 1', [drop('N1', 'N2', 'notify')]);
  const probes = events.filter(
    ({ kind, node, type }) => kind === 'send' && node === 'N1' && type === 'notify',
  );
  expect(probes[1]?.at).toBe(events.find(({ kind }) => kind === 'linkUp')?.at);
});

function replay(name: string, interventions: readonly Intervention[]) {
  const [id = '', variant = '', seed] = name.split(' ');
  const spec: RunSpec = {
    scenario: `store/${id}`,
    variant,
    parameters: {},
    seed: Number(seed),
    interventions,
  };
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === spec.scenario)!;
  const events: TraceEvent[] = [];
  const recorder = { event: (event: TraceEvent) => void events.push({ ...event }) };
  const { verdicts } = run(scenario, spec, { recorder });
  const outcomes = Object.fromEntries(verdicts.map(({ claim, outcome }) => [claim, outcome]));
  return { events, outcomes };
}

function inject(atMs: number, fault: Fault): Intervention {
  return { do: 'fault', at: Math.max(1, ms(atMs)), fault };
}

function injectOn(when: Pattern, fault: Fault): Intervention {
  return { do: 'when', when, fault };
}

function restarts(node: string, crashMs: number, restartMs: number): Intervention[] {
  return [inject(crashMs, crash(node)), inject(restartMs, restart(node))];
}

function duplicate(type: string): Intervention {
  return { ...drop('A', 'server', type), do: 'duplicate' };
}
