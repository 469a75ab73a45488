/**
 * Opens files as a recording. Each recording gets an address of its own, so that Back and Forward
 * work. The files are not in that address, so after a reload it leads to the home page.
 */
import { toPageWording } from '../../sim-core/checkers/claims/remedies.ts';
import type { ImportOptions } from '../../sim-core/formats/imports/source.ts';
import { openRecording } from '../model/run/open-recording.ts';
import { arriveAtRecording } from '../model/run/recording-view.ts';
import { current, enterPage, reportRunFailure, showProblem } from './current.ts';
import { NO_HISTORY } from './undo/history.ts';
import { player, START } from './player.ts';
import { startVisit } from './protocol-store.ts';
import { requestImport } from './recording/import-client.ts';
import { imports, recordingLinks, type ImportOrigin } from './recording/import-state.ts';
import { cancelRequests } from './visit.ts';

/** Shows the files, or an error. */
export async function showRecording(files: readonly File[], options: ImportOptions): Promise<void> {
  cancelRequests();
  current.setState({ pending: null });
  try {
    const read = await requestImport({ files, options }, startVisit());
    if (read === null) return;
    if (!read.ok) {
      const manual = read.manual ?? 'reference/imports';
      return current.setState(showProblem({ sentence: read.error, links: [], manual }));
    }
    const { recording, choices, original } = read.value;
    const name = files[0]?.name.replace(/\.(?:jsonl?|ndjson)$/i, '') ?? '';
    // Only a history has controls. A recording's verdict can change only in the terminal.
    const reword = (text: string): string => (choices.model ? toPageWording(text) : text);
    const verdicts = recording.verdicts.map((one) => ({ ...one, sentence: reword(one.sentence) }));
    const run = { ...openRecording({ ...recording, verdicts }, name), recorded: recording };
    const notices = recording.notices.map(reword);
    const origin = { run, files, options, choices, original, notices };
    const link = links.get(files) ?? createLink();
    links.set(files, link);
    recordingLinks.set(link, () => reopen(files, options));
    imports.setState({ origin });
    if (location.hash === link) show(origin);
    else location.hash = link;
  } catch (error) {
    reportRunFailure(error);
  }
}

/**
 * Shows the open recording's files again, with other options.
 * @param kept the current options that still apply; by default, all of them
 */
export function changeImport(change: ImportOptions, kept?: readonly (keyof ImportOptions)[]): void {
  const { origin } = imports.getState();
  if (!origin) return;
  const applies = ([name]: readonly [string, unknown]): boolean =>
    kept?.some((one) => one === name) ?? true;
  const options = Object.fromEntries(Object.entries(origin.options).filter(applies));
  void showRecording(origin.files, { ...options, ...change });
}

const links = new WeakMap<readonly File[], string>();

/** The time tells an address from those that the tab's history has from before a reload. */
function createLink(): string {
  // The files of `lightcone open` are the first screen, and a reload fetches them again.
  const isServed = location.search === '?files' && location.hash.length < 3;
  return isServed && recordingLinks.size === 0 ? '' : `#/?recording=${Date.now().toString(36)}`;
}

/** Only the latest recording stays in memory. An earlier one is read again. */
async function reopen(files: readonly File[], options: ImportOptions): Promise<void> {
  const { origin } = imports.getState();
  if (origin?.files === files) show(origin);
  else await showRecording(files, options);
}

function show({ run, options, notices }: ImportOrigin): void {
  const [worst] = run.verdicts;
  // Whoever chooses a consistency model wants to see its valid order too.
  const claim = options.consistency && worst?.evidence ? worst.claim : undefined;
  const opened = claim && { claim, isInspecting: true };
  // After a screen without a run, the player still has the user's place in this recording.
  const isKept = current.getState().run === run;
  if (!isKept) player.setState({ ...START, ...opened, ...arriveAtRecording(run) });
  current.setState({
    ...enterPage({ place: 'lab', query: '' }),
    run,
    linkView: claim ? { claim } : {},
    notices,
    history: NO_HISTORY,
    replay: null,
    previousRun: null,
    before: null,
    against: null,
    comparedSpec: null,
  });
}
