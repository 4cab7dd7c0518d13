// The hotspots of the playground are in playground/hotspots.js.
