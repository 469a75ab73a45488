/** Source documents of the lessons about queries. */

/** FlowKit's decision record of 2018, and the repository with the later code and bug reports. */
export const DECISION = 'Interprocess Communication (IPC) Methods - zeromq and redis';
export const FLOWKIT = 'Flowminder/FlowKit';
