/** One step of a machine's node: its calls of the program, and the effects that they request. */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { withLine } from '../../../base/result.ts';
import type { Effect } from '../../../kernel/parts/effects.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import type { RoleDeclaration } from '../../program/declaration.ts';
import type { MachineRequest, MachineResult } from '../../program/machine.ts';
import { failStep, GHOST_FIELD, type Build, type StepReply } from '../../program/program.ts';

export interface MachineNode {
  readonly build: Pick<Build, 'callMachine'>;
  readonly role: RoleDeclaration;
  readonly node: string;
  readonly tracer: ((reply: StepReply) => void) | null;
}

const MAX_EFFECTS = 10_000;

export class MachineStep {
  readonly effects: Effect[] = [];
  /** One per effect. */
  readonly lines: number[] = [];
  /** The line of the step's first action. */
  line = 0;
  /** All actors of the node share it. */
  ghost: Json | undefined;
  /** The step's whole reply, once it has failed or needs a value from the kernel. */
  interruption: StepReply | null = null;
  private calls = 0;

  constructor(
    readonly site: MachineNode,
    readonly input: Input,
    before: Fields,
  ) {
    this.ghost = before[GHOST_FIELD];
  }

  /** Calls one of the user's functions. Throws if that interrupts the step. */
  call(asked: Omit<MachineRequest, 'node' | 'input'>): MachineResult {
    const { site, input, ghost } = this;
    const isCurrent = ghost === undefined || asked.context[GHOST_FIELD] === ghost;
    const context = isCurrent ? asked.context : { ...asked.context, [GHOST_FIELD]: ghost };
    const serial = '$answers' in input ? { serial: this.calls++ } : null;
    const reply = site.build.callMachine({ node: site.node, ...asked, context, input, ...serial });
    if ('error' in reply) return this.interrupt(failStep(reply));
    const { changes, effects, lines } = reply;
    if (effects[0]?.type === 'request') return this.interrupt({ changes: null, effects });
    this.line ||= lines[0] ?? 0;
    if (changes === null || !(GHOST_FIELD in changes)) return reply;
    const { [GHOST_FIELD]: next, ...own } = changes;
    this.ghost = next;
    return { ...reply, changes: own };
  }

  emit(effect: Effect, line = 0): void {
    if (this.effects.push(effect) > MAX_EFFECTS) throw new Error('one step has too many effects.');
    this.lines.push(line);
  }

  /** Ends the node's process with this error. */
  fail(error: string, line = 0): never {
    return this.interrupt(failStep(withLine(line || this.site.role.line, error)));
  }

  private interrupt(reply: StepReply): never {
    this.interruption ??= reply;
    throw new Error('The step is interrupted.');
  }
}
