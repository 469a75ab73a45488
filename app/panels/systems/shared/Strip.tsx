/** Version strip. Lists versions in order, each linked to its event. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { formatShortValue } from './short-value.ts';
import { EventLink } from './EventLink.tsx';
import styles from './stores.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface StripProps {
  readonly run: OpenRecording;
  readonly versions: readonly VersionMark[];
}

export interface VersionMark {
  readonly version: number;
  readonly value: Json;
  readonly event: number;
  /** The version's outcome, shown by its border and by a symbol. */
  readonly outcome: string;
  readonly symbol: string;
  /** The outcome as text: "skipped", "written by A". */
  readonly words: string;
  /** The part of that text that is always visible ("by A"), or ''. */
  readonly note: string;
}

/** Maximum number of versions to list. Earlier versions are only counted. */
const MAX_VERSIONS = 20;

export function Strip({ run, versions }: StripProps) {
  const omitted = Math.max(0, versions.length - MAX_VERSIONS);
  return (
    <ol className={styles['strip']} start={omitted + 1}>
      {omitted > 0 && <li className={styles['none']}>{omitted} earlier</li>}
      {versions
        .slice(omitted)
        .map(({ version, value, event, outcome, symbol, words, note }, place) => (
          <li key={`${event} ${version}`} className={styles['version']} data-became={outcome}>
            <EventLink run={run} event={event} title={words}>
              <span className={controls['hidden']}>version </span>
              <b>{version}</b>{' '}
              <span>{formatShortValue(value, versions[omitted + place - 1]?.value)}</span>
              {symbol !== '' && <small aria-hidden> {symbol}</small>}
              {note === '' ? (
                <span className={controls['hidden']}>, {words}</span>
              ) : (
                <small> {note}</small>
              )}
            </EventLink>
          </li>
        ))}
    </ol>
  );
}
