/** A generated test, to copy or download. */
import { Button } from '../../ui/controls/Button.tsx';
import { save } from '../../ui/page/save.ts';
import { CopyField } from './CopyField.tsx';

interface TestFileProps {
  /** The file's name. */
  readonly name: string;
  readonly text: string;
  readonly hint: string;
  readonly maxRows?: number;
}

export function TestFile({ name, text, hint, maxRows = 22 }: TestFileProps) {
  const rows = Math.min(text.split('\n').length, maxRows);
  return (
    <>
      <CopyField name="Test" hint={hint} text={text} rows={rows} />
      <Button onClick={() => save(name, text)}>Save as a file</Button>
    </>
  );
}
