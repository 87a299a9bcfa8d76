// Starts a Vendure in memory, with one product at CNY 80.00 and a payment method that always settles.
const vendure = require('@vendure/core');

const settles = new vendure.PaymentMethodHandler({
  code: 'settles',
  description: [{ languageCode: 'en', value: 'Settles at once' }],
  args: {},
  createPayment: (ctx, order, amount) => ({ amount, state: 'Settled' }),
  settlePayment: () => ({ success: true }),
  createRefund: () => ({ state: 'Settled' }),
});

async function main() {
  const app = await vendure.bootstrap({
    apiOptions: { hostname: '127.0.0.1', port: 0 },
    authOptions: { tokenMethod: 'bearer', superadminCredentials: { identifier: process.env.VENDURE_USER, password: process.env.VENDURE_PASSWORD } },
    dbConnectionOptions: { type: 'sqljs', synchronize: true },
    paymentOptions: { paymentMethodHandlers: [settles] },
    logger: new vendure.DefaultLogger({ level: vendure.LogLevel.Error }),
  });
  await app.get(vendure.Populator).populateInitialData({
    defaultLanguage: 'en',
    defaultZone: 'Asia',
    countries: [{ name: 'China', code: 'CN', zone: 'Asia' }],
    taxRates: [{ name: 'No tax', percentage: 0 }],
    shippingMethods: [{ name: 'Free', price: 0 }],
    paymentMethods: [{ name: 'card', handler: { code: 'settles', arguments: [] } }],
    collections: [],
  });
  const context = () => app.get(vendure.RequestContextService).create({ apiType: 'admin' });
  await app.get(vendure.ChannelService).update(await context(), { id: 1, defaultCurrencyCode: 'CNY', availableCurrencyCodes: ['CNY'] });
  const translations = [{ languageCode: 'en', name: 'Teapot', slug: 'teapot', description: '' }];
  const product = await app.get(vendure.ProductService).create(await context(), { translations });
  await app.get(vendure.ProductVariantService).create(await context(), [{ productId: product.id, sku: 'teapot', price: 8000, stockOnHand: 100, translations }]);
  console.log(`listening on ${await app.getUrl()}`);
}

main().catch(error => {
  console.error(error);
  process.exit(1);
});
