/** Claims of the Raft lessons under faults that a user injects by hand. */
import { chooseLessons } from '../../sim-core/testing/depth.ts';
import { testClaimsWithEdits } from '../testing/edited-runs.ts';
import { SCENARIOS } from './scenarios.ts';

const DEEP = chooseLessons(SCENARIOS, ({ lesson }) => lesson.id);

testClaimsWithEdits(DEEP, {
  'its-client-is-told-nothing': 'the command is lost, so no leader knows that it has to reply',
  'no-leader-for-long': 'the leader crashes before the transfer, so an election timeout passes',
});
