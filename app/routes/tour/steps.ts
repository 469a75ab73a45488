/** The tour's steps: what each one says and points at. `steps.test.ts` checks them on the run. */

/** The part of the diagram that a step is about. */
export type Subject =
  | 'lanes'
  | 'time'
  | 'messages'
  | 'values'
  | 'story'
  | 'causes'
  | 'drop'
  | 'end';

export interface TourStep {
  readonly subject: Subject;
  readonly title: string;
  readonly text: string;
}

export const STEPS: readonly [TourStep, ...TourStep[]] = [
  {
    subject: 'lanes',
    title: 'Each lane is a node',
    text:
      'This space-time diagram shows one run of a small system. Each horizontal lane is one ' +
      'computer, called a node. Clients A and B both want 14c, the last seat on a flight. The ' +
      'server between them stores who has it.',
  },
  {
    subject: 'time',
    title: 'Time runs to the right',
    text:
      'Each mark on a lane is an event, and an event further right happens later. The axis ' +
      'gives the time in milliseconds. Its zigzag shortens a wait in which nothing happens.',
  },
  {
    subject: 'messages',
    title: 'An arrow is a message',
    text:
      'B asks the server who has the seat (solid arrow), and the server replies “free” (dashed ' +
      'arrow). An arrow leans to the right because a message takes time to arrive. The box ' +
      'below B’s lane spans the whole call.',
  },
  {
    subject: 'values',
    title: 'A lane shows what its node stores',
    text:
      'The server’s lane shows the seat. The seat is free at first. A’s update changes it to A, ' +
      'and then B’s update overwrites it with B.',
  },
  {
    subject: 'story',
    title: 'Numbers tell the story, and red marks a violation',
    text:
      'Both clients see a free seat (1, 2), so both book it (3, 4). That breaks a rule of this ' +
      'system: a seat has at most one owner. The red triangle on the axis marks the violation.',
  },
  {
    subject: 'causes',
    title: 'Select an event to see its causes',
    text:
      'The shaded area left of the framed event holds everything that could have caused it. The ' +
      'area on its right holds what it can affect. Click or tap another event, or press ← or →.',
  },
  {
    subject: 'drop',
    title: 'Your turn: drop a message',
    text:
      'Networks lose messages. Click or tap B’s first request, the highlighted arrow, and ' +
      'choose “Drop”. By keyboard, select a message with ← or →, and press Delete.',
  },
  {
    subject: 'end',
    title: 'You can now read a run',
    text:
      'Each lesson describes a system like this one, and asks you a question about it. After ' +
      'you answer, you can follow the steps, see the fix, and open your run to drop messages.',
  },
];

/** Returns the index of the step that a query string names. The default is the first step. */
export function parseStep(query: string): number {
  const number = Number(new URLSearchParams(query).get('step'));
  return Number.isInteger(number) && number >= 1 ? Math.min(number, STEPS.length) - 1 : 0;
}

export function toStepHash(index: number): string {
  return index === 0 ? '#/tour' : `#/tour?step=${index + 1}`;
}
