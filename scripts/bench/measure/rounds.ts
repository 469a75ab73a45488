/**
 * Interleaved speed measurement. Runners alternate, so that background load affects all equally.
 */
import { median } from './figure.ts';
import { pickSize } from './workload.ts';

/** Runs a seed and returns the number of event queue entries executed. */
export type SeedRunner = (seed: number) => number;

const ROUNDS = 5;
const ROUND_MILLISECONDS = pickSize(400, 1);

/** Returns each runner's median events per second over several rounds. */
export function measureSpeeds<Name extends string>(
  runners: Readonly<Record<Name, SeedRunner>>,
  rounds = ROUNDS,
): Readonly<Record<Name, number>> {
  const names = Object.keys(runners) as Name[];
  const speeds = names.map((): number[] => []);
  // The first round warms up, so that compiling is not measured.
  for (let round = 0; round <= pickSize(rounds, 1); round++) {
    names.forEach((name, i) => {
      const speed = measureSpeed(runners[name]);
      if (round > 0) speeds[i]?.push(speed);
    });
  }
  const medians = names.map((name, i): [Name, number] => [name, median(speeds[i] ?? [])]);
  return Object.fromEntries(medians) as Record<Name, number>;
}

function measureSpeed(runner: SeedRunner): number {
  const started = performance.now();
  let happened = 0;
  let seconds = 0;
  for (let seed = 1; seconds * 1000 < ROUND_MILLISECONDS; seed++) {
    happened += runner(seed);
    seconds = (performance.now() - started) / 1000;
  }
  return happened / seconds;
}
