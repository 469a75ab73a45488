/** The built-in assignments. Each is a file in `protocols/` that calls `sim.assignment`. */
import type { Program } from '../../sim-core/authoring/program/program.ts';
import { createProgram } from '../../sim-core/authoring/loader/create-program.ts';
import { assert } from '../../sim-core/base/assert.ts';
import type { Assignment } from '../../sim-core/conventions/assignment.ts';
import causalBroadcast from './protocols/causal-broadcast.ts';
import crdts from './protocols/crdts.ts';
import paxos from './protocols/paxos.ts';
import quorums from './protocols/quorums.ts';
import twoPhaseCommit from './protocols/two-phase-commit.ts';
import vectorClocks from './protocols/vector-clocks.ts';

export interface AssignmentCard extends Assignment {
  /** Also names the file, and the related lesson `classics/<id>`. */
  readonly id: string;
  readonly title: string;
}

const PROTOCOLS = new Map([
  ['vector-clocks', vectorClocks],
  ['causal-broadcast', causalBroadcast],
  ['quorums', quorums],
  ['crdts', crdts],
  ['paxos', paxos],
  ['two-phase-commit', twoPhaseCommit],
]);

export const ASSIGNMENTS: readonly AssignmentCard[] = [...PROTOCOLS.keys()].map((id) => {
  const program = loadBuiltIn(id);
  const build = program.build({ variant: null, parameters: {} });
  const assignment = build.ok && build.value.declaration.assignment;
  assert(!!assignment, `${id} is an assignment. ${build.ok ? '' : build.error}`);
  return { id, title: program.title, ...assignment };
});

export function loadBuiltIn(id: string): Program {
  // A bundle's line numbers mean nothing to a reader, so the module has no file.
  const program = createProgram({ file: '', load: () => PROTOCOLS.get(id) });
  assert(program.ok, 'every built-in assignment has a protocol');
  return program.value;
}
