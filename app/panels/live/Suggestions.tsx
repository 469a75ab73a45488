/** The system's things to try. Each is a list of steps, and the run pauses before the next one. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { takeFocus } from '../../ui/page/take-focus.ts';
import { locate } from './acting.ts';
import { endSuggestion, following, readProgress, startSuggestion, takeStep } from './following.ts';
import { useLiveData } from './use-live.ts';
import styles from './actions.module.css';

export function Suggestions() {
  const suggestions = useStore(live, ({ setup }) => setup?.suggestions);
  const { title, variant, scenario } = useStore(following);
  const isSameRun = useStore(
    live,
    ({ spec }) => spec?.scenario === scenario && spec.variant === variant,
  );
  const chosen = isSameRun ? suggestions?.find((one) => one.title === title) : undefined;
  if (!suggestions?.length) return null;
  return (
    <section className={styles['suggestions']} aria-label="Things to try">
      {chosen ? <Steps suggestion={chosen} /> : <Choices suggestions={suggestions} />}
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

function Steps({ suggestion: { title, steps } }: { readonly suggestion: Suggestion }) {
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
        ref={takeFocus}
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
