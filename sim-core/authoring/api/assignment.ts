/** The options of `sim.assignment`. */
import type { MessageType } from './node.ts';
import type { Nodes } from './role.ts';

export interface AssignmentOptions<M> {
  /** The roles whose code the student writes. The grader takes all the rest from this file. */
  readonly role: Pick<Nodes<unknown>, 'names'> | readonly Pick<Nodes<unknown>, 'names'>[];
  /** What the student has to do. Line breaks count as spaces. */
  readonly task: string;
  /** Where the rule comes from, such as a paper. */
  readonly source?: string;
  /** The only message types that the student's code may send. */
  readonly sends?: readonly MessageType<M>[];
  /**
   * What the student's code may not use. `peers` are messages between the student's nodes, and
   * `durable` is a change to the list of durable fields.
   */
  readonly forbids?: readonly ('timers' | 'clocks' | 'choices' | 'marks' | 'peers' | 'durable')[];
}
