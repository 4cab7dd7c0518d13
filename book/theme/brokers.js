// This site has no brokers, so the playground shows its solutions as recordings.
// The compiled brokers replace this file, and so does the server of `lab book`; see engine.js.
