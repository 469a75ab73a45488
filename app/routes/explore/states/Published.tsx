/** A model's published state count, and a link to the search that reaches it. */
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import { writeExploreFields } from '../../../../sim-core/spec/link.ts';
import { withoutEdits, type RunSpec } from '../../../../sim-core/spec/spec.ts';
import { toExploreHash } from '../../../session/routes.ts';
import { labLink } from '../target.ts';
import styles from './states.module.css';

export interface PublishedProps {
  readonly configuration: ModelSummary;
  /** The run that the page explores. */
  readonly spec: RunSpec;
}

export function Published({ configuration, spec }: PublishedProps) {
  const { published, hasSymmetry } = configuration;
  if (!published) return null;
  const { states, by, variant, size } = published;
  const parameters = size === null ? {} : { size };
  const link =
    toExploreHash(labLink({ ...withoutEdits(spec), variant, parameters })) +
    writeExploreFields({ ...(hasSymmetry && { 'check.symmetry': 'off' }), 'check.run': 'states' });
  const forSize = size === (spec.parameters['size'] ?? null) ? '' : ' for the default size';
  const forVariant = variant === configuration.variant ? '' : ' of the correct variant';
  const scope = forVariant + forSize;
  const without = hasSymmetry ? ', without symmetry reduction' : '';
  return (
    <p className={styles['small']}>
      {`The published count${scope} is ${formatNumber(states)} states${without} (${by}). `}
      <a href={link}>Run the search that gives this count</a>
    </p>
  );
}
