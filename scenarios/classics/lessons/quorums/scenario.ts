/** Scenario: the protocol, with its lesson and the stored outcomes of its question. */
import { setUpQuorums } from '../../live/setups.ts';
import { defineScenario } from '../define-scenario.ts';
import { lesson } from './lesson.ts';
import sampled from './outcomes.json' with { type: 'json' };
import protocol from './protocol.ts';

export const scenario = defineScenario(protocol, lesson, sampled, setUpQuorums);
