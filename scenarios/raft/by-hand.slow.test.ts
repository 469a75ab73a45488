/** The claims of Raft's lessons, under faults that a viewer adds by hand. */
import { holdByHand } from '../testing/by-hand.ts';
import { SCENARIOS } from './scenarios.ts';

holdByHand(SCENARIOS, {
  'its-client-is-told-nothing': 'the command is lost, so no leader knows that it has to answer',
  'no-leader-for-long': 'the leader crashes before it hands over, so an election timeout passes',
});
