/** Command palette: a searchable list of edits, views, runs and verdicts. Loaded on first use. */
import { Command } from 'cmdk';
import { Dialog } from 'radix-ui';
import { useStore } from 'zustand';
import { useRestoreFocus } from '../../../ui/page/restore-focus.ts';
import { Window } from '../../../ui/controls/Window.tsx';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { listCommands, typedCommand, type CommandGroup } from './commands.ts';
import { searchCommands } from './search.ts';
import { editorStore, showCommands } from '../../../panels/editing/editor-state.ts';
import styles from './commands.module.css';

export default function Commands({ run }: { readonly run: OpenRecording }) {
  useRestoreFocus();
  return (
    <Dialog.Root open onOpenChange={(open) => editorStore.setState(showCommands(open))}>
      <Window title="Commands">
        <Palette run={run} />
      </Window>
    </Dialog.Root>
  );
}

function Palette({ run }: { readonly run: OpenRecording }) {
  const typed = useStore(editorStore, (state) => state.typed);
  const typedMatch = typedCommand(run, typed);
  const groups: readonly CommandGroup[] = typedMatch
    ? [{ name: 'From your input', commands: [typedMatch] }, ...listCommands(run)]
    : listCommands(run);
  return (
    <Command label="Search commands" shouldFilter={false} loop className={styles['palette'] ?? ''}>
      <Command.Input
        className={styles['input'] ?? ''}
        autoFocus
        placeholder="crash S2, seed 12, events …"
        value={typed}
        onValueChange={(text) => editorStore.setState({ typed: text })}
      />
      <Command.List className={styles['list'] ?? ''} label="Commands">
        <Command.Empty className={styles['empty'] ?? ''}>No matching command.</Command.Empty>
        {searchCommands(groups, typed).map((group) => (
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
            editorStore.setState(showCommands(false));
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
