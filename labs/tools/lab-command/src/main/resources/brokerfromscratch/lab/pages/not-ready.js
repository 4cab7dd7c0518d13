/**
 * Opens the page at this address as soon as it is built.
 * @param {string} address
 * @returns {Promise<void>}
 */
export async function openWhenReady(address) {
  const response = await fetch(address, { method: 'HEAD' }).catch(() => null);
  if (response?.status === 503 && response.headers.has('Retry-After')) {
    setTimeout(openWhenReady, 500, address);
  } else if (!response || response.status >= 500) {        // a proxy answers for a server that has stopped
    document.querySelector('p')?.replaceChildren('The build has stopped. Look at your terminal, then run ./lab book again.');
  } else {
    // A reload would stay at the top of the page. Coming from another address, the browser scrolls to the anchor.
    history.replaceState(null, '', '?waiting');
    location.replace(address);
  }
}

openWhenReady(location.href);
