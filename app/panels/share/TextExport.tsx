/** A text to copy or download. */
import { fileName, save } from '../../ui/page/save.ts';
import { getFileNameParts, type OpenRecording } from '../../model/run/open-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CopyField, type CopyFieldProps } from './CopyField.tsx';

interface TextExportProps extends CopyFieldProps {
  readonly run: OpenRecording;
  readonly extension: string;
}

/** A longer text would freeze the field. The download has the full text. */
const MAX_LENGTH = 200_000;

export function TextExport({ run, name, text, hint, extension }: TextExportProps) {
  const isLong = text.length > MAX_LENGTH;
  return (
    <>
      <CopyField
        name={name}
        text={isLong ? text.slice(0, text.lastIndexOf('\n', MAX_LENGTH)) : text}
        hint={isLong ? 'Only the beginning. The download has the whole text.' : hint}
        rows={12}
      />
      <Button onClick={() => save(fileName(getFileNameParts(run), extension), `${text}\n`)}>
        Download the {name.toLowerCase()}
      </Button>
    </>
  );
}
