/** The console: a field with completion and history. The caption has the results. */
import { Popover } from 'radix-ui';
import { useId } from 'react';
import { CompletionList } from '../../ui/controls/CompletionList.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { CONSOLE_ID } from './acting.ts';
import { useConsole } from './use-console.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './console.module.css';

const MAX_LINE_LENGTH = 1000;

export function Console() {
  const id = useId();
  const { draft, items, at, hint, usage, ...handlers } = useConsole();
  const open = items.length > 0;
  return (
    <section className={styles['console']} aria-label="Console">
      <form onSubmit={handlers.submit}>
        <Popover.Root open={open} modal={false}>
          <Popover.Anchor asChild>
            <input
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
          </Popover.Anchor>
          <CompletionList
            id={id}
            items={items}
            at={at}
            onTake={({ line }) => handlers.write(line)}
          />
        </Popover.Root>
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
