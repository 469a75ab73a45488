/** Edit buttons for the inspected event. Shows the most common edits and a menu of the rest. */
import type { OpenRun } from '../run/open-run.ts';
import type { Edit } from './offers/edit.ts';
import { keyOf } from './edit-keys.ts';
import { below, doEdit } from './do.ts';
import { holding, openMenu } from './holding.ts';
import { nearOffersAt } from './offers/offers.ts';
import styles from './hand.module.css';
import controls from '../style/controls.module.css';

export interface HandProps {
  readonly run: OpenRun;
  readonly event: number;
}

export function Hand({ run, event }: HandProps) {
  const [offer] = nearOffersAt(run, { on: 'event', event });
  const aboutMessage = offer?.about === 'message';
  const node = run.trace.event(event).node;
  const what = aboutMessage ? 'this message' : node === '' ? 'the network' : node;
  const likeliest = offer?.sections[0]?.slice(0, aboutMessage ? 3 : 2) ?? [];
  return (
    <div role="group" aria-label={`Actions on ${what}`} className={styles['hand']}>
      {likeliest.map((edit) => (
        <EditButton key={edit.id} edit={edit} of={aboutMessage ? '' : node} />
      ))}
      <button
        type="button"
        className={controls['button']}
        aria-haspopup="menu"
        title="All actions (Shift F10)"
        onClick={(click) => {
          holding.setState(openMenu(run, { on: 'event', event }, below(click)));
        }}
      >
        More …
      </button>
      {aboutMessage && run.links === 'ordered' && <p className={styles['fine']}>{WHY_RESET}</p>}
    </div>
  );
}

const WHY_RESET =
  'These links are connections, so a single message cannot be lost. A reset drops everything ' +
  'in flight between the two nodes.';

function EditButton({ edit, of }: { readonly edit: Edit; readonly of: string }) {
  const key = keyOf(edit);
  const short = edit.short === 'Drop' ? 'Drop this message' : edit.short;
  return (
    <button
      type="button"
      className={controls['button']}
      title={key ? `${edit.title} (${key})` : edit.title}
      onClick={() => doEdit(edit)}
    >
      {of === '' ? short : `${short} ${of}`}
    </button>
  );
}
