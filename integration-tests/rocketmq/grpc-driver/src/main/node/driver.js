// Does with RocketMQ's gRPC client for Node.js what GrpcDriver does with the one for Java: same arguments, same output.
const { setTimeout: sleep } = require('node:timers/promises');
const { ConsumeResult, Producer, PushConsumer, SimpleConsumer } = require('rocketmq-client-nodejs');

const LONG_POLL_MS = 5000;
const INVISIBLE_MS = 10000;
const BATCH = 32;

const [endpoints, topic, pauseMs] = process.argv.slice(2);
let sent = 0;

async function send(producer) {
  const key = `${topic}-${sent++}`;
  const startMs = Date.now();
  const outcome = await producer.send({ topic, body: Buffer.from(key) }).then(
    receipt => `ok ${key} -1 -1 ${receipt.messageId}`,
    error => `unknown ${key} -1 -1 ${String(error).replaceAll('\n', ' ')}`);
  console.log(`SEND ${startMs} ${Date.now()} ${outcome}`);
}

async function receive(consumer) {
  try {
    for (const message of await consumer.receive(BATCH, INVISIBLE_MS)) {
      report(message, 'SIMPLE');
      await consumer.ack(message);
    }
  } catch (error) {
    console.log(`ERROR ${Date.now()} ${error}`);
  }
}

function report(message, consumer) {
  const nowMs = Date.now();
  console.log(`DELIVERY ${nowMs} ${nowMs} ${consumer} 1 ${message.body} unordered -1`);
}

async function repeat(step) {
  for (;;) {
    await step();
    await sleep(Number(pauseMs));
  }
}

async function main() {
  const connection = { endpoints, namespace: '' };
  const subscriptions = new Map([[topic, '*']]);
  const producer = new Producer({ ...connection, topic });
  const simple = new SimpleConsumer({ ...connection, subscriptions, consumerGroup: `${topic}-simple`, awaitDuration: LONG_POLL_MS });
  const push = new PushConsumer({
    ...connection,
    subscriptions,
    consumerGroup: `${topic}-push`,
    messageListener: {
      consume(message) {
        report(message, 'PUSH');
        return ConsumeResult.SUCCESS;
      },
    },
  });
  for (const client of [producer, simple, push]) {
    await client.startup();
  }
  await Promise.all([repeat(() => receive(simple)), repeat(() => send(producer))]);
}

process.stdin.on('end', () => process.exit(0)).resume();
main();
