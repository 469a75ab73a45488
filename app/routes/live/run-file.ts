/** The live run as a run file. */
import { CURRENT_STAMP } from '../../../sim-core/spec/stamp.ts';
import { writeRunFile } from '../../../sim-core/spec/write-run-file.ts';
import { getLiveFields, getLiveSnapshot, live } from '../../session/live/live.ts';
import { saveJson } from '../../ui/page/save.ts';

export function downloadRunFile(): void {
  const snapshot = getLiveSnapshot();
  const { view, setup } = live.getState();
  if (!snapshot || !view || !setup) return;
  const { embed: _, theme: __, ...fields } = getLiveFields();
  const link = { spec: snapshot.spec, view: fields, fingerprint: view.fingerprint };
  const text = writeRunFile({ ...link, ...CURRENT_STAMP }, setup.lesson.title);
  saveJson('lightcone-run.json', text);
}
