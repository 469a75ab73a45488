/** Source of a rule with its comment. The line that declares the rule is highlighted. */
import { use } from 'react';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import { findRule, type RuleUse } from './find-rule.ts';
import { loadProtocolFiles } from './protocol-files.ts';
import styles from './source.module.css';

export interface RuleSourceProps {
  /** Folders of the protocols that this run uses. */
  readonly protocols: readonly string[];
  readonly diagram: StateDiagram;
  readonly use: RuleUse;
}

export default function RuleSource({ protocols, diagram, use: named }: RuleSourceProps) {
  const found = findRule(diagram, named, use(loadProtocolFiles(protocols)));
  if (!found) return <p className={styles['where']}>The source of {named.rule} was not found.</p>;
  const { file, first, line, lines } = found;
  return (
    <figure className={styles['source']} aria-label={`Source of ${named.rule}`}>
      <figcaption className={styles['where']}>
        {named.rule}, <code>{`${file}:${line}`}</code>
      </figcaption>
      <pre tabIndex={0}>
        {lines.map((text, place) => (
          <span key={first + place} data-named={first + place === line || undefined}>
            <i aria-hidden="true">{first + place}</i>
            {text}
            {'\n'}
          </span>
        ))}
      </pre>
    </figure>
  );
}
