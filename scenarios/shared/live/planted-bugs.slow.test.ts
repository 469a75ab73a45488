/** No assumption excuses a bug in a correct variant, under a fault that the variant tolerates. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { raftServer, register } from '../../raft/protocol/index.ts';
import { DEFAULT_TIMES, serverNames } from '../../raft/lessons/cluster.ts';
import { runDiagnosed } from '../../testing/diagnosed-run.ts';
import { drop } from '../../testing/run-edited.ts';
import { SCENARIOS } from '../../live-scenarios.ts';
import { Session } from './testing/session.ts';

/** Each bug changes a node. The others are variants of their system. */
const BUGS = {
  'needs-all'(node) {
    const servers = serverNames(5);
    const options = { ...DEFAULT_TIMES, servers, machine: register() };
    return servers.includes(node.name)
      ? raftServer(node.name, { ...options, acknowledgeAfter: 'all' })
      : node;
  },
  'early-reply'(node) {
    if (node.name !== 'Record') return node;
    const { actions } = node.parts[0].machine.root.transitions.get('ClientRequest').at(-1);
    // Moves the reply before the write.
    actions.splice(1, 0, actions.pop());
    return node;
  },
};

/** Returns the causes of the violations that a bug adds to a correct run. */
function listCauses(spec, bug) {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === spec.scenario);
  expect(runDiagnosed([scenario], spec).diagnoses).toEqual([]);
  const build = (variant, ...rest) => {
    if (!BUGS[bug]) return scenario.build(bug, ...rest);
    const cluster = scenario.build(variant, ...rest);
    return { ...cluster, nodes: cluster.nodes.map(BUGS[bug]) };
  };
  return runDiagnosed([{ ...scenario, build }], spec).diagnoses.map(({ cause }) => cause);
}

it.each([
  ['raft', 'needs-all', ['crash follower', 'A write 1']],
  ['raft', 'needs-all', ['pause follower', 'A write 1']],
  ['raft', 'needs-all', ['partition follower', 'A write 1']],
  ['ring', 'no-detector', ['crash A', 'X batch 4']],
  ['ring', 'no-detector', ['pause A', 'X batch 4']],
  ['ring', 'no-detector', ['partition A', 'X batch 4']],
  ['ring', 'no-detector', ['partition A | Master', 'X batch 4']],
  ['ring', 'no-detector', ['partition A | B C Master Deputy Record', 'X batch 4']],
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
  const file = new URL('../../testdata/diagnoses/reply-before-disk.json', import.meta.url);
  const { spec } = JSON.parse(readFileSync(file, 'utf8'));
  expect(listCauses(spec, 'early-reply')).toEqual(['unexplained']);
});
