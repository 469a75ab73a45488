/** Command palette: a searchable list of edits, views, runs and verdicts. Loaded on first use. */
import { Command } from 'cmdk';
import { Dialog } from 'radix-ui';
import { useState } from 'react';
import { useFocusBack } from '../../page/focus-back.ts';
import { Window } from '../../controls/Window.tsx';
import type { OpenRecording } from '../../run/open-run.ts';
import { commandsOf, typedCommand, type CommandGroup } from './commands.ts';
import { found } from './search.ts';
import { holding, showCommands } from '../../editing/holding.ts';
import styles from './commands.module.css';

export default function Commands({ run }: { readonly run: OpenRecording }) {
  useFocusBack();
  return (
    <Dialog.Root open onOpenChange={(open) => holding.setState(showCommands(open))}>
      <Window title="Commands">
        <Palette run={run} />
      </Window>
    </Dialog.Root>
  );
}

function Palette({ run }: { readonly run: OpenRecording }) {
  const [typed, type] = useState(() => holding.getState().typed);
  const asked = typedCommand(run, typed);
  const groups: readonly CommandGroup[] = asked
    ? [{ name: 'From your input', commands: [asked] }, ...commandsOf(run)]
    : commandsOf(run);
  return (
    <Command label="Search commands" shouldFilter={false} loop className={styles['palette'] ?? ''}>
      <Command.Input
        className={styles['input'] ?? ''}
        autoFocus
        placeholder="crash S2, seed 12, events …"
        value={typed}
        onValueChange={type}
      />
      <Command.List className={styles['list'] ?? ''} label="Commands">
        <Command.Empty className={styles['empty'] ?? ''}>No matching command.</Command.Empty>
        {found(groups, typed).map((group) => (
          <Group key={group.name} {...group} />
        ))}
      </Command.List>
    </Command>
  );
}

function Group({ name, commands }: CommandGroup) {
  return (
    <Command.Group heading={name} className={styles['group'] ?? ''}>
      {commands.map(({ title, key, act }) => (
        <Command.Item
          key={title}
          value={`${name}: ${title}`}
          className={styles['item'] ?? ''}
          onSelect={() => {
            holding.setState(showCommands(false));
            act();
          }}
        >
          <span>{title}</span>
          {key && <kbd>{key}</kbd>}
        </Command.Item>
      ))}
    </Command.Group>
  );
}
