/** The console: the latest commands with their results, and a field with completion and history. */
import { Popover } from 'radix-ui';
import { useId, useLayoutEffect, useRef } from 'react';
import { Button } from '../../ui/controls/Button.tsx';
import { CompletionList } from '../../ui/controls/CompletionList.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { memoize } from '../../ui/page/memoize.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import { useSize } from '../../ui/page/use-size.ts';
import { CONSOLE_ID } from './acting.ts';
import { showOtherOrder } from './other-order.ts';
import { listOutput, type OutputLine } from './output.ts';
import { useConsole } from './use-console.ts';
import { useLiveData, type LiveState } from './use-live.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './actions.module.css';

/** On a phone, the output is next to the commands' buttons instead. */
export function Console() {
  const isPhone = useMedia(PHONE);
  return (
    <section className={styles['console']} aria-label="Console">
      {!isPhone && <Output />}
      <Prompt />
    </section>
  );
}

const outputs = new WeakMap<object, readonly OutputLine[]>();

function selectOutput({ spec, view, run }: LiveState): readonly OutputLine[] {
  return spec && view && run ? memoize(outputs, run, () => listOutput(run, spec, view.status)) : [];
}

export function Output() {
  const lines = useLiveData(selectOutput);
  const log = useRef<HTMLDivElement>(null);
  const size = useSize(log);
  useLayoutEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [lines, size]);
  const seen = new Map<number, number>();
  return (
    <div ref={log} className={styles['output']} role="log" aria-label="Results" tabIndex={0}>
      {lines.map(({ at, node, text, result, tone, race }) => (
        <p key={`${at} ${seen.set(at, (seen.get(at) ?? 0) + 1).get(at)}`} data-tone={tone}>
          {node === '' ? <SafeText text={text} /> : <code>{`${node}> ${text}`}</code>}{' '}
          {result !== '' && <output aria-live="off">{result}</output>}
          {race && (
            <Button look="link" onClick={() => void showOtherOrder(race)}>
              Other order
            </Button>
          )}
        </p>
      ))}
    </div>
  );
}

const MAX_LINE_LENGTH = 1000;

function Prompt() {
  const id = useId();
  const { draft, items, at, hint, usage, example, ...handlers } = useConsole();
  const open = items.length > 0;
  return (
    <form className={styles['prompt']} onSubmit={handlers.submit}>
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
            placeholder={`For example: ${example}`}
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
        <CompletionList id={id} items={items} at={at} onTake={({ line }) => handlers.write(line)} />
      </Popover.Root>
      <Button type="submit">Run</Button>
      <Button aria-label="List the commands" title="List the commands" onClick={handlers.help}>
        ?
      </Button>
      <div id={`${id}-about`} className={styles['about']}>
        {hint === '' ? (
          <p>{usage}</p>
        ) : (
          <p key={hint} role="alert">
            <SafeText text={hint} />
          </p>
        )}
      </div>
    </form>
  );
}
