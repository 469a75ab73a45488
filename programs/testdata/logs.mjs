// The wrong broadcast, with a library that logs every message.
import { createInterface } from 'node:readline';

const print = console.log;
console.log = (line) => {
  console.error('Sending', JSON.parse(line));
  print(line);
};
createInterface({ input: process.stdin }).on('line', (line) => console.error('Received', line));
await import('./broadcast.mts');
