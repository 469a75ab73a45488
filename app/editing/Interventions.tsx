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
            one={one}
            place={place}
          />
        ))}
      </ol>
      {interventions.length === 0 && <p className={styles['fine']}>None left.</p>}
      <div className={styles['hand']}>
        <Turn name="Undo" keys="Ctrl Z" can={before.length > 0} turn={undo} />
        <Turn name="Redo" keys="Ctrl Shift Z" can={after.length > 0} turn={redoLast} />
        {interventions.length > 1 && (
          <Turn name="Remove all" can turn={() => intervene(() => [])} />
        )}
      </div>
    </section>
  );
}

interface TurnProps {
  readonly name: string;
  readonly keys?: string;
  readonly can: boolean;
  readonly turn: () => Promise<void>;
}

function Turn({ name, keys, can, turn }: TurnProps) {
  return (
    <button
      type="button"
      className={controls['button']}
      title={keys && `${name} (${keys})`}
      disabled={!can}
      onClick={() => void turn()}
    >
      {name}
    </button>
  );
}

interface DoneProps {
  readonly run: OpenRun;
  readonly one: Intervention;
  readonly place: number;
}

function Done({ run, one, place }: DoneProps) {
  const [changing, change] = useState(false);
  const words = interventionWords(one, run.links, run.trace.data.guide?.words);
  const numbers = numbersIn(one);
  return (
    <li>
      <Words run={run} one={one} words={words} />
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
        onClick={() => void intervene((before) => withoutIntervention(before, one))}
      >
        <CloseIcon />
      </button>
      {changing && <Numbers numbers={numbers} place={place} />}
    </li>
  );
}

interface WordsProps {
  readonly run: OpenRun;
  readonly one: Intervention;
  readonly words: string;
}

/** Links to the event where the intervention took effect, or notes that it matched nothing. */
function Words({ run: { trace, notApplied }, one, words }: WordsProps) {
  const event = actedAt(trace, one);
  if (notApplied.includes(notAppliedWords(one))) {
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
