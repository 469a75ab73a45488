/** Verdicts of both compared runs, claim by claim. */
import { Popover } from 'radix-ui';
import { formatOutcome, type DisplayVerdict } from '../../model/text/tone.ts';
import { showVerdict } from '../../session/navigate.ts';
import { ToneIcon } from '../verdicts/VerdictChip.tsx';
import { swapRuns } from '../../session/compare/comparison.ts';
import { Popup } from '../../ui/controls/Popup.tsx';
import { verdictRows, type RunPair, type HalfName } from '../../session/compare/pair.ts';
import { nameRun } from './compare-text.ts';
import styles from './compare.module.css';
import controls from '../../ui/style/controls.module.css';

export function BothVerdicts({ pair }: { readonly pair: RunPair }) {
  const rows = verdictRows(pair);
  const differ = rows.filter(({ differs }) => differs).length;
  const show = (half: HalfName, verdict: DisplayVerdict): void => {
    if (half !== pair.looked) swapRuns(null);
    showVerdict(verdict);
  };
  return (
    <Popover.Root>
      <Popover.Trigger className={controls['button'] ?? ''}>
        Verdicts{differ > 0 && `: ${differ} differ${differ === 1 ? 's' : ''}`}
      </Popover.Trigger>
      <Popup
        className={styles['verdicts']}
        aria-label="Verdicts of both runs"
        side="top"
        align="end"
      >
        <table>
          <thead>
            <tr>
              <th scope="col">Claim</th>
              <th scope="col">{nameRun(pair, 'upper')}</th>
              <th scope="col">{nameRun(pair, 'lower')}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ claim, words, above, below, differs }) => (
              <tr key={claim} data-differs={differs || undefined}>
                <th scope="row">{words}</th>
                <td>
                  {above ? (
                    <VerdictCell verdict={above} onShow={() => show('upper', above)} />
                  ) : (
                    NOT_CHECKED
                  )}
                </td>
                <td>
                  {below ? (
                    <VerdictCell verdict={below} onShow={() => show('lower', below)} />
                  ) : (
                    NOT_CHECKED
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </Popup>
    </Popover.Root>
  );
}

const NOT_CHECKED = <small>not checked in this variant</small>;

interface VerdictCellProps {
  readonly verdict: DisplayVerdict;
  readonly onShow: () => void;
}

/** Shows the outcome as a button that leads to the witness, and the verdict's sentence. */
function VerdictCell({ verdict, onShow }: VerdictCellProps) {
  const { tone, sentence, didNotHappen } = verdict;
  return (
    <>
      <button type="button" className={styles['told']} data-tone={tone} onClick={onShow}>
        <ToneIcon tone={tone} /> {(tone === 'holds' && didNotHappen) || formatOutcome(verdict)}
      </button>
      <small>{sentence}</small>
    </>
  );
}
