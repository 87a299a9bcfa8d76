// Pages work without this script. It saves people the reload button, and a second click.
'use strict';

// fetchPage requests the page that is shown. The pay panel replaces it.
let fetchPage = (options) => fetch(location.href, options);

// Back or Reload to the answer to a form would show the browser's error page. This makes them load the form's page.
if (document.body.dataset.posted) history.replaceState(null, '', document.body.dataset.posted);

// A check is answered directly, and leaves the steps in the browser's history alone.
const sendCheck = (fields) => fetchPage({ method: 'POST', body: fields, headers: { 'Amends-Refresh': 'true' } }).catch(() => {});

// A form is sent once, however often its button is pressed. One for a file leaves the page
// where it is, and may be sent for the next.
document.addEventListener('submit', (e) => {
  const form = e.target;
  if (form.method !== 'post' || e.defaultPrevented || 'file' in form.dataset) return;
  if (form.dataset.sent) { e.preventDefault(); return; }
  form.dataset.sent = 'yes';
  (e.submitter || form.querySelector('button'))?.setAttribute('aria-busy', 'true');
});
// The back button shows the page as it was left: then the form may be sent again. Its key
// is the same, so nothing is done twice.
const unlockForms = () => document.querySelectorAll('form[data-sent]').forEach((form) => {
  delete form.dataset.sent;
  form.querySelectorAll('[aria-busy]').forEach((b) => b.removeAttribute('aria-busy'));
});
addEventListener('pageshow', unlockForms);

// Back from a confirmation loads Pay again, and browsers do not refill its amount. Any other page or form
// forgets it, so that Back after a payout invites no second one. A panel's frame may have no storage.
if (window === top) {
  const amount = document.querySelector('form.payout [name=amount]');
  const [address, typed] = JSON.parse(sessionStorage.amount || '[]');
  const cameBack = performance.getEntriesByType('navigation')[0]?.type === 'back_forward';
  if (amount && cameBack && address === location.href) amount.value = typed;
  if (!document.querySelector('button[name=confirmation]')) delete sessionStorage.amount;
  document.addEventListener('submit', (e) => {
    const sent = e.target.querySelector('form.payout [name=amount]');
    sessionStorage.amount = JSON.stringify(sent ? [location.href, sent.value] : []);
  });
}

// A phone's photo has several megabytes. So many pixels still show a crack or a label, and
// counting them rather than the longer side keeps a long screenshot of a chat legible.
const photoPixels = 3e6, smallPhotoBytes = 500e3;
const shrink = async (file) => {
  if (file.size <= smallPhotoBytes || !/^image\/(jpeg|png|webp)$/.test(file.type)) return file;
  const picture = await createImageBitmap(file); // upright, as its EXIF data says
  const scale = Math.min(1, Math.sqrt(photoPixels / (picture.width * picture.height)));
  const canvas = Object.assign(document.createElement('canvas'), { width: picture.width * scale, height: picture.height * scale });
  const context = Object.assign(canvas.getContext('2d'), { fillStyle: '#fff', imageSmoothingQuality: 'high' });
  context.fillRect(0, 0, canvas.width, canvas.height); // JPEG has no transparency
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const smaller = await new Promise((done) => canvas.toBlob(done, 'image/jpeg', 0.8));
  return smaller.size < file.size ? new File([smaller], file.name.replace(/\.\w+$/, '') + '.jpg', { type: smaller.type }) : file;
};

const isOversized = (input) => [...input.files].reduce((sum, file) => sum + file.size, 0) > input.dataset.maxBytes;

// Files over the limit are refused before they are sent. Photos are shrunk first; with
// data-shrink="oversized" only if they would not fit, because evidence should be the original.
document.querySelectorAll('input[data-max-bytes]').forEach((input) => input.addEventListener('change', async () => {
  const chosen = [...input.files], { shrink: when, shrinking, tooLarge } = input.dataset;
  if (when === 'always' || (when === 'oversized' && isOversized(input))) {
    const smaller = new DataTransfer();
    input.setCustomValidity(shrinking); // holds the form back meanwhile
    for (const file of chosen) smaller.items.add(await shrink(file).catch(() => file)); // the server names what is no image
    if (input.files[0] !== chosen[0]) return; // others were chosen meanwhile
    input.files = smaller.files;
  }
  input.setCustomValidity(isOversized(input) ? tooLarge : '');
  input.reportValidity();
  input.dispatchEvent(new Event('input', { bubbles: true })); // the form can be checked again
}));

// A slider sends its form when it is let go.
document.querySelectorAll('input[data-send]').forEach((input) => input.addEventListener('change', () => input.form.requestSubmit()));

