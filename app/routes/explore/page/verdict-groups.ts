/** Verdict groups for the claim list, in which "happened" alone could be good or bad. */
import type { DisplayVerdict, Tone } from '../../../model/text/tone.ts';

interface GroupInfo {
  readonly title: string;
  /** Precedes each claim, because a closed list does not show the group's title. */
  readonly sign: string;
  readonly tones: readonly Tone[];
}

export interface VerdictGroup extends GroupInfo {
  readonly verdicts: readonly DisplayVerdict[];
}

const GROUPS: readonly GroupInfo[] = [
  { title: 'Violations', sign: '✕', tones: ['violated'] },
  { title: 'Correct behaviour', sign: '✓', tones: ['holds'] },
  { title: 'Observations', sign: '○', tones: ['noticed', 'refused', 'observed', 'absent'] },
  { title: 'Undecided', sign: '?', tones: ['unknown', 'untested'] },
];

/** Returns the groups that have a verdict. Each group keeps the verdicts' order. */
export function groupVerdicts(verdicts: readonly DisplayVerdict[]): readonly VerdictGroup[] {
  return GROUPS.map((group) => ({
    ...group,
    verdicts: verdicts.filter(({ tone }) => group.tones.includes(tone)),
  })).filter((group) => group.verdicts.length > 0);
}
