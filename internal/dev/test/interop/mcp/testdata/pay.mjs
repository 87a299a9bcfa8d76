// Pays one payout with the official client, which validates each result against its tool's schema.
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";

const [url, key] = process.argv.slice(2);
const client = new Client({ name: "amends-interop", version: "1" });
await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers: { Authorization: `Bearer ${key}` } } }));

const { tools } = await client.listTools();
assert.deepEqual(tools.map((t) => t.name).sort(), ["check_payout", "payout_status", "request_payout", "show_order"]);

async function call(name, args, refused = false) {
  const result = await client.callTool({ name, arguments: { customer: "buyer-o1", ...args } });
  assert.equal(Boolean(result.isError), refused, JSON.stringify(result));
  return result.structuredContent;
}

const { order } = await call("show_order", { order_no: "o1" });
const terms = { order_no: "o1", amount: "8.50", reason: order.reasons[0] };
assert.equal((await call("check_payout", { ...terms, amount: "60" }, true)).refusals[0].code, "QUOTA_EXCEEDED");
assert.equal((await call("check_payout", terms)).verdict, "WOULD_PAY");

let { payout } = await call("request_payout", { ...terms, ticket: "T-1" });
assert.equal((await call("request_payout", { ...terms, ticket: "T-1" })).payout.payout_no, payout.payout_no);
while (payout.status === "SENDING") {
  await setTimeout(50);
  ({ payout } = await call("payout_status", { payout_no: payout.payout_no }));
}
assert.equal(payout.status, "PAID");
await client.close();
