/**
 * The race of a failing run. One claim can fail in several ways, so a shorter run shows the same
 * race only if its witness and the lesson's story find nothing in it that the original lacks.
 */
import { canFailEarly } from '../../run/pending.ts';
import type { Beat } from '../../lesson/lesson.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { watchStory } from '../../lesson/story.ts';
import { runCluster } from '../../run/run.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { findSteps } from '../../spec/steps.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';

export type RaceTest = (spec: RunSpec) => boolean;

interface Race {
  readonly isViolated: boolean;
  /** The subjects of the violation, the kinds of event in its witness, and the story's beats. */
  readonly signs: ReadonlySet<string>;
  /** The beats that tell a fault. */
  readonly faults: ReadonlySet<string>;
}

/** @param cluster has only the claim that the original run violates */
export function createRaceTest(
  cluster: Cluster,
  story: readonly Beat[],
  original: RunSpec,
): RaceTest {
  const race = findRace(cluster, story, original);
  // Removing an edit that plays no part leaves the race of the unedited run.
  const isEdited = original.interventions.length > 0 && !findSteps(original);
  const unedited = isEdited ? findRace(cluster, story, { ...original, interventions: [] }) : race;
  const known = new Set([...race.signs, ...(unedited.isViolated ? unedited.signs : [])]);
  // A late step can stand in for a fault, unless every step keeps its time.
  const needsFaults = !cluster.claims.every(canFailEarly);
  return (spec) => {
    const { signs, faults } = findRace(cluster, story, spec);
    if (![...signs].every((sign) => known.has(sign))) return false;
    return !needsFaults || [...race.faults].every((fault) => faults.has(fault));
  };
}

function findRace(cluster: Cluster, story: readonly Beat[], spec: RunSpec): Race {
  const watch = watchStory(story);
  const events: Pick<TraceEvent, 'kind' | 'type'>[] = [];
  const recorder = {
    event(event: TraceEvent, entered?: readonly string[]): void {
      events.push({ kind: event.kind, type: event.type });
      watch.see(event, entered);
    },
  };
  const { verdicts } = runCluster(cluster, spec, { skipFingerprint: true, recorder });
  const isFault = (event: number): boolean => {
    const kind = events[event]?.kind;
    return kind !== undefined && (kind === 'lose' || isFaultEvent(kind));
  };
  const beats = watch.found([]).flatMap((event, index) => {
    return event < 0 || story[index]?.isContext ? [] : { event, name: `beat ${index}` };
  });
  const evidence = verdicts.slice(0, 1).flatMap((verdict) => {
    // The witness of something that never happens may be any event.
    const witness = verdict.kind === 'eventually' ? [] : verdict.witness;
    const kinds = witness.filter((one) => !isFault(one)).map((one) => JSON.stringify(events[one]));
    return verdict.subjects ?? kinds;
  });
  return {
    isViolated: verdicts[0]?.outcome === 'violated',
    signs: new Set([...evidence, ...beats.map(({ name }) => name)]),
    faults: new Set(beats.filter(({ event }) => isFault(event)).map(({ name }) => name)),
  };
}
