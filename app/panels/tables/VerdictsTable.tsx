/** Table of claims and verdicts. Each row leads to its witness. */
import { useStore } from 'zustand';
import { player } from '../../session/player.ts';
import { labelVerdict, omitTitle } from '../../model/text/claim-text.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { showVerdict } from '../../session/navigate.ts';
import { Grid } from '../../ui/controls/grid/Grid.tsx';
import type { GridColumn } from '../../ui/controls/grid/grid-props.ts';
import { ROW_OF_THREE_LINES, ROW_OF_TWO_LINES } from '../../ui/controls/grid/rows.ts';
import { NARROW, PHONE, useMedia } from '../../ui/page/use-media.ts';
import { ToneIcon } from '../verdicts/VerdictChip.tsx';
import styles from './tables.module.css';

const OUTCOME: GridColumn = { title: 'Verdict', width: '128px' };
const CLAIM = 'Claim';
const SENTENCE = 'Details';

/** Layouts. The sentence is the most important column, so it gets as much space as possible. */
const WIDE = {
  columns: [
    OUTCOME,
    { title: CLAIM, width: 'minmax(90px, 210px)' },
    { title: SENTENCE, width: 'minmax(0, 1fr)' },
  ],
} as const;
const MEDIUM = { ...WIDE, each: ROW_OF_TWO_LINES } as const;
/** Layout on a phone, with the sentence below the claim. */
const STACKED = {
  columns: [OUTCOME, { title: CLAIM, width: 'minmax(0, 1fr)' }, { title: SENTENCE, width: '' }],
  each: ROW_OF_THREE_LINES,
  stacked: true,
} as const;

export function VerdictsTable({ run: { verdicts, recorded } }: { readonly run: OpenRecording }) {
  const phone = useMedia(PHONE);
  const narrow = useMedia(NARROW);
  const current = useStore(player, ({ claim }) =>
    verdicts.findIndex((verdict) => verdict.claim === claim),
  );
  const layout = phone ? STACKED : narrow ? MEDIUM : WIDE;
  // A title states the result, which may be the opposite of the claim.
  const hasTitles = verdicts.some(({ title }) => title);
  return (
    <Grid
      label="Verdicts"
      {...layout}
      columns={layout.columns.map((one) =>
        hasTitles && one.title === CLAIM ? { ...one, title: 'Result' } : one,
      )}
      count={verdicts.length}
      current={current}
      keyOf={(row) => verdicts[row]?.claim ?? row}
      cells={(row) => {
        const verdict = verdicts[row];
        if (!verdict) return [];
        const { tone } = verdict;
        const [outcome, claim] = labelVerdict(verdict);
        return [
          <span key="outcome" className={styles['outcome']} data-tone={tone}>
            <ToneIcon tone={tone} /> {outcome}
          </span>,
          claim,
          omitTitle(verdict),
        ];
      }}
      text={(row) => {
        const verdict = verdicts[row];
        return verdict ? [...labelVerdict(verdict), omitTitle(verdict)] : [];
      }}
      onEnter={(row) => {
        const verdict = verdicts[row];
        if (verdict) showVerdict(verdict);
      }}
      empty={recorded ? 'Nothing was checked in this recording.' : 'This variant has no claims.'}
    />
  );
}
