// Ids from a counter, with `readline`. With the argument `races`, it awaits between reading and
// writing the counter. With `asks`, it listens for a line only while it awaits one.
import { createInterface } from 'node:readline/promises';

const lines = createInterface({ input: process.stdin });
const mode = process.argv[2];
let count = 0;

async function handle(line) {
  const { src, dest, body } = JSON.parse(line);
  const id = mode === 'races' ? await count : count;
  count = id + 1;
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, id: [dest, id] };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
}

if (mode === 'asks') for (;;) await handle(await lines.question(''));
else lines.on('line', handle);
