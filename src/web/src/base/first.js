/*
 * This script runs first and uses only ECMAScript 5, so it works even in unsupported browsers. It does three things
 * that cannot wait for the main script, which loads late on a slow connection and never runs in an old browser.
 *
 * 1. It removes the ballot key in a slip link's fragment from the address bar and history, and passes it to the main
 * script. WeChat on iOS shares and copies the URL as first loaded, so there the page is reloaded at a different URL and
 * the key is passed through session storage. Registration and nomination links are reloaded in the same way.
 * 2. If the main script cannot run, it immediately shows the user what to do.
 * 3. If a script or style fails to load, now or later, it offers to reload the page. Nothing else helps: browsers
 *    remember a failed import, and an upgrade removes the old files.
 */
(function (page, place) {
  var KEY = 'yepiao.opened';
  var slip = /^\/v\//.test(place.pathname);
  var part = slip ? '' : (/^#\/(?:claims|nominate)(?=\/.)/.exec(place.hash) || [])[0];
  var opened = null;

  try {
    opened = page.sessionStorage.getItem(KEY);
    page.sessionStorage.removeItem(KEY);
    if ((slip ? place.hash.length > 1 : part) && /iP(?:hone|ad).*MicroMessenger/.test(page.navigator.userAgent)) {
      page.sessionStorage.setItem(KEY, place.hash);
      page.yepiaoLeaves = true;
      place.replace(place.pathname + '?w' + part);
    }
  } catch (forbidden) {
    // Without storage, fall back to clearing the address bar.
  }

  if (page.yepiaoLeaves) return;
  if (opened) page.yepiaoFragment = opened;
  else if (slip && place.hash.length > 1 && page.history.replaceState) {
    page.yepiaoFragment = place.hash;
    page.history.replaceState(null, '', place.pathname);
  }

  function tooOld() {
    page.document.documentElement.className += ' old';
  }
  if (!('noModule' in page.document.createElement('script')) || typeof page.BigInt !== 'function') tooOld();

  var banner;
  function bilingual(chinese, english) {
    return page.document.documentElement.lang === 'en' ? english : chinese;
  }
  function append(tag, className, text) {
    var element = banner.appendChild(page.document.createElement(tag));
    element.className = className;
    element.textContent = text;
    return element;
  }
  function reload() {
    if (page.yepiaoFragment) page.history.replaceState(null, '', page.yepiaoFragment);
    place.reload();
  }
  function offerReload() {
    var body = page.document.body;
    if (!body) return page.addEventListener('DOMContentLoaded', offerReload);
    if (banner) return;

    banner = page.document.createElement('div');
    banner.className = 'load-failed bad';
    banner.setAttribute('role', 'alert');
    append(
      'p',
      '',
      bilingual('有一部分没有打开。请检查网络。', 'Part of this page did not load. Check your connection.')
    );
    append('button', 'button', bilingual('重新打开', 'Reload')).onclick = reload;
    body.insertBefore(banner, body.firstChild);
  }
  page.yepiaoOfferReload = offerReload;
  // Vite sends this for every dynamic import that fails.
  page.addEventListener('vite:preloadError', offerReload);

  // Handle scripts that fail to load or parse. Once the page is mounted, it handles its own errors.
  page.addEventListener(
    'error',
    function (event) {
      if (event.target.tagName === 'SCRIPT' || event.target.rel === 'stylesheet') offerReload();
      if (page.document.querySelector('.waits')) tooOld();
    },
    true
  );
})(window, location);
