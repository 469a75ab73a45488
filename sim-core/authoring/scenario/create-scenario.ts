/** Turns a program into a scenario. From here on, the engine treats it like any lesson. */
import type { Result } from '../../base/result.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { Program } from '../program/program.ts';
import { assembleScenario } from './assemble-scenario.ts';
import { computeAnswerKey } from './teaching/answer-key.ts';

/** @param code the packed source for links, or null if the source is not known */
export function createScenario(program: Program, code: string | null): Result<Scenario> {
  return assembleScenario(program, code, computeAnswerKey);
}
