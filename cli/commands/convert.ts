/** `lightcone convert files…`: prints files as a recording, a Mermaid diagram or Jepsen EDN. */
import { count } from '../../sim-core/base/text/format.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { formatTime } from '../../sim-core/base/time.ts';
import { exportRecording, findExportFormat } from '../../sim-core/formats/export.ts';
import type { Choices } from '../../sim-core/formats/imports/source.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { commandResult, inputError, type CommandResult } from '../terminal/command-result.ts';
import { describeImport, findOnlyRun, importFiles, listInput } from '../input/import-files.ts';
import type { InputStream } from '../input/input.ts';
import { formatTable, type Terminal } from '../terminal/terminal.ts';

/** @param replay runs `lightcone replay`, which converts a link or a run file */
export async function convert(
  args: readonly string[],
  standard: InputStream,
  terminal: Terminal,
  replay?: (args: readonly string[]) => Promise<CommandResult>,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('convert'));
  if (!read.ok) return inputError(read);
  const { names, switches, values, lists } = read.value;
  const format = findExportFormat(values.get('to'));
  if (!format.ok) return inputError(format);
  const misplaced = ['claim', 'lanes', 'view'].find((one) => values.has(one) || switches.has(one));
  if (misplaced && format.value !== 'mermaid')
    return inputError(`--${misplaced} needs --to mermaid.`);
  if (names.length === 0) return inputError('Name the files to convert, or - for standard input.');
  if (replay && (await findOnlyRun(names))) {
    const flag = [...switches, ...values.keys(), ...lists.keys()].find((one) => one !== 'to');
    if (flag !== undefined)
      return inputError(`--${flag} does not apply to a run. Convert it to a recording first.`);
    return replay([...names, `--${format.value}`]);
  }
  const listed = await listInput(read.value, standard);
  const imported = listed.ok ? importFiles(listed.value, terminal) : listed;
  if (!imported.ok) return inputError(imported);
  const { choices, options } = imported.value;
  if (switches.has('list')) return commandResult(listChoices(choices, terminal));
  const exported = exportRecording(imported.value, format.value, {
    ...options,
    claim: values.get('claim'),
    view: switches.has('view'),
    lanes: values.get('lanes')?.split(','),
  });
  if (!exported.ok) return inputError(exported);
  const hints = choices.parts || choices.inputs ? ['--list shows what else the files hold.'] : [];
  const errors = [...describeImport(imported.value), ...hints, ...exported.value.notes];
  return { out: exported.value.text, errors, exit: 0 };
}

function listChoices({ inputs, parts }: Choices, { width }: Terminal): string {
  const mark = (isChosen: boolean): string => (isChosen ? '*' : ' ');
  const names = inputs?.names.map((name) => `${mark(name === inputs.chosen)} --input ${name}`);
  const rows = parts?.rows.map(({ id, title, size, duration, errors }) => [
    `${mark(id === parts.chosen)} --trace ${printable(id)}`,
    count(size, parts.noun === 'trace' ? 'span' : 'entry'),
    duration === undefined ? '' : formatTime(duration),
    errors ? `${errors} failed` : '',
    printable(title),
  ]);
  const lines = [...(names ?? []).map(printable), ...(rows ? [formatTable(rows, width)] : [])];
  return lines.join('\n') || 'There is only one input, trace or execution.';
}
