/** The live screen's menu and completions. They load after the first picture. */
import { Popover } from 'radix-ui';
import { CompletionList, type CompletionListProps } from '../../ui/controls/CompletionList.tsx';
import type { Completions } from '../../../sim-core/run/live/completion.ts';

export { LiveMenu } from './LiveMenu.tsx';

interface CompletionPopupProps extends CompletionListProps<Completions['items'][number]> {
  readonly field: HTMLElement;
}

export function CompletionPopup({ field, ...list }: CompletionPopupProps) {
  return (
    <Popover.Root open modal={false}>
      <Popover.Anchor virtualRef={{ current: field }} />
      <CompletionList {...list} />
    </Popover.Root>
  );
}
