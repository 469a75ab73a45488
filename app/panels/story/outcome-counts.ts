/**
 * State of a lesson's outcome table. It persists while the user opens runs from the table, and
 * counting stops when the user leaves the lesson.
 */
import { canonical } from '../../../sim-core/base/json.ts';
import type { OutcomeTable } from '../../../sim-core/lesson/lesson.ts';
import { withoutEdits, type RunSpec, type Settings } from '../../../sim-core/spec/spec.ts';
import { hasSpec, type OpenRun } from '../../model/run/open-run.ts';
import { runSeeds } from '../../session/worker-pool.ts';
import { current } from '../../session/current.ts';
import { createStore } from '../../ui/page/state.ts';

/** Seeds per cell. */
export const SEEDS = 50;

/** The runs of one variant with one parameter value. */
export interface Cell {
  readonly variant: string;
  readonly parameters: Settings;
  /** Number of runs so far, and how many of them violate the claim. */
  readonly runs: number;
  readonly violated: number;
  /** The first violating seed, or null. */
  readonly first: number | null;
}

export interface Row {
  readonly choice: string;
  /** In variant order. */
  readonly cells: readonly Cell[];
}

interface Counts {
  readonly scenario: string;
  /** The other parameters as canonical text. Different values make a different table. */
  readonly others: string;
  /** In row-major order. */
  readonly cells: readonly Cell[];
  readonly isRunning: boolean;
  /** Error message for the user, or null. */
  readonly trouble: string | null;
}

const EMPTY: Counts = { scenario: '', others: '', cells: [], isRunning: false, trouble: null };

export const counts = createStore<Counts>(() => EMPTY);

/** Returns the table for a run. The run's other parameters apply to every cell. */
export function getRows(
  { spec, lesson }: Pick<OpenRun, 'spec' | 'lesson'>,
  { parameter: name }: OutcomeTable,
  counted: Counts,
): readonly Row[] {
  const others = getOtherParameters(spec, name);
  const isCounted = counted.scenario === spec.scenario && counted.others === canonical(others);
  const parameter = lesson.parameters.find((one) => one.name === name);
  if (!parameter || parameter.unit === 'text') return [];
  const { least, usual, choices = [] } = parameter;
  const { variants } = lesson;
  return choices.map((choice, row) => {
    const value = least + row;
    const parameters = value === usual ? others : { ...others, [name]: value };
    const cells = variants.map(({ id }, column) => {
      const known = isCounted ? counted.cells[row * variants.length + column] : undefined;
      return known ?? { variant: id, parameters, runs: 0, violated: 0, first: null };
    });
    return { choice, cells };
  });
}

/** Recounts every cell, starting at seed 1. */
export function countAll(run: OpenRun, table: OutcomeTable): void {
  stopPool?.();
  const cells = getRows(run, table, EMPTY).flatMap((row) => row.cells);
  const others = canonical(getOtherParameters(run.spec, table.parameter));
  counts.setState({ ...EMPTY, scenario: run.spec.scenario, others, cells, isRunning: true });
  const jobs = cells.map(({ variant, parameters }) => {
    return { spec: { ...withoutEdits(run.spec), variant, parameters }, seeds: SEEDS };
  });
  stopPool = runSeeds('sample', jobs, {
    onResult(tally, place) {
      const { times = 0, first = null } = tally.claims[table.claim]?.violated ?? {};
      counts.setState((before) => ({
        cells: before.cells.map((cell, at) => {
          return at === place ? addRuns(cell, tally.runs, times, first) : cell;
        }),
      }));
    },
    onDone: (trouble) => counts.setState({ isRunning: false, trouble }),
  });
}

export function stopCounting(): void {
  stopPool?.();
  counts.setState({ isRunning: false });
}

let stopPool: (() => void) | null = null;

function addRuns(cell: Cell, runs: number, violated: number, first: number | null): Cell {
  return {
    ...cell,
    runs: cell.runs + runs,
    violated: cell.violated + violated,
    first: cell.first ?? first,
  };
}

function getOtherParameters({ parameters }: RunSpec, parameter: string): Settings {
  const { [parameter]: _, ...others } = parameters;
  return others;
}

// Stop counting when the user leaves the lesson.
current.subscribe(({ run, place }) => {
  const { isRunning, scenario } = counts.getState();
  const isOpen = place === 'lab' && run && hasSpec(run) && run.spec.scenario === scenario;
  if (isRunning && !isOpen) stopCounting();
});
