/** The live screen's windows, which a button, More or a key opens. */
import { Dialog } from 'radix-ui';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Window } from '../../ui/controls/Window.tsx';
import { useRestoreFocus } from '../../ui/page/restore-focus.ts';
import { KeyList } from './KeyList.tsx';
import { screen } from './screen.ts';

const DIALOGS = {
  help: { title: 'The live screen', Content: KeyList },
  share: {
    title: 'Share this run',
    Content: lazyComponent(async () => (await import('./LiveShare.tsx')).LiveShare),
  },
  state: {
    title: 'The full state',
    Content: lazyComponent(
      async () => (await import('../../panels/live/state/StateDetails.tsx')).StateDetails,
    ),
  },
};

export function LiveDialog({ name }: { readonly name: keyof typeof DIALOGS }) {
  const { title, Content } = DIALOGS[name];
  useRestoreFocus();
  return (
    <Dialog.Root open onOpenChange={() => screen.setState({ dialog: null })}>
      <Window title={title}>
        <Content />
      </Window>
    </Dialog.Root>
  );
}
