/** Loads the grader's own copy of an assignment. */
import type { Protocol } from '../../sim-core/authoring/api/protocol.ts';
import { createProgram } from '../../sim-core/authoring/runtime/create-program.ts';
import { assert } from '../../sim-core/base/assert.ts';
import type { CodeTask } from '../../sim-core/teaching/grading/grade-code.ts';
import type { AssignmentCard } from './all.ts';
import causalBroadcast from './starters/causal-broadcast.ts';
import crdts from './starters/crdts.ts';
import paxos from './starters/paxos.ts';
import quorums from './starters/quorums.ts';
import twoPhaseCommit from './starters/two-phase-commit.ts';
import vectorClocks from './starters/vector-clocks.ts';

const PROTOCOLS: { readonly [id: string]: Protocol } = {
  'vector-clocks': vectorClocks,
  'causal-broadcast': causalBroadcast,
  quorums,
  crdts,
  paxos,
  'two-phase-commit': twoPhaseCommit,
};

export function loadTask(card: AssignmentCard): CodeTask {
  const program = createProgram({ file: null, load: () => PROTOCOLS[card.id] });
  assert(program.ok, 'every assignment has a protocol');
  const effort = { seeds: 100, states: 100_000, showsSteps: false };
  return { ...effort, program: program.value, roles: [card.role], restriction: card };
}
