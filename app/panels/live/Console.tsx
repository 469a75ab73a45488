/** The console: a field with completion and history. The caption has the results. */
import { useId, useState } from 'react';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { OverlayBoundary } from '../../ui/failures/Section.tsx';
import { CONSOLE_ID } from './acting.ts';
import { useConsole } from './use-console.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './console.module.css';

const CompletionPopup = lazyComponent(
  async () => (await import('./overlays.tsx')).CompletionPopup,
  null,
);

const MAX_LINE_LENGTH = 1000;

export function Console() {
  const id = useId();
  const { draft, items, at, hint, usage, ...handlers } = useConsole();
  const [field, setField] = useState<HTMLElement | null>(null);
  const open = items.length > 0;
  return (
    <section className={styles['console']} aria-label="Console">
      <form onSubmit={handlers.submit}>
        <input
          ref={setField}
          id={CONSOLE_ID}
          role="combobox"
          className={controls['field']}
          aria-label="Command"
          aria-autocomplete="list"
          aria-expanded={open}
          aria-controls={open ? id : undefined}
          aria-activedescendant={open && at >= 0 ? `${id}-${at}` : undefined}
          aria-invalid={hint !== ''}
          aria-describedby={`${id}-about`}
          placeholder="> Type a command"
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          enterKeyHint="send"
          spellCheck={false}
          maxLength={MAX_LINE_LENGTH}
          value={draft}
          onChange={({ target }) => handlers.write(target.value)}
          onKeyDown={handlers.press}
          onBlur={handlers.close}
        />
        {open && field && (
          <OverlayBoundary onFail={handlers.close}>
            <CompletionPopup
              field={field}
              id={id}
              items={items}
              at={at}
              onTake={({ line }) => handlers.write(line)}
            />
          </OverlayBoundary>
        )}
      </form>
      <p
        key={hint}
        id={`${id}-about`}
        className={styles['about']}
        role={hint === '' ? undefined : 'alert'}
      >
        <SafeText text={hint || usage} />
      </p>
    </section>
  );
}
