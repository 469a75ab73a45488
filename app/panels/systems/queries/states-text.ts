/** Text for the states panel. */
import type { StatesTableSpec } from '../../../../sim-core/trace/guide.ts';
import type { Slots, StatesView } from './states-at.ts';

/** Returns the diagram's title. */
export function summarizeStates({ things, slots }: StatesView, table: StatesTableSpec): string {
  const [, many] = table.things;
  const stuck = slots.find(isStuck);
  if (stuck) return `All ${stuck.title.toLowerCase()} are held by blocked ${many}`;
  if (things.length === 0) return `No ${many} have a state yet`;
  const states = table.rows.flat().flatMap((state) => {
    const inIt = things.filter((thing) => thing.state === state);
    return inIt.length === 0 ? [] : [{ state, names: inIt.map(({ name }) => name) }];
  });
  return states
    .map(({ state, names }) => {
      const [first, second] = names;
      if (names.length === 1) return `${first} is ${state}`;
      return names.length === 2
        ? `${first} and ${second} are ${state}`
        : `${names.length} ${many} are ${state}`;
    })
    .join(', ');
}

function isStuck({ size, taken, waiting }: Slots): boolean {
  return taken.length === size && waiting.length > 0 && taken.every(({ waits }) => waits);
}

/** "2 of 2 taken, D waits" */
export function formatSlots({ size, taken, waiting }: Slots): string {
  const [first] = waiting;
  const queue = waiting.length === 1 ? `, ${first} waits` : `, ${waiting.length} wait`;
  return `${taken.length} of ${size} taken${waiting.length === 0 ? '' : queue}`;
}
