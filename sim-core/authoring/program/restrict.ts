/**
 * Holds a submission to an assignment's rules. The checks run outside its sandbox, on each step's
 * reply, so they hold whatever the submission's code does.
 */
import { describeForbidden, describeSends } from '../../conventions/assignment.ts';
import type { Assignment, Feature } from '../../conventions/assignment.ts';
import { getFields } from '../../base/text/fields.ts';
import { err, ok } from '../../base/result.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { Declaration, RoleDeclaration } from './declaration.ts';
import { PAST_FIELD } from './payload.ts';
import { failStep, GHOST_FIELD } from './program.ts';
import type { Build, Program, StepReply, StepRequest } from './program.ts';

/** @param given the assignment's own declaration */
export function restrictSubmission(given: Declaration, submission: Program): Program {
  const rules = given.assignment;
  if (!rules || (rules.sends === null && rules.forbids.length === 0)) return submission;
  return {
    ...submission,
    build(setup) {
      const own = submission.build(setup);
      if (!own.ok) return own;
      const roles = own.value.declaration.roles.filter(({ name }) => rules.roles.includes(name));
      const [misfit] = roles.flatMap((role) => findMisfit(role, given, rules) ?? []);
      if (misfit) return err(misfit);
      const nodes = roles.flatMap((role) => role.nodes);
      const step: Build['step'] = (request) => {
        const reply = own.value.step(request);
        const problem = findProblem(request, reply, nodes, rules);
        return problem ? failStep(problem) : reply;
      };
      return ok({ ...own.value, step });
    },
  };
}

function findMisfit(role: RoleDeclaration, given: Declaration, rules: Assignment): string | null {
  // A machine's timers and messages do not pass through `step`.
  if (role.machine) return `“${role.name}” should be declared with sim.role.`;
  const expected = given.roles.find(({ name }) => name === role.name)?.durable ?? [];
  const isSame = role.durable.toSorted().join() === expected.toSorted().join();
  if (isSame || !rules.forbids.includes('durable')) return null;
  return `The durable fields of “${role.name}” should be those of the starter file.`;
}

function findProblem(
  { input, context }: StepRequest,
  { changes, effects }: StepReply,
  nodes: readonly string[],
  { sends, forbids }: Assignment,
): string | null {
  const messages = effects.flatMap((one) =>
    one.type === 'send' || one.type === 'reply' ? one.params : [],
  );
  const used = effects.map(findFeature);
  if (messages.some(({ to }) => to === undefined || nodes.includes(to.replace(/[/#].*/s, ''))))
    used.push('peers');
  // This field survives a crash. It has the runtime's count of calls, and the marks of other nodes.
  const hasPast = PAST_FIELD in input || 'past' in getFields(context[GHOST_FIELD] ?? null);
  const isKnown = (key: string): boolean => key === 'calls' || (key === 'past' && hasPast);
  if (!Object.keys(changes?.[GHOST_FIELD] ?? {}).every(isKnown)) used.push('marks');
  const forbidden = forbids.find((feature) => used.includes(feature));
  if (forbidden) return describeForbidden([forbidden]);
  return sends && messages.some(({ type }) => !sends.includes(type)) ? describeSends(sends) : null;
}

function findFeature(effect: Effect): Feature | null {
  switch (effect.type) {
    case 'setTimer':
      return 'timers';
    case 'request':
      return effect.params.for === 'choice' || effect.params.for === 'random'
        ? 'choices'
        : 'clocks';
    case 'fact':
      return effect.params.every(({ fact }) => fact === 'failed' || fact === 'drawn')
        ? null
        : 'marks';
    case 'begin':
    case 'end':
      return 'marks';
    default:
      return null;
  }
}
