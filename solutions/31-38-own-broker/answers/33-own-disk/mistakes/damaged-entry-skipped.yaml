seen: "Recovery goes on after a damaged entry"
task: intact-entries
body: |
  for (long at = 0; at + HEADER_BYTES <= file.length(); ) {
      var header = bytesBetween(at, at + HEADER_BYTES);
      var place = new Place(at, at + HEADER_BYTES + header.getInt(LENGTH_AT), header.getInt(TERM_AT));
      if (header.getInt(LENGTH_AT) < 0 || place.end() > file.length()) {
          return;
      }
      if (header.getInt(0) == crcOf(bytesBetween(at, place.end()))) {
          places.add(place);
      }
      at = place.end();
  }
message: "the third may depend on it"
