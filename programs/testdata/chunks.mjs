// Broadcast without `readline`. With the argument `naive`, it takes each chunk for one message.
const values = new Set();
let peers = [];
let unfinished = '';

function handle({ src, dest, body }) {
  const send = (to, fields) => console.log(JSON.stringify({ src: dest, dest: to, body: fields }));
  if (body.type === 'init') peers = body.node_ids.filter((node) => node !== dest);
  if ('message' in body && !values.has(body.message)) {
    values.add(body.message);
    for (const peer of peers) send(peer, { type: 'tell', message: body.message });
  }
  if (body.type === 'tell') return;
  const result = body.type === 'read' && { messages: [...values] };
  send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...result });
}

process.stdin.on('data', (chunk) => {
  if (process.argv[2] === 'naive') return handle(JSON.parse(chunk));
  const lines = (unfinished + chunk).split('\n');
  unfinished = lines.pop();
  for (const line of lines) handle(JSON.parse(line));
});
