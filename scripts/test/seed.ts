/**
 * The seed of property tests. It is fixed, so that only a change can make them fail. Set
 * LIGHTCONE_SEED to try another; fast-check prints the seed with every failure.
 */
import fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['LIGHTCONE_SEED'] ?? 2012) });
