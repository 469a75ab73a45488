/** Edit buttons for the inspected event. Shows the most common edits and a menu of the rest. */
import type { OpenRun } from '../../model/run/open-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { Edit } from './offers/edit.ts';
import { getShortcut } from './edit-keys.ts';
import { applyEdit } from './apply-edit.ts';
import { editorStore, openMenu } from './editor-state.ts';
import { getLocalEditGroups } from './offers/offers.ts';
import styles from './edit-actions.module.css';
import type { ClientPoint } from '../../timeline/props.ts';

export interface EditActionsProps {
  readonly run: OpenRun;
  readonly event: number;
}

export function EditActions({ run, event }: EditActionsProps) {
  const [group] = getLocalEditGroups(run, { on: 'event', event });
  const aboutMessage = group?.about === 'message';
  const node = run.trace.event(event).node;
  const subject = aboutMessage ? 'this message' : node === '' ? 'the network' : node;
  const commonEdits = group?.sections[0]?.slice(0, aboutMessage ? 3 : 2) ?? [];
  return (
    <div role="group" aria-label={`Actions on ${subject}`} className={styles['hand']}>
      {commonEdits.map((edit) => (
        <EditButton key={edit.id} edit={edit} of={aboutMessage ? '' : node} />
      ))}
      <Button
        aria-haspopup="menu"
        title="All actions (Shift F10)"
        onClick={(click) => {
          editorStore.setState(openMenu(run, { on: 'event', event }, pointBelow(click)));
        }}
      >
        More …
      </Button>
      {aboutMessage && run.links === 'ordered' && <p className={styles['fine']}>{RESET_NOTE}</p>}
    </div>
  );
}

const RESET_NOTE =
  'As with TCP, dropping a message here resets the connection. Everything else in flight ' +
  'between the two nodes is dropped too.';

function EditButton({ edit, of }: { readonly edit: Edit; readonly of: string }) {
  const key = getShortcut(edit);
  const short = edit.id === 'drop' ? 'Drop this message' : edit.short;
  return (
    <Button title={key ? `${edit.title} (${key})` : edit.title} onClick={() => applyEdit(edit)}>
      {of === '' ? short : `${short} ${of}`}
    </Button>
  );
}

/** Returns the point below a button at which its menu opens. */
function pointBelow({ currentTarget }: { readonly currentTarget: Element }): ClientPoint {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  return { x: left, y: bottom };
}
