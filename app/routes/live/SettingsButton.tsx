/** The button that opens the settings. It names those that differ from the defaults. */
import { useStore } from 'zustand';
import { live } from '../../session/live/live.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { formatLatency } from './format-latency.ts';
import controls from '../../ui/style/controls.module.css';
import popups from './popups.module.css';

const Settings = lazyComponent(async () => (await import('./Settings.tsx')).Settings);

export function SettingsButton() {
  const changes = useStore(live, ({ spec, setup, view }) => {
    const bugs = setup?.bugs.filter(({ id }) => spec?.variant.split('.').includes(id)) ?? [];
    const features = setup?.features?.filter(({ id }) => spec?.parameters[id] === 1) ?? [];
    const { loss = 0, latency = null } = view?.status.network ?? {};
    const words = [
      bugs[0] && (bugs[1] ? `${bugs.length} bugs` : `Bug: ${bugs[0].title}`),
      ...features.map(({ title }) => title),
      loss > 0 && `${loss}% loss`,
    ];
    return [...words, latency && `latency ${formatLatency(latency)}`].filter(Boolean).join(', ');
  });
  return (
    <PopupButton
      button={{
        className: controls['button'],
        'aria-label': changes ? `Settings: ${changes}` : 'Settings',
        title: 'The protocol, the network and the seed',
        'data-on': changes !== '' || undefined,
        onPointerEnter: Settings.preload,
        onFocus: Settings.preload,
        children: <span>{changes || 'Settings'}</span>,
      }}
      className={popups['popup']}
      aria-label="Settings"
      align="end"
    >
      <Settings />
    </PopupButton>
  );
}