// While somebody types, the form's own button for a check is pressed for them, and what it
// says is put in its place.
const checkWhileTyping = (form) => {
  const button = form.querySelector('.judge');
  let timer, asked = 0;
  button.hidden = true;
  form.addEventListener('input', ({ target }) => {
    // On a phone, a question pushes the main button out of view.
    if (target.closest('.question')) form.querySelector('.main').scrollIntoView({ block: 'nearest' });
    clearTimeout(timer);
    timer = setTimeout(async () => {
      if (!form.isConnected || form.dataset.sent) return;
      const mine = ++asked, fields = new URLSearchParams(new FormData(form));
      if (!form.checkValidity()) return form.querySelectorAll(`#${form.dataset.judge} .judged`).forEach((stale) => stale.remove());
      form.querySelectorAll('[data-bulky]').forEach((field) => fields.delete(field.name));
      fields.set(button.name, button.value);
      const answer = await sendCheck(fields);
      const page = new DOMParser().parseFromString(await answer?.text() ?? '', 'text/html');
      const old = document.getElementById(form.dataset.judge), now = page.getElementById(form.dataset.judge);
      if (!old || !now || mine !== asked) return;
      // One answer can raise another question.
      form.querySelectorAll('[data-question]').forEach((question) => {
        const next = page.getElementById(question.id);
        if (!next || next.dataset.question === question.dataset.question) return;
        const asked = document.importNode(next, true);
        asked.querySelector('.error')?.remove(); // nobody could answer yet
        question.replaceWith(asked);
        if (asked.id === 'account-choice') form.querySelector('[name=payee]')?.closest('details')?.setAttribute('open', '');
      });
      // An invalid field replaces the result for the previous value.
      const error = page.querySelector('.wrong .error');
      if (error && !error.closest('.question')) now.prepend(Object.assign(document.createElement('div'), { className: 'judged no', textContent: error.textContent }));
      if (!old.isEqualNode(now)) old.replaceWith(now);
      // The limits depend on the reason and the account.
      const limits = page.getElementById('h-amount');
      form.querySelector('#h-amount')?.replaceChildren(limits?.textContent ?? '');
      form.querySelector('.main').textContent = page.querySelector('form[data-judge] .main').textContent;
    }, 300);
  });
};

// A pasted message gives way to the number and the name that the server reads in it.
const readAccount = async ({ target: number, type, inputType }) => {
  const form = number.form, message = number.value;
  const complete = type === 'change' || inputType === 'insertFromPaste';
  if (number.name !== 'payee' || !form?.dataset.judge || !complete || /^[\d ]*$/.test(message)) return;
  const fields = new URLSearchParams(new FormData(form));
  form.querySelectorAll('[data-bulky]').forEach((field) => fields.delete(field.name));
  fields.set('do', 'check');
  const answer = await sendCheck(fields);
  const read = new DOMParser().parseFromString(await answer?.text() ?? '', 'text/html').querySelector('form[data-judge]')?.elements;
  if (!read?.payee || number.value !== message) return;
  number.value = read.payee.value;
  form.elements.payee_name.value ||= read.payee_name.value;
};
document.addEventListener('input', readAccount);
document.addEventListener('change', readAccount);

// The clipboard API needs HTTPS or localhost, so other addresses copy a selection.
const copyText = async (text) => {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  const area = Object.assign(document.createElement('textarea'), { value: text, className: 'hidden' });
  document.activeElement.after(area);
  area.select();
  const copied = document.execCommand('copy');
  area.remove();
  if (!copied) throw new Error('copy refused');
};

// Copying the message to the customer ends the task to tell them. If that fails, its button stays.
const noteInformed = async () => {
  const form = document.getElementById('informed');
  if (!form) return;
  const body = new URLSearchParams([...new FormData(form), ['do', 'informed']]);
  const answer = await fetch(form.action, { method: 'POST', body, headers: { 'Amends-Refresh': 'true' }, redirect: 'manual', keepalive: true }).catch(() => null);
  if (answer?.type === 'opaqueredirect') form.remove();
};

const addCopyButton = (place) => {
  const { copyLabel, copiedLabel } = document.body.dataset;
  place.innerHTML = '<button type="button"><svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path d="M7 7h9v10H7zM4 13V3h9"/></svg><span aria-live="polite"></span></button>';
  const button = place.firstChild;
  button.title = button.lastChild.dataset.label = copyLabel;
  button.addEventListener('click', () => copyText(place.dataset.copy).then(() => {
    document.querySelectorAll('.copy [aria-live]').forEach((other) => { other.textContent = ''; });
    button.lastChild.textContent = copiedLabel;
  }, () => prompt(copyLabel, place.dataset.copy)).then(() => place.closest('#message') && noteInformed()));
};

