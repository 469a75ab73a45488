/** A live Raft cluster that replicates one register, with two clients. */
import { ms } from '../../sim-core/base/time.ts';
import type { Payload } from '../../sim-core/kernel/effects.ts';
import { defineNode } from '../../sim-core/kernel/part.ts';
import { consoleProgram } from '../../sim-core/protocols/program/console.ts';
import { safety } from '../../sim-core/protocols/raft/claims/claims.ts';
import { raftLibrary, raftServer, register } from '../../sim-core/protocols/raft/index.ts';
import { datagrams, DEFAULT_TIMES, serverNames } from '../raft/cluster.ts';
import { FAMILY } from '../raft/family.ts';
import { FAULT_MODEL } from '../raft/fault-model.ts';
import { within } from '../vocabulary.ts';
import type { LiveSystem } from './system.ts';

export const raft: LiveSystem = {
  id: 'raft',
  title: 'Raft',
  about: 'The servers replicate one register with Raft. The clients A and B read and write it.',
  source: { document: 'Ongaro and Ousterhout, Raft (extended version, 2014)', where: 'Figure 2' },
  family: FAMILY,
  faultModel: FAULT_MODEL,
  seed: 1,
  size: { of: 'servers', least: 3, usual: 5, most: 7 },
  pace: ms(40),
  starts: ms(400),
  settles: ms(1500),
  bugs: [
    {
      id: 'early-ack',
      title: 'commit without a majority',
      about: 'A leader commits an entry as soon as it has stored the entry itself.',
      lesson: 'raft/replication',
      violates: ['leader-completeness', 'state-machine-safety'],
    },
  ],
  suggestions: [],
  build(bugs, size) {
    const servers = serverNames(size);
    const submit = (command: Payload) => ({
      part: 'client',
      type: 'command',
      payload: { command },
    });
    const program = consoleProgram({
      write: {
        about: 'Writes the register',
        args: [{ name: 'value', example: '#' }],
        isAsync: true,
        call: (value) => submit({ op: 'write', value }),
      },
      read: {
        about: 'Reads the register',
        args: [],
        isAsync: true,
        call: () => submit({ op: 'read' }),
      },
    });
    const library = raftLibrary({ servers, patience: ms(150), key: 'register' });
    const acknowledgeAfter = bugs.includes('early-ack') ? 'one' : 'majority';
    const options = { ...DEFAULT_TIMES, servers, machine: register(), acknowledgeAfter } as const;
    const nodes = [
      ...['A', 'B'].map((name) => defineNode(name, 'clients', [program, library])),
      ...servers.map((name) => raftServer(name, options)),
    ];
    return { nodes, network: datagrams([], within(12, 20)), claims: safety() };
  },
  read(nodes) {
    const leads = nodes.find(
      ({ state, down }) => !down && JSON.stringify(state?.parts[0]?.value).includes('leader'),
    );
    return { aliases: { leader: leads?.name ?? '' } };
  },
};
