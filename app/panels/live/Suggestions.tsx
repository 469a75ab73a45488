/** The system's things to try. Each is a list of steps, and the run pauses before the next one. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { releaseFocus } from '../../ui/page/leave-focus.ts';
import { takeFocus } from '../../ui/page/take-focus.ts';
import { locate } from './acting.ts';
import { endSuggestion, findFollowed, following, readProgress } from './following.ts';
import { startSuggestion, takeStep } from './following.ts';
import { useLiveData } from './use-live.ts';
import styles from './actions.module.css';

export function Suggestions() {
  const suggestions = useStore(live, ({ setup }) => setup?.suggestions);
  const followed = useStore(following);
  const chosen = useStore(live, (state) => findFollowed(followed, state));
  const [usesKeys, setUsesKeys] = useState(false);
  if (!suggestions?.length) return null;
  return (
    <section
      className={styles['suggestions']}
      aria-label="Things to try"
      onMouseDown={releaseFocus}
      onClickCapture={({ detail }) => setUsesKeys(detail === 0)}
    >
      {chosen ? (
        <Steps suggestion={chosen} usesKeys={usesKeys} />
      ) : (
        <Choices suggestions={suggestions} />
      )}
    </section>
  );
}

function Choices({ suggestions }: { readonly suggestions: readonly Suggestion[] }) {
  return (
    <>
      <b>Try</b>
      {suggestions.map((suggestion) => (
        <Button
          key={suggestion.title}
          look="link"
          title="Starts a new run. Undo returns to this one."
          onClick={() => void startSuggestion(suggestion)}
        >
          {suggestion.title}
        </Button>
      ))}
    </>
  );
}

interface StepsProps {
  readonly suggestion: Suggestion;
  /** True if the keyboard chose the suggestion. Otherwise Space must still pause and play. */
  readonly usesKeys: boolean;
}

function Steps({ suggestion: { title, steps }, usesKeys }: StepsProps) {
  const marks = useStore(following, (state) => state.marks);
  const { done, due, isDue } = useLiveData(({ spec }) => readProgress(marks, spec));
  const next = steps[done];
  const stopsAt = next ? due : null;
  useEffect(() => {
    live.setState({ stopsAt });
    return () => live.setState({ stopsAt: null });
  }, [stopsAt]);
  return (
    <>
      <b>{title}</b>
      <p role="status">{steps[done - 1]?.watch ?? 'The run waits for your first step.'}</p>
      <Button
        ref={usesKeys ? takeFocus : null}
        {...(isDue && { look: 'primary' })}
        onClick={(click) => (next ? void takeStep(next, locate(click)) : endSuggestion())}
      >
        {next ? `Step ${done + 1} of ${steps.length}:` : 'Done'}
        {next && <code>{next.lines.join('; ') || 'wait'}</code>}
      </Button>
      {next && (
        <Button look="icon" aria-label="Leave these steps" onClick={endSuggestion}>
          <CloseIcon />
        </Button>
      )}
    </>
  );
}
