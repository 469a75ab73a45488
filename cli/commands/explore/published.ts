/** A model's published state count, and the command that reproduces it. */
import { formatList, formatNumber } from '../../../sim-core/base/text/format.ts';
import { findPublished, type StateCount } from '../../../sim-core/lesson/published.ts';
import { toParameters, type ExploreRequest, type SearchTarget } from './request.ts';

interface Searched {
  readonly asked: ExploreRequest;
  readonly subject: SearchTarget;
}

export interface PublishedCommand extends StateCount {
  readonly command: string;
}

export function findPublishedCommand({ asked, subject }: Searched): PublishedCommand | null {
  const published = findPublished(subject.scenario, toParameters(asked));
  if (!published) return null;
  const { states, by, size } = published;
  const flags = [
    ...(size === null ? [] : [`--size ${size}`]),
    ...((subject.config.symmetric ?? []).length > 0 ? ['--no-symmetry'] : []),
  ];
  return { states, by, command: ['lightcone explore', asked.id, ...flags].join(' ') };
}

/** Returns rows of the search's description. The command has its own row, so it is not wrapped. */
export function describePublished(
  isSymmetric: boolean,
  searched: Searched,
): (readonly [string, string])[] {
  const published = findPublishedCommand(searched);
  if (!published) return [];
  const { states, by, command } = published;
  const without = isSymmetric ? ' without symmetry reduction' : '';
  return [
    ['published', `${formatNumber(states)} states${without}${describeSubject(searched)} (${by})`],
    ['to match', command],
  ];
}

/** Names the published configuration, if the search had another variant, size or budgets. */
function describeSubject({ asked, subject: { scenario } }: Searched): string {
  const published = findPublished(scenario, toParameters(asked));
  if (!published) return '';
  const usual = scenario?.lesson.parameters.find(({ name }) => name === 'size')?.usual;
  const size = published.size ?? usual;
  const differences = [
    ...(asked.variant === published.variant ? [] : [`the variant ${published.variant}`]),
    ...((asked.size ?? usual) === size ? [] : [`size ${size}`]),
    ...(Object.keys(asked.options.budgets ?? {}).length > 0 ? ['the model’s own budgets'] : []),
  ];
  return differences.length === 0 ? '' : `, for ${formatList(differences)}`;
}
