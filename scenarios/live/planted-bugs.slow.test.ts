/** No assumption excuses a bug in a correct variant, under a fault that the variant tolerates. */
import { readFileSync } from 'node:fs';
import { beforeEach, expect, it, vi } from 'vitest';
import { runDiagnosed } from '../testing/diagnosed-run.ts';
import { drop } from '../testing/run-edited.ts';
import { SCENARIOS } from './scenarios.ts';
import { Session } from './testing/session.ts';

const planted = vi.hoisted(() => ({ bug: '' }));
beforeEach(() => void (planted.bug = ''));

vi.mock('../../sim-core/protocols/raft/index.ts', async (load) => {
  const raft = await load();
  const raftServer = (name, options) =>
    raft.raftServer(
      name,
      planted.bug === 'needs-all' ? { ...options, acknowledgeAfter: 'all' } : options,
    );
  return { ...raft, raftServer };
});

vi.mock('../../sim-core/protocols/ring/record.machine.ts', async (load) => {
  const record = await load();
  const createRecordMachine = (...args) => {
    const machine = record.createRecordMachine(...args);
    const { actions } = machine.root.transitions.get('ClientRequest').at(-1);
    // Moves the reply before the write.
    if (planted.bug === 'early-reply') actions.splice(1, 0, actions.pop());
    return machine;
  };
  return { ...record, createRecordMachine };
});

/** Returns the causes of the violations that a bug adds to a correct run. */
function listCauses(spec, bug) {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === spec.scenario);
  expect(runDiagnosed([scenario], spec).diagnoses).toEqual([]);
  planted.bug = bug;
  const isVariant = scenario.lesson.variants.some(({ id }) => id === bug);
  const build = (variant, ...rest) => scenario.build(isVariant ? bug : variant, ...rest);
  return runDiagnosed([{ ...scenario, build }], spec).diagnoses.map(({ cause }) => cause);
}

it.each([
  ['raft', 'needs-all', ['crash follower', 'A write 1']],
  ['raft', 'needs-all', ['pause follower', 'A write 1']],
  ['raft', 'needs-all', ['partition follower', 'A write 1']],
  ['ring', 'no-detector', ['crash A', 'X batch 4']],
  ['ring', 'no-detector', ['pause A', 'X batch 4']],
  ['ring', 'no-detector', ['partition A', 'X batch 4']],
])('does not excuse the %s bug %s after %j', (system, bug, lines) => {
  const session = new Session(SCENARIOS.find(({ lesson }) => lesson.id === `live/${system}`));
  for (const line of lines) session.do(line, 100);
  session.player.finish();
  expect(listCauses(session.player.spec, bug)).toEqual(['unexplained']);
});

it('does not excuse a broker that ignores a broken connection', () => {
  const session = new Session(SCENARIOS.find(({ lesson }) => lesson.id === 'live/kvs'));
  session.do('B watch cpu', 200);
  session.do('A put cpu 2', 200);
  session.player.finish();
  const { spec } = session.player;
  const lost = drop('rank0', 'rank2', 'kvs.namespace-primary-setroot');
  expect(
    listCauses({ ...spec, interventions: [...spec.interventions, lost] }, 'lost-setroot'),
  ).toEqual(['unexplained']);
});

it('does not excuse a lost job by a slow disk', () => {
  const file = new URL('../testdata/diagnoses/reply-before-disk.json', import.meta.url);
  const { spec } = JSON.parse(readFileSync(file, 'utf8'));
  expect(listCauses(spec, 'early-reply')).toEqual(['unexplained']);
});
