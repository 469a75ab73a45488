/** Selects test tiers and stages from the runner's arguments. */
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import type { Tier } from './stages.ts';

export function selectTiers(args: readonly string[], allTiers: readonly Tier[]): Result<Tier[]> {
  const wanted = args.includes('slow') ? 'slow' : 'quick';
  const tiers = allTiers.filter(({ name }) => args.includes('long') || name === wanted);
  const words = args.filter((word) => word !== 'long' && word !== 'slow');
  const names = tiers.flatMap(({ stages }) => stages.map(({ name }) => name));
  const unknown = words.find((word) => !names.some((name) => name.includes(word)));
  if (unknown !== undefined) {
    return err(`No stage matches “${unknown}”. The stages are: ${names.join(', ')}.`);
  }
  const isNamed = (name: string): boolean =>
    words.length === 0 || words.some((word) => name.includes(word));
  return ok(
    tiers
      .map(({ name, stages }) => ({ name, stages: stages.filter((stage) => isNamed(stage.name)) }))
      .filter(({ stages }) => stages.length > 0),
  );
}
