/** The live run as a run file. */
import { writeRunFile } from '../../../sim-core/spec/write-run-file.ts';
import { ENGINE_FORMAT } from '../../../sim-core/trace/fingerprint.ts';
import { getLiveFields, getLiveSnapshot, live } from '../../session/live/live.ts';
import { saveJson } from '../../ui/page/save.ts';

export function downloadRunFile(): void {
  const [snapshot, { view, setup }] = [getLiveSnapshot(), live.getState()];
  if (!snapshot || !view || !setup) return;
  const { embed: _, theme: __, ...fields } = getLiveFields();
  const link = { spec: snapshot.spec, view: fields, fingerprint: view.fingerprint };
  const text = writeRunFile({ ...link, format: ENGINE_FORMAT }, setup.lesson.title);
  saveJson('lightcone-run.json', text);
}
