/**
 * Live systems: healthy clusters without a script, whose clients wait for commands. Each becomes a
 * scenario, so that every command and the lab treat its runs like a lesson's. A variant is a set of
 * bugs, and the parameter `size` is the number of servers or clients. Each feature is a parameter.
 */
import { toClaimInfo } from '../../../sim-core/checkers/claims/claim.ts';
import type { FamilyInfo } from '../../../sim-core/lesson/family.ts';
import type { FaultModel } from '../../../sim-core/lesson/fault-model.ts';
import type {
  DiagramOptions,
  Lesson,
  Parameter,
  Source,
  TextParameter,
  Variant,
} from '../../../sim-core/lesson/lesson.ts';
import { LIVE_ID, listVariantBugs, toBugVariant } from '../../../sim-core/lesson/live.ts';
import type {
  LiveBug,
  LiveFeature,
  LiveOptions,
  LiveSettings,
} from '../../../sim-core/lesson/live.ts';
import type { Cluster, Scenario, Texts } from '../../../sim-core/lesson/scenario.ts';
import type { Narrator } from '../../../sim-core/run/live/captions/narrator.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { holds, observed, TOO_RARE_FOR_SEEDS } from '../vocabulary.ts';

export interface LiveSystem
  extends Omit<LiveSettings, 'bugs'>, Pick<LiveOptions, 'read' | 'refuse'> {
  /** `raft`, for the route `#/live/raft`. */
  readonly id: string;
  readonly title: string;
  /** What the system is and who each node is, in one or two sentences. */
  readonly about: string;
  readonly source: Source;
  /** The family of its lessons, which has its display names. */
  readonly family: FamilyInfo;
  /** Replaces the family's display names. */
  readonly guide?: Guide;
  readonly picture?: DiagramOptions;
  readonly faultModel: FaultModel;
  readonly seed: number;
  /** `of` is a plural noun: "servers". */
  readonly size: Readonly<Record<'least' | 'usual' | 'most', number>> & { readonly of: string };
  /** At most four, because each set of them is a variant. */
  readonly bugs: readonly SystemBug[];
  /** Claims that only report what a user's commands did, and that no variant guarantees. */
  readonly observations?: readonly string[];
  readonly texts?: readonly TextParameter[];
  /** Returns the reason why `build` cannot use these texts, or null. */
  findError?(texts: Texts): string | null;
  build(
    bugs: readonly string[],
    size: number,
    features: readonly string[],
    texts?: Texts,
  ): Omit<Cluster, 'script'> & Partial<Cluster>;
  /** Creates the narrator of one run. */
  narrate?(
    bugs: readonly string[],
    size: number,
    features: readonly string[],
    texts: Texts,
  ): Narrator;
  /** Returns the cluster's `wiring`. */
  connect?(size: number): (readonly [string, string])[];
}

export interface SystemBug extends LiveBug {
  /** The claims that the bug can violate. */
  readonly violates: readonly string[];
}

export function toScenario(system: LiveSystem): Scenario {
  const { pace, starts, settles, suggestions, folds, read, refuse, family, guide } = system;
  const bugs = system.bugs.map(({ violates: _, ...bug }) => bug);
  const { features = [] } = system;
  const hooks = { ...(read && { read }), ...(refuse && { refuse }) };
  const live = {
    pace,
    starts,
    settles,
    bugs,
    features,
    suggestions,
    featured: system.featured ?? [],
    ...(folds && { folds }),
    ...hooks,
  };
  const lesson = toLesson(system);
  return {
    lesson,
    family: {
      ...family,
      id: LIVE_ID,
      lessons: [lesson],
      introductions: [],
      ...(guide && { guide }),
    },
    build(variant, { size = system.size.usual, ...switches }, texts) {
      const on = features.map(({ id }) => id).filter((id) => switches[id] === 1);
      const cluster = system.build(listVariantBugs(variant), size, on, texts);
      const wiring = system.connect?.(size) ?? [];
      const narrate = (): Narrator =>
        system.narrate?.(listVariantBugs(variant), size, on, texts) ?? {};
      return {
        script: [],
        ...cluster,
        ends: starts + settles,
        live: { ...live, ...cluster.live, wiring, narrate },
      };
    },
    findError: (_variant, _parameters, texts = {}) => system.findError?.(texts) ?? null,
    whyNoModel: 'A live cluster does nothing until it gets commands, which a search never gives.',
  };
}

function toLesson(system: LiveSystem): Lesson {
  const { title, about, source, seed, faultModel, picture } = system;
  const { of, ...size } = system.size;
  const claims = system.build([], size.usual, []).claims.map(toClaimInfo);
  const names = claims.map(({ name }) => name);
  return {
    id: `${LIVE_ID}/${system.id}`,
    title,
    theme: LIVE_ID,
    setting: about,
    question: about,
    source,
    text: [],
    advice: '',
    challenge: '',
    goal: null,
    seed,
    variants: listSubsets(system.bugs).map((bugs) => toVariant(bugs, names, system.observations)),
    parameters: [
      { name: 'size', title: `Number of ${of}`, unit: '', ...size },
      ...(system.features ?? []).map(toParameter),
      ...(system.texts ?? []),
    ],
    faultModel,
    ...(picture && { picture }),
    claims,
  };
}

function toParameter({ id: name, title }: LiveFeature): Parameter {
  return { name, title, unit: 'choice', least: 0, most: 1, usual: 0, choices: ['off', 'on'] };
}

/** Lists the smaller subsets first. */
function listSubsets<Item>(items: readonly Item[]): Item[][] {
  return items
    .reduce<Item[][]>((sets, item) => [...sets, ...sets.map((set) => [...set, item])], [[]])
    .sort((a, b) => a.length - b.length);
}

function toVariant(
  bugs: readonly SystemBug[],
  claims: readonly string[],
  observations: readonly string[] = [],
): Variant {
  const seen = Object.fromEntries(observations.map((name) => [name, observed(TOO_RARE_FOR_SEEDS)]));
  const id = toBugVariant(bugs.map((bug) => bug.id));
  if (bugs.length === 0) {
    const expect = { ...Object.fromEntries(claims.map((name) => [name, holds])), ...seen };
    return { id, title: 'correct', kind: 'correct', ends: 'holds', expect, story: [] };
  }
  const violated = bugs.flatMap(({ violates }) => violates);
  return {
    id,
    title: bugs.map(({ title }) => title).join(' + '),
    rule: bugs.map(({ about }) => about).join(' '),
    kind: 'buggy',
    ends: 'violated',
    expect: { ...Object.fromEntries(violated.map((name) => [name, TOO_RARE_FOR_SEEDS])), ...seen },
    story: [],
  };
}
