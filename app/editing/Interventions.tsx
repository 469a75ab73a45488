/** List of the run's interventions. The user can jump to, change, remove, undo and redo them. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { notAppliedWords } from '../../sim-core/run/words.ts';
import { goTo, player } from '../session/player.ts';
import { current } from '../session/current.ts';
import type { Intervention } from '../session/history.ts';
import type { OpenRun } from '../run/open-run.ts';
import { intervene, redoLast, undo } from '../session/visit.ts';
import { CloseIcon, SlidersIcon } from '../controls/icons.tsx';
import { actedAt } from './acted.ts';
import { interventionWords, withoutIntervention } from './offers/interventions.ts';
import { Numbers } from './Numbers.tsx';
import { numbersIn } from './numbers.ts';
import { Said } from '../controls/Said.tsx';
import styles from './hand.module.css';
import controls from '../style/controls.module.css';

export function Interventions({ run }: { readonly run: OpenRun }) {
  const { interventions } = run.spec;
  const { before, after } = useStore(current, (state) => state.history);
  if (interventions.length + before.length + after.length === 0) return null;
  return (
    <section aria-label="Your interventions" className={styles['list']}>
      <h3 className={controls['heading']}>Your interventions</h3>
      <ol className={styles['done']}>
        {interventions.map((one, place) => (
          <Done
            key={`${place} ${interventionWords(one, run.links)}`}
            run={run}
            intervention={one}
            index={place}
          />
        ))}
      </ol>
      {interventions.length === 0 && <p className={styles['fine']}>None left.</p>}
      <div className={styles['hand']}>
        <Turn name="Undo" keys="Ctrl Z" isEnabled={before.length > 0} action={undo} />
        <Turn name="Redo" keys="Ctrl Shift Z" isEnabled={after.length > 0} action={redoLast} />
        {interventions.length > 1 && (
          <Turn name="Remove all" isEnabled action={() => intervene(() => [])} />
        )}
      </div>
    </section>
  );
}

interface TurnProps {
  readonly name: string;
  readonly keys?: string;
  readonly isEnabled: boolean;
  readonly action: () => Promise<void>;
}

function Turn({ name, keys, isEnabled, action }: TurnProps) {
  return (
    <button
      type="button"
      className={controls['button']}
      title={keys && `${name} (${keys})`}
      disabled={!isEnabled}
      onClick={() => void action()}
    >
      {name}
    </button>
  );
}

interface DoneProps {
  readonly run: OpenRun;
  readonly intervention: Intervention;
  readonly index: number;
}

function Done({ run, intervention, index }: DoneProps) {
  const [changing, change] = useState(false);
  const words = interventionWords(intervention, run.links, run.trace.data.guide?.words);
  const numbers = numbersIn(intervention);
  return (
    <li>
      <Words run={run} intervention={intervention} words={words} />
      {numbers.length > 0 ? (
        <button
          type="button"
          className={styles['small']}
          aria-label={`Change: ${words}`}
          aria-expanded={changing}
          onClick={() => change(!changing)}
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
      {changing && <Numbers numbers={numbers} index={index} />}
    </li>
  );
}

interface WordsProps {
  readonly run: OpenRun;
  readonly intervention: Intervention;
  readonly words: string;
}

/** Links to the event where the intervention took effect, or notes that it matched nothing. */
function Words({ run: { trace, notApplied }, intervention, words }: WordsProps) {
  const event = actedAt(trace, intervention);
  if (notApplied.includes(notAppliedWords(intervention))) {
    return (
      <span className={`${styles['words']} ${styles['vain']}`}>
        <Said text={words} /> <em>(matched nothing)</em>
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