// A button with data-wait is disabled for that many seconds, and shows how many are left.
const countDown = (button) => {
  const label = button.textContent, end = Date.now() + button.dataset.wait * 1000;
  const tick = () => {
    const left = Math.ceil((end - Date.now()) / 1000);
    button.disabled = left > 0;
    button.textContent = left > 0 ? `${label} (${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')})` : label;
    if (left > 0 && button.isConnected) setTimeout(tick, 250);
  };
  tick();
};

// A payout that was left out of a batch stays out when its list is refreshed or loaded again.
// The row's count and total are those of the ticked payouts, or of all if none is ticked.
const keepLeftOut = (form) => {
  const boxes = [...form.querySelectorAll('[name=ticked]')], keyOf = (box) => 'left-out ' + box.parentElement.dataset.payout;
  const count = () => {
    const ticked = boxes.filter((box) => box.checked), n = boxes.length - ticked.length, shown = ticked.length ? ticked : boxes;
    const title = form.parentElement.querySelector('[data-count]'), total = form.parentElement.querySelector('[data-total]');
    const decimals = boxes[0].dataset.amount.split('.')[1]?.length ?? 0, unit = 10n ** BigInt(decimals);
    const minor = shown.reduce((sum, box) => sum + BigInt(box.dataset.amount.replace('.', '')), 0n);
    const fraction = decimals ? '.' + String(minor % unit).padStart(decimals, '0') : '';
    title.textContent = title.dataset.count.replace('#', shown.length);
    total.textContent = total.textContent.replace(/\d[\d,.]*/, (minor / unit).toLocaleString('en-US') + fraction);
    form.querySelector('[role=status]').textContent = n ? form.dataset.leftOut.replace('#', n) : '';
  };
  boxes.forEach((box) => { box.checked = !sessionStorage.getItem(keyOf(box)); });
  if (!boxes.some((box) => box.checked)) boxes[0].closest('details').open = true; // its buttons need a tick
  count();
  // The form can outlast a refresh, so each handler replaces the one before.
  form.elements.why.onkeydown = (event) => {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    form.requestSubmit(form.querySelector('[value=reject_batch]'));
  };
  form.onchange = ({ target }) => {
    if (!boxes.includes(target)) return;
    sessionStorage.setItem(keyOf(target), target.checked ? '' : 'yes');
    count();
  };
};

// A part with forms names its version, so that other changes leave what was entered in them.
const versionOf = (part) => part.dataset.live || part.outerHTML;
// served is the version of each live part as the server sent it, before enhance changed it.
const served = new Map();
document.querySelectorAll('[data-live]').forEach((part) => served.set(part.id, versionOf(part)));
const enhance = (root) => {
  root.querySelectorAll('form[data-judge]').forEach(checkWhileTyping);
  root.querySelectorAll('[data-copy]').forEach(addCopyButton);
  root.querySelectorAll('form[data-left-out]').forEach(keepLeftOut);
  root.querySelectorAll('button[data-wait]').forEach(countDown);
};
enhance(document);

const isEdited = (field) => field.value !== field.defaultValue || field.checked !== field.defaultChecked;

// controlKey recognizes a control in a newer page, also by what its form acts on.
const controlKey = (control) => {
  const subject = control.form?.querySelectorAll('[type=hidden]:not([name=key], [name=together], [name$=shown])') ?? [];
  const choice = control.matches('button, [type=checkbox], [type=radio]') && control.value;
  return JSON.stringify([control.name, choice, ...[...subject].map((field) => field.value)]);
};

