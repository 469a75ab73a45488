/** Parts that several banners share. */
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';

/** A longer list is collapsed. */
export const FEW = 2;

export function renderText(sentences: readonly string[]) {
  return <SafeText text={sentences.join(' ')} />;
}

export function Dismiss({ onClick }: { readonly onClick: () => void }) {
  return (
    <Button look="icon" aria-label="Dismiss" onClick={onClick}>
      <CloseIcon />
    </Button>
  );
}
