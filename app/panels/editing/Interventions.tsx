/** List of the run's interventions. The user can jump to, change, remove, undo and redo them. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { isNotApplied } from '../../../sim-core/spec/intervention-key.ts';
import { goTo, player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import type { Intervention } from '../../session/undo/history.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { intervene, redoLast, undo } from '../../session/change-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon, SlidersIcon } from '../../ui/controls/icons.tsx';
import { findEffectEvent } from './find-effect.ts';
import { withoutIntervention } from './offers/interventions.ts';
import { formatIntervention } from './offers/format-intervention.ts';
import { NumberFields } from './NumberFields.tsx';
import { getNumberFields } from './numbers.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import styles from './edit-actions.module.css';
import controls from '../../ui/style/controls.module.css';

export function Interventions({ run }: { readonly run: OpenRun }) {
  const { interventions } = run.spec;
  const { before, after } = useStore(current, (state) => state.history);
  if (interventions.length + before.length + after.length === 0) return null;
  return (
    <section aria-label="Your interventions" className={styles['list']}>
      <h3 className={controls['heading']}>Your interventions</h3>
      <ol className={styles['done']}>
        {interventions.map((intervention, index) => (
          <Row
            key={`${index} ${formatIntervention(intervention, run.links)}`}
            run={run}
            intervention={intervention}
            index={index}
          />
        ))}
      </ol>
      {interventions.length === 0 && <p className={styles['fine']}>None left.</p>}
      <div className={styles['hand']}>
        <HistoryButton name="Undo" keys="Ctrl Z" isEnabled={before.length > 0} action={undo} />
        <HistoryButton
          name="Redo"
          keys="Ctrl Shift Z"
          isEnabled={after.length > 0}
          action={redoLast}
        />
        {interventions.length > 1 && (
          <HistoryButton name="Remove all" isEnabled action={() => intervene(() => [])} />
        )}
      </div>
    </section>
  );
}

interface HistoryButtonProps {
  readonly name: string;
  readonly keys?: string;
  readonly isEnabled: boolean;
  readonly action: () => Promise<void>;
}

function HistoryButton({ name, keys, isEnabled, action }: HistoryButtonProps) {
  return (
    <Button title={keys && `${name} (${keys})`} disabled={!isEnabled} onClick={() => void action()}>
      {name}
    </Button>
  );
}

interface RowProps {
  readonly run: OpenRun;
  readonly intervention: Intervention;
  readonly index: number;
}

function Row({ run, intervention, index }: RowProps) {
  const [isEditing, setEditing] = useState(false);
  const words = formatIntervention(intervention, run.links, run.trace);
  const numbers = getNumberFields(intervention);
  return (
    <li>
      <Label run={run} intervention={intervention} words={words} />
      {numbers.length > 0 ? (
        <button
          type="button"
          className={styles['small']}
          aria-label={`Change: ${words}`}
          aria-expanded={isEditing}
          onClick={() => setEditing(!isEditing)}
        >
          <SlidersIcon />
        </button>
      ) : (
        <span />
      )}
      <button
        type="button"
        className={styles['small']}
        aria-label={`Remove: ${words}`}
        onClick={() => void intervene((before) => withoutIntervention(before, intervention))}
      >
        <CloseIcon />
      </button>
      {isEditing && <NumberFields numbers={numbers} index={index} />}
    </li>
  );
}

interface LabelProps {
  readonly run: OpenRun;
  readonly intervention: Intervention;
  readonly words: string;
}

/** Links to the event where the intervention took effect, or notes that it matched nothing. */
function Label({ run: { trace, notApplied }, intervention, words }: LabelProps) {
  const event = findEffectEvent(trace, intervention);
  if (isNotApplied(intervention, notApplied)) {
    return (
      <span className={`${styles['words']} ${styles['vain']}`}>
        <SafeText text={words} /> <em>(matched nothing)</em>
      </span>
    );
  }
  if (event === null) return <span className={styles['words']}>{words}</span>;
  return (
    <button
      type="button"
      className={styles['words']}
      title="Go to where it took effect"
      onClick={() => player.setState(goTo(event, trace))}
    >
      {words}
    </button>
  );
}
