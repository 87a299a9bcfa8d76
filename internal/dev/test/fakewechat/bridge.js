// A stand-in for the JS-SDK and for the bridge of WeChat's browser. The fake decides each call.
(function () {
  var address = document.currentScript.src, waiting, state, onReady, onError;

  function call(name, values, done) {
    var script = document.createElement('script');
    waiting = done;
    script.src = address + '?' + new URLSearchParams(Object.assign({ call: name }, values));
    document.head.appendChild(script);
  }

  function notify() {
    if (state && state !== 'config:ok' && onError) onError({ errMsg: state });
    if (state && onReady) onReady(); // the real one also runs after an error
  }

  window.WeixinJSBridge = {
    reply: function (message) { waiting({ err_msg: message }); },
    invoke: function (name, values, done) {
      var strings = Object.values(values).every(function (v) { return typeof v === 'string'; });
      if (state !== 'config:ok' || !strings) return done({ err_msg: name + ':fail' });
      call(name, values, done);
    },
  };

  window.wx = {
    config: function (c) {
      if (!Array.isArray(c.jsApiList)) throw new Error('jsApiList is required');
      var values = { appId: c.appId, timestamp: c.timestamp, nonceStr: c.nonceStr, signature: c.signature, url: location.href.split('#')[0] };
      call('config', values, function (result) { state = result.err_msg; notify(); });
    },
    ready: function (f) { onReady = f; notify(); },
    error: function (f) { onError = f; },
    checkJsApi: function (c) { c.success({ checkResult: { requestMerchantTransfer: c.jsApiList.includes('requestMerchantTransfer') } }); },
  };
})();
