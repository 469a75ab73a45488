/** The diagram's filter for a history: all operations, one key, or the open verdict's witness. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { listKeys } from '../../../model/figure/bar-labels.ts';
import type { Filter } from '../../../model/figure/recording/excerpt.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { setFilter } from '../../../model/run/recording-view.ts';
import { player } from '../../../session/player.ts';
import styles from './diagram-bar.module.css';

/** A longer list would be slow to open. The verdicts lead to the failing keys beyond it. */
const MAX_KEYS = 1000;

export default function FilterSelect({ run }: { readonly run: OpenRecording }) {
  const filter = useStore(player, ({ excerpt }) => excerpt?.filter ?? null);
  const claim = useStore(player, (state) => state.claim);
  const filters = useMemo(() => listFilters(run, filter, claim), [run, filter, claim]);
  if (filters.length === 0) return null;
  return (
    <select
      className={styles['filter']}
      aria-label="Operations shown"
      data-on={filter !== null || undefined}
      value={filters.findIndex((one) => one.by === filter?.by && one.name === filter.name)}
      onChange={({ target }) =>
        player.setState(setFilter(run, filters[Number(target.value)] ?? null))
      }
    >
      <option value={-1}>{listKeys(run.spans).length > 1 ? 'All keys' : 'All operations'}</option>
      {filters.map(({ by, name }, index) => (
        <option key={`${by} ${name}`} value={index}>
          {by === 'key' ? `Key ${name} only` : 'Witness only'}
        </option>
      ))}
    </select>
  );
}

function listFilters(run: OpenRecording, chosen: Filter | null, open: string | null): Filter[] {
  const failures = run.verdicts.filter(({ culprit }) => culprit !== undefined);
  const claim = chosen?.by === 'witness' ? chosen.name : open;
  const failure = failures.find((verdict) => verdict.claim === claim) ?? failures[0];
  const all = listKeys(run.spans);
  const keys = all
    .filter((key, index) => all.length > 1 && (index < MAX_KEYS || key === chosen?.name))
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map((name): Filter => ({ by: 'key', name }));
  return failure ? [{ by: 'witness', name: failure.claim }, ...keys] : keys;
}
