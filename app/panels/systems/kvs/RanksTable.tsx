/**
 * Table of the nodes (ranks) of Flux's key-value store. Each row shows a rank's root version, lag,
 * cached objects and pending requests.
 */
import { leaveFocus } from '../../../ui/page/leave-focus.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { Changed } from '../shared/Changed.tsx';
import type { RankRow } from './ranks.ts';
import { EventLink } from '../shared/EventLink.tsx';
import styles from '../shared/stores.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface RanksTableProps {
  readonly run: OpenRecording;
  readonly ranks: readonly RankRow[];
  /** The rank whose tree is shown. */
  readonly shown: string;
  readonly onShow: (name: string) => void;
}

export function RanksTable({ run, ranks, shown, onShow }: RanksTableProps) {
  return (
    <section className={styles['part']} aria-label="Ranks">
      <table className={styles['table']} aria-label="Root versions of the ranks">
        <thead>
          <tr>
            <th scope="col">Rank</th>
            <th scope="col">Root</th>
            <th scope="col">Objects</th>
            <th scope="col">Waiting</th>
          </tr>
        </thead>
        <tbody>
          {ranks.map((rank) => (
            <tr key={rank.name} data-standing={rank.standing || undefined}>
              <th scope="row">
                <button
                  type="button"
                  className={styles['pick']}
                  aria-pressed={rank.name === shown}
                  title={`Show the tree of ${rank.name}`}
                  onMouseDown={leaveFocus}
                  onClick={() => onShow(rank.name)}
                >
                  {rank.name}
                </button>{' '}
                <small>{rank.standing}</small>
              </th>
              <td>
                <Root run={run} rank={rank} />
              </td>
              <td>
                <Changed is={rank.changed.objects}>{rank.objects}</Changed>
              </td>
              <td className={styles['waits']}>{rank.waits.join(', ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Root({ run, rank }: { readonly run: OpenRecording; readonly rank: RankRow }) {
  const { version, behind, adopted, changed } = rank;
  if (version === null) return <span className={styles['none']}>none</span>;
  return (
    <>
      <EventLink run={run} event={adopted} title="Go to where it adopted this version">
        <Changed is={changed.version}>
          <span className={controls['hidden']}>version </span>
          {version}
        </Changed>
      </EventLink>{' '}
      {behind > 0 && <b className={styles['behind']}>{behind} behind</b>}
    </>
  );
}
