import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { notifier } from '../../../shared/program/index.ts';
import { fluxClient, fluxInstance } from '../flux/index.ts';
import { kvsModules } from '../index.ts';
import { configReader, configWriter, type NotificationKind } from './reload.ts';

it.each<NotificationKind>(['version of the commit', 'root'])(
  'writes once its broker has restarted, then notifies with: %s',
  (says) => {
    const writer = configWriter({ says, reader: 'B', looks: false });
    const { events } = runTiny({
      nodes: [
        ...fluxInstance({ size: 2, modules: (rank) => kvsModules(rank) }),
        fluxClient('A', { rank: 1, program: writer, beside: [notifier()] }),
        fluxClient('B', { rank: 0, program: configReader(says, null) }),
      ],
      script: [at(ms(5), crash('rank1')), at(ms(50), restart('rank1'))],
      network: { links: 'ordered', rules: [] },
    });
    const [notification] = events.filter(({ node, type }) => node === 'B' && type === 'updated');
    expect(notification?.at).toBeGreaterThanOrEqual(ms(50));
    // As in flux-core, the response contains the version before the commit.
    expect(notification?.data).toMatchObject({ rootseq: says === 'root' ? 1 : 0 });
  },
);
