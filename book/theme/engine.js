// Connects the playground's page to its brokers. The first request loads brokers.js, which says where they are:
//
//   {code: "..."}      compiled to JavaScript (labs/tools/playground-compiler); they run in a worker
//   {isServed: true}   on the JVM of `lab book`
//   nothing            nowhere
(() => {
  'use strict';

  /** @typedef {(request: string) => Promise<string>} Engine */
  /** @typedef {{code?: string, isServed?: boolean}} Brokers */

  const page = /** @type {Window & {playgroundBrokers?: Brokers, playgroundEngine?: Engine}} */ (window);
  const address = new URL('brokers.js', /** @type {HTMLScriptElement} */ (document.currentScript).src).href;

  const UNREACHABLE = 'The brokers cannot be reached. Is `lab book` still running?';

  /** @type {Promise<Engine> | undefined} */
  let engine;
  /** @type {Promise<unknown>} */
  let previous = Promise.resolve();

  /**
   * Returns the answer as JSON, which is {"error": "..."} if the brokers fail. It is rejected only if this site has no brokers.
   * Requests are answered in order.
   */
  page.playgroundEngine = async request => {
    const ask = await (engine ??= load());
    const answer = previous.then(() => ask(request)).catch(failure => JSON.stringify({error: failure.message}));
    previous = answer;
    return answer;
  };

  /** @returns {Promise<Engine>} */
  async function load() {
    const script = Object.assign(document.createElement('script'), {src: address});      // fetch cannot read from a disk
    const isLoaded = await new Promise(done => {
      script.addEventListener('load', () => done(true));
      script.addEventListener('error', () => done(false));
      document.head.append(script);
    });
    if (!isLoaded) {
      engine = undefined;                                // the next request tries again
      return () => Promise.reject(new Error(UNREACHABLE));
    }
    const {code, isServed} = page.playgroundBrokers ?? {};
    if (!code && !isServed) {
      throw new Error('this site has no brokers');
    }
    return code ? inWorker(code) : onServer;
  }

  /** @type {Engine} */
  async function onServer(request) {
    const response = await fetch(address, {method: 'POST', headers: {'Content-Type': 'text/x-playground'}, body: request})
      .catch(() => undefined);
    if (!response || response.status >= 502) {           // a proxy answers for a server that has stopped
      throw new Error(UNREACHABLE);
    }
    const text = await response.text();
    return response.ok ? text : Promise.reject(new Error(text));
  }

  /**
   * Starts a worker from a Blob, which a page from a disk may do. After a failure, the next request gets a new worker, because
   * the brokers are then in an unknown state.
   *
   * @param {string} code defines the function `answer`
   * @returns {Engine}
   */
  function inWorker(code) {
    const url = URL.createObjectURL(
      new Blob([code, '\nonmessage = event => postMessage(answer(event.data));'], {type: 'text/javascript'}));
    /** @type {Worker | undefined} */
    let running;
    return request => {
      const worker = running ??= new Worker(url);
      const finished = new AbortController();
      return new Promise((resolve, reject) => {
        worker.addEventListener('message', event => resolve(event.data), {signal: finished.signal});
        worker.addEventListener('error', event => {
          worker.terminate();
          running = undefined;
          reject(new Error(`This move ended with: ${event.message}`));
        }, {signal: finished.signal});
        worker.postMessage(request, []);
      }).finally(() => finished.abort());
    };
  }
})();
