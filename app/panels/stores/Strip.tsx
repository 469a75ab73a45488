/** Version strip. Lists versions in order, each linked to its event. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { valueInShort } from './short.ts';
import { To } from './To.tsx';
import styles from './stores.module.css';
import controls from '../../style/controls.module.css';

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

/** Earlier versions are only counted. */
const MOST = 20;

export function Strip({ run, versions }: StripProps) {
  const leftOut = Math.max(0, versions.length - MOST);
  return (
    <ol className={styles['strip']} start={leftOut + 1}>
      {leftOut > 0 && <li className={styles['none']}>{leftOut} earlier</li>}
      {versions
        .slice(leftOut)
        .map(({ version, value, event, outcome, symbol, words, note }, place) => (
          <li key={`${event} ${version}`} className={styles['version']} data-became={outcome}>
            <To run={run} event={event} title={words}>
              <span className={controls['hidden']}>version </span>
              <b>{version}</b>{' '}
              <span>{valueInShort(value, versions[leftOut + place - 1]?.value)}</span>
              {symbol !== '' && <small aria-hidden> {symbol}</small>}
              {note === '' ? (
                <span className={controls['hidden']}>, {words}</span>
              ) : (
                <small> {note}</small>
              )}
            </To>
          </li>
        ))}
    </ol>
  );
}
