/** Details of the selected verdict: the claim, its outcome in this run, and the witness. */
import { useStore } from 'zustand';
import { isLiveSpec } from '../../../sim-core/lesson/live.ts';
import { CounterexampleButton, SearchHarderButton } from '../verdicts/ExploreButton.tsx';
import { ToneIcon } from '../verdicts/VerdictChip.tsx';
import { goToEvidence, player } from '../../session/player.ts';
import {
  LINEARIZABLE,
  describeAsSentence,
  describeVerdict,
  omitTitle,
} from '../../model/text/claim-text.ts';
import { describeCorrectStore } from '../../model/text/correct-store.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Timestamp } from '../../ui/controls/Timestamp.tsx';
import { Cycle, findBegin } from './Cycle.tsx';
import { Orders } from './Orders.tsx';
import { describeEvent } from '../../model/text/sentences.ts';
import { showVerdict } from '../../session/navigate.ts';
import { formatStep } from '../../model/text/trace-time.ts';
import { LongList, LongText } from './about/Expandable.tsx';
import type { DisplayVerdict } from '../../model/text/tone.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './inspector.module.css';
import controls from '../../ui/style/controls.module.css';

const SafetyClaims = lazyComponent(
  async () => (await import('../verdicts/SafetyClaims.tsx')).SafetyClaims,
  null,
);

/** An anomaly's sentence ends with the levels that it rules out, which must not be cut off. */
const MAX_SENTENCE = 800;

export function VerdictDetails({ run }: { readonly run: OpenRecording }) {
  const { claims, verdicts } = run;
  const claim = useStore(player, (state) => state.claim);
  const verdict = verdicts.find((one) => one.claim === claim);
  if (!verdict) return null;
  const { tone, sentence } = verdict;
  const words = describeVerdict(verdict);
  const correctStoreText = describeCorrectStore(verdicts);
  const worst = verdicts[0];
  const claimed = claims.find(({ name }) => name === claim);
  return (
    <section aria-label="Verdict" className={styles['judged']} data-tone={tone}>
      {verdict.title && verdicts.length > 1 && <VerdictChoice run={run} claim={verdict.claim} />}
      <h2>
        <ToneIcon tone={tone} /> {words}
      </h2>
      {claimed && (
        <p className={styles['claim']}>
          {verdict.isLiteral ? `${claimed.source}:` : CLAIM_PREFIXES[claimed.kind]}{' '}
          {claimed.sentence}
        </p>
      )}
      {sentence !== `${words}.` && (
        <p className={styles['sentence']}>
          {run.recorded ? <LongText text={omitTitle(verdict)} limit={MAX_SENTENCE} /> : sentence}
        </p>
      )}
      {correctStoreText !== null && LINEARIZABLE.test(verdict.claim) && worst && (
        <p className={styles['sentence']}>
          {correctStoreText}. {describeAsSentence(worst)}
        </p>
      )}
      {tone === 'violated' && claimed && hasSpec(run) && (
        <p className={styles['further']}>
          <CounterexampleButton claim={verdict.claim} />
        </p>
      )}
      {tone === 'holds' && hasSpec(run) && run.spec.code !== undefined && !isLiveSpec(run.spec) && (
        <p className={styles['further']}>
          <SearchHarderButton claim={verdict.claim} />
        </p>
      )}
      <Evidence run={run} verdict={verdict} />
      {verdict.outcome === 'holds' && hasSpec(run) && run.spec.code === undefined && (
        <SafetyClaims run={run} claims={[verdict.claim]} />
      )}
    </section>
  );
}

/** A recording may have a verdict for each of many keys. */
function VerdictChoice({ run, claim }: { readonly run: OpenRecording; readonly claim: string }) {
  const { verdicts } = run;
  return (
    <select
      className={controls['field']}
      aria-label="Choose a verdict"
      value={verdicts.findIndex((one) => one.claim === claim)}
      onChange={({ target }) => showVerdict(verdicts[target.selectedIndex]!)}
    >
      {verdicts.map((one, index) => (
        <option key={one.claim} value={index}>
          {`${index + 1} of ${verdicts.length}: ${describeVerdict(one)}`}
        </option>
      ))}
    </select>
  );
}

/**
 * A recording opens with its verdict. While another event is selected, the evidence is hidden,
 * because it would push that event's details out of view.
 */
function Evidence({
  run,
  verdict,
}: {
  readonly run: OpenRecording;
  readonly verdict: DisplayVerdict;
}) {
  const { claim, witness, evidence, culprit, cycle } = verdict;
  const selected = useStore(player, (state) => state.selected);
  const isSelected = (step: { readonly begun: number } | null) => step?.begun === selected;
  const isOwn =
    selected === null ||
    selected === culprit ||
    witness.includes(selected) ||
    evidence?.orders.some(({ steps, stuck }) => isSelected(stuck) || steps.some(isSelected));
  if (run.recorded && witness.length > 0 && !isOwn) {
    return (
      <Button look="link" onClick={() => showVerdict(verdict)}>
        Show the witness
      </Button>
    );
  }
  const listed = new Set(cycle?.map(({ from }) => from));
  const others = witness.filter((event) => !listed.has(findBegin(run.trace, event)));
  return (
    <>
      {cycle && <Cycle key={`cycle ${claim}`} trace={run.trace} cycle={cycle} />}
      {evidence && <Orders run={run} verdict={verdict} />}
      {others.length > 0 && <h3 className={controls['heading']}>Witness</h3>}
      <Witness key={claim} run={run} events={others} />
    </>
  );
}

interface WitnessProps {
  readonly run: OpenRecording;
  readonly events: readonly number[];
}

function Witness({ run: { trace }, events }: WitnessProps) {
  const selected = useStore(player, (state) => state.selected);
  const renderEvent = (event: number) => (
    <li key={event}>
      <button
        type="button"
        className={styles['cause']}
        aria-current={event === selected || undefined}
        onClick={() => player.setState(goToEvidence(event, trace))}
      >
        <Timestamp at={trace.at(event)} step={formatStep(trace, trace.at(event))} />{' '}
        {describeEvent(trace, event)}
      </button>
    </li>
  );
  return (
    <LongList items={events}>
      {(shown) => <ul className={styles['causes']}>{shown.map(renderEvent)}</ul>}
    </LongList>
  );
}

const CLAIM_PREFIXES = {
  never: 'This should never happen:',
  always: 'This should always hold:',
  eventually: 'This should happen:',
} as const;
