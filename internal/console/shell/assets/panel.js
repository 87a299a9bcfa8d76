// The pay panel: shows the console's pages inside another site's frame. It runs after console.js.
'use strict';

// The first request binds the link to this secret, which exists only in this page's memory.
const secret = Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('');
const credential = `${location.hash.slice(1)}.${secret}`;
history.replaceState(null, '', location.pathname);
// Links differ only in their fragment, so the browser does not load a new one by itself.
addEventListener('hashchange', () => location.reload());

const firstPoll = 500, slowestPoll = 5000; // milliseconds
let address = '/console/pay', hostOrigin, lastResult, edited, ready;
let navigation = new AbortController();

fetchPage = (options, url = address) => fetch(url, {
  ...options, credentials: 'omit', signal: navigation.signal,
  headers: { 'Amends-Panel': credential, 'Accept-Language': document.documentElement.lang },
});

const postToHost = (message) => { if (hostOrigin) parent.postMessage(message, hostOrigin); };

// load returns nothing if the server is unreachable, or a later navigation has begun.
const load = async (url, options) => {
  const { signal } = navigation;
  const response = await fetchPage(options, url).catch(() => {});
  const text = await response?.text().catch(() => {});
  if (signal.aborted) return;
  const main = new DOMParser().parseFromString(text ?? '', 'text/html').getElementById('panel');
  offline.hidden = !!main;
  return main && { main, url: response.url, expired: response.status === 401, reloadIn: response.headers.get('Refresh') * 1000 };
};

const show = ({ main, url, expired }) => {
  const focused = document.hasFocus(); // otherwise the agent may be typing in the host page
  document.getElementById('panel').replaceWith(main);
  address = url;
  hostOrigin ??= main.dataset.origin;
  enhance(main);
  scrollTo(0, 0);
  if (focused) main.querySelector('[autofocus]')?.focus();
  // A frame that is mounted again never learns its link's origin. Only listed sites can frame it, and this message has no data.
  if (expired) parent.postMessage({ type: 'amends:expired' }, hostOrigin ?? '*');
  // A first page with only an error has no form for the host to prefill.
  if (!ready && (ready = !!main.querySelector('form.payout'))) postToHost({ type: 'amends:ready' });
};

// stateOf leaves out the controls, so that a poll keeps a half-typed code and its error message.
const stateOf = (payment) => {
  const copy = payment.cloneNode(true);
  copy.querySelectorAll('.field, button').forEach((control) => control.remove());
  return copy.dataset.result + copy.textContent;
};

// followPayout keeps the shown payout up to date until it ends, and posts each status to the host.
const followPayout = async (signal) => {
  for (let delay = firstPoll; !signal.aborted; delay = Math.min(delay * 1.5, slowestPoll)) {
    const payment = document.getElementById('payment');
    if (!payment) return;
    const result = JSON.parse(payment.dataset.result);
    if (payment.dataset.result !== lastResult) postToHost(result);
    lastResult = payment.dataset.result;
    if (result.ended) return;
    await wait(delay);
    if (signal.aborted) return;
    const page = await load(address), now = page?.main.querySelector('#payment');
    if (page?.expired) return show(page);
    if (now && stateOf(now) !== stateOf(payment)) renew(payment, now);
  }
};

const go = async (url, options) => {
  navigation.abort();
  navigation = new AbortController();
  const { signal } = navigation, page = await load(url, options);
  if (page) show(page);
  else unlockForms(); // the form keeps its key, so sending it again pays once
  followPayout(signal);
  // A browser ignores the header Refresh of a fetched page, which says that its figures are being prepared.
  if (page?.reloadIn) wait(page.reloadIn).then(async () => {
    if (signal.aborted) return;
    while (!await go(address)) await wait(slowestPoll);
  });
  return !!page;
};

document.addEventListener('submit', (e) => {
  if (e.defaultPrevented) return; // a second click
  e.preventDefault();
  const body = new URLSearchParams(new FormData(e.target));
  if (e.submitter?.name) body.append(e.submitter.name, e.submitter.value);
  go(e.target.getAttribute('action') ?? address, { method: 'POST', body });
});

document.addEventListener('click', (e) => {
  const link = e.target.closest('a[href^="/console"]');
  if (!link) return;
  e.preventDefault();
  edited = false;
  go(link.href);
});

// A host's message is unsigned. It fills in a form that the agent has not edited, and submits nothing.
document.addEventListener('input', (e) => { edited ||= e.isTrusted; });
addEventListener('message', ({ source, origin, data }) => {
  const form = document.querySelector('form.payout');
  if (source !== parent || origin !== hostOrigin || data?.type !== 'amends:prefill' || !form || edited) return;
  for (const name of ['amount', 'buyer_note', 'internal_note']) {
    if (typeof data[name] !== 'string') continue;
    form.elements[name].value = data[name];
    form.elements[name].closest('details')?.setAttribute('open', '');
  }
  form.querySelectorAll('[name=reason]').forEach((reason) => { reason.checked ||= reason.value === data.reason; });
  form.dispatchEvent(new Event('input'));
});

(async () => {
  while (!await go(address)) await wait(slowestPoll);
})();
