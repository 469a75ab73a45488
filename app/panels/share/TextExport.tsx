/** A text to copy or download. */
import { fileName, save } from '../../ui/page/save.ts';
import { getFileNameParts, type OpenRecording } from '../../model/run/open-run.ts';
import { CopyField, type CopyFieldProps } from './CopyField.tsx';
import controls from '../../ui/style/controls.module.css';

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
      <button
        type="button"
        className={controls['button']}
        onClick={() => save(fileName(getFileNameParts(run), extension), `${text}\n`)}
      >
        Download the {name.toLowerCase()}
      </button>
    </>
  );
}
