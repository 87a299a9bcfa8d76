// An order source for Vendure 3: see docs/order-source.md. It needs Node 26 and no packages.
import { createHmac, timingSafeEqual } from 'node:crypto';
import { createServer } from 'node:http';

function setting(name) {
  if (!process.env[name]) throw new Error(`set ${name}; see docs/order-source.md`);
  return process.env[name];
}

const merchant = setting('AMENDS_MERCHANT');
const key = Buffer.from(setting('SHOP_SECRET').replace(/^whsec_/, ''), 'base64');
const adminAPI = setting('VENDURE_ADMIN_API');
const credentials = { username: setting('VENDURE_USER'), password: setting('VENDURE_PASSWORD') };

const maxSkewSeconds = 300;
const timeoutMillis = 5000; // Amends waits no longer

// Standard Webhooks, with the query string in place of a body.
function isSigned(headers, query) {
  const { 'webhook-id': id, 'webhook-timestamp': time, 'webhook-signature': signature = '' } = headers;
  const expected = Buffer.from('v1,' + createHmac('sha256', key).update(`${id}.${time}.${query}`).digest('base64'));
  const given = Buffer.from(signature);
  return Math.abs(Date.now() / 1000 - time) <= maxSkewSeconds && given.length === expected.length && timingSafeEqual(given, expected);
}

let token;

async function graphql(query, variables) {
  const response = await fetch(adminAPI, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
    body: JSON.stringify({ query, variables }),
    signal: AbortSignal.timeout(timeoutMillis),
  });
  token = response.headers.get('vendure-auth-token') ?? token;
  return response.json();
}

const login = `mutation ($username: String!, $password: String!) {
  login(username: $username, password: $password) { __typename }
}`;
const orderByCode = `query ($code: String!) {
  orders(options: { filter: { code: { eq: $code } }, take: 1 }) {
    items {
      code state currencyCode orderPlacedAt updatedAt
      customer { emailAddress }
      payments { amount state refunds { total state updatedAt } }
    }
  }
}`;

async function findOrder(code) {
  let result = await graphql(orderByCode, { code });
  if (result.errors?.[0].extensions?.code === 'FORBIDDEN') {
    await graphql(login, credentials);
    result = await graphql(orderByCode, { code });
  }
  if (result.errors) throw new Error(result.errors[0].message);
  return result.data.orders.items.find(order => order.code === code); // MySQL ignores case
}

// Other states keep their names, and are refused until the policy knows them.
const states = {
  PaymentSettled: 'paid',
  PartiallyShipped: 'shipped',
  Shipped: 'shipped',
  PartiallyDelivered: 'shipped',
  Delivered: 'completed',
  Modifying: 'locked',
  Cancelled: 'cancelled',
};

function toAmends(order) {
  // Vendure's default money strategy counts hundredths, in every currency.
  const money = n => ({ amount: (n / 100).toFixed(2).replace(/\.00$/, ''), currency: order.currencyCode });
  // totalWithTax shrinks when items are cancelled, which would count their refund twice.
  const payments = order.payments.filter(payment => payment.state === 'Settled');
  const refunds = payments.flatMap(payment => payment.refunds);
  const paid = payments.reduce((sum, payment) => sum + payment.amount, 0);
  const refunded = refunds.filter(refund => refund.state !== 'Failed').reduce((sum, refund) => sum + refund.total, 0);
  return {
    order_no: order.code,
    // A refund changes neither the order's state nor its updatedAt.
    state: paid > 0 && refunded >= paid ? 'refunded' : (states[order.state] ?? order.state),
    changed_at: [order, ...refunds].map(entity => entity.updatedAt).sort().at(-1),
    customer_account: order.customer?.emailAddress,
    total: money(paid),
    refunded: money(refunded),
    placed_at: order.orderPlacedAt ?? undefined,
  };
}

async function respond(request) {
  const query = request.url.split('?')[1] ?? '';
  if (!isSigned(request.headers, query)) return [401];
  const asked = new URLSearchParams(query);
  const order = await findOrder(asked.get('order_no'));
  return order && asked.get('merchant') === merchant ? [200, toAmends(order)] : [404];
}

const server = createServer(async (request, response) => {
  const [status, order] = await respond(request).catch(error => {
    console.error(`cannot read the order from Vendure: ${error.message}`);
    return [502];
  });
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' });
  response.end(JSON.stringify(order));
});
server.listen(process.env.PORT ?? 8091, '127.0.0.1', () => console.log(`listening on http://127.0.0.1:${server.address().port}`));
