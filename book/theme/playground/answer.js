// The types of the brokers' answer, which Answer.java writes.

/**
 * @typedef {object} Frame
 * @property {string} picture an SVG for a phone
 * @property {string} widePicture
 * @property {string} sentence with names between backticks
 * @property {boolean} isMajor false for what happens to every record
 * @property {number} ms the virtual time
 *
 * @typedef {{label: string, effect: string, move: string, isPossible: boolean, isRepair: boolean}} Offer
 * @typedef {{key: string, name: string, offers: Offer[]}} Thing a part of the picture, and its menu
 * @typedef {{label: string, address: string, isChosen?: boolean}} Replay
 * @typedef {{kind: string, title: string, text: string, inKafka: string, replay?: Replay}} Verdict
 *
 * @typedef {object} GameState
 * @property {string} address a move is made by appending a comma and its word
 * @property {string} hash of all that has happened in the simulation
 * @property {boolean} isNews false if only time has passed since the sentence
 * @property {boolean} isQuiet true if nothing more happens without a move
 * @property {boolean} isGuided true if the clock and the settings are hidden
 * @property {?string} undo the address before the last move
 * @property {string} limit empty, or why the game cannot go on
 * @property {string} setup the settings in one line
 * @property {string} mine names the reader's own code in the brokers, or is empty
 * @property {string} prompt
 * @property {Offer[]} buttons
 * @property {Thing[]} things
 * @property {{name: string, meaning: string, choices: Replay[]}[]} settings
 * @property {?Verdict} verdict
 * @property {{sentence: string, ms: number, address: string}[]} history
 * @property {Frame[]} film empty unless the request begins with "film&"
 *
 * @typedef {Frame & GameState & {error?: string}} Answer
 */

// oxlint-disable-next-line unicorn/require-module-specifiers -- only a module's types can be imported
export {};