// replaceAround makes old like now, except that kept stays in the place of its twin. A field that
// left the page even for a moment would lose the phone's keyboard, and a button half of a click.
const replaceAround = (old, now, kept, twin) => {
  const holder = (parent, control) => [...parent.children].find((child) => child.contains(control));
  const mine = holder(old, kept), theirs = holder(now, twin), arrived = old === kept && now === twin;
  if (old.tagName !== now.tagName || !(arrived || (mine && theirs))) return old.replaceWith(now);
  for (const { name, value } of now.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  if (arrived) return old.matches('button') && old.replaceChildren(...now.childNodes);
  const siblings = [...now.childNodes], at = siblings.indexOf(theirs);
  [...old.childNodes].filter((node) => node !== mine).forEach((node) => node.remove());
  mine.before(...siblings.slice(0, at));
  mine.after(...siblings.slice(at + 1));
  replaceAround(mine, theirs, kept, twin);
};

// renew shows the newer version of a part, and keeps the entries of the form that has the focus.
const renew = (old, now) => {
  const focused = document.activeElement, form = old.contains(focused) ? focused.form : null;
  const twinOf = (control) => [...now.querySelectorAll('[name]')].find((other) => other.name === control.name && controlKey(other) === controlKey(control));
  const edited = [...form?.querySelectorAll('input, select, textarea') ?? []].filter(isEdited);
  const inUse = form && (edited.length > 0 || !focused.matches('button'));
  edited.filter((field) => field !== focused).forEach((field) => twinOf(field)?.replaceWith(field));
  replaceAround(old, now, focused, inUse ? twinOf(focused) : null);
  const part = old.isConnected ? old : now;
  enhance(part);
  return part;
};

// sectionKey recognizes a collapsible section in a newer page. In a list, only its row tells it apart.
const sectionKey = (details) => details.id || details.textContent + details.parentElement.textContent;

// refresh puts the parts of a newer page marked data-live in the place of the old ones.
const refresh = async () => {
  const answer = await fetchPage({ headers: { 'Amends-Refresh': 'true' } });
  if (answer.redirected) return; // to log in, which a reload will show
  if (!answer.ok) throw new Error(answer.status);
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  document.querySelectorAll('[data-live]').forEach((old) => {
    const now = page.getElementById(old.id);
    if (!now || versionOf(now) === served.get(old.id)) return;
    served.set(old.id, versionOf(now));
    if (old.id !== 'menu') now.classList.add('fresh');
    const opened = [...old.querySelectorAll('details[open]')].map(sectionKey);
    renew(old, now).querySelectorAll('details').forEach((details) => { details.open ||= opened.includes(sectionKey(details)); });
  });
};

// A page that can't hear of changes says so: what it shows may be old.
const offline = document.getElementById('offline');
let silence;
const heard = () => { clearTimeout(silence); silence = undefined; offline.hidden = navigator.onLine; };
const unheard = () => { silence ??= setTimeout(() => { offline.hidden = false; }, afterFailure); };
addEventListener('offline', () => { offline.hidden = false; });
addEventListener('online', () => { offline.hidden = true; });

// The server says when something changed. Between two refreshes are at least so many
// milliseconds, more after one that failed, and a page that nobody sees follows nothing.
const apart = 1000, afterFailure = 5000;
const wait = (ms) => new Promise((done) => setTimeout(done, ms));
const { position, merchant } = document.body.dataset;
if (position && 'EventSource' in window) {
  let feed, last = position, shown = position, busy = false;
  const catchUp = async () => {
    if (busy) return;
    busy = true;
    while (shown !== last && !document.hidden) {
      const now = last;
      await wait(100); // what belongs together comes together
      const ok = await refresh().then(() => true, () => false);
      if (ok) shown = now;
      if (!ok) unheard();
      else if (feed?.readyState === EventSource.OPEN) heard();
      await wait(ok ? apart : afterFailure);
    }
    busy = false;
  };
  const follow = () => {
    if (document.hidden) { feed?.close(); feed = undefined; return; }
    catchUp();
    if (feed) return;
    feed = new EventSource('/console/live?merchant=' + encodeURIComponent(merchant) + '&after=' + last);
    feed.onopen = heard;
    // The browser reconnects by itself after a broken connection, but never after an error response.
    feed.onerror = ({ target }) => {
      unheard();
      if (target.readyState === EventSource.CLOSED) setTimeout(() => { if (feed === target) { feed = undefined; follow(); } }, afterFailure);
    };
    feed.onmessage = (e) => { last = e.lastEventId; catchUp(); };
  };
  document.addEventListener('visibilitychange', follow);
  // The feed is one merchant's, so a page with the tasks of others also asks now and then.
  if (document.querySelector('.shop-name')) setInterval(() => document.hidden || refresh().catch(() => {}), 15000);
  follow();
}

// To do keeps its position after an action, also across a confirmation. An error is shown at the top instead.
const keepPosition = () => {
  const list = document.getElementById('todo'), key = 'todo-position', kept = sessionStorage.getItem(key);
  if (!document.querySelector('[name=confirmation]')) sessionStorage.removeItem(key);
  if (!list) return;
  const top = () => document.getElementById('todo').parentElement.querySelector('.task-rows')?.getBoundingClientRect().top ?? 0;
  list.parentElement.addEventListener('submit', () => sessionStorage.setItem(key, top()));
  if (kept === null || document.querySelector('.problem')) return;
  document.querySelector('.saved')?.classList.add('floating');
  scrollBy(0, top() - kept);
};
if (window === window.parent) keepPosition(); // the pay panel's frame may have no storage
