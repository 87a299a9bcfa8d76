// Everything but WeChat's confirmation works without this script. It is written for the old web
// views that some apps embed.
(function () {
  'use strict';

  // Reloads the page when the payout changes. It slows down, and gives up after ten minutes.
  function poll(link, version) {
    var pause = 500, end = Date.now() + 10 * 60 * 1000;
    function later() {
      pause = Math.min(pause * 1.5, 10000);
      if (Date.now() < end) setTimeout(check, pause);
    }
    function check() {
      if (document.hidden) return later();
      var request = new XMLHttpRequest();
      request.onloadend = function () {
        if (request.status === 404 || request.status === 200 && request.responseText !== version) location.replace(link);
        else later();
      };
      request.open('GET', link + '/status');
      request.send();
    }
    setTimeout(check, pause);
  }

  // Opens WeChat's confirmation dialog, at once and again on request.
  function confirmInWeChat(section) {
    var call = JSON.parse(section.getAttribute('data-call')), button = section.querySelector('button'), refused = false;
    function show(result) {
      Array.prototype.forEach.call(section.querySelectorAll('[data-result]'), function (p) {
        p.hidden = p.getAttribute('data-result') !== result;
      });
    }
    function open() {
      show('');
      WeixinJSBridge.invoke('requestMerchantTransfer', call.transfer, function (answer) {
        var message = answer.err_msg || '';
        // "ok" does not mean paid: the next page asks WeChat Pay.
        if (/:ok$/.test(message)) location.replace('/claim/return?shown');
        else show(/:cancel$/.test(message) ? 'cancel' : 'fail');
      });
    }
    // Only this browser learns the reason, and the operator needs it.
    function fail(reason) {
      show('error');
      section.querySelector('small').textContent = reason;
      var request = new XMLHttpRequest();
      request.open('POST', location.pathname + '?error=' + encodeURIComponent(reason.slice(0, 200)));
      request.send();
    }
    if (!window.wx) return fail('script not loaded');
    var timer = setTimeout(function () { fail('timeout'); }, 15000);
    button.addEventListener('click', open);
    call.config.jsApiList = ['requestMerchantTransfer'];
    wx.config(call.config);
    wx.error(function (answer) { refused = true; clearTimeout(timer); fail(String(answer && answer.errMsg)); });
    wx.ready(function () {
      if (refused) return;
      wx.checkJsApi({
        jsApiList: ['requestMerchantTransfer'],
        success: function (answer) {
          clearTimeout(timer);
          if (!answer.checkResult.requestMerchantTransfer) return show('old');
          button.disabled = false;
          open();
        },
        fail: function () { clearTimeout(timer); show('old'); }
      });
    });
  }

  var main = document.querySelector('main'), bridge = document.getElementById('bridge');
  // The review answers a POST, to which Back and Forward cannot return. This makes them open the link instead.
  if (!bridge && history.replaceState) history.replaceState(null, '', location.href);
  if (main.hasAttribute('data-poll')) poll(main.getAttribute('data-poll'), main.getAttribute('data-version'));
  if (bridge) confirmInWeChat(bridge);
})();
