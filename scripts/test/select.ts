/** Selects test tiers, stages, files and the depth from the runner's arguments. */
import { posix } from 'node:path';
import { readArguments } from '../../cli/input/arguments.ts';
import { parseSharding } from '../../cli/shards/shard-file.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { DEPTH, isHash, listDeepLessons } from '../../sim-core/testing/depth.ts';
import { findFamilies, readText } from '../../sim-core/testing/repository.ts';
import { findDeepFiles } from './deep-files.ts';
import { TIERS, type Stage, type Tier } from './stages.ts';

export interface Selection {
  readonly tiers: readonly SelectedTier[];
  /** The value of `LIGHTCONE_DEPTH`. */
  readonly depth: string;
  readonly shard: string | undefined;
  readonly showsCpu: boolean;
}

interface SelectedTier extends Tier {
  /** Runs the tier at the same depth. */
  readonly command: string;
}

const ADVICE = 'See docs/internals/tests.md.';
const KEYWORDS = ['slow', 'long', 'deep', 'cpu'];

export function selectTests(args: readonly string[]): Result<Selection> {
  const isDeep = args.includes('deep');
  const read = readArguments(args, {
    switches: [],
    values: [isDeep ? 'shard' : 'commit'],
    advice: ADVICE,
  });
  if (!read.ok) return read;
  const { names, values } = read.value;
  const commit = values.get('commit');
  if (commit !== undefined && !isHash(commit)) {
    return err(`--commit should be a hash of at least seven digits, not “${commit}”.`);
  }
  const sharding = parseSharding(read.value);
  if (!sharding.ok) return sharding;
  const shard = values.get('shard');
  const [family, another] = isDeep ? names.filter((name) => findFamilies().includes(name)) : [];
  if (another !== undefined) return err('Give one family, or none for all of them.');
  const depth = isDeep ? (family ?? 'all') : (commit ?? DEPTH);
  const words = names.filter((name) => !KEYWORDS.includes(name) && name !== family);
  const unknown = words.find((word) => !isTestPath(word) && !hasStage(TIERS.deep.stages, word));
  if (isDeep && unknown !== undefined) {
    return err(`There is no family “${unknown}”. The families are: ${findFamilies().join(', ')}.`);
  }
  const tiers = selectStages(selectTiers(names, depth), words);
  if (!tiers.ok) return tiers;
  return ok({ tiers: tiers.value, depth, shard, showsCpu: names.includes('cpu') });
}

export function describeDepth(depth: string): string {
  if (!isHash(depth)) return `Long loops run in full for ${listDeepLessons(depth).length} lessons.`;
  return `Commit ${depth} runs long loops in full for ${listDeepLessons(depth).join(', ')}.`;
}

function selectTiers(names: readonly string[], depth: string): SelectedTier[] {
  if (names.includes('deep')) {
    const family = depth === 'all' ? undefined : depth;
    const files = findDeepFiles(family);
    const stages = TIERS.deep.stages.flatMap((stage) => limitToFiles(stage, files));
    return [{ name: 'deep', stages, command: `npm run test:deep -- ${family ?? ''}`.trim() }];
  }
  const quick = { ...TIERS.quick, command: 'npm test --' };
  const command = `npm run test:slow --${isHash(depth) ? ` --commit ${depth}` : ''}`;
  const slow = { ...TIERS.slow, command };
  if (names.includes('long')) return [quick, slow];
  return [names.includes('slow') ? slow : quick];
}

/** A word is a test file's path, or part of a stage's name. */
function selectStages(
  tiers: readonly SelectedTier[],
  words: readonly string[],
): Result<readonly SelectedTier[]> {
  if (words.length === 0) return ok(tiers);
  const all = tiers.flatMap(({ stages }) => stages);
  const files = words.filter(isTestPath).map((path) => posix.normalize(path.replaceAll('\\', '/')));
  for (const file of files) {
    if (readText(file) === null) return err(`There is no file “${file}”.`);
    if (all.some((stage) => hasFile(stage, file))) continue;
    return err(`${file} is in another tier. Run “npm test -- long ${file}”.`);
  }
  const parts = words.filter((word) => !isTestPath(word));
  const names = all.map(({ name }) => name);
  const unknown = parts.find((part) => !hasStage(all, part));
  if (unknown !== undefined) {
    return err(`No stage matches “${unknown}”. The stages are: ${names.join(', ')}.`);
  }
  const select = (stage: Stage): Stage[] => {
    if (parts.some((part) => stage.name.includes(part))) return [stage];
    return files.length === 0 || stage.isStatic ? [] : limitToFiles(stage, files);
  };
  const selected = tiers.map((tier) => ({ ...tier, stages: tier.stages.flatMap(select) }));
  return ok(selected.filter(({ stages }) => stages.length > 0));
}

/** Drops a stage of tests that has none of the files. The build stays. */
function limitToFiles(stage: Stage, wanted: readonly string[]): Stage[] {
  if (!stage.pattern) return [stage];
  const files = wanted.filter((file) => hasFile(stage, file));
  return files.length === 0 ? [] : [{ ...stage, files }];
}

function hasStage(stages: readonly Stage[], word: string): boolean {
  return stages.some(({ name }) => name.includes(word));
}

function hasFile({ files, pattern }: Stage, file: string): boolean {
  return files?.includes(file) ?? pattern?.test(file) ?? false;
}

function isTestPath(word: string): boolean {
  return /\.test\.tsx?$/.test(word);
}
