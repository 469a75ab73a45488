/** The notice about duplicates on TCP links, for the page and the terminal. */
import type { Intervention, LinkKind, RunSpec } from '../../spec/spec.ts';

/** Returns a notice if an edit duplicates messages on TCP links, or else null. */
export function describeTcpDuplicate({ interventions }: RunSpec, links: LinkKind): string | null {
  if (links !== 'ordered') return null;
  if (interventions.some((one) => one.do === 'duplicate'))
    return 'Your edit duplicates a message on a TCP link. TCP would not: it discards repeats.';
  return interventions.some(duplicatesAtRandom)
    ? 'These links are TCP, which discards repeats, so random duplication has no effect.'
    : null;
}

function duplicatesAtRandom(edit: Intervention): boolean {
  if (edit.do === 'swarm') return edit.kinds.every((kind) => kind === 'duplication');
  const rules = 'fault' in edit && edit.fault.type === 'weather' ? edit.fault.rules : [];
  return rules.some(({ type }) => type === 'duplication');
}
